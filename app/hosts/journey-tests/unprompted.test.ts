import { afterEach, expect, it } from 'vitest';
import type { JourneyStore } from '../../explain/store/journey-store.ts';
import { closeClusters, pausedCluster } from './testing.ts';

afterEach(closeClusters);

const summaries = (store: JourneyStore) => store.get(store.list()[0]?.id)!.frames.map(({ summary }) => summary);

it('a node that a chapter silenced has a journey from the symptom to the new Pods', async () => {
  const { sim, store, run } = await pausedCluster();
  await run('create deployment web nginx:1.27 2', 'advance 10s');
  sim.component('kubelet/worker-1')!.stop();
  await run('advance 380s');
  expect(store.list()[0]).toMatchObject({ command: 'Node worker-1 went silent', effect: 'unprompted' });
  expect(summaries(store)).toMatchInlineSnapshot(`
    [
      "The node controller reported Node worker-1 as NotReady.",
      "The node controller reported Pod web-c8bb5747c-5tvks as not Ready.",
      "The node controller tainted Node worker-1 with node.kubernetes.io/unreachable:NoSchedule.",
      "The node controller tainted Node worker-1 with node.kubernetes.io/unreachable:NoExecute.",
      "The taint-eviction controller deleted Pod web-c8bb5747c-5tvks.",
      "The ReplicaSet controller created Pod web-c8bb5747c-cswjh.",
      "The scheduler saw Pod web-c8bb5747c-cswjh without a node.",
      "The scheduler chose worker-2 for Pod web-c8bb5747c-cswjh.",
      "The scheduler bound Pod web-c8bb5747c-cswjh to worker-2.",
      "The kubelet on worker-2 received a watch event for Pod web-c8bb5747c-cswjh.",
      "The kubelet asked the container runtime to set up a sandbox for Pod web-c8bb5747c-cswjh.",
      "The container runtime started container main in Pod web-c8bb5747c-cswjh.",
      "The kubelet on worker-2 reported Pod web-c8bb5747c-cswjh as Running and Ready.",
      "The Deployment controller reported Deployment web as up to date and available.",
    ]
  `);
  expect(store.lastChange()!.command).toBe('create deployment web nginx:1.27 2');
});

it('a container of a Pod that a chapter made has one journey for all its restarts', async () => {
  const { sim, store, run } = await pausedCluster();
  const containers = [{ name: 'main', image: 'busybox:1.36', command: ['sleep', '30'] }];
  const body = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec: { containers } };
  await sim.adminTransport().send({ method: 'POST', path: '/api/v1/namespaces/default/pods', body, cause: [] });
  await run('advance 20s');
  expect(store.list()).toEqual([]);
  await run('advance 130s');
  expect(store.list().map(({ command }) => command)).toEqual(['A container of Pod web ended']);
  expect(summaries(store).slice(0, 4)).toMatchInlineSnapshot(`
    [
      "Container main in Pod web exited with code 0.",
      "The kubelet on worker-1 reported Pod web as not Ready.",
      "The container runtime started container main in Pod web.",
      "The kubelet on worker-1 reported Pod web as Running and Ready.",
    ]
  `);
});

it('a deleted Pod waits for the stopped controller manager', async () => {
  const { store, run } = await pausedCluster();
  await run('create deployment web nginx:1.27 1', 'advance 10s');
  const { name } = store.lastChange()!.frames.findLast(({ objects }) => objects[0]?.kind === 'Pod')!.objects[0]!;
  await run('stop kube-controller-manager', `delete pod ${name}`, 'advance 10s');
  expect(store.lastChange()!.ghosts).toMatchObject([{ state: 'blocked', component: 'kube-controller-manager' }]);
  await run('start kube-controller-manager', 'advance 60s');
  expect(store.get(store.list().find(({ command }) => command.startsWith('delete'))?.id)!.ghosts).not.toContainEqual(
    expect.objectContaining({ stage: 'reconcile' }),
  );
});

it('a static Pod starts from its file, and not from a watch event', async () => {
  const { sim, store, run } = await pausedCluster();
  const containers = [{ name: 'main', image: 'nginx:1.27' }];
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'hello' }, spec: { containers } };
  const { machine } = sim.nodes.find(({ config }) => config.name === 'worker-1')!;
  machine.files.write('/etc/kubernetes/manifests/hello.yaml', JSON.stringify(pod));
  await run('advance 30s');
  expect(summaries(store)[0]).toBe('The kubelet on worker-1 created Pod hello-worker-1 as the mirror of a static Pod.');
  expect(summaries(store).join()).not.toContain('watch event');

  await run('delete pod hello-worker-1', 'advance 90s');
  expect(store.get(store.list()[0]?.id)?.beats.at(-1)?.summary).toContain('mirror');
  expect(store.get(store.list().at(-1)?.id)?.beats.at(-1)?.summary).toContain('mirror');
});
