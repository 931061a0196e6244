// As controllers/histories.test.ts, but of the whole cluster: any part or machine goes off at any moment, the provider
// refuses, the app is closed and opened. HISTORIES=1000 runs that many; a failing history is shrunk to the shortest one.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { deployments, endpointSlices, jobs, nodes, pods, services, statefulSets } from '../client/resource-types.ts';
import { StatusError } from '../machinery/status.ts';
import { ClusterBench } from '../testing.ts';

const HISTORIES = Number(process.env['HISTORIES'] ?? 12);
const PARTS = [
  'kube-apiserver',
  'etcd',
  'kube-scheduler',
  'kube-controller-manager',
  'cloud-controller-manager',
  'kube-controller-manager/endpointslice',
  'cloud-controller-manager/service-lb-controller',
  'kubelet/worker-1',
  'container-runtime/worker-1',
  'kube-proxy/worker-1',
];
const bench = new ClusterBench({ cloud: true, addons: ['kube-proxy'] });

const template = (app: string, container: object = {}, more: object = {}): object => ({
  metadata: { labels: { app } },
  spec: { containers: [{ name: 'main', image: 'nginx:1.27', ...container }], ...more },
});
const patchBoth = (spec: object): Promise<unknown> =>
  Promise.all([
    bench.client.patch(deployments, 'default', 'web', { spec }, []),
    bench.client.patch(statefulSets, 'default', 'db', { spec }, []),
  ]);

/** Each takes a small number, and makes of it what it needs. */
const DEEDS = {
  switch(number: number) {
    const part = bench.cluster.component(PARTS[number]!)!;
    return part.running ? part.stop() : part.start();
  },
  plug: () => bench.cluster.cloud!.setMachine('worker-2', bench.cluster.nodes[2]!.hasPower ? 'stopped' : 'running'),
  outage: (number: number) => bench.cluster.cloud!.setTerms({ hasOutage: number < 6 }),
  reopen: () => bench.reopen(),
  scale: (number: number) => patchBoth({ replicas: number % 5 }),
  roll: (number: number) => patchBoth({ template: { metadata: { annotations: { version: String(number % 3) } } } }),
  retype: (number: number) =>
    bench.client.patch(services, 'default', 'web', { spec: { type: number < 5 ? 'NodePort' : 'LoadBalancer' } }, []),
  async force() {
    for (const { metadata } of (await bench.client.list(pods, 'default', { labelSelector: 'app=web' })).items)
      await bench.client.delete(pods, 'default', metadata.name, { gracePeriodSeconds: 0 }, []);
  },
  async delete(number: number) {
    const { items } = await bench.client.list(pods, 'default');
    if (items.length > 0)
      await bench.client.delete(pods, 'default', items[number % items.length]!.metadata.name, undefined, []);
  },
};
/** A deed, its number, and the seconds before it. */
type Step = [keyof typeof DEEDS, number, number];
const steps: fc.Arbitrary<Step> = fc.tuple(
  fc.constantFrom<Step[0]>('switch', 'switch', ...(Object.keys(DEEDS) as Step[0][])),
  fc.nat(PARTS.length - 1),
  fc.constantFrom(0, 0.002, 0.24, 0.3, 1.7, 5, 70),
);

/** What did not settle once. */
const FOUND: Step[][] = [
  [
    ['scale', 3, 5],
    ['reopen', 0, 0.3],
  ],
  [
    ['plug', 0, 0],
    ['plug', 0, 0],
    ['reopen', 0, 0],
  ],
  [
    ['plug', 0, 5],
    ['reopen', 0, 0],
  ],
  [
    ['switch', 7, 5],
    ['force', 0, 0],
  ],
  [
    ['force', 0, 5],
    ['reopen', 0, 0.002],
  ],
  // A kubelet that restarts between two calls to the runtime.
  ...[0.1, 0.24, 0.3].map((seconds): Step[] => [
    ['scale', 4, 5],
    ['switch', 7, seconds],
    ['switch', 7, 0],
  ]),
];

async function begin(): Promise<void> {
  await bench.reset();
  const { client } = bench;
  for (const [type, name] of [
    [deployments, 'web'],
    [statefulSets, 'db'],
  ] as const)
    await client.create<unknown>(
      type,
      'default',
      { metadata: { name }, spec: { replicas: 2, selector: { matchLabels: { app: name } }, template: template(name) } },
      [],
    );
  await client.create(
    jobs,
    'default',
    {
      metadata: { name: 'work' },
      spec: {
        completions: 3,
        parallelism: 2,
        backoffLimit: 50,
        template: template('work', { command: ['sleep', '2'] }, { restartPolicy: 'Never' }),
      },
    },
    [],
  );
  await client.create(
    services,
    'default',
    { metadata: { name: 'web' }, spec: { type: 'LoadBalancer', selector: { app: 'web' }, ports: [{ port: 80 }] } },
    [],
  );
}

/** What is not as it was wished for. */
async function problems(): Promise<string[]> {
  const { client, cluster } = bench;
  const [{ items }, service] = [await client.list(pods, 'default'), await client.get(services, 'default', 'web')];
  const of = (app: string): typeof items => items.filter(({ metadata }) => metadata.labels?.['app'] === app);
  const { loadBalancers } = cluster.cloud!.view();
  const endpoints = (
    await client.list(endpointSlices, 'default', { labelSelector: 'kubernetes.io/service-name=web' })
  ).items.flatMap((slice) => slice.endpoints ?? []);
  const containers = (await Promise.all(cluster.nodes.map(({ engine }) => engine.listContainers())))
    .flat()
    .filter(({ state, config }) => state === 'running' && config.name === 'main');
  const holds: Record<string, unknown> = {
    'the Job is complete': (await client.get(jobs, 'default', 'work')).status?.completionTime,
    'no Pod is held': items.every(({ metadata }) => !metadata.finalizers && !metadata.deletionTimestamp),
    'one container for each Pod': containers.length === of('web').length + of('db').length,
    'endpoints are the Pods':
      String(endpoints.map(({ addresses }) => addresses[0]).sort()) ===
      String(
        of('web')
          .map(({ status }) => status?.podIP)
          .sort(),
      ),
    'a load balancer if one is wanted':
      loadBalancers.length === Number(service.spec!.type === 'LoadBalancer') &&
      loadBalancers[0]?.address === service.status?.loadBalancer?.ingress?.[0]?.ip,
    'targets are healthy': loadBalancers.every(({ targets }) => targets.filter(({ trouble }) => !trouble).length === 2),
    'workers have no taints': (await client.list(nodes)).items.slice(1).every(({ spec }) => !spec?.taints?.length),
  };
  for (const {
    metadata: { name },
    spec,
    status,
  } of [await client.get(deployments, 'default', 'web'), await client.get(statefulSets, 'default', 'db')]) {
    holds[`${name} is rolled out`] = [of(name).length, status?.readyReplicas ?? 0, status?.updatedReplicas ?? 0].every(
      (count) => count === spec!.replicas,
    );
  }
  return Object.keys(holds).filter((what) => !holds[what]);
}

async function play(history: readonly Step[]): Promise<void> {
  await begin();
  let hasEtcdRestarted = false;
  for (const [deed, number, seconds] of history) {
    await bench.pass(seconds);
    // A request would wait for etcd to have a leader, and the clock for the request.
    if (hasEtcdRestarted) await bench.pass(3);
    hasEtcdRestarted = deed === 'switch' && PARTS[number] === 'etcd' && !bench.cluster.etcd.running;
    const isAway = !bench.cluster.apiServer.running || !bench.cluster.etcd.running;
    await Promise.resolve(DEEDS[deed](number)).catch((error: unknown) => {
      if (!isAway && !(error instanceof StatusError && error.code === 404)) throw error;
    });
  }
  await bench.pass(1);
  for (const part of PARTS) bench.cluster.component(part)!.start();
  bench.cluster.cloud!.setMachine('worker-2', 'running');
  bench.cluster.cloud!.setTerms({ hasOutage: false });
  let left = ['not looked'];
  for (let turn = 0; turn < 20 && left.length > 0; turn++) {
    await bench.pass(30);
    left = await problems();
  }
  expect(left).toEqual([]);
}

it(
  'settles as it was wished for last, whatever went off and on',
  { timeout: 300_000 + HISTORIES * 5_000 },
  async () => {
    await fc.assert(fc.property(fc.array(steps, { maxLength: 12, size: 'max' }), play), {
      examples: FOUND.map((history): [Step[]] => [history]),
      numRuns: FOUND.length + HISTORIES,
      seed: Number(process.env['SEED'] ?? 1),
    });
  },
);
