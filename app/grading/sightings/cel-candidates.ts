// Which object a CEL loop is about, where none passes it.
import type { ASTNode } from '@marcbachmann/cel-js';
import type { Pod } from '../../contracts/k8s/index.ts';
import { isSystemNamespace } from '../../shared/namespaces.ts';
import { operandsOf } from '../findings/cel-finding.ts';
import { callOf, itemsOf, valueOf, type Item, type Loop, type Scope } from '../findings/cel-scope.ts';
import type { Found, Sought } from './object-sightings.ts';
import { ofNewestTemplate } from './pod-state.ts';

export interface Identity extends Omit<Sought, 'kind'> {
  readonly deployment?: string;
  readonly isLabelled?: boolean;
}

/** Most clusters have one of these that has nothing to do with the step. */
const COMMON_KINDS = ['Pod', 'Deployment', 'ReplicaSet', 'Service', 'ConfigMap', 'Secret', 'ServiceAccount', 'Node'];

/** What a condition says about which object is meant. Undefined if it is about settings or state. */
export function identityIn(node: ASTNode, scope: Scope): Identity | undefined {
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

/** The items that fail the loop's body, after passing as many of its conditions as any does. */
export function closestOf(items: readonly Item[], loop: Loop): { closest: Item[]; reached: number } {
  const conditions = operandsOf(loop.body, '&&');
  const progress = items.map((item) => conditions.findIndex((one) => valueOf(one, loop.bind(item)) !== true));
  const reached = Math.max(0, ...progress);
  return { closest: items.filter((_, index) => progress[index] === reached), reached };
}

/** @returns what the loop's first conditions name, and the object that fails the others, unless that would be a guess */
export function candidateOf(kind: string, loop: Loop, scope: Scope): { identity: Identity; item: Item | undefined } {
  const conditions = operandsOf(loop.body, '&&');
  const identities = conditions.map((condition) => identityIn(condition, scope));
  // A label after a name is a setting of the named object.
  const named = identities.findIndex((one) => one?.name ?? one?.deployment);
  const isSetting = (one: Identity | undefined, index: number): boolean =>
    !one || (one.isLabelled === true && named >= 0 && index > named);
  const identifying = [...identities, undefined].findIndex(isSetting);
  const identity = Object.assign({}, ...identities.slice(0, identifying)) as Identity;
  const meant = itemsOf(loop.list, scope).filter((item) =>
    conditions.slice(0, identifying).every((one) => valueOf(one, loop.bind(item)) === true),
  );
  if (identity.deployment) {
    const newest = ofNewestTemplate(meant, ({ value }) => value as Pod);
    return { identity, item: closestOf(newest, loop).closest[0] };
  }
  if (identity.name ?? identity.isLabelled) return { identity, item: closestOf(meant, loop).closest[0] };
  const own = meant.filter(({ value }) => !isSystemNamespace((value as Found).metadata?.namespace ?? ''));
  const { closest, reached } = closestOf(own, loop);
  const isMeant = closest.length === 1 && (reached > identifying || !COMMON_KINDS.includes(kind));
  return { identity, item: isMeant ? closest[0] : undefined };
}
