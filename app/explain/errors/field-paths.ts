import { Schema } from '../../contracts/manifest/schema.ts';
import { findKind } from '../objects/kinds.ts';
import type { Surroundings } from './surroundings.ts';

/** Reaches the fields of a container in a Pod template. */
const MAX_DEPTH = 5;

/** The places in a kind that have a field of this name, the shallowest first: `spec.minReadySeconds`. */
export async function fieldPaths({ kinds, schemas }: Surroundings, type: string, name: string): Promise<string[]> {
  const kind = findKind(kinds, type);
  const root = kind && (await schemas.schemaOf(kind));
  let level = root ? [{ path: '', schema: new Schema(root) }] : [];
  const found: string[] = [];
  for (let depth = 0; depth < MAX_DEPTH; depth++) {
    found.push(...level.filter(({ schema }) => schema.fieldNames.includes(name)).map(({ path }) => path + name));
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
