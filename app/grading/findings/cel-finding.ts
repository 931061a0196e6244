// Why a CEL expression is false: it is followed down to the first condition that fails, on the object that came closest.
import type { ASTNode } from '@marcbachmann/cel-js';
import { kindOfPlural, parseExpression } from '../checks/expression.ts';
import { conditionFinding } from './cel-conditions.ts';
import { callOf, describe, entryOf, itemsOf, kindOfList, loopOf, partsOf, placeOf, valueOf } from './cel-scope.ts';
import type { Item, Loop, Place, Scope } from './cel-scope.ts';
import { NOT_SET, shortened, type Finding } from './values.ts';

const SHOWN = 4;
const FILE_PARTS = new Set(['lines', 'words', 'documents']);

const distinct = (texts: readonly string[], separator: string): string => {
  const all = [...new Set(texts)];
  return all.slice(0, SHOWN).join(separator) + (all.length > SHOWN ? `${separator}…` : '');
};

export const operandsOf = (node: ASTNode, op: '&&' | '||'): ASTNode[] =>
  node.op === op ? node.args.flatMap((part) => operandsOf(part, op)) : [node];

/** Of alternatives that all fail, those that pass the most of their own conditions. */
export function furthestWays(ways: readonly ASTNode[], scope: Scope): ASTNode[] {
  const progress = ways.map((way) => operandsOf(way, '&&').findIndex((one) => valueOf(one, scope) !== true));
  return ways.filter((_, index) => progress[index] === Math.max(...progress));
}

/** It picks an object out, and says nothing about its settings. */
function isIdentity(node: ASTNode): boolean {
  if (['named', 'podOf'].includes(callOf(node)[0])) return true;
  const isName = (part: ASTNode): boolean =>
    part.op === '.' && ['name', 'namespace', 'uid', 'kind'].includes(part.args[1]);
  const isOwnField = (part: ASTNode): boolean => part.op === 'id' || (part.op === '.' && part.args[1] === 'metadata');
  return node.op === '==' && node.args.some((part) => isName(part) && partsOf(part).every(isOwnField));
}

/** No item passes the loop's body. */
function noneFinding(loop: Loop, scope: Scope): Finding {
  const items = itemsOf(loop.list, scope);
  const inner = loopOf(loop.list, scope);
  if (items.length === 0 && inner) return emptyFinding(inner, scope);
  const conditions = operandsOf(loop.body, '&&');
  const progress = items.map((item) => conditions.findIndex((one) => valueOf(one, loop.bind(item)) !== true));
  const furthest = Math.max(0, ...progress);
  const closest = items.filter((_, index) => progress[index] === furthest);
  const condition = conditions[furthest]!;
  const findingOn = (item: Item): Finding => findingOf(condition, loop.bind(item), true);
  if (closest.length === 1 && !isIdentity(condition)) return findingOn(closest[0]!);

  const kind = kindOfList(loop.list);
  const owner = kind ? `some ${kind}` : entryOf(placeOf(loop.list, scope));
  const { expected } = findingOn({ value: closest[0]?.value ?? {}, place: { owner, isAny: true } });
  // The names of all the other objects in the cluster would tell nothing.
  if (closest.length === 0 || (kind && (furthest === 0 || isIdentity(condition))))
    return { expected, observed: 'none' };
  return {
    expected,
    observed: distinct(
      closest.map((item) => findingOn(item).observed),
      '; ',
    ),
  };
}

/** A `filter` or `map` yields nothing. */
function emptyFinding(loop: Loop, scope: Scope): Finding {
  const inner = loopOf(loop.list, scope);
  if (loop.name === 'filter') return noneFinding(loop, scope);
  if (inner) return emptyFinding(inner, scope);
  return { expected: `${describe(placeOf(loop.list, scope))} has an entry`, observed: 'none' };
}

function loopFinding(loop: Loop, scope: Scope, wanted: boolean): Finding | undefined {
  const items = itemsOf(loop.list, scope);
  if (valueOf(loop.list, scope) === undefined && items.length === 0)
    return { expected: `${describe(placeOf(loop.list, scope))} is set`, observed: NOT_SET };
  if (loop.name === 'exists' && wanted) return noneFinding(loop, scope);
  if (loop.name !== (wanted ? 'all' : 'exists')) return undefined;
  const culprit = items.find((item) => valueOf(loop.body, loop.bind(item)) !== wanted);
  if (!culprit) return undefined;
  const isWhole = !wanted && culprit.place && !culprit.place.path && typeof culprit.value === 'object';
  if (!isWhole) return findingOf(loop.body, loop.bind(culprit), wanted);
  return { expected: `no such ${kindOfList(loop.list) ?? 'thing'}`, observed: describe(culprit.place) };
}

/** For a part that should have the wanted value, and has the other one or throws. */
function findingOf(node: ASTNode, scope: Scope, wanted: boolean): Finding {
  if (node.op === '!_') return findingOf(node.args, scope, !wanted);
  if (node.op === '?:') return findingOf(node.args[valueOf(node.args[0], scope) === true ? 1 : 2], scope, wanted);
  if (node.op === '&&' || node.op === '||') {
    const failing = operandsOf(node, node.op).filter((part) => valueOf(part, scope) !== wanted);
    if ((node.op === '&&') === wanted) return findingOf(failing[0]!, scope, wanted);
    // Any of them would do, but nobody is asked to rename an object.
    const settings = failing.filter((part) => !isIdentity(part));
    const open = settings.length > 0 ? settings : failing;
    const ways = (wanted ? furthestWays(open, scope) : open).map((part) => findingOf(part, scope, wanted));
    return {
      expected: distinct(
        ways.map(({ expected }) => expected),
        ', or ',
      ),
      observed: distinct(
        ways.map(({ observed }) => observed),
        '; ',
      ),
    };
  }
  if (node.op === '==' && node.args.every((part) => typeof valueOf(part, scope) === 'boolean')) {
    const side = isIdentity(node.args[0]) || !placeOf(node.args[0], scope) ? node.args[1] : node.args[0];
    return findingOf(side, scope, !valueOf(side, scope));
  }
  const loop = loopOf(node, scope);
  return (loop && loopFinding(loop, scope, wanted)) ?? conditionFinding(node, scope, wanted);
}

function placeOfVariable(name: string, file: string): Place | undefined {
  if (name === 'captured') return undefined;
  if (name === 'components') return { owner: 'the settings in effect' };
  if (name === 'text') return { owner: `the text of ${file}` };
  if (FILE_PARTS.has(name))
    return { owner: `the list of ${name} in ${file}`, entry: `a ${name.slice(0, -1)} in ${file}` };
  return { owner: kindOfPlural(name)?.replace(/y$/, 'ie').replace(/s$/, 'se').concat('s') ?? name };
}

export function scopeOf(variables: Readonly<Record<string, unknown>>, file = ''): Scope {
  const items = Object.entries(variables).map(([name, value]) => [name, { value, place: placeOfVariable(name, file) }]);
  return Object.fromEntries(items) as Scope;
}

/**
 * What an expression that is not true of these variables expected, and what it found.
 * @param file what `text`, `lines`, `words` and `documents` are of
 */
export function celFinding(expression: string, variables: Readonly<Record<string, unknown>>, file = ''): Finding {
  const { expected, observed } = findingOf(parseExpression(expression).ast, scopeOf(variables, file), true);
  return { expected, observed: shortened(observed) };
}
