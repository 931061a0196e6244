import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parseAllDocuments } from 'yaml';
import { writeWhole } from '../../base/files/index.ts';
import { folderWithin } from '../../base/files/within.ts';
import { unlessAborted } from '../../base/lifecycle/index.ts';
import { addonShape } from '../../cluster/addons.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { DEFAULT_PLAYGROUND, type PlaygroundSpec } from '../../contracts/ipc/index.ts';
import type { Action } from '../../contracts/lab/index.ts';
import { act } from '../../grading/faults/actions.ts';
import { listFiles } from '../files.ts';
import { NO_RULES } from '../gate.ts';
import { isPlaygroundId, type WorkspaceStore } from '../store.ts';
import type {
  ListedWorkspace,
  ShownCluster,
  SimulatedShape,
  WorkspaceDefinition,
  WorkspaceKind,
} from '../workspace-kind.ts';
import { checkOwnFolder, importedClusterFile, readPlayground } from './playgrounds.ts';
import { findSample, type Sample } from './samples.ts';

/** Kept in the cluster once it is set up, so a reset clears it. */
const SET_UP_NOTE = 'playground';

/** Fast-forwards a simulated cluster until its Pods have started. */
type Settle = (cluster: Cluster, signal: AbortSignal) => Promise<unknown>;

/** How a chapter starts. */
type FindChapter = (id: string) => { readonly folder: string; readonly chapter: { readonly setup: readonly Action[] } };

export class PlaygroundKind implements WorkspaceKind {
  readonly #store: WorkspaceStore;
  readonly #settle: Settle;
  readonly #findChapter: FindChapter;

  constructor(store: WorkspaceStore, settle: Settle, findChapter: FindChapter) {
    this.#store = store;
    this.#settle = settle;
    this.#findChapter = findChapter;
  }

  list(): ListedWorkspace[] {
    return [
      { id: DEFAULT_PLAYGROUND, title: 'The playground that you used last' },
      ...this.#store.list().filter(({ kind }) => kind === 'playground'),
    ];
  }

  find(id: string): WorkspaceDefinition | undefined {
    if (!isPlaygroundId(id) || !this.#store.has(id)) return undefined;
    const spec = readPlayground(this.#store, id);
    const sample = findSample(spec.sample);
    const { files } = this.#store.folders(id);
    return {
      id,
      kind: 'playground',
      title: spec.name,
      filesFolder: spec.folder ?? files,
      shape: shapeOf(spec),
      ...(sample?.switches && { switches: true, isSimulatorOnly: true }),
      begin: (shown) => {
        if (spec.folder) checkOwnFolder(this.#store, spec.folder);
        else folderWithin(path.dirname(files), id);
        const abort = new AbortController();
        const ownership = shown.cluster.capability('ownership');
        // Only once: going back in time, or opening a snapshot, must not add the sample app to that cluster.
        let setUp: Promise<void> | undefined;
        return {
          rules: NO_RULES,
          start: async (report) => {
            const owner = { id, title: spec.name, keepsData: true };
            const entered = ownership?.enter(owner, { signal: abort.signal, report });
            if (entered) await unlessAborted(entered, abort.signal);
            if (abort.signal.aborted) return;
            await (setUp ??= this.#setUp(id, sample, shown, abort.signal));
            shown.cluster.capability('snapshots')?.remember(SET_UP_NOTE, {});
          },
          onConnect({ visitors }) {
            // Visitors that the learner has changed or stopped are restored by now.
            if (sample?.visitors && !visitors.target) visitors.start(sample.visitors);
          },
          leave() {
            abort.abort();
            ownership?.leave();
            return Promise.resolve();
          },
        };
      },
    };
  }

  async #setUp(id: string, sample: Sample | undefined, shown: ShownCluster, signal: AbortSignal): Promise<void> {
    const { cluster } = shown;
    const snapshots = cluster.capability('snapshots');
    const { seededClusters = [] } = this.#store.read(id);
    if (snapshots?.recall(SET_UP_NOTE) || seededClusters.includes(shown.id)) return;
    const imported = importedClusterFile(this.#store, id);
    if (snapshots && existsSync(imported)) {
      const snapshot = await snapshots.importFrom(imported);
      await snapshots.goTo({ snapshot: snapshot.id }, signal);
      // The empty cluster that the import replaced is nothing to return to.
      if (snapshots.undo) await snapshots.remove(snapshots.undo.id);
      return snapshots.remove(snapshot.id);
    }
    const { files } = this.#store.folders(id);
    if (sample?.chapter) {
      const { folder, chapter } = this.#findChapter(sample.chapter);
      copyMissing(path.join(folder, 'files'), files);
      await act(chapter.setup, { cluster, folder, vars: {}, signal });
    }
    if (sample?.manifest) {
      const file = path.join(files, `${sample.id}.yaml`);
      if (!existsSync(file)) writeWhole(file, sample.manifest, { mode: 0o644 });
      // A context may be somebody's real cluster: there the learner applies the file.
      if (cluster.provider !== 'context') await createObjects(cluster, sample.manifest, signal);
    }
    if (snapshots) await this.#settle(cluster, signal);
    else this.#store.update(id, { seededClusters: [...seededClusters, shown.id] });
  }
}

/** A file that the learner has changed is kept. */
function copyMissing(from: string, to: string): void {
  for (const name of listFiles(from)) {
    const file = path.join(to, name);
    if (!existsSync(file)) writeWhole(file, readFileSync(path.join(from, name)), { mode: 0o644 });
  }
}

function shapeOf({ workers, controlPlanes, zones, addons }: PlaygroundSpec): SimulatedShape {
  return { workers, controlPlanes, zones, ...addonShape(addons) };
}

/** Creates objects as `kubectl apply` would, so that applying the edited file works. Existing ones are left alone. */
async function createObjects({ client }: Cluster, manifest: string, signal: AbortSignal): Promise<void> {
  for (const document of parseAllDocuments(manifest)) {
    const object = document.toJS() as { apiVersion: string; kind: string; metadata: { name: string } };
    const ref = { ...(await client.resolveKind(object.apiVersion, object.kind)), namespace: 'default' };
    if (await client.get(ref, object.metadata.name, signal)) continue;
    const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(object) };
    await client.create(ref, { ...object, metadata: { ...object.metadata, annotations } }, signal);
  }
}
