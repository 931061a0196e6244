import type { OrreryError } from '../../base/errors/index.ts';
import { unlessAborted } from '../../base/lifecycle/index.ts';
import { matchesSelector } from '../../base/k8s/label-selector.ts';
import type { ResetPreview } from '../../contracts/ipc/index.ts';
import type { LabelSelector } from '../../contracts/k8s/index.ts';
import { collectionOf, objectPath, parseApiPath } from './api-path.ts';
import { neededForApi } from './needed-for-api.ts';
import type { Operation, Switches } from './capability.ts';
import type { References } from './dependents.ts';
import {
  adoptable,
  familyOf,
  isWorkloadResource,
  liveObjects,
  namespacesOf,
  storageOf,
  uidOf,
  workloadObjects,
} from './family.ts';
import { foreignReleaseOf } from './helm-releases.ts';
import { isHolder } from './holders.ts';
import type { Checkpoint, Ledger, SavedObject, WorkspaceRecord } from './ledger.ts';
import { isWaiting, podsOf, saveObjects } from './manifests.ts';
import { labelOf, unless, type ApiObject, type Located, type ObjectApi } from './object-api.ts';
import { planRemoval, removeObjects } from './removal.ts';
import { isCordoned, moveSettings, nodePath, withoutCordons } from './settings.ts';

const API_START_LIMIT_MS = 120_000;
const DEPENDENCY_LIMIT_MS = 5_000;
const PODS_START_LIMIT_MS = 45_000;
const NODE_OPEN_LIMIT_MS = 45_000;

export interface WorkspaceStateOptions extends Operation {
  readonly api: ObjectApi;
  readonly references: References;
  readonly ledger: Ledger;
  readonly record: WorkspaceRecord;
  readonly components: Switches | undefined;
  readonly makeWay: (obstacle: Located) => Promise<boolean>;
  readonly onNotStopped: (id: string, error: Error) => void;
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
    const { components } = this.#options;
    return components?.stopsApi(stoppedAmong(components)) ?? false;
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
    const storage = (await storageOf(api, recorded, record)).filter((one) => !(uidOf(one) in record.created));
    ledger.claim(record, storage);
    return [...recorded, ...storage].map(({ path, object }) => ({ path, object: { apiVersion: 'v1', ...object } }));
  }

  async objects(): Promise<ApiObject[]> {
    const live = await this.live();
    const members = await this.#workloadsOf(live);
    return [...live, ...members].map(({ object }) => object);
  }

  async #workloadsOf(live: readonly Located[]): Promise<Located[]> {
    const { api, record } = this.#options;
    return familyOf(live, await workloadObjects(api, namespacesOf(live)), record);
  }

  async save(): Promise<SavedObject[]> {
    const { api, record } = this.#options;
    return saveObjects(api, record, await this.live());
  }

  async preview(choose = (live: Located[]): Located[] => live): Promise<ResetPreview> {
    const { record } = this.#options;
    if (this.isApiStopped)
      return { deleted: [...new Set(Object.values(record.created).map(({ label }) => label))], kept: [] };
    const { deleted, kept } = await planRemoval(choose(await this.live()), this.#options);
    const listed = deleted.filter(({ object: { kind, metadata } }) => {
      return !metadata.deletionTimestamp && (!metadata.ownerReferences || isHolder({ object: { kind } }));
    });
    return { deleted: listed.map(({ object }) => labelOf(object)), kept };
  }

  /** @param ids by default, those that the workspace stopped */
  async startComponents(ids: readonly string[] = this.stopped): Promise<void> {
    const { api, components, report, signal } = this.#options;
    const others = stoppedAmong(components).filter((id) => !ids.includes(id));
    const needed = neededForApi(others, components);
    const isWanted = (id: string): boolean => ids.includes(id) || needed.includes(id);
    const wasApiStopped = this.isApiStopped;
    for (const id of stoppedAmong(components).filter(isWanted)) {
      // A node that boots starts its components.
      if (!stoppedAmong(components).includes(id)) continue;
      report?.(id.startsWith('cut/') ? 'Healing the network' : `Starting ${nameOf(id)}`);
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

  /** @returns one line for each object that stays, with the reason */
  async remove(choose: (live: Located[]) => Located[], { sparesVolumes = false } = {}): Promise<string[]> {
    const { api, ledger, record } = this.#options;
    const recorded = Object.entries(record.created);
    const live = await this.live();
    const deletedBefore = recorded
      .filter(([uid]) => !live.some((one) => uidOf(one) === uid))
      .map(([uid, { path }]) => ({ uid, namespace: parseApiPath(path)?.namespace }));
    const kept = await removeObjects(choose(live), { ...this.#options, sparesVolumes, deletedBefore });
    const remaining = new Set((await liveObjects(api, record)).map(uidOf));
    for (const uid of Object.keys(record.created)) if (!remaining.has(uid)) delete record.created[uid];
    ledger.save();
    return kept;
  }

  /** Completes a removal that was interrupted. An object that is half deleted cannot be used any more. */
  async finishRemoval(): Promise<string[]> {
    const { created } = this.#options.record;
    if (!Object.values(created).some(({ isLeaving }) => isLeaving)) return [];
    await this.startComponents([]);
    const isLeaving = (one: Located): boolean =>
      created[uidOf(one)]?.isLeaving ?? one.object.metadata.deletionTimestamp !== undefined;
    return this.remove((live) => live.filter(isLeaving), { sparesVolumes: true });
  }

  /** Creates the checkpoint's missing objects, and stops its components. Nothing of the workspace is deleted. */
  async restore(checkpoint: Checkpoint): Promise<Unrestored[]> {
    const { objects, stopped } = checkpoint;
    const reopened = await this.#reopenNodes(checkpoint);
    const unrestored = await this.#create(objects.filter((saved) => !isWaiting(saved, checkpoint)));
    await this.#podsStarted(objects);
    if (reopened.length > 0) await this.moveSettingsTo(checkpoint.settings);
    const { components } = this.#options;
    const needed = neededForApi([...stopped, ...stoppedAmong(components)], components);
    await this.#stop(stopped.filter((id) => !needed.includes(id)));
    unrestored.push(...(await this.#create(objects.filter((saved) => isWaiting(saved, checkpoint)))));
    await this.#stop(stopped.filter((id) => needed.includes(id)));
    return unrestored;
  }

  /** Applies the checkpoint's settings, but leaves the cordoned nodes open that Pods must return to. @returns those nodes */
  async #reopenNodes(checkpoint: Checkpoint): Promise<string[]> {
    const { objects, settings } = checkpoint;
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
    const { namespace, resource } = parseApiPath(path)!;
    const release = await foreignReleaseOf(api, manifest.metadata as ApiObject['metadata'], record);
    if (release) {
      const isThere = ((await api.get(path))?.metadata.uid ?? '') in record.created;
      return isThere ? undefined : `somebody else has a Helm release named ${release}`;
    }
    if (await this.#isKept(saved)) {
      const { uid = '', deletionTimestamp } = (await api.get(path))?.metadata ?? {};
      if (deletionTimestamp || !uid) return 'an object of its name is still being deleted';
      return manifest.kind === 'Namespace' || uid in record.created ? undefined : 'another object has its name';
    }
    const others = namespace && isWorkloadResource(resource) ? await adoptable(api, namespace, record) : [];
    const [endangered] = endangeredBy(manifest, others);
    if (endangered) return `it would adopt ${labelOf(endangered.object)}, which this workspace did not create`;
    await this.#reserveVolume(saved);
    let failure: { code?: string; message: string } | undefined;
    await api.until(DEPENDENCY_LIMIT_MS, async () => {
      try {
        const object = await api.send('POST', collectionOf(path), manifest);
        ledger.claimNew(record, { path, object }, others, whileStopped);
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
    const { api, record, report } = this.#options;
    const live = await this.live();
    if (namespacesOf(live).length === 0) return;
    report?.('Waiting for the Pods to start');
    await api.until(PODS_START_LIMIT_MS, async () => {
      const members = await this.#workloadsOf(live);
      const readyAmong = (pods: SavedObject['pods'] = []): number => pods.filter(({ isReady }) => isReady).length;
      const isAsReady = (one: Located): boolean =>
        readyAmong(podsOf(one, members, record)) >= readyAmong(objects.find(({ path }) => path === one.path)?.pods);
      return members.every(({ object }) => !isStarting(object)) && live.every(isAsReady);
    });
  }

  async #stop(ids: readonly string[]): Promise<void> {
    const { components, report, signal, onNotStopped } = this.#options;
    // In reverse: nothing on a frozen node can be stopped.
    for (const id of ids.filter((one) => !stoppedAmong(components).includes(one)).reverse()) {
      report?.(id.startsWith('cut/') ? 'Cutting the network' : `Stopping ${nameOf(id)}`);
      try {
        components!.stop(id);
        await unlessAborted(components!.settled(), signal);
      } catch (error) {
        signal.throwIfAborted();
        // Such as a node that was removed. It would keep the workspace from ever opening again.
        onNotStopped(id, error as Error);
      }
    }
  }
}

const nameOf = (id: string): string => id.replace(/^power\//, '');

const isDown = (stopped: readonly string[], node: string): boolean =>
  stopped.some((id) => !id.startsWith('kube-proxy/') && id.split(/[/,]/).includes(node, 1));

/** Pods that leave such a node do not come back by themselves. */
const takesNoPods = ({ settings, stopped }: Checkpoint, node: string): boolean =>
  isCordoned(settings, node) || isDown(stopped, node);

/** What a workload would adopt and may then delete, as surplus or as outdated. */
function endangeredBy({ kind, spec }: SavedObject['manifest'], others: readonly Located[]): Located[] {
  const { selector, replicas = 1 } = (spec ?? {}) as { selector?: LabelSelector; replicas?: number };
  if (!selector) return [];
  const wanted = kind === 'ReplicationController' ? { matchLabels: selector as Record<string, string> } : selector;
  const matching = others.filter(
    ({ object }) =>
      object.kind === (kind === 'Deployment' ? 'ReplicaSet' : 'Pod') &&
      !object.metadata.deletionTimestamp &&
      matchesSelector(object.metadata.labels, wanted),
  );
  return kind.startsWith('Replica') && matching.length <= replicas ? [] : matching;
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
