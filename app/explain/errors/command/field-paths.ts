import { closest } from '../../../base/text/similar.ts';
import { pathsOf, pathsWhere } from '../../../manifest/field-paths.ts';
import { Schema } from '../../../manifest/schema.ts';
import { findKind } from '../../objects/kinds.ts';
import type { Surroundings } from '../surroundings.ts';

async function schemaOf({ kinds, schemas }: Surroundings, type: string): Promise<Schema | undefined> {
  const kind = findKind(kinds, type);
  const root = kind && (await schemas.schemaOf(kind));
  return root && new Schema(root);
}

/** `pathsOf`, for a kind as it is typed in a command. */
export async function fieldPaths(around: Surroundings, type: string, name: string): Promise<string[]> {
  const root = await schemaOf(around, type);
  return root ? pathsOf(root, name) : [];
}

/** Of the fields that `name` may misspell, anywhere in the kind. */
export async function similarFieldPaths(around: Surroundings, type: string, name: string): Promise<string[]> {
  const root = await schemaOf(around, type);
  return root ? pathsWhere(root, (field) => closest(name, [field]) !== undefined) : [];
}
