import { toDisposable, type Disposable } from '../../../base/lifecycle/index.ts';
import type { Clock } from '../../../base/clock/index.ts';
import type { CSINode, CSINodeDriver, Node, Stored } from '../../../contracts/k8s/index.ts';
import type { ApiClient } from '../../client/api-client.ts';
import { csiNodes, nodes } from '../../client/resource-types.ts';
import type { NodeService, StoragePlugin } from '../../machinery/storage/csi.ts';
import type { Log } from '../../machinery/logging/log.ts';
import { isAlreadyExists, isNotFound } from '../../machinery/status.ts';

const RETRY_MS = 500;
const MIGRATED = 'storage.alpha.kubernetes.io/migrated-plugins';
/** Plug-ins of old whose volumes drivers serve now. models pkg/volume/csi: migratedPlugins */
const MIGRATED_PLUGINS = [
  'aws-ebs',
  'azure-disk',
  'azure-file',
  'cinder',
  'gce-pd',
  'portworx-volume',
  'vsphere-volume',
]
  .map((name) => `kubernetes.io/${name}`)
  .join(',');
const NODE_IDS = 'csi.volume.kubernetes.io/nodeid';

export interface StoragePluginsOptions {
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly node: string;
  readonly log: Log;
}

/**
 * The storage drivers of this node. Their sockets lie in the node's folder of plug-ins, whether a kubelet looks or not; a
 * kubelet that runs asks each who it is and writes that into its CSINode and the labels of its Node.
 *
 * models pkg/kubelet/pluginmanager; pkg/volume/csi: RegistrationHandler, nodeinfomanager
 */
export class StoragePlugins {
  readonly #options: StoragePluginsOptions;
  readonly #sockets = new Map<string, NodeService>();
  readonly #registered = new Set<string>();
  #running = false;
  /** One change of the CSINode after the other. */
  #work: Promise<void> = Promise.resolve();

  constructor(options: StoragePluginsOptions) {
    this.#options = options;
  }

  /** A driver's registrar opened its socket; disposed: it is gone. */
  open({ name, node }: StoragePlugin): Disposable {
    this.#sockets.set(name, node);
    this.#look();
    return toDisposable(() => {
      if (this.#sockets.get(name) === node) this.#sockets.delete(name);
      this.#look();
    });
  }

  /** Of a driver that is registered. */
  find(name: string): NodeService | undefined {
    return this.#registered.has(name) ? this.#sockets.get(name) : undefined;
  }

  /** The node is there. Resolves when its CSINode is, too: until then a kubelet says that it is not ready. */
  async start(): Promise<void> {
    await this.#ensure();
    this.#running = true;
    this.#look();
  }

  stop(): void {
    this.#running = false;
    this.#registered.clear();
  }

  #look(): void {
    this.#work = this.#work.then(() => this.#reconcile());
  }

  async #reconcile(): Promise<void> {
    for (const name of [...this.#registered])
      if (this.#running && !this.#sockets.has(name)) await this.#persist(name, () => this.#uninstall(name));
    for (const [name, service] of this.#sockets)
      if (this.#running && !this.#registered.has(name)) await this.#persist(name, () => this.#install(name, service));
  }

  /** Until it is done, or no longer wanted. */
  async #persist(name: string, work: () => Promise<void>): Promise<void> {
    const { clock, log } = this.#options;
    const wanted = this.#sockets.has(name);
    while (this.#running && this.#sockets.has(name) === wanted) {
      try {
        return await work();
      } catch (error) {
        log.plain(
          'error',
          'goroutinemap.go:150',
          `Operation for "/var/lib/kubelet/plugins_registry/${name}-reg.sock" failed. Error: ${(error as Error).message}`,
        );
        await clock.sleep(RETRY_MS);
      }
    }
  }

  async #install(name: string, service: NodeService): Promise<void> {
    const { node, client, log } = this.#options;
    log.plain(
      'info',
      'csi_plugin.go:117',
      `kubernetes.io/csi: Register new plugin with name: ${name} at endpoint: /var/lib/kubelet/plugins/${name}/csi.sock`,
    );
    const { nodeId, maxVolumes, topology } = await service.info();
    await client.patch(
      nodes,
      undefined,
      node,
      {
        metadata: {
          annotations: { [NODE_IDS]: await this.#nodeIds((ids) => ({ ...ids, [name]: nodeId })) },
          labels: topology,
        },
      },
      [],
      'status',
    );
    const driver: CSINodeDriver = {
      name,
      nodeID: nodeId,
      topologyKeys: Object.keys(topology).sort(),
      allocatable: { count: maxVolumes },
    };
    await this.#writeDrivers((drivers) => [...drivers.filter((other) => other.name !== name), driver]);
    this.#registered.add(name);
  }

  async #uninstall(name: string): Promise<void> {
    const { node, client, log } = this.#options;
    log.plain(
      'info',
      'csi_plugin.go:194',
      `kubernetes.io/csi: registrationHandler.DeRegisterPlugin request for plugin ${name}, endpoint /var/lib/kubelet/plugins/${name}/csi.sock`,
    );
    this.#registered.delete(name);
    await this.#writeDrivers((drivers) => drivers.filter((other) => other.name !== name));
    const ids = await this.#nodeIds((known) =>
      Object.fromEntries(Object.entries(known).filter(([other]) => other !== name)),
    );
    await client.patch(
      nodes,
      undefined,
      node,
      { metadata: { annotations: { [NODE_IDS]: ids === '{}' ? null : ids } } },
      [],
      'status',
    );
  }

  async #nodeIds(change: (ids: Readonly<Record<string, string>>) => Readonly<Record<string, string>>): Promise<string> {
    const { metadata } = await this.#options.client.get(nodes, undefined, this.#options.node);
    return JSON.stringify(change(JSON.parse(metadata.annotations?.[NODE_IDS] ?? '{}') as Record<string, string>));
  }

  async #writeDrivers(change: (drivers: readonly CSINodeDriver[]) => readonly CSINodeDriver[]): Promise<void> {
    const { client } = this.#options;
    const current = await this.#ensure();
    await client.update(
      csiNodes,
      { ...current, spec: { ...current.spec, drivers: [...change(current.spec.drivers ?? [])] } } as Stored<CSINode>,
      [],
    );
  }

  /** One that an earlier node of the same name left is not ours. models ensureNodeOwnsCSINode */
  async #ensure(): Promise<Stored<CSINode>> {
    const { client, node } = this.#options;
    const owner: Stored<Node> = await client.get(nodes, undefined, node);
    const known = await client.get(csiNodes, undefined, node).catch((error: unknown) => {
      if (!isNotFound(error)) throw error;
    });
    if (known?.metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid)) return known;
    if (known)
      await client.delete(csiNodes, undefined, node, undefined, []).catch((error: unknown) => {
        if (!isNotFound(error)) throw error;
      });
    const body = {
      metadata: {
        name: node,
        annotations: { [MIGRATED]: MIGRATED_PLUGINS },
        ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: node, uid: owner.metadata.uid }],
      },
      spec: { drivers: null },
    };
    return client.create(csiNodes, undefined, body, []).catch((error: unknown) => {
      if (isAlreadyExists(error)) return client.get(csiNodes, undefined, node);
      throw error;
    });
  }
}
