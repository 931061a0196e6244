import type { Clock } from '../../base/clock/index.ts';
import { OrreryError } from '../../base/errors/index.ts';
import type { KubeClient } from '../cluster.ts';
import { pathOf } from '../kube-client/kube-client.ts';
import { objectPath } from './api-path.ts';

export interface OwnerReference {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly uid: string;
}

export interface ManagedFields {
  readonly manager?: string;
  readonly operation?: string;
  readonly subresource?: string;
  readonly fieldsV1?: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
}

/** Any object, with the fields that ownership reads. */
export interface ApiObject {
  readonly apiVersion?: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly uid: string;
    readonly namespace?: string;
    readonly generateName?: string;
    readonly resourceVersion?: string;
    readonly generation?: number;
    readonly creationTimestamp?: string;
    readonly deletionTimestamp?: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
    readonly ownerReferences?: readonly OwnerReference[];
    readonly managedFields?: readonly ManagedFields[];
  };
  readonly spec?: Readonly<Record<string, unknown>>;
  readonly status?: Readonly<Record<string, unknown>>;
}

export interface Located {
  readonly path: string;
  readonly object: ApiObject;
}

const REQUEST_LIMIT_MS = 20_000;
const POLL_MS = 300;
const METADATA_ONLY = 'application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io,application/json';

/** `Deployment web`, `Secret team/token` */
export function labelOf({ kind, metadata }: { kind: string; metadata: { name: string; namespace?: string } }): string {
  const { name, namespace = 'default' } = metadata;
  return `${kind} ${namespace === 'default' ? '' : `${namespace}/`}${name}`;
}

/** Requests by path, for one operation. They are not recorded. */
export class ObjectApi {
  readonly #client: KubeClient;
  readonly #clock: Clock;
  readonly #signal: AbortSignal | undefined;

  constructor(client: KubeClient, clock: Clock, signal?: AbortSignal) {
    this.#client = client;
    this.#clock = clock;
    this.#signal = signal;
  }

  /** @throws `http-CODE` */
  async send<T = ApiObject>(method: string, path: string, body?: unknown, accept = 'application/json'): Promise<T> {
    const answer = await this.#client.raw(method, path, { body, headers: { accept }, signal: this.#deadline() });
    if (answer.code < 300) return JSON.parse(answer.body) as T;
    const { message = answer.body } = (answer.body.startsWith('{') ? JSON.parse(answer.body) : {}) as Partial<Error>;
    throw new OrreryError(`http-${answer.code}`, message);
  }

  /** Resolves when the API server answers, whatever it says. */
  async ping(): Promise<void> {
    await this.#client.raw('GET', '/version', { signal: this.#deadline() });
  }

  #deadline(): AbortSignal {
    return AbortSignal.any([AbortSignal.timeout(REQUEST_LIMIT_MS), ...(this.#signal ? [this.#signal] : [])]);
  }

  get<T = ApiObject>(path: string): Promise<T | undefined> {
    return this.send<T>('GET', path).catch(unless('http-404'));
  }

  /** @param options.metadataOnly keeps the data of other people's Secrets on the server */
  async list(collection: string, kind: string, { metadataOnly = false, query = '' } = {}): Promise<Located[]> {
    const list = await this.send<{ items: ApiObject[] | null }>(
      'GET',
      collection + query,
      undefined,
      metadataOnly ? METADATA_ONLY : undefined,
    ).catch(unless('http-404'));
    return (list?.items ?? []).map((item) => ({
      path: objectPath(collection, item.metadata.name),
      object: { ...item, kind },
    }));
  }

  /** By UID, and without its dependents. An object that has taken the name since is left alone. */
  async delete({ path, object }: Located, options: object = {}): Promise<void> {
    const preconditions = { uid: object.metadata.uid };
    const body = { apiVersion: 'v1', kind: 'DeleteOptions', propagationPolicy: 'Orphan', preconditions };
    await this.send('DELETE', path, { ...body, ...options }).catch(unless('http-404', 'http-409'));
  }

  async exists({ path, object }: Located): Promise<boolean> {
    return (await this.get(path))?.metadata.uid === object.metadata.uid;
  }

  async ownerOf({ metadata }: ApiObject, reference: OwnerReference): Promise<ApiObject | undefined> {
    const kind = await this.#client.resolveKind(reference.apiVersion, reference.kind).catch(unless('unknown-kind'));
    if (!kind) return undefined;
    const namespace = kind.namespaced ? metadata.namespace : undefined;
    const owner = await this.get(pathOf({ ...kind, ...(namespace ? { namespace } : {}) }, reference.name));
    return owner?.metadata.uid === reference.uid ? owner : undefined;
  }

  /** @returns whether it became true in time */
  async until(limitMs: number, isTrue: () => Promise<boolean>): Promise<boolean> {
    for (const end = this.#clock.now() + limitMs; !(await isTrue()); await this.#clock.sleep(POLL_MS, this.#signal)) {
      if (this.#clock.now() >= end) return false;
    }
    return true;
  }
}

/** For `catch`: errors with these codes become undefined. */
export const unless =
  (...codes: readonly string[]) =>
  (error: unknown): undefined => {
    if (error instanceof OrreryError && codes.includes(error.code)) return undefined;
    throw error;
  };
