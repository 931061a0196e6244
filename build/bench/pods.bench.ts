// One Deployment: 100 and 1,000 Pods on 10 nodes, 10,000 on 1,000, each from its creation until all Pods are Ready, then from
// its deletion until all are gone; the 1,000 are rolled out anew in between. The clock runs as fast as the machine can
// (kubelet's and image delays are part of the model, not of what is measured). The large cluster has a process of its own: its
// memory is not that of the others. --kube-api-qps is lifted.
import { execFileSync } from 'node:child_process';
import type { TransportRequest } from '../../app/sim/machinery/transport.ts';
import { SimCluster } from '../../app/sim/assembly/sim-cluster.ts';
import { liftPodPace } from './lift-pod-pace.ts';
import { main, now, rounded, rssMb, timed, type Figures, type Timed } from './measure.ts';

const SMALL = [
  [100, 10],
  [1_000, 10],
] as const;
const LARGE = [[10_000, 1_000]] as const;
const FAST = 1_000;
const ROLLED_OUT = 1_000;
/** Nobody waits longer; then it is told for how many Pods it was done. */
const LIMIT_MS = 300_000;

interface Deployment {
  readonly metadata: { readonly generation: number };
  readonly status?: {
    readonly observedGeneration?: number;
    readonly replicas?: number;
    readonly readyReplicas?: number;
    readonly updatedReplicas?: number;
    readonly availableReplicas?: number;
  };
}

async function measure(pods: number, workers: number): Promise<Figures> {
  const cluster = await SimCluster.create({ workers, seed: 1, speed: FAST, startAt: Date.UTC(2026, 0, 1) });
  await cluster.whenReady();
  await liftPodPace(cluster);
  const transport = cluster.adminTransport();
  const send = async <T>(request: Omit<TransportRequest, 'cause'>): Promise<T> =>
    (await transport.send<T>({ ...request, cause: [] })).body;
  const read = (): Promise<Deployment> => send({ method: 'GET', path: `${url}/web` });
  const url = '/apis/apps/v1/namespaces/default/deployments';
  const labels = { app: 'web' };
  const template = (version: string): object => ({
    metadata: { labels },
    spec: { containers: [{ name: 'web', image: `registry.k8s.io/pause:${version}` }] },
  });
  const ready = await step(pods, async () => {
    await send({
      method: 'POST',
      path: url,
      body: {
        metadata: { name: 'web' },
        spec: { replicas: pods, selector: { matchLabels: labels }, template: template('3.10.2') },
      },
    });
    return async () => (await read()).status?.readyReplicas ?? 0;
  });
  let figures: Figures = {
    ...named('ready', pods, ready),
    [`cpu${pods}Ms`]: ready.cpuMs,
    [`longestStall${pods}Ms`]: ready.longestStallMs,
    [`longestTurn${pods}Ms`]: ready.longestTurnMs,
    [`rss${pods}Mb`]: rssMb(),
  };
  if (pods === ROLLED_OUT) {
    const rollout = await step(pods, async () => {
      await send({
        method: 'PATCH',
        path: `${url}/web`,
        contentType: 'application/strategic-merge-patch+json',
        body: { spec: { template: template('3.9') } },
      });
      return async () => {
        const { metadata, status } = await read();
        // Until it was looked at, its status tells of the last one.
        if (status?.observedGeneration !== metadata.generation) return 0;
        return (
          Math.min(status?.updatedReplicas ?? 0, status?.availableReplicas ?? 0) - ((status?.replicas ?? 0) - pods)
        );
      };
    });
    figures = { ...figures, ...named('rollout', pods, rollout) };
  }
  const gone = await step(pods, async () => {
    await send({ method: 'DELETE', path: `${url}/web` });
    return async () => {
      const { items, metadata } = await send<{ items: unknown[]; metadata: { remainingItemCount?: number } }>({
        method: 'GET',
        path: '/api/v1/namespaces/default/pods',
        query: { limit: '1' },
      });
      return pods - items.length - (metadata.remainingItemCount ?? 0);
    };
  });
  figures = { ...figures, ...named('gone', pods, gone), [`longestStallGone${pods}Ms`]: gone.longestStallMs };
  await cluster.close();
  return figures;
}

/** @param begin asks for something, and says how to see for how many Pods it is done */
async function step(pods: number, begin: () => Promise<() => Promise<number>>): Promise<Timed<number>> {
  const begunAt = now();
  return timed(async () => {
    const count = await begin();
    for (;;) {
      const done = await count();
      if (done === pods || now() - begunAt > LIMIT_MS) return done;
      await new Promise((resolve) => setTimeout(resolve, 25));
    }
  });
}

function named(what: string, pods: number, { result, ms }: Timed<number>): Figures {
  return result === pods ? { [`${what}${pods}Ms`]: rounded(ms, 0) } : { [`${what}Of${pods}AtLimit`]: result };
}

main(async () => {
  const isLarge = process.argv[2] === 'large';
  let figures: Figures = {};
  for (const [pods, workers] of isLarge ? LARGE : SMALL) figures = { ...figures, ...(await measure(pods, workers)) };
  if (isLarge) return figures;
  const output = execFileSync(process.execPath, [process.argv[1]!, 'large'], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  return { ...figures, ...(JSON.parse(output.trim().split('\n').at(-1)!) as Figures) };
});
