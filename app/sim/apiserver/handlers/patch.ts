import {
  newBadRequest,
  newConflict,
  newInvalid,
  newRejected,
  newUnsupportedMediaType,
} from '../../machinery/errors.ts';
import type { FieldError } from '../../machinery/field-error.ts';
import { DecodeError, decodeObject } from '../../machinery/decode.ts';
import { applyServerSide } from '../../machinery/managed-fields/index.ts';
import { goJsonProblem } from '../../machinery/go/json.ts';
import { clone, isRecord } from '../../machinery/objects.ts';
import { isStringType } from '../../machinery/go/string-types.ts';
import { goText } from '../../machinery/patch/go-text.ts';
import { applyJsonPatch, JsonPatchError, type JsonPatchOperation } from '../../machinery/patch/json-patch.ts';
import { applyMergePatch } from '../../machinery/patch/merge-patch.ts';
import { applyStrategicMergePatch } from '../../machinery/patch/strategic-merge-patch.ts';
import type { Schemas } from '../../machinery/schema.ts';
import { StatusError } from '../../machinery/status.ts';
import type { ResourceDefinition } from '../../resources/definition.ts';
import { internalGroupOf, registeredKind } from '../../resources/scheme.ts';
import { isTrue } from '../filters/request-info.ts';
import type { RequestContext } from '../interfaces.ts';
import type { Json, Registry } from '../registry/registry.ts';
import { resetFieldsOf } from '../registry/reset-fields.ts';
import type { StoredObject } from '../registry/stored-object.ts';
import type { Body } from './body.ts';
import { decodeAs, unconvertible } from './body.ts';
import { takeRequestNamespace } from './namespace.ts';
import { ofUnknownFields, parseYamlBody } from './parse.ts';
import { checkNesting } from '../../machinery/measure.ts';

const JSON_PATCH = 'application/json-patch+json';
const MERGE_PATCH = 'application/merge-patch+json';
const STRATEGIC_PATCH = 'application/strategic-merge-patch+json';
const APPLY_PATCH = 'application/apply-patch+yaml';

const PATCH_TYPES = [JSON_PATCH, MERGE_PATCH, STRATEGIC_PATCH, APPLY_PATCH];

export interface PatchRequest {
  readonly registry: Registry;
  readonly body: Body;
  readonly contentType: string;
  readonly context: RequestContext;
  readonly fieldManager: string;
  readonly schemas: Schemas;
}

/** models apiserver/pkg/endpoints/handlers: PatchResource. `created`: server-side apply made the object. */
export async function patchObject(request: PatchRequest): Promise<{ value: StoredObject; created: boolean }> {
  const { registry, context, contentType } = request;
  const mediaType = contentType.split(';')[0]!.trim();
  if (!PATCH_TYPES.includes(mediaType))
    throw new StatusError({
      message: '415: Unsupported Media Type',
      reason: 'UnsupportedMediaType',
      details: {},
      code: 415,
    });
  checkOptions(mediaType, context);
  if (mediaType === APPLY_PATCH) return serverSideApply(request);
  const { info } = context;
  const transform = patcher(request, mediaType);
  const value = await registry.update(
    info.namespace || undefined,
    info.name,
    {
      subresource: info.subresource,
      fieldManager: request.fieldManager,
      retry: true,
      transform,
      makesAnew: !registry.definition.custom,
    },
    context,
  );
  return { value, created: false };
}

function checkOptions(mediaType: string, { query }: RequestContext): void {
  const findings: FieldError[] = [];
  if (mediaType === APPLY_PATCH) {
    if (!query['fieldManager'])
      findings.push({ type: 'Required', field: 'fieldManager', detail: 'is required for apply patch' });
  } else if (query['force'] !== undefined) {
    findings.push({ type: 'Forbidden', field: 'force', detail: 'may not be specified for non-apply patch' });
  }
  if (findings.length > 0) throw newInvalid({ group: 'meta.k8s.io', kind: 'PatchOptions' }, '', findings);
}

/** The function from the stored state to the patched one, decoded again as an object of its kind. */
function patcher(request: PatchRequest, mediaType: string): (previous: Json) => Json {
  const { registry, context, schemas } = request;
  const { definition } = registry;
  const supported = [JSON_PATCH, MERGE_PATCH, ...(definition.custom ? [] : [STRATEGIC_PATCH]), APPLY_PATCH];
  if (!supported.includes(mediaType)) throw newUnsupportedMediaType(supported);
  const patch = readPatch(request.body, mediaType);
  context.audit?.patch(patch);
  const isStrategic = mediaType === STRATEGIC_PATCH;
  return (previous) => {
    const shown = definition.storageVersion ? definition.storageVersion.fromStored(previous) : previous;
    // A strategic patch is used up by its merge, and another attempt needs it again.
    const own = isStrategic ? clone(patch) : patch;
    const patched = isStrategic
      ? applyStrategicMergePatch(shown, own, schemas, definition.schema)
      : mediaType === JSON_PATCH
        ? operated(shown, own as JsonPatchOperation[])
        : applyMergePatch(shown, own);
    if (!isRecord(patched)) throw newBadRequest('the patched object is no object');
    const quoted = (): string =>
      isStrategic
        ? goText(own)
        : JSON.stringify(mediaType === MERGE_PATCH ? sortedWhereTouched(patched, patch) : patched);
    const refuse = (message: string): Error =>
      newInvalid({ group: '', kind: '' }, '', [
        { type: 'Invalid', field: 'patch', value: quoted(), detail: isStrategic ? converterWords(message) : message },
      ]);
    const typed = typeOfPatched(patched, shown, { definition, schemas, isStrategic, refuse });
    // A status is written many times in a life, and leaves the spec alone, which was read and defaulted when it came.
    const isUntouched =
      context.info.subresource === 'status' &&
      !definition.custom &&
      !definition.storageVersion &&
      isRecord(shown['spec']) &&
      typed['spec'] === shown['spec'];
    const object =
      typed === NAMELESS
        ? unnamed(patched, context)
        : decodeAs(
            typed,
            typed['apiVersion'] === shown['apiVersion'] ? definition : servedAs(typed, definition),
            context,
            schemas,
            ofUnknownFields,
            refuse,
            { isJson: true, stored: isUntouched ? shown : undefined },
          );
    checkIdentity(object, context);
    return object;
  };
}

/** Applies a JSON patch; why it fails stays untold, as a real server leaves it. */
export function operated(document: unknown, operations: readonly JsonPatchOperation[]): unknown {
  try {
    return applyJsonPatch(document, operations);
  } catch (error) {
    throw error instanceof JsonPatchError ? newRejected() : error;
  }
}

interface TypeCheck {
  readonly definition: ResourceDefinition;
  readonly schemas: Schemas;
  readonly isStrategic: boolean;
  readonly refuse: (message: string) => Error;
}

const NAMELESS: Json = {};

/**
 * What a patch does to kind and version. A strategic one goes straight into the type and cannot change them. For the others
 * the result is read as what it says it is: without a kind as before, without a version as the inner type, whose fields have no
 * JSON names and so find nothing, as another version of the kind, which converts, and as another kind, which may fail at that and
 * never converts.
 */
function typeOfPatched(
  patched: Json,
  { kind, apiVersion }: Readonly<Json>,
  { definition, schemas, isStrategic, refuse }: TypeCheck,
): Json {
  if (patched['kind'] === kind && patched['apiVersion'] === apiVersion) return patched;
  if (definition.custom) throw refuse(whyNoOther(patched, definition, schemas));
  if (isStrategic || (patched['kind'] === undefined && patched['apiVersion'] === apiVersion))
    return { ...patched, kind, apiVersion };
  if (patched['apiVersion'] === undefined) return NAMELESS;
  const other = registeredKind(String(patched['kind']), String(patched['apiVersion']));
  if (other?.kind === kind && other?.internalGroup === internalGroupOf(definition))
    return other.definition ? patched : { ...patched, apiVersion };
  throw refuse(whyNoOther(patched, definition, schemas));
}

/** The version of the kind in which a patched object is written. */
function servedAs({ kind, apiVersion }: Readonly<Json>, definition: ResourceDefinition): ResourceDefinition {
  return registeredKind(String(kind), String(apiVersion))?.definition ?? definition;
}

function unnamed(patched: Readonly<Json>, context: RequestContext): Json {
  for (const key of Object.keys(patched).sort())
    if (key !== 'kind') context.warn(`unknown field ${JSON.stringify(key)}`);
  return {};
}

/** A patch may not make another kind of an object: it is read as one all the same, and may fail at that. */
function whyNoOther(patched: Readonly<Json>, definition: ResourceDefinition, schemas: Schemas): string {
  const { kind, apiVersion } = patched;
  const other = registeredKind(String(kind), String(apiVersion));
  if (!other)
    return `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)} in scheme "pkg/api/legacyscheme/scheme.go:30"`;
  try {
    if (other.definition) decodeObject(patched, other.definition.schema, schemas);
  } catch (error) {
    if (error instanceof DecodeError) return error.message;
    throw error;
  }
  return unconvertible(other, definition);
}

/** What the patch libraries take apart they put together with sorted keys; the rest stays as it was. */
export function sortedWhereTouched(value: Readonly<Json>, patch: unknown): Json {
  return Object.fromEntries(
    Object.keys(value)
      .sort()
      .map((key) => {
        const touched = isRecord(patch) && isRecord(patch[key]) && isRecord(value[key]);
        return [key, touched ? sortedWhereTouched(value[key], (patch as Json)[key]) : value[key]];
      }),
  );
}

const REFLECT_KINDS: Readonly<Record<string, string>> = { number: 'int64', array: 'slice', object: 'map' };

/** Strategic patches go through Go's unstructured converter, which words type errors in its own way. models apimachinery/pkg/runtime/converter.go */
function converterWords(message: string): string {
  if (message.startsWith('illegal base64')) return `error decoding from json: ${message}`;
  const [, found, digits, wanted] = /^json: cannot unmarshal (\w+)( \S+)? into .* of type (\S+)$/.exec(message) ?? [];
  if (!found || !wanted) return message;
  const kind = REFLECT_KINDS[found] ?? found;
  if (wanted.startsWith('[]')) return `cannot restore slice from ${kind}`;
  if (wanted.startsWith('map[') || wanted === 'v1.ResourceList') return `cannot restore map from ${kind}`;
  if (found === 'number') return `cannot convert ${digits?.includes('.') ? 'float64' : kind} to ${wanted}`;
  if (isStringType(wanted)) return 'unrecognized type: string';
  return wanted.includes('.') ? `cannot restore struct from: ${kind}` : `unrecognized type: ${wanted}`;
}

/** The object that a patch makes must still be the one in the path. models handlers: applyPatch, checkName */
function checkIdentity(patched: Readonly<Json>, context: RequestContext): void {
  const { info } = context;
  const meta = (patched['metadata'] ?? {}) as { name?: string; namespace?: string };
  takeRequestNamespace(meta, context);
  if (!meta.name)
    throw newBadRequest(`the name of the object (${info.name} based on URL) was undeterminable: name must be provided`);
  if (meta.name !== info.name)
    throw newBadRequest(`the name of the object (${meta.name}) does not match the name on the URL (${info.name})`);
}

function readPatch(body: Body, mediaType: string): unknown {
  const prefix = mediaType === STRATEGIC_PATCH ? '' : 'error decoding patch: ';
  const patch = 'parsed' in body ? body.parsed : parsePatch(body.bytes.toString('utf8'), prefix);
  const wantsArray = mediaType === JSON_PATCH;
  if (wantsArray ? Array.isArray(patch) : isRecord(patch)) return patch;
  // Go reads null as an empty list or map; the library for merge patches does not.
  if (patch === null && mediaType !== MERGE_PATCH) return wantsArray ? [] : {};
  if (patch === null) throw newBadRequest('Invalid JSON Patch');
  const goType = wantsArray ? '[]handlers.jsonPatchOp' : 'map[string]interface {}';
  const found = Array.isArray(patch) ? 'array' : typeof patch === 'boolean' ? 'bool' : typeof patch;
  throw newBadRequest(`${prefix}json: cannot unmarshal ${found} into Go value of type ${goType}`);
}

function parsePatch(text: string, prefix: string): unknown {
  const problem = goJsonProblem(text);
  if (problem) throw newBadRequest(`${prefix}${problem}`);
  return checkNesting(JSON.parse(text));
}

async function serverSideApply(request: PatchRequest): Promise<{ value: StoredObject; created: boolean }> {
  const { registry, context, fieldManager } = request;
  const { info, query } = context;
  const { definition } = registry;
  const schemas = definition.custom?.schemas ?? request.schemas;
  const configuration = readConfiguration(request.body);
  context.audit?.patch(configuration);
  if (configuration['kind'] !== definition.kind || configuration['apiVersion'] !== registry.apiVersion) {
    const apiVersion = String(configuration['apiVersion'] ?? '');
    throw newBadRequest(
      `invalid object type: ${apiVersion.includes('/') ? apiVersion : `/${apiVersion}`}, Kind=${String(configuration['kind'] ?? '')}`,
    );
  }
  const meta = (configuration['metadata'] ??= {}) as Json;
  if (meta['managedFields']) throw newBadRequest('metadata.managedFields must be nil');
  const isThere = registry.find(info.namespace || undefined, info.name) !== undefined;
  // What is there already has a name.
  if (isThere) meta['name'] ??= info.name;
  else if (!meta['name'])
    throw newBadRequest(`the name of the object (${info.name} based on URL) was undeterminable: name must be provided`);
  // The configuration itself keeps the namespace that it names, or none.
  checkIdentity({ metadata: { ...meta } }, context);
  let managedFields: unknown;
  const apply = (stored: Json | undefined): Json => {
    const live = stored && definition.storageVersion ? definition.storageVersion.fromStored(stored) : stored;
    const result = applyServerSide({
      live,
      configuration,
      typeName: definition.schema,
      schemas,
      manager: fieldManager,
      apiVersion: registry.apiVersion,
      subresource: info.subresource,
      force: isTrue(query['force']),
      now: registry.now(),
      reset: resetFieldsOf(definition, info.subresource),
    });
    managedFields = result.managedFields;
    // Refusals so far name the object as it was sent; from here on it lies where the path says.
    takeRequestNamespace(result.object['metadata'] as Json, context);
    return decodeAs(result.object, definition, context, schemas, ofUnknownFields, newBadRequest);
  };
  if (!isThere) {
    if (meta['uid'])
      throw newConflict(
        { group: definition.group, resource: definition.plural },
        info.name,
        `uid mismatch: the provided object specified uid ${String(meta['uid'])}, and no existing object was found`,
      );
    const { resourceVersion: _, ...rest } = meta;
    return {
      value: await registry.create({ ...apply(undefined), metadata: rest }, context, fieldManager, managedFields),
      created: true,
    };
  }
  const value = await registry.update(
    info.namespace || undefined,
    info.name,
    { subresource: info.subresource, fieldManager, retry: true, transform: apply, managedFields: () => managedFields },
    context,
  );
  return { value, created: false };
}

function readConfiguration(body: Body): Json {
  if ('parsed' in body) return structuredClone(body.parsed) as Json;
  try {
    const { object } = parseYamlBody(body.bytes);
    if (isRecord(object)) return object;
  } catch (error) {
    throw newBadRequest(`error decoding YAML: error converting YAML to JSON: ${(error as Error).message}`);
  }
  throw newBadRequest(
    'error decoding YAML: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal into Go value of type map[string]interface {}',
  );
}
