import type { WorkspaceSummary } from '../../../app/contracts/ipc/index.ts';
import { logDefect } from '../../../app/shared/defect.ts';
import type { Bridge } from '../../bridge/bridge.ts';

export interface OwnFile {
  readonly workspace: WorkspaceSummary;
  readonly path: string;
}

/** Those in which the learner keeps files. A task's or a rep's belong to one attempt. */
const KINDS: readonly WorkspaceSummary['kind'][] = ['chapter', 'playground', 'challenge'];

/** The files of the saved workspaces, in their order. */
export async function ownFiles(bridge: Bridge, saved: readonly WorkspaceSummary[]): Promise<OwnFile[]> {
  const listings = saved
    .filter(({ kind }) => KINDS.includes(kind))
    .map(async (workspace) => {
      const where = { workspace: workspace.id, folder: workspace.playground?.folder };
      // A playground's folder may be gone. Opening the playground says so.
      const listing = await bridge.request('terminal:files:list', where).catch(logDefect);
      return listing?.paths.map((path) => ({ workspace, path })) ?? [];
    });
  return (await Promise.all(listings)).flat();
}
