import { lstat, readdir, readFile, stat } from 'node:fs/promises';
import path from 'node:path';
import { parseDockerIgnore } from '../base/files/docker-ignore.ts';
import { decodeTextFile } from '../base/text/text-format.ts';
import type { BuildRequest, ContextFile } from '../cluster/own-images.ts';
import { logDefect } from '../shared/defect.ts';

const MAX_ENTRIES = 20_000;
const MAX_TEXT_BYTES = 256 * 1024;

/** Reads the Dockerfile and lists the files that a build may copy. Links are left out, so nothing outside the folder is copied. */
export async function readBuildContext(
  folder: string,
  dockerfile: string,
): Promise<Pick<BuildRequest, 'folder' | 'files' | 'dockerfile'>> {
  const stats = await stat(folder).catch(logDefect);
  if (!stats?.isDirectory()) throw new Error(`the build context ${folder} is not a folder`);
  const text = await readText(dockerfile);
  if (text === undefined) throw new Error(`failed to read dockerfile: open ${dockerfile}: no such file`);
  const rules = parseDockerIgnore((await readText(path.join(folder, '.dockerignore'))) ?? '');
  const files: ContextFile[] = [];
  let entries = 0;
  const walk = async (prefix: string): Promise<void> => {
    for (const name of (await readdir(path.join(folder, prefix))).sort()) {
      if (++entries > MAX_ENTRIES)
        throw new Error(`${folder} has over ${MAX_ENTRIES} files. List folders to leave out in .dockerignore.`);
      const relative = prefix + name;
      const file = path.join(folder, relative);
      const isIncluded = rules.includes(relative);
      const entry = await lstat(file);
      if (entry.isDirectory() && (isIncluded || rules.hasExceptions)) await walk(`${relative}/`);
      // Docker makes every file from Windows executable.
      const mode = process.platform === 'win32' ? 0o755 : entry.mode & 0o777;
      if (entry.isFile() && isIncluded)
        files.push({ path: relative, mode, sizeBytes: entry.size, read: () => readFile(file) });
    }
  };
  await walk('');
  return { folder, files, dockerfile: { path: path.relative(folder, dockerfile).replaceAll(path.sep, '/'), text } };
}

async function readText(file: string): Promise<string | undefined> {
  const stats = await stat(file).catch(logDefect);
  if (!stats?.isFile()) return undefined;
  if (stats.size > MAX_TEXT_BYTES) throw new Error(`${file} is larger than 256 KiB`);
  return decodeTextFile(path.basename(file), await readFile(file)).text;
}
