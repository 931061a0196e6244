import { createHash } from 'node:crypto';
import { goJson } from '../../machinery/go/json.ts';
import { newMethodNotAllowed, newNotAcceptable, newPathNotFound, newUnservable } from '../../machinery/errors.ts';
import type { EncodedDocument } from '../discovery/discovery.ts';
import type { HandledRequest } from '../filters/handled-request.ts';
import type { Json } from '../registry/registry.ts';
import { PROTOBUF } from '../http/content-negotiation.ts';
import { yamlText } from '../http/yaml.ts';
import { ISSUER } from '../authentication/service-account-tokens.ts';
import type { Answer } from './answer.ts';
import { health, HEALTH_PATHS } from './health.ts';
import { answerPage, METRICS_TYPE } from './pages.ts';
import { PageNotFound } from './page-not-found.ts';
import type { RouterOptions } from './router-options.ts';
import { versionOf } from './version.ts';

const AGGREGATED = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';

/** Paths beside the API: discovery, OpenAPI, health, version, metrics. */
export function answerOther(request: HandledRequest, options: RouterOptions): Answer | Promise<Answer> {
  const { path } = request;
  const parts = path.split('/').filter(Boolean);
  if (path === '/version' || path === '/version/') {
    if (request.method !== 'GET' && request.method !== 'HEAD') throw newMethodNotAllowed();
    checkProduced(request, 'application/json');
    return json(versionOf(options.release()));
  }
  if (['healthz', 'livez', 'readyz'].includes(parts[0] ?? '')) return health(parts, request, options.isEtcdReady);
  if (path === '/.well-known/openid-configuration' || path === '/openid/v1/jwks') {
    checkProduced(request, path.endsWith('jwks') ? JWKS : 'application/json');
    return openId(path, options);
  }
  if (path === '/metrics') return metrics(options);
  const page = answerPage(request, options);
  if (page) return page;
  if (path === '/' || path === '/index.html') return json({ paths: rootPaths(options) });
  if (parts[0] === 'openapi') return openapi(parts, request, options);
  if (parts[0] === 'api' || parts[0] === 'apis') return discovery(parts, request, options);
  throw new PageNotFound();
}

const FIXED_PATHS = [
  '/.well-known/openid-configuration',
  '/api',
  '/api/v1',
  '/apis',
  '/apis/',
  '/flagz',
  '/metrics',
  '/metrics/slis',
  '/openapi/v2',
  '/openapi/v3',
  '/openapi/v3/',
  '/openid/v1/jwks',
  '/statusz',
  '/version',
];

/** All that can be asked for at the top. models apiserver/pkg/server/routes: Index */
function rootPaths({ discovery: documents }: RouterOptions): string[] {
  const { groups } = documents.groupList() as {
    groups: readonly { name: string; versions: readonly { groupVersion: string }[] }[];
  };
  return [
    ...FIXED_PATHS,
    ...HEALTH_PATHS,
    ...groups.flatMap(({ name, versions }) => [
      `/apis/${name}`,
      ...versions.map(({ groupVersion }) => `/apis/${groupVersion}`),
    ]),
  ].sort();
}

/** Some paths have one form only. models go-restful: CurlyRouter.SelectRoute @throws NotAcceptable */
function checkProduced({ accept = '*/*' }: HandledRequest, produced: string): void {
  const wanted = accept.split(',').map((clause) => clause.split(';')[0]!.trim());
  if (!wanted.some((type) => ['', '*/*', produced].includes(type))) throw newUnservable([produced]);
}

function discovery(
  parts: readonly string[],
  request: HandledRequest,
  { discovery: documents, served }: RouterOptions,
): Answer {
  const isRoot = parts.length === 1;
  if (request.method !== 'GET' && request.method !== 'HEAD') throw newMethodNotAllowed();
  const form = negotiateDiscovery(request.accept ?? '', isRoot && !request.path.endsWith('/'));
  if (form === 'aggregated') return aggregated(documents.aggregated(parts[0] as 'api' | 'apis'));
  const found =
    parts[0] === 'api'
      ? isRoot
        ? documents.coreVersions()
        : documents.resources('', parts[1]!)
      : isRoot
        ? documents.groupList()
        : parts.length === 2
          ? documents.group(parts[1]!)
          : documents.resources(parts[1]!, parts[2]!);
  if (!found)
    throw parts[0] === 'api' || (parts.length === 3 && served.isBuiltInGroup(parts[1]!))
      ? newPathNotFound()
      : new PageNotFound();
  if (form === 'yaml') return { type: 'text', code: 200, text: yamlText(found), contentType: 'application/yaml' };
  return { type: 'text', code: 200, text: `${goJson(found)}\n`, contentType: 'application/json' };
}

function aggregated({ text, etag }: EncodedDocument): Answer {
  return {
    type: 'text',
    code: 200,
    text,
    contentType: AGGREGATED,
    headers: { etag, vary: 'Accept', 'cache-control': 'public' },
  };
}

/** The first form of an Accept header that there is. models apiserver/pkg/endpoints/discovery/aggregated: wrapper @throws NotAcceptable */
function negotiateDiscovery(accept: string, mayAggregate: boolean): 'json' | 'yaml' | 'aggregated' {
  const clauses = accept
    .split(',')
    .map((clause) => clause.replaceAll(' ', ''))
    .filter((clause) => clause !== '');
  if (clauses.length === 0) return 'json';
  for (const clause of clauses) {
    const [mediaType = '', ...parameters] = clause.split(';');
    if (parameters.some((parameter) => parameter.startsWith('as='))) {
      if (
        mayAggregate &&
        mediaType === 'application/json' &&
        ['g=apidiscovery.k8s.io', 'v=v2', 'as=APIGroupDiscoveryList'].every((wanted) => parameters.includes(wanted))
      )
        return 'aggregated';
    } else if (mediaType === 'application/yaml') {
      return 'yaml';
    } else if (['application/json', '*/*', 'application/*', PROTOBUF].includes(mediaType)) {
      return 'json';
    }
  }
  throw newNotAcceptable(['application/json', 'application/yaml', PROTOBUF]);
}

/** Where the keys are that sign service-account tokens, and the keys. models pkg/serviceaccount: openidmetadata */
function openId(path: string, { tokens, discovery: documents }: RouterOptions): Answer {
  if (path === '/openid/v1/jwks')
    return { type: 'text', code: 200, text: goJson({ keys: [tokens.jwk] }), contentType: JWKS, headers: PUBLIC };
  const text = goJson({
    issuer: ISSUER,
    jwks_uri: `https://${documents.serverAddress}/openid/v1/jwks`,
    response_types_supported: ['id_token'],
    subject_types_supported: ['public'],
    id_token_signing_alg_values_supported: ['ES256'],
  });
  return { type: 'text', code: 200, text, contentType: 'application/json', headers: PUBLIC };
}

const JWKS = 'application/jwk-set+json';
const PUBLIC = { 'cache-control': 'public, max-age=3600' };
const GNOSTIC = 'application/com.github.proto-openapi.spec.v2.v1.0+protobuf';

async function openapiV2({ accept = '' }: HandledRequest, { openapiV2: documents }: RouterOptions): Promise<Answer> {
  const { json: text, protobuf, hash } = await documents.document();
  const wantsProtobuf = accept.includes('proto-openapi.spec.v2');
  return {
    type: 'text',
    code: 200,
    text: wantsProtobuf ? protobuf : text,
    contentType: wantsProtobuf ? GNOSTIC : 'application/json',
    headers: { etag: `"${hash}"`, vary: 'Accept-Encoding, Accept' },
  };
}

/** What kube-openapi says of a document that it does not have. */
const NOTHING: Answer = { type: 'text', code: 404, text: '', contentType: '' };

async function openapi(parts: readonly string[], request: HandledRequest, options: RouterOptions): Promise<Answer> {
  const { openapi: documents } = options;
  if (parts[1] === 'v2' && parts.length === 2) return openapiV2(request, options);
  if (parts[1] !== 'v3') throw new PageNotFound();
  if (parts.length === 2 && request.path.endsWith('/')) return NOTHING;
  if (parts.length === 2) {
    const text = goJson(await documents.index());
    return {
      type: 'text',
      code: 200,
      text,
      contentType: 'text/plain; charset=utf-8',
      headers: { etag: `"${createHash('sha512').update(text).digest('hex').toUpperCase()}"` },
    };
  }
  const path = parts.slice(2).join('/');
  const found = await documents.document(path);
  if (!found) return NOTHING;
  const hash = request.query['hash'];
  if (hash !== undefined && hash !== found.hash) {
    return {
      type: 'text',
      code: 301,
      text: '',
      contentType: 'application/json',
      headers: { vary: 'Accept', location: `/openapi/v3/${path}?hash=${found.hash}` },
    };
  }
  const caching: Record<string, string> =
    hash === undefined ? {} : { 'cache-control': 'public, immutable', expires: 'Fri, 31 Dec 2099 23:59:59 GMT' };
  return {
    type: 'text',
    code: 200,
    text: found.bytes.toString('utf8'),
    contentType: 'application/json',
    headers: { etag: `"${found.hash}"`, vary: 'Accept', ...caching },
  };
}

/** Real figures in Prometheus' text form, under the names of a real server. */
function metrics({ cache, served, store, metrics: requests, flowControl }: RouterOptions): Answer {
  const lines = [
    ...requests.render(),
    ...flowControl.render(),
    '# HELP apiserver_resource_objects [STABLE] Number of stored objects at the time of last check split by kind.',
    '# TYPE apiserver_resource_objects gauge',
  ];
  for (const { definition } of served.registries) {
    const name = definition.group ? `${definition.plural}.${definition.group}` : definition.plural;
    lines.push(`apiserver_resource_objects{resource=${JSON.stringify(name)}} ${cache.of(definition.storage).size}`);
  }
  lines.push(
    '# HELP etcd_debugging_mvcc_current_revision The current revision of store.',
    '# TYPE etcd_debugging_mvcc_current_revision gauge',
    `etcd_debugging_mvcc_current_revision ${store.revision}`,
  );
  return { type: 'text', code: 200, text: `${lines.join('\n')}\n`, contentType: METRICS_TYPE };
}

function json(object: Json): Answer {
  return { type: 'text', code: 200, text: goJson(object, 2), contentType: 'application/json' };
}
