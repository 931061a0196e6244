// Where two versions of an object differ. The order of keys and of a list's objects does not count.
export type Fields = Readonly<Record<string, unknown>>;

/** A field's name, a position in a list, or the name of a list's item. */
type Segment = string | number | { readonly name: unknown };

export interface Difference {
  readonly path: readonly Segment[];
  /** Undefined where that side lacks the field. */
  readonly inFile: unknown;
  readonly inCluster: unknown;
}

export const isMap = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const isListOfMaps = (value: unknown): value is Fields[] => Array.isArray(value) && value.every(isMap);

/** The API server keeps an empty map in some places and drops it in others. */
const isEmpty = (value: unknown): boolean =>
  value === undefined || value === null || (typeof value === 'object' && Object.values(value).every(isEmpty));

export function differences(inFile: unknown, inCluster: unknown, path: readonly Segment[] = []): Difference[] {
  if (isEmpty(inFile) && isEmpty(inCluster)) return [];
  if (isMap(inFile) && isMap(inCluster))
    return Object.keys({ ...inFile, ...inCluster }).flatMap((key) =>
      differences(valueAt(inFile, [key]), valueAt(inCluster, [key]), [...path, key]),
    );
  const [written, live] = [inFile ?? [], inCluster ?? []];
  if (isListOfMaps(written) && isListOfMaps(live))
    return pairs(written, live).flatMap(([segment, one, other]) => differences(one, other, [...path, segment]));
  return JSON.stringify(inFile) === JSON.stringify(inCluster) ? [] : [{ path, inFile, inCluster }];
}

type Pair = readonly [Segment, Fields | undefined, Fields | undefined];

/** Items belong together by name. Without names, equal ones drop out, and the rest are paired in their order. */
function pairs(written: readonly Fields[], live: readonly Fields[]): Pair[] {
  if (hasNames(written) && hasNames(live))
    return [...new Set([...written, ...live].map(({ name }) => name))].map((name) => [
      { name },
      written.find((item) => item['name'] === name),
      live.find((item) => item['name'] === name),
    ]);
  const left = [...live];
  const unmatched = [...written.entries()].filter(([, item]) => {
    const twin = left.findIndex((other) => differences(item, other).length === 0);
    if (twin >= 0) left.splice(twin, 1);
    return twin < 0;
  });
  return [
    ...unmatched.map(([position, item], index): Pair => [position, item, left[index]]),
    ...left.slice(unmatched.length).map((item): Pair => [live.indexOf(item), undefined, item]),
  ];
}

function hasNames(items: readonly Fields[]): boolean {
  return new Set(items.flatMap(({ name }) => (typeof name === 'string' ? name : []))).size === items.length;
}

/** Whether the difference is in or below a field of one of these names, or is about something that has one. */
export function concerns({ path, inFile, inCluster }: Difference, names: readonly string[]): boolean {
  const holds = (value: unknown): boolean =>
    typeof value === 'object' &&
    value !== null &&
    Object.entries(value).some(([key, inner]) => names.includes(key) || holds(inner));
  return path.some((segment) => typeof segment === 'string' && names.includes(segment)) || holds([inFile, inCluster]);
}

export function valueAt(value: unknown, path: readonly Segment[]): unknown {
  return path.reduce<unknown>((parent, segment) => {
    if (typeof parent !== 'object' || parent === null) return undefined;
    if (typeof segment !== 'object') return Object.hasOwn(parent, segment) ? (parent as Fields)[segment] : undefined;
    return isListOfMaps(parent) ? parent.find(({ name }) => name === segment.name) : undefined;
  }, value);
}

/** Whether the manifest says nothing about the field, so that the file's side is at most the server's default. */
export function isLeftOut(manifest: unknown, { path }: Difference): boolean {
  const isStringData = path[0] === 'data' && valueAt(manifest, ['stringData', ...path.slice(1)]) !== undefined;
  return !isStringData && (valueAt(manifest, path) ?? undefined) === undefined;
}

/** `spec.template.spec.containers[shop].image` */
export function pathInWords(path: readonly Segment[]): string {
  const parts = path.map((segment) => {
    if (typeof segment === 'string') return `.${segment}`;
    return `[${String(typeof segment === 'number' ? segment : segment.name)}]`;
  });
  return parts.join('').slice(1);
}
