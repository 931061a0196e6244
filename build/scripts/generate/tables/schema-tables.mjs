// The two tables that complete the models of @kubernetes/client-node: schemas/types.json and schemas/openapi.json.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { root } from '../../paths.mjs';
import { capitalized, sorted, withoutEmpty } from './layout.mjs';
import { readKept } from './recording.mjs';

/** @import { Field, Json, Recording } from './recording.mjs' */

const MODELS = path.join(root, 'node_modules/@kubernetes/client-node/dist/gen/models');
/** Types that are one value in JSON. @type {Record<string, string>} */
const KINDS = { Quantity: 'quantity', IntOrString: 'int-or-string', Time: 'time', MicroTime: 'micro-time' };
const MERGE_KEYS = {
  listType: 'x-kubernetes-list-type',
  listMapKeys: 'x-kubernetes-list-map-keys',
  patchStrategy: 'x-kubernetes-patch-strategy',
  patchMergeKey: 'x-kubernetes-patch-merge-key',
  mapType: 'x-kubernetes-map-type',
};

/** @param {string} name */
const lastOf = (name) => name.slice(name.lastIndexOf('.') + 1);

/** @param {string} type of OpenAPI */
const messageOf = (type) => type.replace(/^io\.k8s/, 'k8s.io').replaceAll('-', '_');

/** The schema of a field, or of its elements. @param {Json} field @returns {Json} */
const elementOf = (field) => field['items'] ?? field['additionalProperties'] ?? field;

/** @param {Json} field @returns {string | undefined} */
function referenceOf(field) {
  const element = elementOf(field);
  return (element['allOf']?.[0] ?? element).$ref?.split('/').at(-1);
}

/** @param {Json} field */
const isZero = (field) => ['""', '0', 'false', '{}'].includes(JSON.stringify(field['default']));

/** @param {Json} field */
const otherDefault = (field) => (isZero(field) ? undefined : field['default']);

/** @param {Json} schema @param {(field: Json, name: string) => unknown} of undefined leaves a field out */
function byField(schema, of) {
  const values = Object.entries(schema['properties'] ?? {}).map(([name, field]) => [name, of(field, name)]);
  return Object.fromEntries(values.filter(([, value]) => value !== undefined));
}

/** Orders an entry's parts by the first field that each names. @param {Json} schema @param {Json} parts */
function byFirstField(schema, parts) {
  const names = Object.keys(schema['properties']);
  /** @param {Json} part */
  const place = (part) => names.indexOf((Array.isArray(part) ? part : Object.keys(part))[0]);
  return Object.fromEntries(Object.entries(parts).sort(([, a], [, b]) => place(a) - place(b)));
}

/** A name that several groups use begins with the group. @param {string} type */
function modelOf(type) {
  const [group = '', version = '', kind = ''] = type.split('.').slice(-3);
  const plain = `${capitalized(version)}${kind}`;
  return [`${capitalized(group)}${plain}`, plain].find((model) => existsSync(path.join(MODELS, `${model}.js`)));
}

/** @param {Recording} recording @param {string} message @param {'declared' | 'numbered'} by @returns {Field[]} */
const jsonFields = (recording, message, by) =>
  recording
    .fieldsOf(message, by)
    .flatMap((field) => (field.json === 'inline' ? jsonFields(recording, field.type, by) : [field]));

/** @param {Recording} recording @param {Json} field */
function kindOf(recording, field) {
  const reference = referenceOf(field);
  if (!reference) return elementOf(field)['format'] === 'byte' ? 'bytes' : undefined;
  return KINDS[lastOf(reference)] ?? (recording.schemas[reference]?.['properties'] ? undefined : 'any');
}

/** @param {Json} field */
function mergeOf(field) {
  const merge = withoutEmpty(Object.fromEntries(Object.entries(MERGE_KEYS).map(([key, name]) => [key, field[name]])));
  return Object.keys(merge).length > 0 ? merge : undefined;
}

/** @param {Recording} recording */
export function types(recording) {
  const structs = Object.entries(recording.schemas).filter(([, schema]) => schema['properties']);
  const lacking = structs.map(([type]) => type).filter((type) => !modelOf(type));
  if (lacking.length > 0)
    throw new Error(
      `@kubernetes/client-node has no model of ${lacking.join(', ')}. Install its release for this Kubernetes.`,
    );
  const entries = structs.map(([type, schema]) => {
    const fields = jsonFields(recording, messageOf(type), 'declared');
    const numbered = jsonFields(recording, messageOf(type), 'numbered');
    const entry = {
      model: modelOf(type),
      order: fields.map(({ json }) => json),
      always: numbered.filter(({ isAlways }) => isAlways).map(({ json }) => json),
      mapType: schema[MERGE_KEYS.mapType],
      merge: byField(schema, mergeOf),
      kinds: byField(schema, (field) => kindOf(recording, field)),
      defaults: byField(schema, otherDefault),
      pointers: fields.filter(({ isPointer }) => isPointer).map(({ json }) => json),
    };
    return [type, entry];
  });
  return Object.fromEntries(entries);
}

/** @param {Recording} recording */
export function openApi(recording) {
  /** @type {Record<string, Json>} */
  const meanings = readKept('enum-meanings.json');
  const entries = Object.entries(recording.schemas).flatMap(([type, schema]) => {
    // The description is one of ours, from the corrections.
    const document = sorted({ ...schema, description: undefined });
    if (!schema['properties']) return KINDS[lastOf(type)] ? [] : [[type, { document }]];
    /** @param {Json} field @param {string} name */
    const enumOf = (field, name) => {
      /** @type {string[] | undefined} */
      const values = elementOf(field)['enum'];
      return (
        values && Object.fromEntries(values.map((value) => [value, meanings[`${lastOf(type)}.${name}`]?.[value] ?? '']))
      );
    };
    /** @type {string[]} */
    const required = schema['required'] ?? [];
    const order = jsonFields(recording, messageOf(type), 'numbered').map(({ json }) => json);
    const entry = withoutEmpty({
      ...byFirstField(schema, {
        zero: Object.keys(byField(schema, (field) => isZero(field) || undefined)),
        default: byField(schema, otherDefault),
        enum: byField(schema, enumOf),
      }),
      items: Object.keys(
        byField(schema, (field) => (elementOf(field) !== field && isZero(elementOf(field))) || undefined),
      ),
      refs: byField(schema, (field) => (kindOf(recording, field) === 'any' ? referenceOf(field) : undefined)),
      atomic: Object.keys(
        byField(schema, (field) => (field['format'] === 'byte' && field[MERGE_KEYS.listType]) || undefined),
      ),
      required: required.join() === order.filter((name) => required.includes(name)).join() ? undefined : required,
      unions: schema['x-kubernetes-unions'],
    });
    return Object.keys(entry).length > 0 ? [[type, entry]] : [];
  });
  return Object.fromEntries(entries);
}
