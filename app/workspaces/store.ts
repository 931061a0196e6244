import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import path from 'node:path';
import * as z from 'zod';
import { OrreryError } from '../base/errors/index.ts';
import { writeWhole } from '../base/files/index.ts';
import { parseExamWorkspaceId } from '../shared/exam-workspace-id.ts';
import type { WorkspaceDiskUse, WorkspaceKindName, WorkspaceSummary } from '../contracts/ipc/index.ts';
import { playgroundSpec, WORKSPACE_ID } from '../contracts/ipc/workspace-validators.ts';
import { folderBytes } from './files.ts';

/** Version 2 has the fields of version 1. Earlier versions of Orrery would drop some of a playground's choices. */
const VERSION = 2;

/** One bad field falls back to its default and leaves the others alone. */
const recordSchema = z.looseObject({
  version: z.number().catch(VERSION),
  kind: z
    .custom<WorkspaceKindName>((kind) => typeof kind === 'string')
    .optional()
    .catch(undefined),
  title: z.string().optional().catch(undefined),
  openedAt: z.number().catch(0),
  wasBegunBeforeSplit: z.boolean().optional().catch(undefined),
  /** Starts of the cluster in a row that did not end with a clean stop. */
  uncleanRuns: z.number().catch(0),
  /** The launch of the app in which the last of those starts happened, until it is accounted for. */
  runningIn: z.string().optional().catch(undefined),
  clock: z.object({ paused: z.boolean(), speed: z.number().positive() }).optional().catch(undefined),
  /** A reset or an undo that has begun. See `StoredReset`. */
  unfinished: z.enum(['reset', 'fresh-files', 'undo']).optional().catch(undefined),
  /** A reset of a step that has begun. The next start on that cluster repeats it. */
  stepReset: z.object({ step: z.string(), clusterId: z.string() }).optional().catch(undefined),
  playground: playgroundSpec.optional().catch(undefined),
  /** The kind clusters that were given the sample app. */
  seededClusters: z.array(z.string()).optional().catch(undefined),
});

export type WorkspaceRecord = z.infer<typeof recordSchema>;

export interface WorkspaceFolders {
  /** Holds `workspace.json` and the next three. */
  readonly root: string;
  readonly cluster: string;
  readonly featureData: string;
  readonly undo: string;
  /** The files that Orrery manages. A user's own folder is never among these paths. */
  readonly files: string;
  readonly terminals: string;
}

export const isPlaygroundId = (id: string): boolean => /^playground(-\d{1,9})?$/.test(id);

/** Where workspaces are kept in the app's data folder. */
export class WorkspaceStore {
  readonly dataFolder: string;

  constructor(dataFolder: string) {
    this.dataFolder = dataFolder;
  }

  folders(id: string): WorkspaceFolders {
    if (!WORKSPACE_ID.test(id)) throw new OrreryError('no-workspace', `"${id}" is not a valid workspace id.`);
    const root = path.join(this.dataFolder, 'state', id);
    return {
      root,
      cluster: path.join(root, 'cluster'),
      featureData: path.join(root, 'data'),
      undo: path.join(root, 'undo'),
      files: path.join(this.dataFolder, 'workspaces', id),
      terminals: path.join(this.dataFolder, 'terminals', id),
    };
  }

  has(id: string): boolean {
    return existsSync(this.folders(id).root);
  }

  /** A missing or damaged record reads as defaults: the cluster and the files beside it still open. */
  read(id: string): WorkspaceRecord {
    try {
      return recordSchema.parse(JSON.parse(readFileSync(this.#recordFile(id), 'utf8').trim()));
    } catch {
      return { version: VERSION, openedAt: 0, uncleanRuns: 0 };
    }
  }

  update(id: string, change: Partial<WorkspaceRecord>): void {
    const record = this.read(id);
    if (record.version > VERSION) {
      throw new OrreryError('data-format', 'This workspace was saved by a newer version of Orrery.', {
        remedy: 'It was left unchanged. Update Orrery to open it.',
      });
    }
    writeWhole(this.#recordFile(id), JSON.stringify({ ...record, ...change, version: VERSION }, null, 1));
  }

  summary(id: string): WorkspaceSummary {
    const { kind = isPlaygroundId(id) ? 'playground' : 'chapter', ...record } = this.read(id);
    const { title, openedAt, playground, wasBegunBeforeSplit } = record;
    return { id, kind, title: playground?.name ?? title ?? id, openedAt, playground, wasBegunBeforeSplit };
  }

  /** Most recently opened first. The tasks of a mock exam are listed by their attempt instead. */
  list(): WorkspaceSummary[] {
    const root = path.join(this.dataFolder, 'state');
    const ids = existsSync(root) ? readdirSync(root).filter((id) => WORKSPACE_ID.test(id)) : [];
    return ids
      .filter((id) => !parseExamWorkspaceId(id))
      .map((id) => this.summary(id))

      .sort((a, b) => b.openedAt - a.openedAt);
  }

  diskUse(): Promise<WorkspaceDiskUse[]> {
    return Promise.all(
      this.list().map(async (summary) => ({
        ...summary,
        ...(await this.bytesOf(summary.id)),
      })),
    );
  }

  async bytesOf(id: string): Promise<Pick<WorkspaceDiskUse, 'clusterBytes' | 'fileBytes'>> {
    return {
      clusterBytes: await folderBytes(...this.#freeable(id)),
      fileBytes: await folderBytes(this.folders(id).files),
    };
  }

  /** Deletes the saved cluster of a closed workspace. Its files stay. */
  async free(id: string): Promise<void> {
    await removeAll(this.#freeable(id));
    if (this.has(id)) this.update(id, { uncleanRuns: 0, clock: undefined });
  }

  /** Deletes a closed workspace. */
  async remove(id: string): Promise<void> {
    const { root, files, terminals } = this.folders(id);
    await removeAll([files, terminals, root]);
  }

  #freeable(id: string): string[] {
    const { cluster, featureData, undo, terminals } = this.folders(id);
    return [cluster, featureData, undo, terminals];
  }

  #recordFile(id: string): string {
    return path.join(this.folders(id).root, 'workspace.json');
  }
}

async function removeAll(folders: readonly string[]): Promise<void> {
  for (const folder of folders) await rm(folder, { recursive: true, force: true, maxRetries: 3 });
}
