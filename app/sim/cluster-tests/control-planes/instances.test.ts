import { expect, it } from 'vitest';
import { componentSettings } from '../../provider/component-settings.ts';
import { CONTROL_PLANES, ControlPlanesBench } from './testing.ts';

const bench = new ControlPlanesBench({ controlPlanes: 3, workers: 1 });
const [FIRST, SECOND, THIRD] = CONTROL_PLANES;
const MANIFESTS = '/etc/kubernetes/manifests';

function addFlag(node: string, program: string, flag: string): Promise<string> {
  return bench.type(node, `sed -i 's#^\\( *- \\)${program}$#&\\n\\1${flag}#' ${MANIFESTS}/${program}.yaml`, 50);
}

it('loses only the server whose manifest is broken', async () => {
  await addFlag(FIRST, 'kube-apiserver', '--no-such-flag');
  await bench.reopen();
  await bench.pass(20);
  expect(bench.stopped).toEqual([`kube-apiserver/${FIRST}`]);
  expect(await bench.servers()).toEqual(['172.18.0.4', '172.18.0.5']);
  await bench.run('web');
  await bench.pass(10);
  expect(bench.runningOn('worker-1')).toEqual(['web']);
  await bench.type(FIRST, `sed -i /no-such-flag/d ${MANIFESTS}/kube-apiserver.yaml`, 50);
  expect(await bench.servers()).toHaveLength(3);
});

it('counts a protection only once every server has it', async () => {
  for (const node of CONTROL_PLANES) {
    expect(componentSettings(bench.cluster, 'now')['kube-apiserver']?.anonymousPaths).toEqual(['*']);
    expect(await bench.type('worker-1', `curl -sk https://${node}:6443/livez`)).toBe('ok');
    await addFlag(node, 'kube-apiserver', '--anonymous-auth=false');
    expect(await bench.type('worker-1', `curl -sk https://${node}:6443/livez`)).toContain('Unauthorized');
  }
  expect(componentSettings(bench.cluster, 'now')['kube-apiserver']?.anonymousPaths).toEqual([]);
});

it('keeps the leaders and the switches when it is reopened', async () => {
  bench.cluster.component('kube-controller-manager/deployment')!.stop();
  bench.cluster.machines.setPower(FIRST, false);
  await bench.pass(30);
  bench.cluster.machines.setPower(FIRST, true);
  await bench.pass(30);
  const leaders = (): string[] => bench.cluster.components.filter(({ role }) => role === 'leader').map(({ id }) => id);
  const before = leaders();
  expect(before.filter((id) => !id.endsWith(FIRST))).toHaveLength(3);
  await bench.reopen();
  await bench.pass(1);
  expect(leaders()).toEqual(before);
  expect(await bench.deployWeb()).toBeUndefined();
});

it('traces the server that took a write and the members that stored it', async () => {
  const { trace, machines } = bench.cluster;
  machines.setPower(THIRD, false);
  await bench.run('web');
  const from = trace.last + 1;
  await bench.pass(1);
  const events = [...trace.since(from)];
  const binding = events.find(({ label }) => label === 'POST pods/binding web')!;
  expect(binding.instances).toEqual({ server: FIRST, client: FIRST });
  const stored = events.find(({ kind, cause }) => kind === 'store' && cause.includes(binding.seq));
  expect(stored?.instances).toEqual({ server: FIRST, members: [FIRST, SECOND] });
});

it('goes on with one member after --force-new-cluster, and grows again with a learner', async () => {
  for (const node of [SECOND, THIRD]) bench.cluster.machines.setPower(node, false);
  expect(await bench.write()).not.toBe('written');
  await addFlag(FIRST, 'etcd', '--force-new-cluster');
  await bench.type(FIRST, `sed -i /force-new/d ${MANIFESTS}/etcd.yaml`, 50);
  bench.cluster.etcd.members.add(SECOND, { learner: true });
  await bench.reopen();
  expect(await bench.write()).toBe('written');
  bench.cluster.machines.setPower(SECOND, true);
  await bench.pass(10);
  expect(await bench.logOf('etcd', 2)).toContain('permanently removed');
  await bench.type(SECOND, 'rm -r /var/lib/etcd/member');
  await addFlag(SECOND, 'etcd', '--initial-cluster-state=existing');
  expect(bench.cluster.etcd.members.replicas).toEqual([FIRST, SECOND]);
  bench.cluster.machines.setPower(SECOND, false);
  expect(await bench.write()).not.toBe('written');
});
