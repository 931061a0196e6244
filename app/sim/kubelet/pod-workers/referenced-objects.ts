import type { Disposable } from '../../../base/lifecycle/index.ts';
import type { KubeObject, Stored } from '../../../contracts/k8s/index.ts';
import type { Cause } from '../../../contracts/trace/index.ts';
import type { ApiClient, ResourceType } from '../../client/api-client.ts';
import { isNotFound, StatusError } from '../../machinery/status.ts';

const CACHE_NAME = 'referenced objects';

/**
 * The ConfigMaps, Secrets and volumes that a node's Pods refer to. Without an API server their last versions are used,
 * so containers can still restart. models pkg/kubelet/util/manager: watchBasedManager
 */
export class ReferencedObjects {
  readonly #client: ApiClient;
  readonly #byPod = new Map<string, KubeObject[]>();
  #recalled: readonly KubeObject[] = [];

  constructor(client: ApiClient) {
    this.#client = client;
  }

  /** Lasts for one run of the kubelet. */
  start(): Disposable {
    const { lastKnown } = this.#client.transport;
    this.#recalled = (lastKnown?.recall(CACHE_NAME) ?? []) as readonly KubeObject[];
    const kept = lastKnown?.keep(CACHE_NAME, () => [...new Set([...this.#byPod.values(), this.#recalled].flat())]);
    return {
      dispose: () => {
        kept?.dispose();
        this.#byPod.clear();
      },
    };
  }

  /** Undefined: it does not exist. */
  async get<T>(
    podUid: string,
    type: ResourceType<T>,
    namespace: string | undefined,
    name: string,
    cause: Cause,
  ): Promise<Stored<T> | undefined> {
    const isWanted = ({ kind, metadata }: KubeObject): boolean =>
      kind === type.kind && metadata.namespace === namespace && metadata.name === name;
    let object: Stored<T> | undefined;
    try {
      object = await this.#client.get(type, namespace, name, cause);
    } catch (error) {
      if (!(error instanceof StatusError) || error.code >= 500)
        object = (this.#byPod.get(podUid)?.find(isWanted) ?? this.#recalled.find(isWanted)) as Stored<T> | undefined;
      if (object) return object;
      if (!isNotFound(error)) throw error;
    }
    const others = this.#byPod.get(podUid)?.filter((known) => !isWanted(known)) ?? [];
    this.#byPod.set(podUid, object ? [...others, object as KubeObject] : others);
    return object;
  }

  forget(podUid: string): void {
    this.#byPod.delete(podUid);
  }
}
