// What one comparison or function of a CEL expression expects, and what it finds.
import { isDeepStrictEqual } from 'node:util';
import type { ASTNode } from '@marcbachmann/cel-js';
import type { Deployment, Pod } from '../../contracts/k8s/index.ts';
import type { Fields } from '../changes/decided-fields.ts';
import { unsafeSettings } from '../changes/unsafe-settings.ts';
import { callOf, describe, placeOf, subjectOf, unconverted, valueOf, within, type Scope } from './cel-scope.ts';
import { firstMismatch, isMap, NOT_SET, show, type Finding } from './values.ts';

type Phrases = readonly [ifTrue: string, ifFalse: string];

const RELATIONS: Readonly<Record<string, Phrases>> = {
  '==': ['is', 'is not'],
  '!=': ['is not', 'is'],
  '<': ['is less than', 'is at least'],
  '<=': ['is at most', 'is more than'],
  '>': ['is more than', 'is at most'],
  '>=': ['is at least', 'is less than'],
  in: ['is one of', 'is none of'],
  has: ['contains', 'does not contain'],
  contains: ['contains', 'does not contain'],
  startsWith: ['starts with', 'does not start with'],
  endsWith: ['ends with', 'does not end with'],
  matchesRe2: ['matches the pattern', 'does not match the pattern'],
};
/** The same relation, read from its right side. */
const MIRRORED: Readonly<Record<string, string>> = { '<': '>', '<=': '>=', '>': '<', '>=': '<=', in: 'has' };

/** `500m` rather than the 0.5 that `quantity` makes of it. */
const plainValue = (node: ASTNode, scope: Scope): unknown => valueOf(unconverted(node), scope);

function relationFinding(relation: string, left: ASTNode, right: ASTNode, scope: Scope, wanted: boolean): Finding {
  const place = placeOf(left, scope);
  if (!place && placeOf(right, scope) && (relation in MIRRORED || relation.endsWith('=')))
    return relationFinding(MIRRORED[relation] ?? relation, right, left, scope, wanted);
  const phrase = RELATIONS[relation]![wanted ? 0 : 1];
  const [found, other] = [plainValue(left, scope), plainValue(right, scope) ?? valueOf(right, scope)];
  if (phrase === 'is' && place && other !== undefined) {
    const mismatch = firstMismatch(found, other, isDeepStrictEqual);
    const field = mismatch.path.reduce(within, place);
    return { expected: `${subjectOf(field)} is ${show(mismatch.wanted)}`, observed: show(mismatch.found) };
  }
  const operand = other === undefined ? describe(placeOf(right, scope)) : show(other);
  const observed = show(relation === 'has' && isMap(found) ? Object.keys(found) : found);
  return { expected: `${subjectOf(place)} ${phrase} ${operand}`, observed };
}

function rolloutOf({ spec, status }: Deployment): string {
  const { updatedReplicas = 0, availableReplicas = 0, replicas = 0 } = status ?? {};
  return `${spec?.replicas ?? 0} wanted, ${replicas} created, ${updatedReplicas} up to date, ${availableReplicas} available`;
}

export function readinessOf({ metadata, status }: Pod): string {
  if (metadata?.deletionTimestamp) return 'terminating';
  if (status?.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True')) return 'ready';
  const reason =
    status?.containerStatuses?.find(({ state }) => state?.waiting)?.state?.waiting?.reason ?? status?.phase;
  return reason ? `not ready (${reason})` : 'not ready';
}

/** Orrery's own functions: what each says of its object, and the part of the object that decides it. */
const FUNCTIONS: Readonly<Record<string, (object: Fields, first: string, second: string) => [...Phrases, string]>> = {
  rolledOut: (object) => ['has finished its rollout', 'has not finished its rollout', rolloutOf(object)],
  ready: (object) => ['is ready', 'is not ready', readinessOf(object)],
  keyPair: () => ['holds a certificate and its key', 'holds no such pair', 'tls.key is not the key of tls.crt'],
  unsafe: (object) => ['has an unsafe setting', 'has no unsafe setting', show(unsafeSettings(object))],
  named: ({ metadata }: Pod, namespace, name) => [
    `is named ${namespace}/${name}`,
    `is not named ${namespace}/${name}`,
    `${metadata?.namespace ?? 'no namespace'}/${metadata?.name}`,
  ],
  podOf: ({ metadata }: Pod, namespace, name) => [
    `belongs to Deployment ${namespace}/${name}`,
    `does not belong to Deployment ${namespace}/${name}`,
    `its owner is ${show(metadata?.ownerReferences?.[0]?.name)}`,
  ],
  labelled: ({ metadata }: Pod, key, value) => [
    `has the label ${key}=${value}`,
    `does not have the label ${key}=${value}`,
    metadata?.labels?.[key] === undefined ? `no label ${key}` : `${key}=${metadata.labels[key]}`,
  ],
};

/** For a condition that has no further conditions inside, and is not as wanted. */
export function conditionFinding(node: ASTNode, scope: Scope, wanted: boolean): Finding {
  if (node.op in RELATIONS) return relationFinding(node.op, ...(node.args as [ASTNode, ASTNode]), scope, wanted);
  const [name, subject = node, ...operands] = callOf(node);
  const [what, value] = [subjectOf(placeOf(subject, scope)), valueOf(subject, scope)];
  if (name === 'has' || name === 'hasValue')
    return { expected: `${what} is ${wanted ? 'set' : NOT_SET}`, observed: show(value) };
  if (name in RELATIONS) return relationFinding(name, subject, operands[0]!, scope, wanted);
  if (name in FUNCTIONS) {
    const [first = '', second = ''] = operands.map((operand) => String(valueOf(operand, scope)));
    const [ifTrue, ifFalse, observed] = FUNCTIONS[name]!(isMap(value) ? value : {}, first, second);
    return { expected: `${what} ${wanted ? ifTrue : ifFalse}`, observed };
  }
  return { expected: `${subjectOf(placeOf(node, scope))} is ${wanted}`, observed: show(plainValue(node, scope)) };
}
