import { rfc3339 } from '../../../base/clock/index.ts';
import type { Clock } from '../../../base/clock/index.ts';
import { remembered } from '../../../base/collections/index.ts';
import type { Pod, Stored } from '../../../contracts/k8s/index.ts';
import type { ApiClient } from '../../client/api-client.ts';
import { nodes, pods } from '../../client/resource-types.ts';
import type { VolumeStore } from '../../container-runtime/cri.ts';
import { isAlreadyExists, isNotFound, StatusError } from '../../machinery/status.ts';
import type { NodeConfig } from '../node-status/node-status.ts';
import { readYaml, YamlError } from '../../../base/yaml/read-yaml.ts';
import { decodeObject } from '../../machinery/decode.ts';
import { schemas } from '../../resources/schemas/index.ts';
import { apiReferenceOf } from './api-reference.ts';

export const MANIFESTS = '/etc/kubernetes/manifests';
const CONFIG_HASH = 'kubernetes.io/config.hash';
const MIRROR = 'kubernetes.io/config.mirror';

/** Every cluster starts from the same few manifests, and parsing YAML is a large share of its start. */
const parseManifest = remembered(32, (text) => readYaml(text).value);

/** A file that the kubelet has read. */
export interface StaticManifest {
  readonly path: string;
  /** Why the kubelet rejects the file. */
  readonly error?: string | undefined;
  /** False also while another file's Pod has its name. */
  readonly isInUse: boolean;
}

export interface StaticPodsOptions {
  readonly node: NodeConfig;
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly volumes: VolumeStore;
  /** Where the manifests are: staticPodPath of the configuration. */
  readonly folder: string;
  /** Why the node could not hold it even if it were empty. */
  readonly refusal?: (pod: Stored<Pod>) => string | undefined;
  /** False while it waits for another Pod of its name to end. */
  readonly isStarted: (uid: string) => boolean;
  /** Told of each file that is no Pod. */
  readonly unreadable?: (path: string, reason: string) => void;
  /** Told each time that the API server refuses a mirror. */
  readonly mirrorRefused: (pod: Stored<Pod>, error: StatusError) => void;
}

/**
 * Pods from files on the node. The kubelet runs them without asking anybody, and shows each to the API as a mirror Pod,
 * which can be looked at but decides nothing. models pkg/kubelet/config: file source and pkg/kubelet/pod: mirrorClient
 */
export class StaticPods {
  readonly #options: StaticPodsOptions;
  #pods = new Map<string, Stored<Pod>>();
  /** The uids of those whose mirror the API server refused at the last try. */
  readonly #refused = new Set<string>();
  #files: { path: string; pod?: Stored<Pod>; error?: string }[] = [];

  constructor(options: StaticPodsOptions) {
    this.#options = options;
  }

  /** Reads the manifests again; says what came and what went. A file that cannot be read as a Pod counts for nothing. */
  reload(): { added: readonly Stored<Pod>[]; removed: readonly Stored<Pod>[] } {
    const next = new Map<string, Stored<Pod>>();
    this.#files = [];
    for (const [name, text] of Object.entries(this.#options.volumes.readHost(this.#options.folder))) {
      if (name.startsWith('.')) continue;
      const path = `${this.#options.folder}/${name}`;
      const pod = this.#read(path, text);
      if (!pod) continue;
      const error = this.#options.refusal?.(pod);
      this.#files.push(error ? { path, error } : { path, pod });
      if (!error) next.set(pod.metadata.uid, this.#pods.get(pod.metadata.uid) ?? pod);
    }
    const before = this.#pods;
    this.#pods = next;
    return {
      added: [...next.values()].filter(({ metadata }) => !before.has(metadata.uid)),
      removed: [...before.values()].filter(({ metadata }) => !next.has(metadata.uid)),
    };
  }

  all(): readonly Stored<Pod>[] {
    return [...this.#pods.values()];
  }

  manifests(): StaticManifest[] {
    return this.#files.map((file) => ({
      ...file,
      isInUse: file.pod !== undefined && this.#options.isStarted(file.pod.metadata.uid),
    }));
  }

  has(uid: string): boolean {
    return this.#pods.has(uid);
  }

  /** The static Pod behind a mirror; undefined for any other Pod. */
  uidOf(pod: Stored<Pod>): string | undefined {
    return pod.metadata.annotations?.[MIRROR];
  }

  /** Tries each, whatever became of the others. @throws as {@link ensureMirror} does */
  async ensureMirrors(uids: Iterable<string> = this.#pods.keys()): Promise<void> {
    const failures: unknown[] = [];
    for (const uid of uids) await this.ensureMirror(uid).catch((error: unknown) => failures.push(error));
    if (failures.length > 0) throw failures[0];
  }

  /** The missing namespace may have been created since, or the policy changed. */
  retryRefusedMirrors(): Promise<void> {
    return this.ensureMirrors([...this.#refused]);
  }

  /** @throws if the API server is away or fails, but not if it refuses this Pod */
  async ensureMirror(uid: string): Promise<void> {
    const pod = this.#pods.get(uid);
    try {
      if (pod && this.#options.isStarted(uid)) await this.#createMirror(pod);
      this.#refused.delete(uid);
    } catch (error) {
      if (!pod || !(error instanceof StatusError)) throw error;
      this.#refused.add(uid);
      this.#options.mirrorRefused(pod, error);
      if (error.code >= 500) throw error;
    }
  }

  async #createMirror(pod: Stored<Pod>): Promise<void> {
    const { client, node: own } = this.#options;
    const node = await client.get(nodes, undefined, own.name);
    const owner = { apiVersion: 'v1', kind: 'Node', name: own.name, uid: node.metadata.uid, controller: true };
    const { uid: _, resourceVersion: __, creationTimestamp: ___, generation: ____, ...metadata } = pod.metadata;
    const mirror = {
      metadata: {
        ...metadata,
        annotations: { ...metadata.annotations, [MIRROR]: pod.metadata.uid },
        ownerReferences: [owner],
      },
      spec: pod.spec,
    };
    await client.create(pods, pod.metadata.namespace, mirror, []).catch((error: unknown) => {
      if (!isAlreadyExists(error)) throw error;
    });
  }

  async deleteMirror({ metadata }: Stored<Pod>): Promise<void> {
    const { client } = this.#options;
    const absent = (error: unknown): undefined => {
      if (isNotFound(error)) return undefined;
      throw error;
    };
    const mirror = await client.get(pods, metadata.namespace, metadata.name).catch(absent);
    if (!mirror?.metadata.annotations?.[MIRROR]) return;
    await client
      .delete(
        pods,
        metadata.namespace,
        metadata.name,
        { gracePeriodSeconds: 0, preconditions: { uid: mirror.metadata.uid } },
        [],
      )
      .catch(absent);
  }

  #read(path: string, text: string): Stored<Pod> | undefined {
    try {
      const manifest = structuredClone(parseManifest(text)) as Pod | undefined;
      // Throws for a field of the wrong type, such as `value: yes` in env.
      if (manifest?.kind === 'Pod') decodeObject({ ...manifest }, 'io.k8s.api.core.v1.Pod', schemas);
      if (manifest?.kind === 'Pod' && manifest.metadata?.name && manifest.spec?.containers) {
        const reference = apiReferenceOf(manifest.spec);
        if (!reference) return this.#prepare(manifest);
        this.#reject(path, `static pods may not reference ${reference}`);
        return undefined;
      }
      this.#reject(
        path,
        `${path}: couldn't parse as pod(${manifest?.kind ? `invalid pod: ${JSON.stringify(manifest.kind)}` : "Object 'Kind' is missing"}), please check config file`,
      );
    } catch (error) {
      this.#reject(
        path,
        `${path}: couldn't parse as pod(${error instanceof YamlError ? 'yaml: ' : ''}${(error as Error).message.split('\n')[0]}), please check config file`,
      );
    }
    return undefined;
  }

  #reject(path: string, error: string): void {
    this.#files.push({ path, error });
    this.#options.unreadable?.(path, error);
  }

  /** models config/common.go: applyDefaults */
  #prepare(manifest: Pod): Stored<Pod> {
    const { node, clock } = this.#options;
    const uid = hashOf(JSON.stringify(manifest) + node.name);
    return {
      ...manifest,
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: {
        ...manifest.metadata,
        name: `${manifest.metadata!.name}-${node.name}`,
        namespace: manifest.metadata!.namespace ?? 'default',
        uid,
        resourceVersion: '',
        creationTimestamp: '',
        generation: 1,
        annotations: {
          ...manifest.metadata!.annotations,
          [CONFIG_HASH]: uid,
          'kubernetes.io/config.seen': rfc3339(clock.now()).replace('Z', '.000000000Z'),
          'kubernetes.io/config.source': 'file',
        },
      },
      spec: {
        restartPolicy: 'Always',
        terminationGracePeriodSeconds: 30,
        dnsPolicy: 'ClusterFirst',
        enableServiceLinks: true,
        schedulerName: 'default-scheduler',
        ...manifest.spec!,
        nodeName: node.name,
        tolerations: [...(manifest.spec!.tolerations ?? []), { operator: 'Exists', effect: 'NoExecute' }],
      },
    } as Stored<Pod>;
  }
}

/** 32 hexadecimal digits. */
function hashOf(text: string): string {
  let result = '';
  for (let round = 0; result.length < 32; round++) {
    let state = 0x811c9dc5 ^ round;
    for (let i = 0; i < text.length; i++) state = Math.imul(state ^ text.charCodeAt(i), 0x01000193) >>> 0;
    result += state.toString(16).padStart(8, '0');
  }
  return result;
}
