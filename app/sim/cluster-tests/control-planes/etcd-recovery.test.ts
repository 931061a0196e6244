import { afterEach, beforeEach, expect, it } from 'vitest';
import { typeOnNode } from '../../addons/control-plane/testing.ts';
import { SimCluster } from '../../assembly/sim-cluster.ts';

const [FIRST, SECOND, THIRD] = [0, 2, 3];
const ALL = [FIRST, SECOND, THIRD];
const ETCDCTL = 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key';
const STOP = 'mv /etc/kubernetes/manifests/etcd.yaml /root';
const START = 'mv /root/etcd.yaml /etc/kubernetes/manifests';
const LOG = 'crictl logs $(crictl ps -a --name etcd -q | head -n 1)';
const RESTORE = 'rm -r /var/lib/etcd; etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd';
const PEERS =
  'control-plane=https://172.18.0.2:2380,control-plane-2=https://172.18.0.4:2380,control-plane-3=https://172.18.0.5:2380';
const AS_ONE_OF_THREE = `--initial-cluster ${PEERS} $(grep -oE -- '--(name|initial-advertise-peer-urls)=.*' /root/etcd.yaml)`;

let cluster: SimCluster;
beforeEach(async () => {
  const startAt = Date.UTC(2026, 0, 1);
  cluster = await SimCluster.create({ workers: 1, controlPlanes: 3, seed: 1, speed: 1, startAt, paused: true });
  await cluster.clock.advance(5_000);
});
afterEach(async () => {
  await cluster.close();
  await new Promise((resolve) => setImmediate(resolve));
});

const on = (index: number, line: string): Promise<string> => typeOnNode(cluster, line, index, 6_000);
const running = (): boolean[] => cluster.etcd.members.list.map((member) => member.running);

it('takes the members of a restored cluster from the flags of the restore', async () => {
  await on(FIRST, `${ETCDCTL} put state saved; ${ETCDCTL} snapshot save /opt/backup.db; ${ETCDCTL} put state later`);
  await on(FIRST, 'for node in control-plane-2 control-plane-3; do scp /opt/backup.db $node:/opt/; done');
  for (const node of ALL) await on(node, STOP);
  for (const node of ALL) await on(node, `${RESTORE}; ${START}`);
  expect(running()).toEqual([true]);
  expect(await on(FIRST, `${ETCDCTL} get state; ${ETCDCTL} put state alone`)).toBe('state\nsaved\nOK\n');
  expect(await on(SECOND, LOG)).toContain('a second etcd cluster beside the first');

  for (const node of ALL.toReversed()) await on(node, STOP);
  // As kubeadm init writes it.
  await on(FIRST, "sed -i '/--initial-cluster=/s/,.*//' /root/etcd.yaml");
  for (const node of ALL) await on(node, `${RESTORE} ${AS_ONE_OF_THREE}; ${START}`);
  expect(running()).toEqual([true, true, true]);
  expect(await on(THIRD, `${ETCDCTL} get state`)).toBe('state\nsaved\n');
});

it('refuses a restore whose flags disagree', async () => {
  const restore = `etcdutl snapshot restore /opt/backup.db --initial-cluster ${PEERS}`;
  expect(await on(FIRST, restore)).toContain('couldn\'t find local name "default"');
  expect(await on(FIRST, `${restore} --name control-plane`)).toContain('missing from --initial-advertise-peer-urls');
});

it('saves a snapshot without a quorum, but lists no members', async () => {
  for (const node of [SECOND, THIRD]) await on(node, STOP);
  expect(await on(FIRST, `${ETCDCTL} member list`)).toContain('context deadline exceeded');
  expect(await on(FIRST, `${ETCDCTL} snapshot save /opt/backup.db`)).toContain('Snapshot saved');
  expect(await on(FIRST, `${ETCDCTL} member update 1`)).toContain('not simulate');
});

it('takes a member without data back only once it is added again and joins the existing cluster', async () => {
  const startEmpty = async (state: string): Promise<string> => {
    await on(THIRD, STOP);
    const edit = `/-cluster-state=/d; s/- --name=/- --initial-cluster-state=${state}\\n    &/`;
    await on(THIRD, `rm -rf /var/lib/etcd/member; sed -i '${edit}' /root/etcd.yaml; ${START}`);
    return on(THIRD, LOG);
  };
  expect(await startEmpty('new')).toContain('has already been bootstrapped');
  expect(await startEmpty('existing')).toContain('Was the raft log corrupted, truncated, or lost?');
  await on(THIRD, STOP);
  await on(FIRST, `${ETCDCTL} member remove $(${ETCDCTL} member list | grep control-plane-3 | cut -d, -f1)`);
  await on(FIRST, `${ETCDCTL} member add control-plane-3 --peer-urls https://172.18.0.5:2380`);
  expect(await startEmpty('new')).toContain('permanently removed');
  await startEmpty('existing');
  expect(running()).toEqual([true, true, true]);
});
