import { posix } from 'node:path';
import type { Cluster } from '../cluster/cluster.ts';
import { TASK_HOME } from '../contracts/practice/exam-conditions.ts';
import type { CheckContext } from './checks/check.ts';
import { isManifestName, readFolder, type FolderOptions } from './host-files.ts';

/** The text of a node's file, or of the files below a directory there, by path. */
export function readOnNode(cluster: Cluster, node: string, path: string): [string, string][] {
  const texts = cluster.capability('diagnostics')?.nodeFiles(node, path) ?? [];
  // A file that came from Windows through a pipe has a byte order mark and CRLF.
  return [...texts].map(([name, text]) => [name, text.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n')]);
}

/** Like {@link readFolder}, wherever the learner works: in a folder of the computer, or on the task's host. */
export function readLearnerFiles(
  { cluster, files, host }: Pick<CheckContext, 'cluster' | 'files' | 'host'>,
  name: string,
  options: FolderOptions = {},
): [string, string][] {
  if (host === undefined) return files === undefined ? [] : [...readFolder(files, name, options)];
  const root = posix.join(TASK_HOME, name);
  return readOnNode(cluster, host, root)
    .filter(([path]) => options.withHidden || !path.slice(root.length).includes('/.'))
    .filter(([path]) => !options.onlyManifests || isManifestName(path))
    .map(([path, text]) => [posix.relative(TASK_HOME, path), text]);
}
