// What a false CEL expression saw. Only the usual shapes are read, so `hasSighting` can tell without a cluster
// whether an expression will always have something to say.
import type { ASTNode } from '@marcbachmann/cel-js';
import { parseExpression } from '../checks/expression.ts';
import { operandsOf } from '../findings/cel-finding.ts';
import { callOf, itemsOf, kindOfList, loopOf, placeOf, unconverted, valueOf } from '../findings/cel-scope.ts';
import type { Item, Loop, Scope } from '../findings/cel-scope.ts';
import {
  countSighting,
  mismatchSighting,
  missingSighting,
  readinessSighting,
  rolloutSighting,
  unwantedSighting,
  type Found,
  type Sought,
} from './object-sightings.ts';
import { code, type Sighting } from './sighting.ts';

/** Explains one condition that is not true. */
type Reader = (scope: Scope) => Sighting;

interface Identity extends Omit<Sought, 'kind'> {
  readonly deployment?: string;
  readonly isLabelled?: boolean;
}

const COMPARISONS = new Set(['==', '<', '<=', '>', '>=', 'in']);
/** Marks the object in question, so that its fields can be told from those of other objects. */
const SUBJECT = 'the subject';

/** What a condition says about which object is meant. Undefined if it is about settings or state. */
function identityIn(node: ASTNode, scope: Scope): Identity | undefined {
  const [name, , ...operands] = callOf(node);
  const [first = '', second = ''] = operands.map((operand) => String(valueOf(operand, scope)));
  if (name === 'named') return { namespace: first, name: second };
  if (name === 'podOf') return { deployment: second };
  if (name === 'labelled') return { isLabelled: true };
  if (node.op !== '==' || node.args[0].op !== '.') return undefined;
  const [[parent, field], value] = [node.args[0].args, valueOf(node.args[1], scope)];
  const isOwn = parent.op === '.' && parent.args[1] === 'metadata' && ['name', 'namespace'].includes(field);
  return isOwn && typeof value === 'string' ? { [field]: value } : undefined;
}

/** The field of the subject that makes a condition false. */
function decidingField(node: ASTNode, scope: Scope): [path?: string, value?: unknown] {
  const failing = operandsOf(node, '&&').find((part) => valueOf(part, scope) !== true);
  if (!failing) return [];
  const loop = loopOf(failing, scope);
  if (loop) {
    const [item, another] = itemsOf(loop.list, scope).filter((one) => valueOf(loop.body, loop.bind(one)) !== true);
    return item && !another ? decidingField(loop.body, loop.bind(item)) : [];
  }
  if (!COMPARISONS.has(failing.op)) return [];
  const [left] = failing.args as [ASTNode, ASTNode];
  const { owner, path } = placeOf(left, scope) ?? {};
  return owner === SUBJECT && path ? [path, valueOf(unconverted(left), scope)] : [];
}

function noneSighting(kind: string, loop: Loop, scope: Scope): Sighting {
  const conditions = operandsOf(loop.body, '&&');
  const identities = conditions.map((condition) => identityIn(condition, scope));
  const identifying = [...identities, undefined].indexOf(undefined);
  const identity = Object.assign({}, ...identities.slice(0, identifying)) as Identity;
  const candidates = itemsOf(loop.list, scope)
    .map(({ value }): Item => ({ value, place: { owner: SUBJECT } }))
    .map((item) => ({ item, reached: conditions.findIndex((one) => valueOf(one, loop.bind(item)) !== true) }))
    .filter(({ reached }) => reached >= identifying);
  const [closest] = candidates.toSorted((a, b) => b.reached - a.reached);
  const { name, deployment, isLabelled } = identity;
  if (!closest && deployment)
    return {
      ...missingSighting({ kind }),
      detail: `No Pod belongs to Deployment ${code(deployment)}.`,
      about: deployment,
    };
  // Among all the objects of a namespace, the closest one would be a guess.
  if (!closest || !(name ?? deployment ?? isLabelled)) return missingSighting({ kind, ...identity });

  const [condition, object] = [conditions[closest.reached]!, closest.item.value as Found];
  const [called, operand] = callOf(condition);
  const inner = loop.bind(closest.item);
  const isOfSubject = operand && valueOf(operand, inner) === object;
  if (called === 'rolledOut' && isOfSubject) return rolloutSighting(object as Parameters<typeof rolloutSighting>[0]);
  if (called === 'ready' && isOfSubject) return readinessSighting(kind, object);
  return mismatchSighting(kind, object, ...decidingField(condition, inner));
}

/** @param wanted what the loop's body should be for every object */
function culpritSighting(kind: string, loop: Loop, scope: Scope, wanted: boolean): Sighting {
  const culprit = itemsOf(loop.list, scope).find((item) => valueOf(loop.body, loop.bind(item)) !== wanted);
  if (!culprit) return missingSighting({ kind });
  const parts = operandsOf(loop.body, '&&').flatMap((part) => operandsOf(part, '||'));
  const mustNotExist = !wanted && parts.every((part) => identityIn(part, scope));
  return unwantedSighting(kind, culprit.value as Found, mustNotExist);
}

/** `['a', 'b'].all(name, …)` repeats its conditions for each value. */
function repeatedReader(node: ASTNode, body: ASTNode): Reader | undefined {
  if (!isReadable(body)) return undefined;
  return (scope) => {
    const loop = loopOf(node, scope)!;
    const item = itemsOf(loop.list, scope).find((one) => valueOf(body, loop.bind(one)) !== true);
    return item ? sightingOf(body, loop.bind(item)) : {};
  };
}

function readerOf(condition: ASTNode): Reader | undefined {
  if (COMPARISONS.has(condition.op)) {
    const [name, list] = callOf((condition.args as [ASTNode, ASTNode])[0]);
    const counted = name === 'size' && kindOfList(list!);
    return counted ? (scope) => countSighting(counted, itemsOf(list!, scope).length) : undefined;
  }
  const isNegated = condition.op === '!_';
  const node = condition.op === '!_' ? condition.args : condition;
  const shape = loopOf(node, {});
  if (!shape) return undefined;
  const isAll = shape.name === 'all' && !isNegated;
  if (isAll && shape.list.op === 'list') return repeatedReader(node, shape.body);
  const kind = kindOfList(shape.list);
  if (!kind || !(isAll || shape.name === 'exists')) return undefined;
  if (isAll || isNegated) return (scope) => culpritSighting(kind, loopOf(node, scope)!, scope, isAll);
  return (scope) => noneSighting(kind, loopOf(node, scope)!, scope);
}

const isReadable = (node: ASTNode): boolean => operandsOf(node, '&&').every(readerOf);

function sightingOf(node: ASTNode, scope: Scope): Sighting {
  const failing = operandsOf(node, '&&').find((part) => valueOf(part, scope) !== true);
  return (failing && readerOf(failing)?.(scope)) ?? {};
}

/** A check fails in every round until it passes, and `valueOf` compiles each node only once. */
const trees = new Map<string, ASTNode>();

export function celSighting(expression: string, variables: Readonly<Record<string, unknown>>): Sighting {
  const tree = trees.get(expression) ?? parseExpression(expression).ast;
  trees.set(expression, tree);
  const items = Object.entries(variables).map(([name, value]) => [name, { value, place: undefined }]);
  return sightingOf(tree, Object.fromEntries(items) as Scope);
}

/** Whether `celSighting` has a sentence for every state in which the expression is not true. */
export const hasSighting = (expression: string): boolean => isReadable(parseExpression(expression).ast);
