import { existsSync, realpathSync, statSync } from 'node:fs';
import path from 'node:path';
import { OrreryError } from '../../base/errors/index.ts';
import { DEFAULT_PLAYGROUND, PLAYGROUND_ADDONS, type PlaygroundSpec } from '../../contracts/ipc/index.ts';
import { isPlaygroundId, type WorkspaceStore } from '../store.ts';
import { findSample } from './samples.ts';

export const DEFAULT_SPEC: PlaygroundSpec = { name: 'Playground', workers: 2, addons: PLAYGROUND_ADDONS };

/** The cluster that an imported playground starts from, and returns to on a reset. */
export const importedClusterFile = (store: WorkspaceStore, id: string): string =>
  path.join(store.folders(id).root, 'imported.orrery');

export function unusedPlaygroundId(store: WorkspaceStore): string {
  for (let number = 1; ; number++) {
    const id = `${DEFAULT_PLAYGROUND}-${number}`;
    if (!store.has(id) && !existsSync(store.folders(id).files)) return id;
  }
}

export function readPlayground(store: WorkspaceStore, id: string): PlaygroundSpec {
  if (!isPlaygroundId(id) || !store.has(id)) throw new OrreryError('no-workspace', `There is no playground "${id}".`);
  return store.read(id).playground ?? DEFAULT_SPEC;
}

/**
 * Returns the new playground's id. Its cluster is created when it is first opened.
 * @param recordIn another store, for a draft that is moved into `store` later
 */
export function createPlayground(store: WorkspaceStore, spec: PlaygroundSpec, recordIn = store): string {
  const sample = findSample(spec.sample);
  if (spec.sample && !sample) throw new OrreryError('no-sample', `There is no sample app "${spec.sample}".`);
  if (spec.folder) checkOwnFolder(store, spec.folder);
  const addons = PLAYGROUND_ADDONS.filter((addon) => spec.addons.includes(addon) || sample?.needs.includes(addon));
  const id = unusedPlaygroundId(store);
  // The chapter's set-up knows only one control plane node.
  const controlPlanes = sample?.switches ? undefined : spec.controlPlanes;
  const playground = { ...spec, controlPlanes, addons, name: unusedName(store, spec.name) };
  recordIn.update(id, { kind: 'playground', playground });
  return id;
}

export function changePlayground(
  store: WorkspaceStore,
  id: string,
  change: Partial<Pick<PlaygroundSpec, 'name' | 'folder'>>,
): void {
  if (change.folder) checkOwnFolder(store, change.folder);
  const namesake = change.name === undefined ? undefined : playgroundNamed(store, change.name);
  if (namesake && namesake !== id) {
    throw new OrreryError('name-taken', `Another playground is named "${change.name}".`, {
      remedy: 'Choose a different name.',
    });
  }
  store.update(id, { playground: { ...readPlayground(store, id), ...change } });
}

export function playgroundNamed(store: WorkspaceStore, name: string): string | undefined {
  return store.list().find(({ playground }) => playground?.name === name)?.id;
}

/** The playground that was used last, or a new one. */
export function defaultPlayground(store: WorkspaceStore): string {
  return store.list().find(({ kind }) => kind === 'playground')?.id ?? createPlayground(store, DEFAULT_SPEC);
}

export function checkOwnFolder(store: WorkspaceStore, folder: string): void {
  if (!path.isAbsolute(folder) || !statSync(folder, { throwIfNoEntry: false })?.isDirectory()) {
    throw new OrreryError('no-folder', `The folder ${folder} was not found.`, {
      remedy: 'Put it back, or choose another folder.',
    });
  }
  const [top = ''] = path.relative(realpathSync(store.dataFolder), realpathSync(folder)).split(path.sep);
  if (['workspaces', 'state', 'terminals'].includes(top)) {
    throw new OrreryError('no-folder', `${folder} belongs to another workspace, which can be reset or deleted.`, {
      remedy: 'Choose a folder of your own.',
    });
  }
}

function unusedName(store: WorkspaceStore, wanted: string): string {
  const taken = new Set(store.list().map(({ playground }) => playground?.name));
  let name = wanted;
  for (let number = 2; taken.has(name); number++) name = `${wanted.slice(0, 55)} ${number}`;
  return name;
}
