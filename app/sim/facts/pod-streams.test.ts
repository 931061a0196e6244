// What a watch tells of Pods, change by change: against streams of a cluster with real kubelets.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Pod, Stored } from '../../contracts/k8s/index.ts';
import { playScenario } from '../scenarios/scenario.ts';
import { SimCluster } from '../assembly/sim-cluster.ts';
import { factsFolder } from './facts.ts';
import { POD_LIVES } from './pod-lives.ts';

interface Seen {
  readonly type: string;
  readonly object: Stored<Pod>;
}

/** `Running crash:terminated/Error×1 !Ready=PodFailed`: all of a status but times and addresses. */
function summary({ type, object: { metadata, status } }: Seen): string {
  const containers = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].map(
    ({ state, ready, started, restartCount }) => {
      const [[kind, detail] = ['', undefined]] = Object.entries(state ?? {}) as [
        string,
        { reason?: string } | undefined,
      ][];
      return `${kind}${detail?.reason ? `/${detail.reason}` : ''}${ready ? ' ready' : ''}${started ? ' started' : ''}×${restartCount}`;
    },
  );
  const conditions = (status?.conditions ?? [])
    .filter((condition) => condition.status !== 'True' || condition.reason)
    .map(
      (condition) =>
        `${condition.status === 'True' ? '' : '!'}${condition.type}${condition.reason ? `=${condition.reason}` : ''}`,
    );
  return [
    type === 'DELETED' ? type : metadata.deletionTimestamp ? 'ending' : '',
    status?.phase,
    ...containers,
    ...conditions.sort(),
  ]
    .filter(Boolean)
    .join(' ');
}

/** One list for each Pod, whose name has a random end; what was told twice (a label, the resources of cgroup v1) once. */
function streams(events: readonly Seen[], isTold: (line: string) => boolean): string[][] {
  const pods = new Map<string, string[]>();
  for (const event of events) {
    const { name } = event.object.metadata;
    const list = pods.get(name) ?? [name.replace(/-.*/, '')];
    pods.set(name, list);
    const line = summary(event);
    if (list.at(-1) !== line && isTold(line)) list.push(line);
  }
  return [...pods.values()].sort((a, b) => a.join().localeCompare(b.join()));
}

function recorded(name: string): Seen[] {
  const lines = readFileSync(`${factsFolder}watch.jsonl`, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as { name?: string; events?: Seen[] });
  return lines.find((line) => line.name === `${name}: pods`)!.events!;
}

it.each(POD_LIVES)('%s: Pods are told of in the same steps', async (name, commands, withEnd) => {
  const cluster = await SimCluster.create({
    workers: 2,
    seed: 1,
    speed: 1,
    paused: true,
    startAt: Date.UTC(2026, 0, 1),
  });
  await cluster.clock.advance(10_000);
  const seen: Seen[] = [];
  const abort = new AbortController();
  const user = { name: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] };
  const watching = (async () => {
    for await (const event of cluster.apiServer
      .transport({ part: 'you', user, userAgent: 'kubectl' })
      .watch<Stored<Pod>>(
        { method: 'GET', path: '/api/v1/namespaces/default/pods', query: { watch: 'true' }, cause: [] },
        abort.signal,
      ))
      seen.push(event as Seen);
  })();
  await playScenario(commands, cluster);
  const isTold = (line: string): boolean => withEnd || !/^(ending|DELETED)/.test(line);
  expect(streams(seen, isTold)).toEqual(streams(recorded(name), isTold));
  abort.abort();
  await watching.catch(() => {});
  await cluster.close();
});
