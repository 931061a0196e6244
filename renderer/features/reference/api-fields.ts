import { Schema, type SchemaSource } from '../../../app/manifest/schema.ts';

/** Searched by field name. Any other kind is found by its own name. */
const COMMON_KINDS = ['Pod', 'Deployment', 'Service'];
const MAX_DEPTH = 4;
const MAX_HITS = 6;
/** These repeat the fields of a Pod or of every object. */
const SKIPPED = new Set(['template', 'initContainers', 'ephemeralContainers', 'managedFields', 'status']);

const inside = (schema: Schema | undefined): Schema | undefined => schema?.items ?? schema;

/** The schema at a path such as `Pod.spec.containers`. */
export async function schemaAt(path: string, source: SchemaSource): Promise<Schema | undefined> {
  const [name, ...fields] = path.split('.');
  const kind = (await source.kinds())?.find((served) => served.kind === name);
  const root = kind && (await source.schemaOf(kind));
  return root && fields.reduce<Schema | undefined>((schema, field) => inside(schema)?.field(field), new Schema(root));
}

export function fieldsOf(schema: Schema): { name: string; type: string; isRequired: boolean }[] {
  const owner = inside(schema)!;
  return owner.fieldNames.map((name) => ({
    name,
    type: owner.field(name)?.typeName ?? '',
    isRequired: owner.requires(name),
  }));
}

/** Paths of the kinds and fields that a query such as `job backoff` or `minReadySeconds` names. */
export async function findFields(query: string, source: SchemaSource): Promise<string[]> {
  const words: string[] = query.toLowerCase().match(/\w{3,}/g) ?? [];
  const served = new Set((await source.kinds())?.map(({ kind }) => kind));
  const named = [...served].filter((kind) => words.includes(kind.toLowerCase()));
  const wanted = words.findLast((word) => !named.some((kind) => kind.toLowerCase() === word));
  if (!wanted || words.length > 5) return named;
  const found: string[] = [];
  for (const kind of named.length > 0 ? named : COMMON_KINDS) {
    const queue = [{ path: kind, schema: await schemaAt(kind, source), depth: 0 }];
    for (const { path, schema, depth } of queue) {
      for (const name of inside(schema)?.fieldNames ?? []) {
        if (name.toLowerCase().startsWith(wanted)) found.push(`${path}.${name}`);
        if (depth < MAX_DEPTH && !SKIPPED.has(name))
          queue.push({ path: `${path}.${name}`, schema: inside(schema)?.field(name), depth: depth + 1 });
      }
    }
  }
  return [...found.slice(0, MAX_HITS), ...named];
}
