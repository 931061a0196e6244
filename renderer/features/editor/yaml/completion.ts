import type { Completion } from '@codemirror/autocomplete';
import { keyName, kindOf, positionAt, type Position } from '../../../../app/manifest/manifest.ts';
import type { Schema, SchemaSource } from '../../../../app/manifest/schema.ts';

const PLACEHOLDER = 'orrery_cursor';

/** What can stand at `offset`. A half-typed line is first made valid YAML, so that the parser finds its place. */
export async function completionsAt(
  text: string,
  offset: number,
  source: SchemaSource,
): Promise<{ from: number; options: Completion[] }> {
  const lineStart = text.slice(0, offset).lastIndexOf('\n') + 1;
  let from = offset;
  while (from > lineStart && /[\w./-]/.test(text[from - 1]!)) from--;
  const before = text.slice(lineStart, from);
  if (/(^|\s)#/.test(before) || text[from] === '-') return { from, options: [] };
  const after = text.slice(offset);
  const hasColon = /^[\w./-]*:/.test(after);
  const needsColon = /^ *(- +)*$/.test(before) && !hasColon;
  const position = await positionAt(
    `${text.slice(0, from)}${PLACEHOLDER}${needsColon ? ': ' : ''}${after}`,
    from,
    source,
  );
  if (!position) return { from, options: [] };
  if (!position.isOnKey) return { from, options: await valueOptions(position, source) };
  const options = fieldOptions(position, before.length);
  return { from, options: hasColon ? options.map(({ apply: _apply, ...option }) => option) : options };
}

function fieldOptions({ manifest, map, mapSchema }: Position, column: number): Completion[] {
  if (mapSchema?.spec.enum) return allowedValues(mapSchema);
  // In a list that has no item yet, a field starts the first one.
  const itemSchema = map.flow ? undefined : mapSchema?.items;
  const schema = itemSchema ?? mapSchema;
  const dash = itemSchema ? '- ' : '';
  const nextLine = `\n${' '.repeat(column + dash.length + 2)}`;
  const openers: Record<string, string> = map.flow ? {} : { object: nextLine, array: `${nextLine}- ` };
  const names = schema?.fieldNames ?? (map === manifest ? ['apiVersion', 'kind'] : []);
  return names
    .filter((name) => !map.has(name))
    .map((name) => {
      const field = schema?.field(name);
      const isRequired = schema?.requires(name);
      return {
        label: name,
        type: 'property',
        apply: `${dash}${name}:${openers[field?.types[0] ?? ''] ?? ' '}`,
        detail: isRequired ? `${field?.typeName}, required` : field?.typeName,
        info: field?.spec.description,
        boost: isRequired ? 1 : 0,
      };
    });
}

async function valueOptions({ manifest, map, mapSchema, key }: Position, source: SchemaSource): Promise<Completion[]> {
  const name = keyName(key);
  if (map !== manifest || (name !== 'kind' && name !== 'apiVersion')) {
    const field = mapSchema?.field(name);
    return allowedValues(field?.items ?? field);
  }
  const other = name === 'kind' ? 'apiVersion' : 'kind';
  const all = (await source.kinds()) ?? [];
  const matching = all.filter((served) => served[other] === kindOf(manifest)[other]);
  const labels = new Set((matching.length > 0 ? matching : all).map((served) => served[name]));
  return [...labels].map((label) => ({ label }));
}

function allowedValues(schema: Schema | undefined): Completion[] {
  const values = schema?.spec.type === 'boolean' ? [true, false] : (schema?.spec.enum ?? []);
  return values.filter((value) => value !== '').map((value) => ({ label: String(value) }));
}
