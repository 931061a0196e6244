import { readDataFile } from '../../resources/data.ts';
import type { ResourceDefinition } from '../../resources/definition.ts';
import type { Json } from '../registry/registry.ts';

/** An operation as far as it is not the same for all of its action. */
export interface Operation {
  readonly method: string;
  /** `x-kubernetes-action`; undefined: the list of a group's resources. */
  readonly action: string | undefined;
  readonly operationId: string;
  readonly description: string;
  readonly gvk?: Json;
  /** Of whose options the parameters are: `PodExecOptions`. */
  readonly options?: string;
  /** Type of the answer; undefined: text. */
  readonly answer?: string;
  /** Media types of the answer, when they are not those of objects. */
  readonly produces?: readonly string[];
  /** Type of what is sent, when it is not what is answered. */
  readonly body?: string;
}

const META = 'io.k8s.apimachinery.pkg.apis.meta.v1';
export const STATUS = `${META}.Status`;
export const WATCH_EVENT = `${META}.WatchEvent`;
export const RESOURCE_LIST = `${META}.APIResourceList`;
const DELETE_OPTIONS = `${META}.DeleteOptions`;
const PATCH = `${META}.Patch`;

const LISTING = [
  'allowWatchBookmarks',
  'continue',
  'fieldSelector',
  'labelSelector',
  'limit',
  'resourceVersion',
  'resourceVersionMatch',
  'sendInitialEvents',
  'shardSelector',
  'timeoutSeconds',
  'watch',
];
const WRITING = ['dryRun', 'fieldManager', 'fieldValidation'];
const DELETING = [
  'dryRun',
  'gracePeriodSeconds',
  'ignoreStoreReadErrorWithClusterBreakingPotential',
  'orphanDependents',
  'propagationPolicy',
];
const PARAMETERS: Readonly<Record<string, readonly string[]>> = {
  list: LISTING,
  watch: LISTING,
  watchlist: LISTING,
  post: WRITING,
  put: WRITING,
  patch: [...WRITING, 'force'],
  delete: DELETING,
  deletecollection: [...DELETING, ...LISTING.filter((name) => name !== 'watch' && name !== 'allowWatchBookmarks')],
};
/** Custom resources are told of by a server of their own, in fewer words. models apiextensions-apiserver/pkg/controller/openapi/builder: buildRoute */
const OF_CUSTOM: Readonly<Record<string, readonly string[]>> = {
  ...PARAMETERS,
  get: ['resourceVersion'],
  deletecollection: LISTING,
};
/** What may come beside 200. */
const FURTHER_CODES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  post: { 201: 'Created', 202: 'Accepted' },
  put: { 201: 'Created' },
  patch: { 201: 'Created' },
  delete: { 202: 'Accepted' },
};
const PATCHES = [
  'application/apply-patch+yaml',
  'application/json-patch+json',
  'application/merge-patch+json',
  'application/strategic-merge-patch+json',
];

type Parameters = Readonly<Record<string, Readonly<Record<string, { readonly type: string }>>>>;
let known: Parameters | undefined;
const parameterTable = (): Parameters => (known ??= JSON.parse(readDataFile('schemas/parameters.json')) as Parameters);
/** Made once each: what is the same parameter is the same object. */
const made = new Map<string, Json>();

function parameter(
  where: 'path' | 'query',
  name: string,
  of: string,
  describe: () => { readonly type: string; readonly description?: string },
): Json {
  const key = `${where} ${name} ${of}`;
  let document = made.get(key);
  if (!document) {
    const { type, description } = describe();
    made.set(
      key,
      (document = {
        name,
        in: where,
        description,
        ...(where === 'path' ? { required: true } : {}),
        schema: { type, uniqueItems: true },
      }),
    );
  }
  return document;
}

/** Path parameters and those of the action, by name. models kube-openapi/pkg/builder3 */
export function parametersOf(
  path: string,
  { action, options = '' }: Operation,
  kind: string,
  isCustom = false,
  texts = parameterTable(),
): Json[] {
  const names = [
    ...(options ? Object.keys(texts[options]!) : ((isCustom ? OF_CUSTOM : PARAMETERS)[action ?? ''] ?? [])),
    ...(action !== undefined && action !== 'connect' ? ['pretty'] : []),
  ];
  const described: Readonly<Record<string, string>> = {
    name: `name of the ${kind}`,
    namespace: 'the namespace',
    path: 'path to the resource',
  };
  return [
    ...[...path.matchAll(/\{(\w+)\}/g)].map(([, name = '']) =>
      parameter('path', name, name === 'name' ? kind : '', () => ({ type: 'string', description: described[name]! })),
    ),
    ...names.flatMap((name) => {
      const of =
        [options, action === 'patch' ? 'PatchOptions' : ''].find((own) => own !== '' && texts[own]?.[name]) ?? '';
      // The generated table decides which parameters this release has.
      const text = texts[of]?.[name];
      return text ? [parameter('query', name, of, () => text)] : [];
    }),
  ].sort((a, b) => (a['name'] < b['name'] ? -1 : a['name'] > b['name'] ? 1 : 0));
}

/** Names of all types that an operation speaks of. */
export function typesOf({ action, answer, body }: Operation): string[] {
  const sent =
    action === 'delete' || action === 'deletecollection' ? DELETE_OPTIONS : action === 'patch' ? PATCH : body;
  return [answer, sent].filter((name) => name !== undefined);
}

/** An operation with the parameters that are its own. */
export function documentOf(
  { action, operationId, description, gvk, answer, body, options, produces }: Operation,
  parameters: readonly Json[],
  tag: string,
  { custom }: { readonly custom?: ResourceDefinition['custom'] | undefined },
): Json {
  const types =
    produces ??
    (options === 'PodLogOptions'
      ? [...TYPES, 'text/plain']
      : action === 'connect'
        ? ['*/*']
        : custom
          ? TYPES.filter((type) => !type.includes('protobuf'))
          : LONG.has(action ?? '')
            ? STREAMED
            : TYPES);
  const schema = answer ? { $ref: `#/components/schemas/${answer}` } : { type: 'string' };
  const content = Object.fromEntries(types.map((type) => [type, { schema }]));
  const sent = requestBody(action, answer, body, custom !== undefined);
  const codes = { 200: 'OK', ...(custom && action === 'patch' ? {} : FURTHER_CODES[action ?? '']) };
  return {
    tags: [tag],
    description,
    operationId,
    ...(parameters.length > 0 ? { parameters } : {}),
    ...(sent ? { requestBody: sent } : {}),
    responses: {
      ...Object.fromEntries(Object.entries(codes).map(([code, text]) => [code, { description: text, content }])),
      401: { description: 'Unauthorized' },
    },
    ...(action === undefined ? {} : { 'x-kubernetes-action': action, 'x-kubernetes-group-version-kind': gvk }),
  };
}

const TYPES = ['application/json', 'application/vnd.kubernetes.protobuf', 'application/yaml'];
const STREAMED = [
  'application/json',
  'application/json;stream=watch',
  'application/vnd.kubernetes.protobuf',
  'application/vnd.kubernetes.protobuf;stream=watch',
  'application/yaml',
];
const LONG = new Set(['list', 'watch', 'watchlist']);

function requestBody(
  action: string | undefined,
  answer: string | undefined,
  body: string | undefined,
  isCustom: boolean,
): Json | undefined {
  const content = (types: readonly string[], type: string): Json =>
    Object.fromEntries(types.map((name) => [name, { schema: { $ref: `#/components/schemas/${type}` } }]));
  const any = isCustom ? ['application/json', 'application/yaml'] : ['*/*'];
  if (isCustom && action === 'deletecollection') return undefined;
  if (action === 'delete' || action === 'deletecollection') return { content: content(any, DELETE_OPTIONS) };
  if (action === 'patch') return { content: content(isCustom ? PATCHES.slice(0, 3) : PATCHES, PATCH), required: true };
  if (action !== 'post' && action !== 'put') return undefined;
  return { content: content(any, body ?? answer!), required: true };
}
