// Each story must read as its file does, and be true of the stored objects. `vitest -u` rewrites the files.
import { afterEach, expect, it } from 'vitest';
import type { Beat } from '../../contracts/explain/beat.ts';
import type { Deployment, KubeObject, Pod } from '../../contracts/k8s/index.ts';
import { etcdContent } from '../../sim/durability/image.ts';
import type { SimCluster } from '../../sim/assembly/sim-cluster.ts';
import { STORIES } from './beat-stories.ts';
import { closeClusters, pausedCluster } from './testing.ts';

afterEach(closeClusters);

function storedAt({ timeline }: SimCluster, revision: number | undefined): KubeObject[] {
  const image = timeline.imageAt(revision === undefined ? undefined : timeline.atRevision(revision));
  return etcdContent(image).items.map(({ value }) => (value as unknown as { object: KubeObject }).object);
}

const isReady = ({ status }: Pod): boolean =>
  status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True') ?? false;

/** The Pods of a workload that are not being deleted. The stories name them after it. */
function podsOf(stored: readonly KubeObject[], name: string): Pod[] {
  const pods = stored.filter(({ kind, metadata }) => kind === 'Pod' && metadata.name!.startsWith(`${name}-`));
  return pods.filter(({ metadata }) => !metadata.deletionTimestamp) as Pod[];
}

async function play(commands: readonly string[]) {
  const cluster = await pausedCluster();
  const runningPod = (): string => {
    const pods = podsOf(storedAt(cluster.sim, undefined), 'hello').filter(isReady);
    return (pods.find(({ spec }) => spec?.nodeName === 'worker-1') ?? pods[0]!).metadata!.name!;
  };
  for (const line of commands) await cluster.runLine(line, (command) => command.replace('POD', runningPod));
  const { beats, frames, ghosts } = cluster.store.get(cluster.store.list()[0]?.id)!;
  return { ...cluster, beats, frames, frameCount: frames.length + ghosts.length };
}

type Check = (match: string[], stored: readonly KubeObject[], effects: readonly (Pod | undefined)[]) => void;

const find = (stored: readonly KubeObject[], kind: string, name: string): KubeObject | undefined =>
  stored.find((object) => object.kind === kind && object.metadata.name === name);
const replicasOf = (object: KubeObject | undefined) => (object as Deployment).spec?.replicas;
const containerOf = (pod: Pod | undefined) => pod!.status!.containerStatuses![0]!;
const every =
  (test: (pod: Pod | undefined) => boolean): Check =>
  (_match, _stored, effects) =>
    expect(effects.filter((pod) => !test(pod))).toEqual([]);

/** What a sentence claims, as a test of the objects stored at the beat's revision. */
const CLAIMS: [RegExp, Check][] = [
  [
    /(\w+) (\S+) wants (\d+) Pods? and has (\d+)/,
    ([kind, name, wanted, actual], stored) => {
      expect(replicasOf(find(stored, kind!, name!))).toBe(Number(wanted));
      expect(podsOf(stored, name!)).toHaveLength(Number(actual));
    },
  ],
  [
    /(\w+) (\S+) has (\d+) of (\d+) Pods ready/,
    ([kind, name, ready, wanted], stored) => {
      expect(podsOf(stored, name!).filter(isReady)).toHaveLength(Number(ready));
      expect(kind === 'DaemonSet' ? 2 : replicasOf(find(stored, kind!, name!))).toBe(Number(wanted));
    },
  ],
  [
    /Job (\S+) wants \d+ successful Pods? and has (\d+)/,
    ([name, count], stored) =>
      expect(podsOf(stored, name!).filter(({ status }) => status?.phase === 'Succeeded')).toHaveLength(Number(count)),
  ],
  [
    /(\w+) (\S+) from \d+ to (\d+)/,
    ([kind, name, to], stored) => expect(replicasOf(find(stored, kind!, name!))).toBe(Number(to)),
  ],
  [
    /(?:creates|stops|evicts|deletes|started|so|^) ?(one|\d+)(?: more)?(?: old)?(?: Pods?\b|\.| of its)/,
    ([count], _stored, effects) => expect(effects).toHaveLength(Math.min(30, count === 'one' ? 1 : Number(count))),
  ],
  [/and has \d+, so Kubernetes creates/, every((pod) => pod === undefined)],
  [
    /may go\.$(?<!no more old Pods may go\.)|Kubernetes evicts/,
    every((pod) => !pod || !!pod.metadata?.deletionTimestamp),
  ],
  [/Kubernetes picks/, every((pod) => !!pod?.spec?.nodeName)],
  [/ started (?:\d+ )?Pod|for its traffic/, every((pod) => isReady(pod!))],
  [/a new Pod is not ready|no more traffic/, every((pod) => !isReady(pod!))],
  [/No node fits/, every((pod) => !pod!.spec?.nodeName)],
  [/could not download/, every((pod) => /Pull/.test(containerOf(pod).state?.waiting?.reason ?? ''))],
  [/ restarts /, every((pod) => containerOf(pod).restartCount > 0)],
  [/CrashLoopBackOff/, every((pod) => containerOf(pod).state?.waiting?.reason === 'CrashLoopBackOff')],
  [/(?:is|are) gone\.$/, every((pod) => pod === undefined)],
  [/marks it NotReady/, every((node) => !isReady(node!))],
];

function expectTrue(sim: SimCluster, { summary, revision, effects }: Beat): void {
  const stored = storedAt(sim, revision);
  const objects = effects.map(({ kind, name }) => find(stored, kind, name) as Pod | undefined);
  for (const [pattern, check] of CLAIMS) {
    const match = pattern.exec(summary);
    try {
      if (match) check(match.slice(1), stored, objects);
    } catch (error) {
      throw new Error(`Not true at its revision: ${summary}`, { cause: error });
    }
  }
}

function retell({ title, summary, failed, cause }: Beat): string {
  const why = typeof cause === 'string' ? cause : `${cause.kind} ${cause.name}`;
  // Generated suffixes depend on how many names the cluster made before.
  return `${failed ? '✕' : ' '} ${title} (${why})\n    ${summary}\n`.replace(/-[bcdfghj-np-tv-xz24-9]{5}\b/g, '-xxxxx');
}

it.each(Object.entries(STORIES))('tells %s in beats that agree with the stored objects', async (name, commands) => {
  const { sim, beats, frames, frameCount } = await play(commands);
  await expect(beats.map(retell).join('')).toMatchFileSnapshot(`beats/${name.toLowerCase().replaceAll(' ', '-')}.txt`);
  for (const beat of beats) expectTrue(sim, beat);
  expect(new Set(beats.map(({ id }) => id)).size).toBe(beats.length);
  expect(beats.filter(({ firstFrame }) => firstFrame < 0 || firstFrame >= frameCount)).toEqual([]);
  for (const { firstFrame } of beats.filter(({ title }) => title === 'One is missing'))
    expect(frames[firstFrame]!.stage).toBe('reconcile');
  if (name.startsWith('rollout')) expect(beats.length).toBeLessThanOrEqual(8);
});

it('begins at the cause what no command started', async () => {
  const { sim, store, run } = await play(STORIES['create']!);
  const titles = () => store.get(store.list()[0]?.id)!.beats.map(({ title }) => title);
  const container = { name: 'main', image: 'nginx:1.27', livenessProbe: { tcpSocket: { port: 81 }, periodSeconds: 2 } };
  const body = { metadata: { name: 'slow' }, spec: { nodeName: 'worker-2', containers: [container] } };
  await sim.adminTransport().send({ method: 'POST', path: '/api/v1/namespaces/default/pods', body, cause: [] });
  await run('advance 10s');
  expect(titles().slice(0, 2)).toEqual(['Liveness probe fails', 'Restart']);
  await run('delete pod slow');
  sim.component('kubelet/worker-1')!.stop();
  await run('advance 380s');
  expect(titles().slice(0, 3)).toEqual(['Heartbeats stop', 'NotReady after 50 s', 'Evicted after 5 min']);
});

it("tells an autoscaler's decision as the latest news, also after other commands", async () => {
  const scaledDown = 'patch deployment hello {"spec":{"replicas":1}}';
  const { store } = await play([...STORIES['autoscaler']!, scaledDown, 'advance 20s']);
  expect(store.list()[0]?.command).toBe('An autoscaler scaled Deployment hello');
});

it('goes on from a deleted Pod to the operator that creates it again', async () => {
  const { sim, store, run } = await play(['post configmap mars {}']);
  const { uid } = find(storedAt(sim, undefined), 'ConfigMap', 'mars')!.metadata;
  const ownerReferences = [{ apiVersion: 'v1', kind: 'ConfigMap', name: 'mars', uid }];
  const body = {
    metadata: { name: 'moon', ownerReferences },
    spec: { containers: [{ name: 'main', image: 'nginx:1.27' }] },
  };
  const user = { name: 'operator', groups: ['system:masters'] };
  const operator = sim.apiServer.transport({ part: 'pod/default/operator', user, userAgent: 'curl' });
  const createMoon = () => operator.send({ method: 'POST', path: '/api/v1/namespaces/default/pods', body, cause: [] });
  await createMoon();
  await run('advance 70s', 'delete pod moon', 'advance 5s');
  await createMoon();
  await run('advance 10s');
  const { command, beats } = store.get(store.list()[0]?.id)!;
  expect(command).toBe('delete pod moon');
  expect(beats.map(({ summary }) => summary)).toContain(
    'The operator of ConfigMap mars, in Pod operator, creates Pod moon.',
  );
  expect(beats.at(-1)!.summary).toMatch(
    /started Pod moon, which the operator of ConfigMap mars created, so it is ready/,
  );
});
