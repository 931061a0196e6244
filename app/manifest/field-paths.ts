import type { Schema } from './schema.ts';

/** Reaches the fields of a container in a Pod template. */
const MAX_DEPTH = 5;

/** The places in a kind that have a field of this name, the shallowest first: `spec.minReadySeconds`. */
export function pathsOf(root: Schema, name: string): string[] {
  return pathsWhere(root, (field) => field === name);
}

export function pathsWhere(root: Schema, isWanted: (field: string) => boolean): string[] {
  let level = [{ path: '', schema: root }];
  const found: string[] = [];
  for (let depth = 0; depth < MAX_DEPTH; depth++) {
    found.push(...level.flatMap(({ path, schema }) => schema.fieldNames.filter(isWanted).map((field) => path + field)));
    level = level.flatMap(({ path, schema }) =>
      schema.fieldNames.flatMap((child) => {
        // Nobody writes the status.
        const field = child === 'status' ? undefined : schema.field(child);
        return field ? { path: `${path}${child}.`, schema: field.items ?? field } : [];
      }),
    );
  }
  return found;
}

/** Where the field at this path is written. */
export function placeInWords(path: string): string {
  const parents = path.split('.').slice(0, -1);
  if (parents.length === 0) return 'at the top level';
  return parents.length === 1 ? `directly under the top-level "${parents[0]}"` : `under "${parents.join('.')}"`;
}
