import { CNI_FOLDER, podNetworkIn } from '../../cluster/node-facts/cni.ts';
import type { PodNetworkFacts } from '../../contracts/inspection/node-facts.ts';
import type { FileSystem } from '../linux/filesystem/filesystem.ts';

export function cniConfig(files: FileSystem): PodNetworkFacts {
  const names = files.isDirectory(CNI_FOLDER) ? files.list(CNI_FOLDER) : [];
  return podNetworkIn(names, (path) => files.readText(path));
}
