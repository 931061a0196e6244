// What loops that tick every second cost a saved cluster: 50 Pods skip an hour, minute by minute, as `lab clock skip 1h` does.
// One loop prints a counter, and the other is silent.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { RealClock } from '../../app/base/clock/index.ts';
import type { Pod } from '../../app/contracts/k8s/index.ts';
import { logBytes } from '../../app/sim/durability/log-folder.ts';
import { SimProvider } from '../../app/sim/provider/sim-provider.ts';
import { main, rounded, timed, type Figures } from './measure.ts';

const PODS = 50;
const MINUTE_MS = 60_000;
const LOOPS = {
  counting: 'i=0; while true; do echo $i; i=$((i+1)); sleep 1; done',
  silent: 'while true; do sleep 1; done',
};

async function startPods(cluster: SimProvider, loop: string): Promise<void> {
  const labels = { app: 'tick' };
  const containers = [{ name: 'tick', image: 'busybox:1.36', command: ['sh', '-c', loop] }];
  const template = { metadata: { labels }, spec: { containers } };
  const body = { metadata: { name: 'tick' }, spec: { replicas: PODS, selector: { matchLabels: labels }, template } };
  const request = { path: '/apis/apps/v1/namespaces/default/deployments', body, cause: [] };
  await cluster.sim.adminTransport().send({ method: 'POST', ...request });
  await cluster.capability('time').advance(MINUTE_MS);
  await cluster.capability('snapshots').flush();
}

function expectPodsToRun({ sim }: SimProvider): void {
  const pods = sim.apiServer.cache.list('pods') as readonly Pod[];
  const running = pods.filter(({ metadata, status }) => {
    const [container] = status?.containerStatuses ?? [];
    return metadata?.namespace === 'default' && container?.ready && container.restartCount === 0;
  });
  if (running.length !== PODS) throw new Error(`${running.length} of ${PODS} Pods ran without a restart`);
}

async function measure(name: string, loop: string): Promise<Figures> {
  const dataFolder = mkdtempSync(path.join(tmpdir(), 'orrery-bench-'));
  const kubeconfigPath = path.join(dataFolder, 'kubeconfig');
  const cluster = new SimProvider({ dataFolder, kubeconfigPath, workers: 2, seed: 1, clock: new RealClock() });
  const [time, snapshots] = [cluster.capability('time'), cluster.capability('snapshots')];
  try {
    await cluster.start({ report() {} }, new AbortController().signal);
    time.pause();
    await startPods(cluster, loop);
    const before = { bytes: logBytes(path.join(dataFolder, 'log')), entries: cluster.sim.timeline.last.seq };
    const hour = await timed(async () => {
      for (let minute = 0; minute < 60; minute++) await time.advance(MINUTE_MS);
      await snapshots.flush();
    });
    expectPodsToRun(cluster);
    const { first, last } = snapshots.span;
    return {
      [`${name}HourMs`]: rounded(hour.ms, 0),
      [`${name}HourCpuMs`]: hour.cpuMs,
      [`${name}SavedMb`]: rounded((logBytes(path.join(dataFolder, 'log')) - before.bytes) / 2 ** 20, 2),
      [`${name}Entries`]: cluster.sim.timeline.last.seq - before.entries,
      // Under an hour, the history has overflowed, and the log has dropped some of what was saved.
      [`${name}HistoryMinutes`]: rounded((last.at - first.at) / MINUTE_MS, 0),
    };
  } finally {
    await cluster[Symbol.asyncDispose]();
    rmSync(dataFolder, { recursive: true, force: true });
  }
}

main(async () => ({ ...(await measure('counting', LOOPS.counting)), ...(await measure('silent', LOOPS.silent)) }));
