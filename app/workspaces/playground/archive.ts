// An exported playground is a zip file: playground.json, cluster.orrery (a snapshot) and files/.
import { existsSync, readFileSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';
import { unzipSync, zipSync, type Unzipped } from 'fflate';
import * as z from 'zod';
import { OrreryError } from '../../base/errors/index.ts';
import { writeWhole } from '../../base/files/index.ts';
import type { SnapshotsCapability } from '../../cluster/cluster.ts';
import type { PlaygroundSpec } from '../../contracts/ipc/index.ts';
import { playgroundSpec } from '../../contracts/ipc/workspace-validators.ts';
import { folderBytes, listFiles, moveOver } from '../files.ts';
import { WorkspaceStore } from '../store.ts';
import { createPlayground, importedClusterFile, readPlayground } from './playgrounds.ts';
import { findSample } from './samples.ts';

/** It equals the cluster's `FORMAT`, so that an earlier version asks for an update and does not call the file damaged. */
const VERSION = 7;
const MANIFEST = 'playground.json';
const CLUSTER = 'cluster.orrery';
const FILES = 'files/';
const MAX_MEBIBYTES = 256;
const MAX_FILES = 2_000;

/** The user's own folder is left out, and so is a cluster that has no snapshots, such as kind. */
export async function exportPlayground(
  store: WorkspaceStore,
  id: string,
  snapshots: SnapshotsCapability | undefined,
  file: string,
): Promise<void> {
  const { root, files } = store.folders(id);
  const playground = { ...readPlayground(store, id), folder: undefined };
  const entries: Unzipped = { [MANIFEST]: Buffer.from(JSON.stringify({ version: VERSION, playground }, null, 2)) };
  const snapshotFile = path.join(root, 'export.orrery');
  try {
    await snapshots?.exportTo(snapshotFile);
    const names = listFiles(files);
    checkSize(await folderBytes(files, snapshotFile), names.length);
    if (snapshots) entries[CLUSTER] = readFileSync(snapshotFile);
    for (const name of names) entries[FILES + name] = readFileSync(path.join(files, name));
  } finally {
    rmSync(snapshotFile, { force: true });
  }
  writeWhole(file, zipSync(entries, { level: 1 }));
}

/**
 * Adds the playground under a new id, which it returns. It is put together in a draft folder, so a file that is refused
 * or a kill leaves no playground behind.
 * @param checkSnapshot throws when a file is not a readable snapshot
 */
export async function importPlayground(
  store: WorkspaceStore,
  file: string,
  checkSnapshot: (file: string) => unknown,
): Promise<string> {
  const { spec, entries } = readArchive(file);
  const draft = new WorkspaceStore(path.join(store.dataFolder, 'importing'));
  const removeDraft = (): void => rmSync(draft.dataFolder, { recursive: true, force: true, maxRetries: 3 });
  removeDraft();
  try {
    const id = createPlayground(store, { ...spec, folder: undefined, sample: findSample(spec.sample)?.id }, draft);
    const clusterFile = importedClusterFile(draft, id);
    for (const [name, bytes] of Object.entries(entries)) {
      if (name === CLUSTER) writeWhole(clusterFile, bytes);
      if (!name.startsWith(FILES) || name.endsWith('/')) continue;
      const { files } = draft.folders(id);
      const target = path.resolve(files, name.slice(FILES.length));
      if (!target.startsWith(files + path.sep)) throw notAnArchive(file);
      writeWhole(target, bytes, { mode: 0o644 });
    }
    if (existsSync(clusterFile)) checkSnapshot(clusterFile);
    // The record, which lists the playground, comes last.
    moveOver((['files', 'root'] as const).map((part) => [draft.folders(id)[part], store.folders(id)[part]]));
    return id;
  } catch (error) {
    throw error instanceof OrreryError && error.code === 'bad-snapshot' ? notAnArchive(file) : error;
  } finally {
    removeDraft();
  }
}

function readArchive(file: string): { spec: PlaygroundSpec; entries: Unzipped } {
  checkSize(statSync(file).size, 0);
  const zipped = readFileSync(file);
  let bytes = 0;
  let files = 0;
  try {
    const entries = unzipSync(zipped, {
      filter({ name, size, originalSize }) {
        bytes += Math.max(size, originalSize);
        if (name.startsWith(FILES)) files++;
        checkSize(bytes, files);
        return true;
      },
    });
    const manifest = z
      .looseObject({ version: z.number() })
      .parse(JSON.parse(new TextDecoder().decode(entries[MANIFEST])));
    if (manifest.version > VERSION) {
      throw new OrreryError('data-format', `${path.basename(file)} was exported by a newer version of Orrery.`, {
        remedy: 'Update Orrery to import it.',
      });
    }
    return { spec: playgroundSpec.parse(manifest['playground']), entries };
  } catch (error) {
    throw error instanceof OrreryError ? error : notAnArchive(file);
  }
}

function checkSize(bytes: number, files: number): void {
  if (bytes <= MAX_MEBIBYTES * 2 ** 20 && files <= MAX_FILES) return;
  throw new OrreryError(
    'too-large',
    `An exported playground can hold at most ${MAX_MEBIBYTES} MiB and ${MAX_FILES} files.`,
  );
}

function notAnArchive(file: string): OrreryError {
  return new OrreryError('bad-archive', `${path.basename(file)} is not an exported playground, or it is damaged.`);
}
