import { afterEach, beforeEach, expect, test } from 'vitest';
import type { WantedView } from '../../contracts/explain/wanted.ts';
import { diagramBench, type DiagramBench } from './testing.ts';

let bench: DiagramBench;
beforeEach(async () => void (bench = await diagramBench()));
afterEach(() => bench.sim.close());

const card = (kind: string, name: string) =>
  bench
    .objects()
    .cluster()
    .wanted!.find(({ ref }) => ref.kind === kind && ref.name === name)!;
const slots = ({ rows }: WantedView) =>
  rows.map(({ label, podUids, missing }) => `${label} ${podUids.length}+${missing}`);
const withImage = (image: string) =>
  `{"spec":{"template":{"spec":{"containers":[{"name":"main","image":"${image}"}]}}}}`;

test('a Deployment shows its gap for as long as no controller closes it', async () => {
  await bench.run('create deployment web nginx:1.27 3', 'advance 10s');
  expect(card('Deployment', 'web')).toMatchObject({ wanted: 'wants 3', actual: 'has 3', state: 'met' });
  const pod = bench.objects().list('Pod', 'default')[0]!;

  await bench.run('stop kube-controller-manager', `delete pod ${pod.metadata.name}`, 'advance 0.1s');
  expect(card('Deployment', 'web')).toMatchObject({ wanted: 'wants 3', actual: 'has 2', state: 'gap' });
  expect(slots(card('Deployment', 'web'))).toEqual(['nginx:1.27 2+1']);
  expect(card('Deployment', 'web').staleStatus).toBe('its status still says 3 ready');

  await bench.run(`patch deployment web ${withImage('nginx:1.26')}`);
  expect(slots(card('Deployment', 'web'))).toEqual(['nginx:1.27 2+0', 'nginx:1.26 0+3']);
  expect(card('ReplicaSet', pod.metadata.ownerReferences![0]!.name)).toBeUndefined();
});

test('in a rollout, each row holds the Pods of its version, within the bounds that the card states', async () => {
  await bench.run(
    'create deployment web nginx:1.26 3',
    'advance 10s',
    `patch deployment web ${withImage('nginx:1.27')}`,
  );
  const seen = new Set();
  for (let step = 0; step < 60; step++) {
    await bench.run('advance 0.2s');
    const { rows, note } = card('Deployment', 'web');
    const pods = bench
      .objects()
      .cluster()
      .pods.filter(({ workload, deleting }) => workload === 'Deployment/web' && !deleting);
    for (const { version, podUids } of rows)
      expect(podUids.toSorted()).toEqual(
        pods
          .filter((pod) => pod.version === version)
          .map(({ uid }) => uid)
          .sort(),
      );
    expect(pods.length).toBeLessThanOrEqual(4);
    expect(pods.filter(({ ready }) => ready).length).toBeGreaterThanOrEqual(3);
    seen.add(note);
  }
  expect([...seen]).toEqual(['at most 4 Pods, at least 3 ready', undefined]);
  expect(slots(card('Deployment', 'web'))).toEqual(['revision 1 0+0', 'nginx:1.27 3+0']);
});

test('the other kinds compare in the same form', async () => {
  const containers = [{ name: 'main', image: 'busybox:1.36', command: ['sleep', '12'] }];
  await bench.run(
    'create statefulset db nginx:1.27 2',
    'create daemonset agent nginx:1.27',
    `create job work ${JSON.stringify({ completions: 3, template: { spec: { restartPolicy: 'Never', containers } } })}`,
    'create service db {"selector":{"app":"db"},"ports":[{"port":80}]}',
    'create service typo {"selector":{"app":"dd"},"ports":[{"port":80}]}',
    'create budget db {"minAvailable":2,"selector":{"matchLabels":{"app":"db"}}}',
    'create claim data {"storageClassName":"none","accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}',
    'advance 22s',
  );
  const lines = bench
    .objects()
    .cluster()
    .wanted!.filter(({ ref }) => ref.namespace === 'default')
    .map(({ ref, wanted, actual, state }) => `${ref.kind} ${ref.name}: ${wanted}, ${actual} (${state})`);
  expect(lines).toEqual([
    'StatefulSet db: wants 2, has 2 (met)',
    'DaemonSet agent: wants 2, has 2 (met)',
    'Job work: wants 3 done, has 1 (gap)',
    'PodDisruptionBudget db: wants 2 ready, has 2 (met)',
    'Service db: selects app=db, leads to 2 Pods (met)',
    'Service typo: selects app=dd, matches no Pod (gap)',
    'PersistentVolumeClaim data: wants 1Gi, has no volume (gap)',
  ]);
  expect(card('PodDisruptionBudget', 'db').note).toBe('no Pod may be evicted');
  expect(slots(card('Job', 'work'))).toEqual(['busybox:1.36 2+1']);
});

test('a Service leads to terminating Pods for as long as they serve', async () => {
  const containers = [{ name: 'main', image: 'nginx:1.27', lifecycle: { preStop: { sleep: { seconds: 20 } } } }];
  await bench.run(
    `post pod web ${JSON.stringify({ metadata: { labels: { app: 'web' } }, spec: { containers } })}`,
    'create service web {"selector":{"app":"web"},"ports":[{"port":80}]}',
    'advance 10s',
    'delete pod web',
    'advance 5s',
  );
  expect(card('Service', 'web')).toMatchObject({ actual: 'leads to 1 terminating', state: 'gap' });
  await bench.run('advance 30s');
  expect(card('Service', 'web').actual).toBe('matches no Pod');
});
