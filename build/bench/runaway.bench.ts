// How long the API takes to answer over HTTPS while a container runs away. Arguments replace the list of scripts.
// A flood of Pods follows.
import { setTimeout } from 'node:timers/promises';
import { HttpsKubeClient } from '../../app/cluster/kube-client/kube-client.ts';
import { SimCluster } from '../../app/sim/assembly/sim-cluster.ts';
import { RUNAWAYS } from '../../app/sim/userland/runaways.ts';
import { main, median, now, rounded, rssMb } from './measure.ts';
import { podFlood } from './pod-flood.ts';
import type { Pod } from '../../app/contracts/k8s/index.ts';

const PODS = { group: '', version: 'v1', resource: 'pods', namespace: 'default' };
const WATCH_MS = 1_000;
const PAUSE_MS = 10;

main(async () => {
  const cluster = await SimCluster.create({ workers: 1, seed: 1, speed: 20, startAt: Date.now() });
  await cluster.whenReady();
  await cluster.clock.sleep(5_000);
  const { kubeconfig } = await cluster.listen('127.0.0.1', 0);
  const client = new HttpsKubeClient(kubeconfig, cluster.clock);
  const scripts = process.argv.length > 2 ? process.argv.slice(2) : Object.values(RUNAWAYS).flat();
  const slowest: number[] = [];
  let peakRssMb = 0;
  for (const [index, script] of scripts.entries()) {
    const name = `runaway-${index}`;
    const containers = [{ name, image: 'busybox:1.36', command: ['sh', '-c', script] }];
    await client.create(PODS, {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name },
      spec: { containers, restartPolicy: 'Never' },
    });
    let slowestMs = 0;
    for (let until = now() + WATCH_MS; now() < until;) {
      // The client shares the cluster's thread, so a stall during the pause counts too.
      const dueAt = now() + PAUSE_MS;
      await setTimeout(PAUSE_MS);
      const pod = await client.get<Pod>(PODS, name);
      if (pod?.status?.phase === 'Pending') until = now() + WATCH_MS;
      slowestMs = Math.max(slowestMs, now() - dueAt);
    }
    slowest.push(slowestMs);
    peakRssMb = Math.max(peakRssMb, rssMb());
    process.stderr.write(`${rounded(slowestMs, 0)} ms, ${rssMb()} MB: ${script}\n`);
    await client.delete(PODS, name, { gracePeriodSeconds: 1 });
    while (await client.get(PODS, name)) await setTimeout(PAUSE_MS);
  }
  client.dispose();
  await cluster.close();
  return {
    scripts: scripts.length,
    medianSlowestAnswerMs: rounded(median(slowest)),
    slowestAnswerMs: rounded(Math.max(...slowest)),
    peakRssMb,
    ...(await podFlood()),
  };
});
