import { MANIFESTS, SWITCHED_OFF, SWITCHED_OFF_SECRETLY } from '../../../contracts/inspection/node-facts.ts';
import type { Component } from '../../machinery/component.ts';
import type { SimNode } from '../../node/sim-node.ts';
import type { SimCluster } from '../sim-cluster.ts';
import { hasManifestIn, manifestFiles } from './manifest-files.ts';

/** One instance of a component, with the static Pod that runs it. */
interface StaticPod {
  readonly instance: Component;
  readonly node: SimNode;
  /** `namespace/name` */
  readonly key: string;
  /** Of the component, such as `kube-scheduler`. */
  readonly name: string;
}

/**
 * The switches of the components that run as static Pods. As on kind, one moves the manifest, and the kubelet does the rest.
 *
 * Invariant: the files are the switch's position, so moving the manifest back by hand also starts the component.
 */
export class StaticPodSwitches {
  readonly #sim: SimCluster;
  readonly #ended: Set<string>;
  readonly #changed: () => void;
  #awaited: readonly StaticPod[] = [];

  /**
   * @param ended ids of the components that their next container starts
   * @param changed a switch has moved, even if nothing started or stopped
   */
  constructor(sim: SimCluster, ended: Set<string>, changed: () => void) {
    this.#sim = sim;
    this.#ended = ended;
    this.#changed = changed;
  }

  controls(component: Component): boolean {
    return this.#podsOf(component).length > 0;
  }

  /** @param id of an instance */
  isOff(id: string): boolean {
    return this.#pods.some((pod) => pod.instance.id === id && isMoved(pod));
  }

  /** False if no instance has a container that runs, or a manifest from which to start one. */
  canStart(component: Component): boolean {
    return this.#podsOf(component).some((pod) => !this.#ended.has(pod.instance.id) || hasManifest(pod) || isMoved(pod));
  }

  /** The last switch that was turned on still waits for a container, or for etcd's leader. */
  get isStarting(): boolean {
    const { etcd } = this.#sim;
    if (this.#awaited.length > 0 && etcd.members.hasQuorum && !etcd.running) return true;
    return this.#awaited.some((pod) => !pod.instance.running && hasManifest(pod) && hasKubelet(pod));
  }

  stop(component: Component, isSecret = false): void {
    const offFolder = isSecret ? SWITCHED_OFF_SECRETLY : SWITCHED_OFF;
    const pods = this.#podsOf(component).filter(hasManifest);
    for (const { instance, node, name } of pods) {
      node.machine.files.makeDirectories(offFolder);
      for (const file of manifestFiles(node, folderOf(node), name))
        node.machine.files.rename(`${folderOf(node)}/${file}`, `${offFolder}/${file}`);
      this.#ended.add(instance.id);
    }
    component.stop();
    for (const pod of pods) {
      pod.node.kubelet.readManifests();
      // Otherwise the container would be listed as running while the map shows it stopped.
      if (!hasKubelet(pod)) pod.node.engine.terminatePod(pod.key);
    }
    this.#changed();
  }

  start(component: Component): void {
    const pods = this.#podsOf(component);
    for (const pod of pods) this.#switchOn(pod);
    // An API server that gave up on etcd returns with it.
    const isEtcd = component.id.startsWith('etcd');
    const servers = isEtcd ? this.#podsOf(this.#sim.apiServer) : [];
    this.#awaited = [...this.#awaited, ...pods, ...servers].filter(({ instance }) => !instance.running);
    this.skipWaits();
    this.#changed();
  }

  /** Releases before 0.10.0 stopped a component inside its container, which went on running. */
  completeEarlierStops(): void {
    const unmoved = this.#pods.filter(
      (pod) => !pod.instance.running && !this.#ended.has(pod.instance.id) && hasManifest(pod),
    );
    for (const { instance } of unmoved) this.stop(instance);
  }

  /** Nothing that an outage has stopped waits for a backoff, or for the Lease of its previous process to expire. */
  skipWaits(): void {
    for (const { instance, node, key } of this.#pods) {
      node.kubelet.forgetBackOff(key);
      instance.skipLeaseWait?.();
    }
  }

  /** Returns whether any container was awaited. */
  endWait(): boolean {
    const wasWaiting = this.#awaited.length > 0;
    this.#awaited = [];
    return wasWaiting;
  }

  #switchOn(pod: StaticPod): void {
    const { instance, node, name } = pod;
    const { files } = node.machine;
    const offFolder = offFolderOf(pod);
    for (const file of manifestFiles(node, offFolder, name)) {
      const manifest = `${folderOf(node)}/${file}`;
      files.makeDirectories(folderOf(node));
      if (files.isFile(manifest)) files.removeFile(`${offFolder}/${file}`);
      else files.rename(`${offFolder}/${file}`, manifest);
      // After each file, so that a backup does not take the manifest's place.
      node.kubelet.readManifests();
    }
    // Its container still runs without a manifest, as under a stopped kubelet.
    if (node.hasPower && !this.#ended.has(instance.id)) instance.start();
  }

  #podsOf(component: Component): StaticPod[] {
    const instances = component.instances ?? [component];
    return this.#pods.filter(({ instance }) => instances.includes(instance));
  }

  get #pods(): StaticPod[] {
    const { etcd, apiServer, scheduler, controllerManager, machines } = this.#sim;
    const groups: Component[] = [etcd, apiServer, scheduler, controllerManager];
    return groups.flatMap(({ id: name, instances = [] }) =>
      instances.map((instance) => {
        const node = machines.nodeOf(instance)!;
        return {
          instance,
          node,
          key: `kube-system/${name}-${node.config.name}`,
          name,
        };
      }),
    );
  }
}

const folderOf = ({ kubelet }: SimNode): string => kubelet.manifestFolder || MANIFESTS;
const hasManifest = ({ node, name }: StaticPod): boolean => hasManifestIn(node, folderOf(node), name);
const offFolderOf = ({ node, name }: StaticPod): string =>
  hasManifestIn(node, SWITCHED_OFF_SECRETLY, name) ? SWITCHED_OFF_SECRETLY : SWITCHED_OFF;
const isMoved = (pod: StaticPod): boolean => !hasManifest(pod) && hasManifestIn(pod.node, offFolderOf(pod), pod.name);
const hasKubelet = ({ node }: StaticPod): boolean => node.kubelet.running && node.engine.running;
