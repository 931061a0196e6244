import type { OrreryError } from '../../base/errors/index.ts';
import { unlessAborted } from '../../base/lifecycle/index.ts';
import type { ResetPreview } from '../../contracts/ipc/index.ts';
import { collectionOf, objectPath, parseApiPath } from './api-path.ts';
import type { Operation, Switches } from './capability.ts';
import { growFamily, liveObjects, namespacesOf, storageOf, uidOf, workloadObjects } from './family.ts';
import { isHolder } from './holders.ts';
import type { Checkpoint, Ledger, SavedObject, WorkspaceRecord } from './ledger.ts';
import { isPlaced, isWaiting, outdatedObjects, podsOf, saveObjects } from './manifests.ts';
import { labelOf, unless, type ApiObject, type Located, type ObjectApi } from './object-api.ts';
import { planRemoval, removeObjects } from './removal.ts';
import { areNodesAlike, isCordoned, moveSettings, nodePath, withoutCordons } from './settings.ts';

/** Nothing can be saved or restored without these. */
const API_COMPONENTS = ['etcd', 'kube-apiserver'];
const API_START_LIMIT_MS = 120_000;
const DEPENDENCY_LIMIT_MS = 5_000;
const PODS_START_LIMIT_MS = 45_000;
const NODE_OPEN_LIMIT_MS = 45_000;

export interface WorkspaceStateOptions extends Operation {
  readonly api: ObjectApi;
  readonly ledger: Ledger;
  readonly record: WorkspaceRecord;
  readonly components: Switches | undefined;
  readonly makeWay: (obstacle: Located) => Promise<boolean>;
}

export interface Unrestored {
  readonly saved: SavedObject;
  readonly reason: string;
}

export const stoppedAmong = (components: Switches | undefined): string[] => [...(components?.switchedOff() ?? [])];

/** One workspace's objects, settings and stopped components in a real cluster, during one operation. */
export class WorkspaceState {
  readonly #options: WorkspaceStateOptions;

  constructor(options: WorkspaceStateOptions) {
    this.#options = options;
  }

  get isApiStopped(): boolean {
    return this.#options.components?.isApiStopped ?? false;
  }

  /** The components that were stopped since the workspace entered. */
  get stopped(): string[] {
    const { components, record } = this.#options;
    const before = record.stoppedBefore;
    return before ? stoppedAmong(components).filter((id) => !before.includes(id)) : [];
  }

  async live(): Promise<Located[]> {
    const { api, ledger, record } = this.#options;
    const recorded = await liveObjects(api, record);
    const storage = (await storageOf(api, recorded)).filter((one) => !(uidOf(one) in record.created));
    ledger.claim(record, storage);
    return [...recorded, ...storage].map(({ path, object }) => ({ path, object: { apiVersion: 'v1', ...object } }));
  }

  async objects(): Promise<ApiObject[]> {
    const live = await this.live();
    const members = await this.#workloadsOf(live);
    return [...live, ...members].map(({ object }) => object);
  }

  /**
   * What a reset replaces although its manifest is unchanged: a Pod that has started, run a command or got its node under
   * other settings since the checkpoint, and a workload that has left a cordoned or stopped node. @returns their UIDs
   */
  async staleObjects(checkpoint: Checkpoint): Promise<Set<string>> {
    const { objects = [], execs, placed, pending, settings } = checkpoint;
    const { ledger, record } = this.#options;
    const live = await this.live();
    const workloads = await this.#workloadsOf(live);
    const haveNodesChanged = !areNodesAlike(record.settings, settings);
    const pods = workloads.filter((one) => {
      const isMisplaced = haveNodesChanged && isPlaced(one) && placed?.includes(uidOf(one)) === false;
      const hasStarted = pending?.includes(uidOf(one)) && !isPending(one);
      return isMisplaced || hasStarted || record.execs?.[uidOf(one)] !== execs?.[uidOf(one)];
    });
    ledger.claim(record, pods);
    const drained = live.filter((one) => {
      const before = objects.find(({ path }) => path === one.path)?.pods ?? [];
      const nodes = podsOf(one, workloads).map(({ node }) => node);
      return before.some(({ node }) => takesNoPods(checkpoint, node) && !nodes.includes(node));
    });
    return new Set([...pods, ...drained].map(uidOf));
  }

  async #workloadsOf(live: readonly Located[]): Promise<Located[]> {
    return growFamily(new Set(live.map(uidOf)), await workloadObjects(this.#options.api, namespacesOf(live))).members;
  }

  async save(): Promise<Checkpoint> {
    const { api, record } = this.#options;
    const live = this.isApiStopped ? undefined : await this.live();
    const objects = live && (await saveObjects(api, record, live));
    const workloads = live && (await this.#workloadsOf(live));
    const placed = workloads?.filter(isPlaced).map(uidOf);
    const pending = workloads?.filter(isPending).map(uidOf);
    const replicas = workloads?.flatMap((one) => replicaKey(one) ?? []);
    const paths = Object.values(record.created).map(({ path }) => path);
    const { settings, edits = {}, execs } = structuredClone(record);
    return { objects, paths, settings, edits, execs, placed, pending, replicas, stopped: this.stopped };
  }

  async preview(checkpoint: Checkpoint | undefined): Promise<ResetPreview> {
    const { api, record } = this.#options;
    if (this.isApiStopped) {
      const recorded = Object.values(record.created).filter(({ path }) => !checkpoint?.paths.includes(path));
      return { deleted: [...new Set(recorded.map(({ label }) => label))], recreated: [], kept: [] };
    }
    const stale = checkpoint ? await this.staleObjects(checkpoint) : new Set<string>();
    const live = await this.live();
    const { deleted, kept } = await planRemoval(api, checkpoint ? outdatedObjects(live, checkpoint, stale) : live);
    const staying = live.filter((one) => !deleted.includes(one)).map(({ path }) => path);
    const recreated = (checkpoint?.objects ?? []).filter(({ path, manifest }) => {
      return !staying.includes(path) && !isHistory(manifest);
    });
    const listed = deleted.filter(({ path, object: { metadata } }) => {
      return !metadata.deletionTimestamp && !metadata.ownerReferences && !recreated.some((one) => one.path === path);
    });
    // Their controllers create them again.
    const replaced = deleted.filter((one) => one.object.metadata.ownerReferences && stale.has(uidOf(one)));
    return {
      deleted: listed.map(({ object }) => labelOf(object)),
      recreated: [...recreated.map(({ manifest }) => manifest), ...replaced.map(({ object }) => object)].map(labelOf),
      kept,
    };
  }

  /** @param ids by default, those that the workspace stopped */
  async startComponents(ids: readonly string[] = this.stopped): Promise<void> {
    const { api, components, report, signal } = this.#options;
    const isWanted = (id: string): boolean => ids.includes(id) || API_COMPONENTS.includes(id);
    const wasApiStopped = this.isApiStopped;
    for (const id of stoppedAmong(components).filter(isWanted)) {
      report?.(`Starting ${id}`);
      components!.start(id);
      await unlessAborted(components!.settled(), signal);
    }
    if (!wasApiStopped) return;
    report?.('Waiting for the API server');
    await api.until(API_START_LIMIT_MS, () => api.get('/api/v1/namespaces/default').then(Boolean, () => false));
  }

  async moveSettingsTo(settings: Checkpoint['settings']): Promise<void> {
    const { api, ledger, record } = this.#options;
    record.settings = await moveSettings(api, record.settings, settings);
    ledger.save();
  }

  /** Changes back the objects that a reset keeps. What the API server refuses, such as a smaller claim, stays. */
  async #undoEdits(edits: Checkpoint['settings']): Promise<void> {
    const { api, ledger, record } = this.#options;
    const edited = (await this.live()).filter(({ path }) => record.edits?.[path]);
    for (const { path } of edited) {
      const [from, to] = [{ [path]: record.edits![path]! }, { [path]: edits[path] ?? {} }];
      await moveSettings(api, from, to).catch(unless('http-403', 'http-422'));
    }
    record.edits = structuredClone(edits);
    ledger.save();
  }

  /** @returns one line for each object that stays, with the reason */
  async remove(choose: (live: Located[]) => Located[]): Promise<string[]> {
    const { api, ledger, record } = this.#options;
    const recorded = Object.entries(record.created);
    const live = await this.live();
    const deletedBefore = recorded
      .filter(([uid]) => !live.some((one) => uidOf(one) === uid))
      .map(([uid, { path }]) => ({ uid, namespace: parseApiPath(path)?.namespace }));
    const doomed = choose(live);
    const kept = await removeObjects(api, doomed, { isGraceful: record.keepsData, deletedBefore });
    for (const { uid } of deletedBefore) delete record.created[uid];
    for (const one of doomed) if (!(await api.exists(one))) delete record.created[uidOf(one)];
    ledger.save();
    return kept;
  }

  /** Creates the checkpoint's missing objects, and stops its components. Nothing of the workspace is deleted. */
  async restore(checkpoint: Checkpoint): Promise<Unrestored[]> {
    const { objects = [], stopped } = checkpoint;
    const reopened = await this.#reopenNodes(checkpoint);
    const unrestored = await this.#create(objects.filter((saved) => !isWaiting(saved, checkpoint)));
    await this.#podsStarted(objects);
    if (reopened.length > 0) await this.moveSettingsTo(checkpoint.settings);
    // Only now: a released volume would be deleted with the policy that it had while it was bound.
    if (checkpoint.edits) await this.#undoEdits(checkpoint.edits);
    await this.#stop(stopped.filter((id) => !API_COMPONENTS.includes(id)));
    if (checkpoint.replicas && stopped.includes('kube-controller-manager')) await this.#keepOnly(checkpoint.replicas);
    unrestored.push(...(await this.#create(objects.filter((saved) => isWaiting(saved, checkpoint)))));
    await this.#stop(stopped.filter((id) => API_COMPONENTS.includes(id)));
    return unrestored;
  }

  /** Applies the checkpoint's settings, but leaves the cordoned nodes open that Pods must return to. @returns those nodes */
  async #reopenNodes(checkpoint: Checkpoint): Promise<string[]> {
    const { objects = [], settings } = checkpoint;
    const { api } = this.#options;
    const paths = this.isApiStopped ? [] : (await this.live()).map(({ path }) => path);
    const nodes = objects
      .filter(({ path }) => !paths.includes(path))
      .flatMap(({ pods = [] }) => pods.map(({ node }) => node))
      .filter((node) => takesNoPods(checkpoint, node) && !isDown(this.stopped, node));
    await this.moveSettingsTo(withoutCordons(settings, nodes));
    // A controller removes the taints that go with a cordon or a missing heartbeat.
    const isOpen = async (node: string): Promise<boolean> =>
      !/unschedulable|unreachable|not-ready/.test(JSON.stringify((await api.get(nodePath(node)))?.spec ?? {}));
    for (const node of new Set(nodes)) await api.until(NODE_OPEN_LIMIT_MS, () => isOpen(node));
    return nodes;
  }

  async #create(objects: readonly SavedObject[]): Promise<Unrestored[]> {
    const unrestored: Unrestored[] = [];
    for (const [index, saved] of objects.entries()) {
      // A Deployment that is still there has its history.
      const owner = isHistory(saved.manifest)
        ? objects.slice(index).find((one) => !isHistory(one.manifest))
        : undefined;
      if (owner && (await this.#isKept(owner))) continue;
      const reason = await this.#createOne(saved);
      if (reason) unrestored.push({ saved, reason });
    }
    return unrestored;
  }

  /** Whether an object of that name is there and stays: the workspace's own, or one that the user keeps. */
  async #isKept({ path }: SavedObject): Promise<boolean> {
    const { api, record, makeWay } = this.#options;
    const object = await api.get(path);
    if (!object) return false;
    return object.metadata.uid in record.created || isHolder({ object }) || !(await makeWay({ path, object }));
  }

  /** @returns why it could not be created */
  async #createOne(saved: SavedObject): Promise<string | undefined> {
    const { api, ledger, record, signal } = this.#options;
    const { path, manifest, whileStopped } = saved;
    if (await this.#isKept(saved)) {
      const isUsable = manifest.kind === 'Namespace' || ((await api.get(path))?.metadata.uid ?? '') in record.created;
      return isUsable ? undefined : 'another object has its name';
    }
    await this.#reserveVolume(saved);
    let failure: { code?: string; message: string } | undefined;
    await api.until(DEPENDENCY_LIMIT_MS, async () => {
      try {
        ledger.claim(record, [{ path, object: await api.send('POST', collectionOf(path), manifest) }], whileStopped);
        failure = undefined;
      } catch (error) {
        signal.throwIfAborted();
        failure = error as Error;
      }
      // A new namespace has no ServiceAccount yet, and a new definition's kind is not served yet.
      return !['http-403', 'http-404'].includes(failure?.code ?? '');
    });
    if (!failure) await this.#returnFields(saved);
    return failure?.message;
  }

  /** Creating an object makes Orrery the manager of its fields. The next server-side apply, such as Helm's, would conflict. */
  async #returnFields({ path, managers }: SavedObject): Promise<void> {
    if (!managers) return;
    const { api, record } = this.#options;
    await api.until(DEPENDENCY_LIMIT_MS, async () => {
      const object = await api.get(path);
      if (!object || !(object.metadata.uid in record.created)) return true;
      const ofStatus = (object.metadata.managedFields ?? []).filter(({ subresource }) => subresource === 'status');
      const returned = { ...object, metadata: { ...object.metadata, managedFields: [...managers, ...ofStatus] } };
      // A workspace may create what it may not update.
      return api.send('PUT', path, returned).then(
        () => true,
        (error: OrreryError) => error.code !== 'http-409',
      );
    });
  }

  /** The controllers ran during the reset, and replaced Pods that were missing when the checkpoint was saved. */
  async #keepOnly(replicas: readonly string[]): Promise<void> {
    const wanted = [...replicas];
    for (const one of await this.#workloadsOf(await this.live())) {
      const key = replicaKey(one);
      if (key === undefined) continue;
      if (wanted.includes(key)) wanted.splice(wanted.indexOf(key), 1);
      else await this.#options.api.delete(one, { gracePeriodSeconds: 0 });
    }
  }

  /** A volume that outlasted its claim binds again only when it has forgotten that claim's UID. */
  async #reserveVolume({ volume, manifest }: SavedObject): Promise<void> {
    if (!volume) return;
    const { api, record } = this.#options;
    const path = objectPath('/api/v1/persistentvolumes', volume);
    const claimRef = { namespace: manifest.metadata['namespace'], name: manifest.metadata.name };
    await api.until(DEPENDENCY_LIMIT_MS, async () => {
      const object = await api.get(path).catch(unless('http-403'));
      if (object?.spec?.['persistentVolumeReclaimPolicy'] !== 'Retain' || !(object.metadata.uid in record.created))
        return true;
      const { namespace, name } = (object.spec['claimRef'] ?? claimRef) as typeof claimRef;
      if (namespace !== claimRef.namespace || name !== claimRef.name) return true;
      const reserved = { ...object, spec: { ...object.spec, claimRef } };
      return (await api.send('PUT', path, reserved).catch(unless('http-409'))) !== undefined;
    });
  }

  /** Checks and stopped components expect the Pods that were running or ready to be so again. */
  async #podsStarted(objects: readonly SavedObject[]): Promise<void> {
    const { api, report } = this.#options;
    const live = await this.live();
    const namespaces = namespacesOf(live);
    if (namespaces.length === 0) return;
    report?.('Waiting for the Pods to start');
    await api.until(PODS_START_LIMIT_MS, async () => {
      const { members } = growFamily(new Set(live.map(uidOf)), await workloadObjects(api, namespaces));
      const readyAmong = (pods: SavedObject['pods'] = []): number => pods.filter(({ isReady }) => isReady).length;
      const isAsReady = (one: Located): boolean =>
        readyAmong(podsOf(one, members)) >= readyAmong(objects.find(({ path }) => path === one.path)?.pods);
      return members.every(({ object }) => !isStarting(object)) && live.every(isAsReady);
    });
  }

  async #stop(ids: readonly string[]): Promise<void> {
    const { components, report, signal } = this.#options;
    // In reverse: nothing on a frozen node can be stopped.
    for (const id of ids.filter((one) => !stoppedAmong(components).includes(one)).reverse()) {
      report?.(`Stopping ${id}`);
      components!.stop(id);
      await unlessAborted(components!.settled(), signal);
    }
  }
}

const isDown = (stopped: readonly string[], node: string): boolean =>
  stopped.includes(`kubelet/${node}`) || stopped.includes(`node/${node}`);

/** Pods that leave such a node do not come back by themselves. */
const takesNoPods = ({ settings, stopped }: Checkpoint, node: string): boolean =>
  isCordoned(settings, node) || isDown(stopped, node);

const isPending = ({ object }: Located): boolean => object.kind === 'Pod' && object.status?.['phase'] === 'Pending';

/** What the Pods of one controller have in common. Undefined for anything else. */
function replicaKey({ object: { kind, metadata } }: Located): string | undefined {
  const isReplica = kind === 'Pod' && metadata.ownerReferences && !metadata.deletionTimestamp;
  return isReplica ? `${metadata.namespace}/${metadata.generateName}` : undefined;
}

/** A ReplicaSet that was saved with the Deployment that follows it. */
const isHistory = ({ kind, metadata }: SavedObject['manifest']): boolean =>
  kind === 'ReplicaSet' && 'pod-template-hash' in ((metadata['labels'] as object | undefined) ?? {});

/** As opposed to running, finished, or stuck in a way that the chapter may intend. */
function isStarting({ kind, metadata, status = {} }: ApiObject): boolean {
  if (kind === 'ReplicaSet') return !status['observedGeneration'];
  if (kind !== 'Pod' || metadata.deletionTimestamp || status['phase'] !== 'Pending') return false;
  return !/Unschedulable|SchedulingGated|Err|BackOff|"running"/.test(JSON.stringify(status));
}
