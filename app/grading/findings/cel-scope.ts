// The parts of a CEL expression: their values, and their names for a reader.
import { serialize, type ASTNode } from '@marcbachmann/cel-js';
import { kindOfPlural, parseExpression } from '../checks/expression.ts';
import { isMap, show } from './values.ts';

/** Where a value comes from: `spec.replicas` of `Deployment shop/web`. */
export interface Place {
  readonly owner?: string;
  readonly path?: string;
  /** Of a list: what one of its entries is called. */
  readonly entry?: string;
  /** The owner is not a certain one: any that meets the condition would do. */
  readonly isAny?: boolean;
  /** Set if the value stands in an object as it is, and was not computed. */
  readonly field?: Field;
}

export interface Field {
  readonly kind: string;
  readonly object: object;
  /** Keys, and `[NAME]` or `[INDEX]` for an entry of a list. */
  readonly steps: readonly string[];
}

export interface Item {
  readonly value: unknown;
  /** Undefined for a value that the task itself gives. */
  readonly place: Place | undefined;
}

/** The variables, by name. */
export type Scope = Readonly<Record<string, Item>>;

/** They only convert or unwrap their operand, which is what a reader wants to see. */
const CONVERSIONS = new Set(['double', 'dyn', 'int', 'orValue', 'quantity', 'string', 'timestamp', 'trim']);
const LOOPS = new Set(['all', 'exists', 'exists_one', 'filter', 'map']);

/** With parentheses everywhere: the library's `serialize` leaves out some that matter. */
function sourceOf(node: ASTNode): string {
  const listed = (nodes: readonly ASTNode[]): string => nodes.map(sourceOf).join(', ');
  switch (node.op) {
    case 'value':
    case 'id':
      return serialize(node);
    case '.':
    case '.?':
      return `${sourceOf(node.args[0])}${node.op}${node.args[1]}`;
    case '[]':
    case '[?]':
      return `${sourceOf(node.args[0])}${node.op.slice(0, -1)}${sourceOf(node.args[1])}]`;
    case 'call':
      return `${node.args[0]}(${listed(node.args[1])})`;
    case 'rcall':
      return `${sourceOf(node.args[1])}.${node.args[0]}(${listed(node.args[2])})`;
    case 'list':
      return `[${listed(node.args)}]`;
    case 'map':
      return `{${node.args.map((pair) => pair.map(sourceOf).join(': ')).join(', ')}}`;
    case '!_':
    case '-_':
      return `(${node.op[0]}${sourceOf(node.args)})`;
    case '?:':
      return `(${sourceOf(node.args[0])} ? ${sourceOf(node.args[1])} : ${sourceOf(node.args[2])})`;
    default:
      return `(${sourceOf(node.args[0])} ${node.op} ${sourceOf(node.args[1])})`;
  }
}

const programs = new WeakMap<ASTNode, ReturnType<typeof parseExpression>>();

/** Undefined if the part throws, as it does for a missing field. */
export function valueOf(node: ASTNode, scope: Scope): unknown {
  try {
    const program = programs.get(node) ?? parseExpression(sourceOf(node));
    programs.set(node, program);
    const value = program(Object.fromEntries(Object.entries(scope).map(([name, item]) => [name, item.value])));
    return isMap(value) && typeof value['orValue'] === 'function'
      ? (value['orValue'].call(value, null) ?? undefined)
      : value;
  } catch {
    return undefined;
  }
}

/** A function's name and operands, the receiver of a method first. */
export function callOf(node: ASTNode): readonly [name: string, ...operands: ASTNode[]] {
  if (node.op === 'call') return [node.args[0], ...node.args[1]];
  return node.op === 'rcall' ? [node.args[0], node.args[1], ...node.args[2]] : [''];
}

export function unconverted(node: ASTNode): ASTNode {
  const [name, operand] = callOf(node);
  return CONVERSIONS.has(name) && operand ? unconverted(operand) : node;
}

export function partsOf(node: ASTNode): ASTNode[] {
  if (node.op === 'value') return [];
  return [node.args].flat(3).filter((part): part is ASTNode => isMap(part) && 'op' in part);
}

/** The first place in the cluster or in a file that the part reads. */
function firstPlace(node: ASTNode, scope: Scope): Place | undefined {
  return partsOf(node)
    .map((part) => placeOf(part, scope))
    .find((place) => place !== undefined);
}

export const within = ({ owner, path, isAny, field }: Place, step: string): Place => ({
  ...(owner && { owner }),
  ...(field && { field: { ...field, steps: [...field.steps, step] } }),
  ...(isAny && { isAny }),
  path: path && !step.startsWith('[') ? `${path}.${step}` : `${path ?? ''}${step}`,
});

export const describe = ({ owner, path }: Place = {}): string =>
  [path, owner].filter(Boolean).join(' of ') || 'the value';

/** What stands before "is 3" in an expectation. */
export function subjectOf(place: Place = {}): string {
  if (!place.isAny) return describe(place);
  return place.path ? `${place.owner} whose ${place.path}` : `${place.owner} that`;
}

export const entryOf = (list: Place | undefined): string => list?.entry ?? `an entry of ${describe(list)}`;

const entriesOf = (list: Place): string =>
  list.path ? `entries in ${describe(list)}` : describe(list).replace(/^the (list of )?/, '');

/** Undefined: the part does not depend on the learner's work. */
export function placeOf(wrapped: ASTNode, scope: Scope): Place | undefined {
  const node = unconverted(wrapped);
  if (node.op === 'id') return scope[node.args]?.place;
  const first = firstPlace(node, scope);
  if (!first) return undefined;
  if (node.op === '.' || node.op === '.?') return within(first, node.args[1]);
  if (node.op === '[]' || node.op === '[?]') {
    const index = valueOf(node.args[1], scope);
    const item = typeof index === 'bigint' ? itemsOf(node.args[0], scope)[Number(index)] : undefined;
    return item?.place ?? within(first, typeof index === 'string' ? index : `[${show(index)}]`);
  }
  const [name] = callOf(node);
  if (name === 'size') return { owner: `the number of ${entriesOf(first)}` };
  if (name === 'filter') return { owner: `matching ${entriesOf(first).replace(/^matching /, '')}` };
  if (name === 'helmRelease') return { owner: `the Helm release in ${describe(first)}` };
  if (name === 'join') return first;
  return { owner: `a value computed from ${describe(first).replace(/^a value computed from /, '')}` };
}

/** The kind of the objects that a list holds, where the expression tells. */
export function kindOfList(node: ASTNode): string | undefined {
  const [name, list] = callOf(node);
  if (name === 'filter') return kindOfList(list!);
  return node.op === 'id' ? kindOfPlural(node.args) : undefined;
}

function placeOfItem(value: unknown, index: number, list: Place, kind: string | undefined): Place {
  if (!isMap(value)) return { owner: entryOf(list) };
  const { namespace, name } = (isMap(value['metadata']) ? value['metadata'] : value) as Record<
    string,
    string | undefined
  >;
  const ownKind = (value['kind'] as string | undefined) ?? kind;
  const label = `${ownKind} ${namespace ? `${namespace}/` : ''}${name}`;
  if (typeof value['verb'] === 'string') return { owner: `a request to ${value['verb']} ${label}` };
  return ownKind && 'metadata' in value
    ? { owner: label, field: { kind: ownKind, object: value, steps: [] } }
    : within(list, `[${name ?? index}]`);
}

export interface Loop {
  readonly name: string;
  readonly list: ASTNode;
  readonly body: ASTNode;
  /** The scope of the body for one item. */
  bind(item: Item): Scope;
}

export function loopOf(node: ASTNode, scope: Scope): Loop | undefined {
  const [name, list, variable, body, more] = callOf(node);
  if (!LOOPS.has(name) || variable?.op !== 'id' || !body || more) return undefined;
  return { name, list: list!, body, bind: (item) => ({ ...scope, [variable.args]: item }) };
}

/** What a loop over this part sees. */
export function itemsOf(node: ASTNode, scope: Scope): Item[] {
  const itemOf = (part: ASTNode, inner: Scope): Item => ({ value: valueOf(part, inner), place: placeOf(part, inner) });
  if (node.op === 'list') return node.args.map((part) => itemOf(part, scope));
  if (node.op === '+') return node.args.flatMap((part) => itemsOf(part, scope));
  const loop = loopOf(node, scope);
  if (loop?.name === 'filter')
    return itemsOf(loop.list, scope).filter((one) => valueOf(loop.body, loop.bind(one)) === true);
  if (loop?.name === 'map') return itemsOf(loop.list, scope).map((one) => itemOf(loop.body, loop.bind(one)));
  const [all, place] = [valueOf(node, scope), placeOf(node, scope)];
  if (isMap(all))
    return Object.keys(all).map((value) => ({ value, place: place && { owner: `a key of ${describe(place)}` } }));
  if (!Array.isArray(all)) return [];
  return all.map((value: unknown, index) => ({
    value,
    place: place && placeOfItem(value, index, place, kindOfList(node)),
  }));
}
