import {
  isMap,
  isScalar,
  isSeq,
  parseAllDocuments,
  type Document,
  type ParsedNode,
  type ScalarTag,
  type Tags,
  type YAMLMap,
} from 'yaml';
import type { KindName } from '../contracts/ipc/schemas.ts';
import { Schema, type SchemaSource } from './schema.ts';

/** kubectl reads dates, `12:30`, `.` and `e7` as text, where the library sees dates and numbers. */
function withKubectlScalars(tags: Tags): Tags {
  return tags.map((tag) => {
    if (typeof tag === 'string' || tag.collection || !/:(int|float|timestamp)$/.test(tag.tag)) return tag;
    const resolve: ScalarTag['resolve'] = (text, ...rest) => {
      const isText = tag.format === 'TIME' || tag.tag.endsWith(':timestamp') || !/^[-+]?\.?\d/.test(text);
      return isText ? text : tag.resolve(text, ...rest);
    };
    return { ...tag, resolve };
  });
}

/** kubectl reads YAML 1.1, where `yes` is a boolean and `0400` is octal. */
export function parseDocuments(text: string): Document.Parsed[] {
  return parseAllDocuments(text, { version: '1.1', customTags: withKubectlScalars, prettyErrors: false });
}

export const keyName = (key: unknown): string => (isScalar(key) ? (key.source ?? '') : '');

export function kindOf(manifest: YAMLMap): KindName {
  return { apiVersion: keyName(manifest.get('apiVersion', true)), kind: keyName(manifest.get('kind', true)) };
}

/** The objects of a document: itself, or the items of a List. */
export function manifestsOf({ contents }: Document.Parsed): YAMLMap.Parsed[] {
  if (!isMap(contents)) return [];
  const items: unknown = contents.get('items');
  if (!kindOf(contents).kind.endsWith('List') || !isSeq(items)) return [contents];
  return items.items.filter((item): item is YAMLMap.Parsed => isMap(item));
}

export async function schemaFor(manifest: YAMLMap, source: SchemaSource): Promise<Schema | undefined> {
  const name = kindOf(manifest);
  const found = name.apiVersion && name.kind ? await source.schemaOf(name) : undefined;
  return found && new Schema(found);
}

/** The innermost field at an offset. */
export interface Position {
  readonly manifest: YAMLMap.Parsed;
  readonly map: YAMLMap.Parsed;
  readonly mapSchema: Schema | undefined;
  readonly key: ParsedNode;
  readonly isOnKey: boolean;
}

export async function positionAt(text: string, offset: number, source: SchemaSource): Promise<Position | undefined> {
  const covers = (node: ParsedNode | null): boolean =>
    !!node?.range && node.range[0] <= offset && offset < node.range[1];
  const manifest = parseDocuments(text).flatMap(manifestsOf).find(covers);
  if (!manifest) return undefined;
  const descend = (node: ParsedNode | null | undefined, schema: Schema | undefined): Position | undefined => {
    if (isSeq(node)) return descend(node.items.find(covers), schema?.items);
    if (!isMap(node)) return undefined;
    const pair = node.items.find(({ key, value }) => covers(key) || covers(value));
    if (!pair) return undefined;
    const inner = descend(pair.value, schema?.field(keyName(pair.key)));
    return inner ?? { manifest, map: node, mapSchema: schema, key: pair.key, isOnKey: covers(pair.key) };
  };
  return descend(manifest, await schemaFor(manifest, source));
}
