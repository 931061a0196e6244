import { pathsOf } from '../../contracts/manifest/field-paths.ts';
import { Schema } from '../../contracts/manifest/schema.ts';
import { findKind } from '../objects/kinds.ts';
import type { Surroundings } from './surroundings.ts';

/** `pathsOf`, for a kind as it is typed in a command. */
export async function fieldPaths({ kinds, schemas }: Surroundings, type: string, name: string): Promise<string[]> {
  const kind = findKind(kinds, type);
  const root = kind && (await schemas.schemaOf(kind));
  return root ? pathsOf(new Schema(root), name) : [];
}
