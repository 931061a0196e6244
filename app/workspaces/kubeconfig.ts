// Terminals share one kubeconfig path. The users, contexts and default namespace that a learner sets there belong to
// the workspace, while the server address and the admin's credentials come from each start.
import { existsSync, readFileSync } from 'node:fs';
import { stringify } from 'yaml';
import * as z from 'zod';
import { writeWhole } from '../base/files/index.ts';
import { readYaml } from '../base/yaml/read-yaml.ts';
import { withMovedCredentials } from '../cluster/moved-credentials.ts';

const entries = z.array(z.looseObject({ name: z.string() })).catch([]);
const kubeconfigSchema = z.looseObject({
  clusters: entries,
  users: entries,
  contexts: z.array(z.looseObject({ name: z.string(), context: z.looseObject({ cluster: z.string() }) })).catch([]),
  'current-context': z.string().catch(''),
});

type Kubeconfig = z.infer<typeof kubeconfigSchema>;

export function saveKubeconfig(live: string, saved: string): void {
  if (existsSync(live)) writeWhole(saved, readFileSync(live));
}

/** Merges the saved file into the one that the cluster just wrote. A saved file that cannot be read is ignored. */
export function restoreKubeconfig(savedFile: string, liveFile: string, data: string): void {
  const saved = read(savedFile);
  const live = saved && read(liveFile);
  if (!saved || !live) return;
  // A workspace always opens on its own cluster, whatever its contexts were pointed at.
  const isOwn = ({ context }: Kubeconfig['contexts'][number]): boolean =>
    live.clusters.some(({ name }) => name === context.cluster);
  const ownContexts = saved.contexts.filter(isOwn);
  const current = ownContexts.find(({ name }) => name === saved['current-context']);
  const merged: Kubeconfig = {
    ...live,
    clusters: firstOfEachName(live.clusters, withMovedCredentials(saved.clusters, data)),
    users: firstOfEachName(live.users, withMovedCredentials(saved.users, data)),
    contexts: firstOfEachName(ownContexts, live.contexts, saved.contexts),
    'current-context': current?.name ?? live['current-context'],
  };
  if (JSON.stringify(merged) === JSON.stringify(live)) return;
  writeWhole(liveFile, stringify(merged, { version: '1.1', lineWidth: 0, indentSeq: false }));
}

function firstOfEachName<T extends { name: string }>(...lists: readonly T[][]): T[] {
  return lists.flat().filter((entry, index, all) => all.findIndex(({ name }) => name === entry.name) === index);
}

function read(file: string): Kubeconfig | undefined {
  try {
    return kubeconfigSchema.parse(readYaml(readFileSync(file)).value);
  } catch {
    return undefined;
  }
}
