import type { Handlers } from '../contracts/ipc/host.ts';
import type { WorkspaceDiskUse } from '../contracts/ipc/index.ts';
import { readImage } from '../sim/durability/snapshot-shelf.ts';
import { exportPlayground, importPlayground } from './playground/archive.ts';
import { changePlayground, createPlayground, readPlayground } from './playground/playgrounds.ts';
import { SAMPLES } from './playground/samples.ts';
import type { WorkspaceStore } from './store.ts';
import { nothingOpen, type Workspaces } from './workspaces.ts';

/** Workspaces that are listed and freed as a group, as the tasks of a mock exam are. */
export interface WorkspaceGroups {
  has(id: string): boolean;
  free(id: string): Promise<void>;
  diskUse(): Promise<WorkspaceDiskUse[]>;
}

/** @param chooseCluster runs before a workspace opens */
export function workspaceHandlers(
  workspaces: Workspaces,
  store: WorkspaceStore,
  groups: WorkspaceGroups,
  chooseCluster: (id: string) => Promise<void>,
): Handlers {
  return {
    'workspace:list': () => store.list(),
    'workspace:current': () => workspaces.current,
    async 'workspace:open'({ id: typed }) {
      const id = workspaces.resolveId(typed);
      await chooseCluster(id);
      return workspaces.open(id);
    },
    'workspace:prepare': ({ id }) => workspaces.prepare(id),
    'workspace:close': () => workspaces.close(),
    'workspace:recover': ({ how }) => workspaces.withSession((session) => session.recover(how)),
    'workspace:undo-reset': () => workspaces.withSession((session) => session.undoReset()),
    'workspace:disk-use': async () => [...(await store.diskUse()), ...(await groups.diskUse())],
    'workspace:free': ({ id }) => (groups.has(id) ? groups.free(id) : workspaces.whileClosed(id, () => store.free(id))),
    'cluster:reset': () => workspaces.withSession((session) => session.reset()),
  };
}

export function playgroundHandlers(workspaces: Workspaces, store: WorkspaceStore): Handlers {
  return {
    'playground:samples': () => SAMPLES,
    'playground:create': (spec) => ({ id: createPlayground(store, spec) }),
    'playground:rename'({ id, name }) {
      changePlayground(store, id, { name });
      workspaces.announce();
    },
    'playground:set-folder': ({ id, folder }) => workspaces.reload(() => changePlayground(store, id, { folder })),
    'playground:delete'({ id }) {
      readPlayground(store, id);
      return workspaces.whileClosed(id, () => store.remove(id));
    },
    'playground:export'({ file }) {
      const { current, cluster } = workspaces;
      if (current?.phase !== 'open') throw nothingOpen();
      return exportPlayground(store, current.id, cluster?.capability('snapshots'), file);
    },
    'playground:import': async ({ file }) => ({ id: await importPlayground(store, file, readImage) }),
  };
}
