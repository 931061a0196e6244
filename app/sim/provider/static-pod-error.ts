import { exitReason } from '../../cluster/exit-reason.ts';
import type { SimCluster } from '../assembly/sim-cluster.ts';

const LOGS = '/var/log/containers';

/** Why the newest container of a static Pod ended, from its runtime or its log: no API server is needed to read that. */
export function staticPodError(sim: SimCluster, id: string): string | undefined {
  const [name = '', node = 'control-plane'] = id.split('/');
  if (name !== 'kube-apiserver' && name !== 'etcd') return undefined;
  if (!sim.endedWithContainer(id) && id !== 'etcd') return undefined;
  const { engine, machine } = sim.nodes.find(({ config }) => config.name === node) ?? {};
  const sandbox = engine?.sandboxFacts().findLast(({ pod }) => pod === `kube-system/${name}-${node}`);
  const startError = sandbox && engine?.startErrorOf(sandbox.podUid);
  if (startError) return startError;
  const files = machine?.files;
  if (!files?.isDirectory(LOGS)) return undefined;
  const logs = files
    .list(LOGS)
    .filter((file) => file.startsWith(`${name}-${node}_kube-system_`))
    .map((file) => files.readText(`${LOGS}/${file}`).trimEnd().split('\n'));
  // Each line starts with its time.
  const [newest = [], before = []] = logs.toSorted((one, other) => (one.at(-1)! < other.at(-1)! ? 1 : -1));
  // In a crash loop, the newest run may still be repeating the attempts after which the one before it gave up.
  const earlier = exitReason(before);
  return exitReason(newest) ?? (earlier && newest.at(-1)?.includes(earlier) ? earlier : undefined);
}
