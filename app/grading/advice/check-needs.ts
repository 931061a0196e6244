// What a check depends on, read from its fields and from the syntax of its expression.
import type { ASTNode } from '@marcbachmann/cel-js';
import type { Check } from '../../contracts/lab/index.ts';
import { kindOfPlural, parseExpression } from '../checks/expression.ts';
import { isMap } from '../findings/values.ts';

export interface Needs {
  /** It looks at Pods, or at something that only running Pods bring about. */
  readonly pods: boolean;
  readonly serviceRules: boolean;
  readonly loadBalancer: boolean;
  /** The whole names and values that it asks about, among which a node's can be. */
  readonly names: ReadonlySet<string>;
  /** Those whose objects it lists. */
  readonly kinds: readonly string[];
  /** It compares some name, so it may not be about every object of those kinds. */
  readonly picksByName: boolean;
}

/** What an expression or a partial object is made of. */
interface Terms {
  readonly kinds: string[];
  /** With the functions that an expression calls. */
  readonly fields: string[];
  readonly values: string[];
}

function addExpression(part: unknown, terms: Terms): void {
  if (Array.isArray(part)) return part.forEach((one) => addExpression(one, terms));
  if (typeof part === 'string') return void terms.fields.push(part);
  if (typeof part !== 'object' || part === null) return;
  const { op, args } = part as ASTNode;
  if (op === 'id') terms.kinds.push(kindOfPlural(args) ?? '');
  else if (op !== 'value') addExpression(args, terms);
  else if (typeof args === 'string') terms.values.push(args);
}

function addObject(part: unknown, terms: Terms): void {
  if (typeof part === 'string') terms.values.push(part);
  if (isMap(part)) terms.fields.push(...Object.keys(part));
  if (typeof part === 'object' && part !== null) for (const inner of Object.values(part)) addObject(inner, terms);
}

/** @throws when its expression has a syntax error */
export function needsOf(check: Check): Needs {
  const { assert, absent, count, over, cel = over?.cel, http, inPod, logs, hang, onNode, trace = [] } = check;
  const object = assert ?? absent ?? count?.of;
  const terms: Terms = { kinds: object ? [object.kind] : [], fields: [], values: [] };
  addObject(object, terms);
  if (cel !== undefined) addExpression(parseExpression(cel).ast, terms);
  const isAboutBalancer = terms.fields.includes('loadBalancer') || terms.values.includes('LoadBalancer');
  for (const [, inUrl] of http?.url.matchAll(/\{\{(.+?)\}\}/g) ?? []) addExpression(parseExpression(inUrl!).ast, terms);
  const { kinds, fields, values } = terms;
  const parts = trace.flatMap(({ from = '', to = '' }) => [...from.split('/'), ...to.split('/')]);
  return {
    pods:
      (http ?? inPod ?? logs ?? hang) !== undefined ||
      kinds.some((kind) => kind === 'Pod' || kind === 'EndpointSlice') ||
      fields.some((field) => field === 'status' || field === 'rolledOut'),
    kinds: kinds.filter(Boolean),
    picksByName: object ? object.metadata?.name !== undefined : fields.includes('named') || fields.includes('name'),
    serviceRules: http !== undefined,
    loadBalancer: isAboutBalancer,
    names: new Set([...values, ...parts, ...[http?.node, onNode?.node].flatMap((node) => node ?? [])]),
  };
}
