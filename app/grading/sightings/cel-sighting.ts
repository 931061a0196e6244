// What a false CEL expression saw. It is followed down to the objects and fields that make it false.
import type { ASTNode } from '@marcbachmann/cel-js';
import { parseExpression } from '../checks/expression.ts';
import { furthestWays, operandsOf, scopeOf } from '../findings/cel-finding.ts';
import { callOf, itemsOf, kindOfList, loopOf, partsOf, placeOf, unconverted, valueOf } from '../findings/cel-scope.ts';
import type { Field, Item, Loop, Scope } from '../findings/cel-scope.ts';
import { isMap } from '../findings/values.ts';
import { candidateOf, closestOf, identityIn } from './cel-candidates.ts';
import { isAddedEntry } from './defaults.ts';
import { fieldSighting, UNTOLD_KINDS } from './field-sighting.ts';
import {
  countSighting,
  mismatchSighting,
  missingSighting,
  readinessSighting,
  rolloutSighting,
  unwantedSighting,
  type Found,
} from './object-sightings.ts';
import { code, mostTelling, type Sighting } from './sighting.ts';

interface Read {
  readonly field: Field;
  readonly value: unknown;
}

const COMPARISONS = new Set(['==', '<', '<=', '>', '>=', 'in']);
const SELECTIONS = new Set(['id', '.', '.?', '[]', '[?]']);

const readOf = ({ value, place }: Item): Read[] => (place?.field?.steps.length ? [{ field: place.field, value }] : []);

/** The fields that a part of the expression reads, from left to right. */
function readsOf(wrapped: ASTNode, scope: Scope): Read[] {
  const node = unconverted(wrapped);
  const place = SELECTIONS.has(node.op) ? placeOf(node, scope) : undefined;
  if (place?.field) return readOf({ value: valueOf(node, scope), place });
  const loop = loopOf(node, scope);
  if (loop) return loop.name === 'map' ? itemsOf(node, scope).flatMap(readOf) : [];
  return partsOf(node).flatMap((part) => readsOf(part, scope));
}

/** About the first field, with what each entry of its list has there. */
function readsSighting([first, ...others]: readonly Read[]): Sighting {
  if (!first) return {};
  const shapeOf = ({ field }: Read): string => field.steps.map((step) => step.replace(/^\[.*/, '[]')).join();
  const alike = others.filter((one) => one.field.object === first.field.object && shapeOf(one) === shapeOf(first));
  const isOfSeveral = alike.some(({ field }) => field.steps.join() !== first.field.steps.join());
  // Then no single entry is named.
  const steps = first.field.steps.map((step) => (isOfSeveral ? step.replace(/^\[.*/, '[0]') : step));
  return fieldSighting({ ...first.field, steps }, ...[first, ...alike].map(({ value }) => value));
}

/** No object of a kind passes the loop's body. */
function noneSighting(kind: string, loop: Loop, scope: Scope): Sighting {
  const { identity, item } = candidateOf(kind, loop, scope);
  const { name, deployment, isLabelled } = identity;
  if (!item && deployment) {
    const detail = `No Pod belongs to Deployment ${code(deployment)}.`;
    return { ...missingSighting({ kind }), detail, about: deployment };
  }
  if (!item) return missingSighting({ kind, ...identity });
  const seen = UNTOLD_KINDS.includes(kind) ? {} : sightingOf(loop.body, loop.bind(item), true);
  const plain = mismatchSighting(kind, item.value as Found);
  const found = { ...plain, ...seen, objects: [...(seen.objects ?? []), ...(plain.objects ?? [])] };
  if (name ?? deployment ?? isLabelled) return found;
  const { symptom: _symptom, ...withoutSymptom } = found;
  return { ...withoutSymptom, ...missingSighting({ kind }) };
}

/** No entry of a list inside an object passes the loop's body. */
function noEntrySighting(loop: Loop, scope: Scope): Sighting {
  const entries = itemsOf(loop.list, scope).filter(({ value }) => !isAddedEntry(value));
  const { closest, reached } = closestOf(entries, loop);
  if (reached > 0) return sightingOf(loop.body, loop.bind(closest[0]!), true);
  const [first] = operandsOf(loop.body, '&&');
  if (entries.length === 1) return sightingOf(first!, loop.bind(entries[0]!), true);
  const reads = entries.flatMap((entry) => readsOf(first!, loop.bind(entry)).slice(0, 1));
  const [list] = readsOf(loop.list, scope);
  // The other conditions or containers in a status say nothing about the missing one.
  if (list && (reads.length === 0 || list.field.steps[0] === 'status')) return fieldSighting(list.field, undefined);
  return readsSighting(reads);
}

/** @param wanted what the loop's body should be for every item */
function culpritSighting(loop: Loop, scope: Scope, wanted: boolean): Sighting {
  const kind = kindOfList(loop.list);
  const culprit = itemsOf(loop.list, scope).find((item) => valueOf(loop.body, loop.bind(item)) !== wanted);
  if (!culprit) return kind ? missingSighting({ kind }) : readsSighting(readsOf(loop.list, scope));
  if (!kind) return sightingOf(loop.body, loop.bind(culprit), wanted);
  const parts = operandsOf(loop.body, '&&').flatMap((part) => operandsOf(part, '||'));
  const mustNotExist = !wanted && parts.every((part) => identityIn(part, scope));
  const unwanted = unwantedSighting(kind, culprit.value as Found, mustNotExist);
  if (mustNotExist || (culprit.value as Found).metadata?.deletionTimestamp) return unwanted;
  const { detail, isValue = false } = sightingOf(loop.body, loop.bind(culprit), wanted);
  const { about: _about, ...open } = unwanted;
  return detail ? { ...open, detail, isValue } : unwanted;
}

function loopSighting(loop: Loop, scope: Scope, wanted: boolean): Sighting {
  const kind = kindOfList(loop.list);
  const [list] = kind ? [] : readsOf(loop.list, scope);
  // Arguments or the keys of a selector are told as a whole.
  const isPlain =
    SELECTIONS.has(unconverted(loop.list).op) && !itemsOf(loop.list, scope).some(({ value }) => isMap(value));
  if (list && isPlain) return fieldSighting(list.field, list.value);
  if (loop.name === (wanted ? 'all' : 'exists')) return culpritSighting(loop, scope, wanted);
  if (!wanted) return {};
  return kind ? noneSighting(kind, loop, scope) : noEntrySighting(loop, scope);
}

/** With too few, the state of one that does not count follows the number. */
function sizeSighting(kind: string, list: ASTNode, scope: Scope): Sighting {
  const counted = countSighting(kind, itemsOf(list, scope).length);
  const filter = loopOf(list, scope);
  const { item } = filter ? candidateOf(kind, filter, scope) : {};
  const state = item && sightingOf(filter!.body, filter!.bind(item), true);
  if (!state?.detail || state.about) return counted;
  const detail = [counted.detail, state.detail].filter(Boolean).join(' ');
  return { fallback: counted.fallback!, detail, objects: state.objects ?? [] };
}

function countedIn(node: ASTNode): [kind: string, list: ASTNode] | undefined {
  const [name, list] = COMPARISONS.has(node.op) ? callOf((node.args as [ASTNode, ASTNode])[0]) : [];
  const kind = name === 'size' && kindOfList(list!);
  return kind ? [kind, list!] : undefined;
}

function conditionSighting(node: ASTNode, scope: Scope, wanted: boolean): Sighting {
  const counted = countedIn(node);
  if (counted) return sizeSighting(...counted, scope);
  const [name, operand, key] = callOf(node);
  const field = operand && placeOf(operand, scope)?.field;
  if (field && name === 'rolledOut') return rolloutSighting(field.object);
  if (field && name === 'ready') return readinessSighting(field.kind, field.object);
  // A label that must be absent usually only picks the object out.
  if (field && name === 'labelled' && wanted)
    return fieldSighting({ ...field, steps: [...field.steps, 'metadata', 'labels', String(valueOf(key!, scope))] });
  return readsSighting(readsOf(node, scope));
}

/** Of alternatives, those that came closest. A negated one only limits the objects that the others are about. */
function closestWays(ways: readonly ASTNode[], scope: Scope): ASTNode[] {
  const positive = ways.filter(({ op }) => op !== '!_' && op !== '!=');
  return furthestWays(positive.length > 0 ? positive : ways.slice(-1), scope);
}

/** For a part that should have the wanted value, and has the other one or throws. */
function sightingOf(node: ASTNode, scope: Scope, wanted: boolean): Sighting {
  if (node.op === '!_') return sightingOf(node.args, scope, !wanted);
  if (node.op === '?:') return sightingOf(node.args[valueOf(node.args[0], scope) === true ? 1 : 2], scope, wanted);
  if (node.op === '&&' || node.op === '||') {
    const failing = operandsOf(node, node.op).filter((part) => valueOf(part, scope) !== wanted);
    const oneWouldDo = (node.op === '||') === wanted;
    // What must not be true begins with conditions that pick the object out.
    const deciding = !oneWouldDo ? failing : wanted ? closestWays(failing, scope) : failing.slice(-1);
    return mostTelling(deciding.map((part) => sightingOf(part, scope, wanted)));
  }
  const loop = loopOf(node, scope);
  return loop ? loopSighting(loop, scope, wanted) : conditionSighting(node, scope, wanted);
}

/** A check fails in every round until it passes, and `valueOf` compiles each node only once. */
const trees = new Map<string, ASTNode>();

export function celSighting(expression: string, variables: Readonly<Record<string, unknown>>): Sighting {
  const tree = trees.get(expression) ?? parseExpression(expression).ast;
  trees.set(expression, tree);
  return sightingOf(tree, scopeOf(variables), true);
}

function isAboutObjects(node: ASTNode): boolean {
  return operandsOf(node, '&&').every((condition) => {
    if (countedIn(condition)) return true;
    const isNegated = condition.op === '!_';
    const loop = loopOf(condition.op === '!_' ? condition.args : condition, {});
    const isAll = loop?.name === 'all' && !isNegated;
    if (isAll && loop.list.op === 'list') return isAboutObjects(loop.body);
    return loop !== undefined && kindOfList(loop.list) !== undefined && (isAll || loop.name === 'exists');
  });
}

/** Whether `celSighting` has a sentence for every state in which the expression is not true. */
export const hasSighting = (expression: string): boolean => isAboutObjects(parseExpression(expression).ast);
