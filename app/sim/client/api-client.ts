import type { KubeObject, Stored } from '../../contracts/k8s/index.ts';
import type { Grounds } from '../../contracts/trace/grounds.ts';
import type { Cause } from '../../contracts/trace/index.ts';
import type { Transport, TransportRequest, Verb } from '../machinery/transport.ts';
import { Log } from '../machinery/logging/log.ts';

/** A resource to talk about: `{ group: 'apps', version: 'v1', resource: 'deployments', kind: 'Deployment' }`. */
export interface ResourceType<T> {
  readonly group: string;
  readonly version: string;
  readonly resource: string;
  readonly kind: string;
  readonly namespaced: boolean;
  /** Never set: carries the type. */
  readonly object?: T;
}

export interface ApiList<T> {
  readonly items: readonly Stored<T>[];
  readonly metadata: { readonly resourceVersion: string };
}

/** The path of a collection or object: `/apis/apps/v1/namespaces/lab/deployments/web/scale`. */
export function pathOf(type: ResourceType<unknown>, namespace?: string, name?: string, subresource?: string): string {
  const base = type.group ? `/apis/${type.group}/${type.version}` : `/api/${type.version}`;
  const middle = namespace && type.namespaced ? `/namespaces/${namespace}` : '';
  return `${base}${middle}/${type.resource}${name ? `/${name}` : ''}${subresource ? `/${subresource}` : ''}`;
}

export function apiVersionOf({ group, version }: Pick<ResourceType<unknown>, 'group' | 'version'>): string {
  return group ? `${group}/${version}` : version;
}

interface Place {
  readonly type: ResourceType<unknown>;
  readonly namespace?: string;
  readonly name?: string;
  readonly subresource?: string;
}

/** Typed requests of one component. Refusals are thrown as StatusErrors. What it returns is the server's own: copy before changing. */
export class ApiClient {
  readonly transport: Transport;
  /** Of the component that calls. */
  readonly log: Log;

  constructor(transport: Transport, log = new Log()) {
    this.transport = transport;
    this.log = log;
  }

  /** Records why a controller is about to act on an object ("wants 3 Pods, has 2"). Returns the cause of that action. */
  because(
    reason: string,
    { resource, kind }: ResourceType<unknown>,
    { metadata }: Pick<KubeObject, 'metadata'>,
    cause: Cause,
    grounds?: Grounds,
  ): Cause {
    const { namespace, name, uid } = metadata;
    const object = { resource, kind, namespace, name, uid };
    const detail = grounds ? { reason, grounds } : { reason };
    return this.transport.decide?.({ label: `${kind} ${name} ${reason}`, cause, object, detail }) ?? cause;
  }

  get<T>(type: ResourceType<T>, namespace: string | undefined, name: string, cause: Cause = []): Promise<Stored<T>> {
    return this.#send('GET', { type, namespace, name }, { cause });
  }

  list<T>(
    type: ResourceType<T>,
    namespace?: string,
    query: Readonly<Record<string, string>> = {},
    cause: Cause = [],
  ): Promise<ApiList<T>> {
    return this.#send('GET', { type, namespace }, { query, cause });
  }

  create<T>(type: ResourceType<T>, namespace: string | undefined, body: unknown, cause: Cause): Promise<Stored<T>> {
    const object = { kind: type.kind, apiVersion: apiVersionOf(type), ...(body as object) };
    return this.#send('POST', { type, namespace }, { body: object, cause });
  }

  createSubresource(
    type: ResourceType<unknown>,
    namespace: string | undefined,
    name: string,
    subresource: string,
    body: unknown,
    cause: Cause,
  ): Promise<unknown> {
    return this.#send('POST', { type, namespace, name, subresource }, { body, cause });
  }

  update<T>(
    type: ResourceType<T>,
    object: KubeObject | Stored<T>,
    cause: Cause,
    subresource?: string,
  ): Promise<Stored<T>> {
    const { namespace, name } = object.metadata;
    return this.#send('PUT', { type, namespace, name, subresource }, { body: object, cause });
  }

  /** A strategic merge patch, as components send it. */
  patch<T>(
    type: ResourceType<T>,
    namespace: string | undefined,
    name: string,
    patch: unknown,
    cause: Cause,
    subresource?: string,
  ): Promise<Stored<T>> {
    return this.#send(
      'PATCH',
      { type, namespace, name, subresource },
      { body: patch, contentType: 'application/strategic-merge-patch+json', cause },
    );
  }

  /** A JSON merge patch: what custom resources take. */
  mergePatch<T>(
    type: ResourceType<T>,
    namespace: string | undefined,
    name: string,
    patch: unknown,
    cause: Cause,
    subresource?: string,
  ): Promise<Stored<T>> {
    return this.#send(
      'PATCH',
      { type, namespace, name, subresource },
      { body: patch, contentType: 'application/merge-patch+json', cause },
    );
  }

  /** Server-side apply of a status, as its owner. */
  applyStatus<T>(
    type: ResourceType<T>,
    namespace: string | undefined,
    name: string,
    status: unknown,
    fieldManager: string,
    cause: Cause,
  ): Promise<Stored<T>> {
    const body = { apiVersion: apiVersionOf(type), kind: type.kind, metadata: { name }, status };
    return this.#send(
      'PATCH',
      { type, namespace, name, subresource: 'status' },
      { query: { fieldManager, force: 'true' }, body, contentType: 'application/apply-patch+yaml', cause },
    );
  }

  delete(
    type: ResourceType<unknown>,
    namespace: string | undefined,
    name: string,
    options: unknown,
    cause: Cause,
  ): Promise<void> {
    return this.#send('DELETE', { type, namespace, name }, { body: options, cause });
  }

  /** Everything of a kind, in one request. */
  deleteCollection(
    type: ResourceType<unknown>,
    namespace: string | undefined,
    options: unknown,
    cause: Cause,
  ): Promise<void> {
    return this.#send('DELETE', { type, namespace }, { body: options, cause });
  }

  async #send<T>(
    method: Verb,
    { type, namespace, name, subresource }: Place,
    { query, body, contentType, cause }: Omit<TransportRequest, 'method' | 'path' | 'target'>,
  ): Promise<T> {
    const { group, version, resource, namespaced } = type;
    const target = {
      group,
      version,
      resource,
      namespace: (namespaced && namespace) || '',
      name: name ?? '',
      subresource: subresource ?? '',
    };
    return (
      await this.transport.send<T>({
        method,
        path: pathOf(type, namespace, name, subresource),
        target,
        query,
        body,
        contentType,
        cause,
      })
    ).body;
  }
}
