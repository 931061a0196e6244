import path from 'node:path';
import { parseDockerIgnore } from '../../../base/files/docker-ignore.ts';
import { decodeTextFile } from '../../../base/text/text-format.ts';
import type { BuildRequest, ContextFile } from '../../../cluster/own-images.ts';
import type { FileSystem } from '../../linux/filesystem/filesystem.ts';
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';

const MAX_ENTRIES = 2_000;

/** A folder of the node as a build context, without its links. */
export function readBuildContext(
  disk: FileSystem,
  folder: string,
  dockerfile: string | undefined,
): Pick<BuildRequest, 'folder' | 'files' | 'dockerfile'> {
  if (!disk.isDirectory(folder)) throw new Error(`context must be a directory: "${folder}"`);
  const firstOf = (...names: string[]): string | undefined =>
    names.map((name) => `${folder}/${name}`).find((file) => disk.isFile(file));
  const source = dockerfile ?? firstOf('Containerfile', 'Dockerfile');
  if (!source) throw new Error(`no Containerfile or Dockerfile specified or found in context directory, ${folder}`);
  if (!disk.isFile(source)) throw new Error(`stat ${source}: no such file or directory`);
  const ignoreFile = firstOf('.containerignore', '.dockerignore');
  const rules = parseDockerIgnore(ignoreFile ? disk.readText(ignoreFile) : '');
  const files: ContextFile[] = [];
  const pending = disk.list(folder);
  for (const [index, relative] of pending.entries()) {
    if (index >= MAX_ENTRIES) throw new NotSimulatedError('limit', `a build context of over ${MAX_ENTRIES} files`);
    const file = `${folder}/${relative}`;
    const { type, mode, size } = disk.lstat(file);
    const isIncluded = rules.includes(relative);
    if (type === 'directory' && (isIncluded || rules.hasExceptions))
      pending.push(...disk.list(file).map((name) => `${relative}/${name}`));
    if (type === 'file' && isIncluded)
      files.push({ path: relative, mode: mode & 0o777, sizeBytes: size, read: () => Promise.resolve(disk.read(file)) });
  }
  const { text } = decodeTextFile(path.posix.basename(source), Buffer.from(disk.read(source)));
  return { folder, files, dockerfile: { path: path.posix.relative(folder, source), text } };
}
