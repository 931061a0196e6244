// What the recordings in recorded-settings.test.ts cannot show: the simulator's own answers, and saved clusters.
import { expect, it } from 'vitest';
import { typeOnNode } from '../addons/control-plane/testing.ts';
import { ApiClient } from '../client/api-client.ts';
import { secrets } from '../client/resource-types.ts';
import { ProgramControls } from '../linux/processes/controls.ts';
import { protectionOf } from '../provider/protection.ts';
import { staticPodError } from '../provider/static-pod-error.ts';
import { ClusterBench } from '../testing.ts';
import { SYSTEM_IMAGES } from '../machinery/nodes/releases.ts';
import { CURRENT, INITIAL_RELEASE } from '../../contracts/kubernetes.ts';

const controls = new ProgramControls();
const bench = new ClusterBench({ workers: 0, controls });
const node = (line: string, seconds = 1): Promise<string> => typeOnNode(bench.cluster, line, 0, seconds * 1_000);
const inside = (name: string, line: string): Promise<string> =>
  node(`crictl exec $(crictl ps -q --name ${name}) ${line}`);
const ETCDCTL = 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key';
const protection = (id: string): string | undefined => protectionOf(id, bench.cluster)?.captions[0];
const MANIFESTS = '/etc/kubernetes/manifests';
const KEYS = '/etc/kubernetes/pki/keys.yaml';

it('answers --help and --version, and a second instance leaves the first alone', async () => {
  for (const name of ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd']) {
    expect(await inside(name, `${name} -h`)).toMatch(/--tls-min-version string +The oldest|TLS1\.2 or TLS1\.3/);
    expect(await inside(name, `${name} --version`)).toMatch(
      new RegExp(`^(Kubernetes ${INITIAL_RELEASE}|etcd Version: ${CURRENT.etcd})\n`),
    );
    await inside(name, name);
  }
  expect(await inside('kube-apiserver', 'kube-apiserver --help')).toMatch(/--enable-admission-plugins.*PodSecurity/);
  expect(await node('kubelet --help; containerd --help')).toMatch(/--read-only-port[^]*config dump/);
  const coreDns = { image: SYSTEM_IMAGES.coreDns, command: ['/coredns', '-version'] };
  await bench.run('dns-version', { nodeName: 'control-plane', restartPolicy: 'Never' }, coreDns);
  await bench.pass(10);
  expect(await bench.logOf('dns-version')).toMatch(/^CoreDNS-1/);
  expect(bench.cluster.components.filter(({ running }) => !running)).toEqual([]);
});

it('stops the other components too for a missing file or a wrong port', async () => {
  const manager = (flag: string) =>
    inside(
      'kube-controller-manager',
      `kube-controller-manager --kubeconfig=/etc/kubernetes/controller-manager.conf ${flag}`,
    );
  expect(await manager('--tls-cert-file=/none')).toContain('"command failed" err="open /none: no such file');
  expect(await manager('--requestheader-client-ca-file=/none')).toContain('authentication config: open /none');
  expect(await manager('--cluster-signing-cert-file=/none')).toMatch(/error reading CA cert file .*open \/none/);
  expect(await manager('--secure-port=70000')).toContain('--secure-port 70000 must be between 0 and 65535');
  expect(await node('kubelet --tls-cert-file=/none')).toContain('kubelet server cert files: open /none');
});

it('knows which settings a component ignores now, and why one does not start', async () => {
  const ignored = () => controls.notSimulated.settingsOf('Pod kube-system/kube-apiserver-control-plane');
  const startError = (id: string) => staticPodError(bench.cluster, id);
  await bench.addFlags('kube-apiserver', '--event-ttl=2h', '--v=4');
  expect(ignored()).toEqual(['the kube-apiserver setting --event-ttl=2h']);
  await node('sed -i s/event-ttl=2h/tls-min-version=1.3/ /etc/kubernetes/manifests/kube-apiserver.yaml', 20);
  expect([ignored(), startError('kube-apiserver')]).toEqual([[], 'unknown tls version "1.3"']);
  await bench.addFlags('etcd', '--client-auth');
  expect(startError('etcd')).toBe('flag provided but not defined: -client-auth');
  await node('echo "[plugins" >> /etc/containerd/config.toml; systemctl restart containerd');
  expect(bench.cluster.nodes[0]!.machine.services.find('containerd')?.error).toContain(
    'failed to unmarshal TOML at row',
  );
});

it('says which components are open, once they run with such settings', async () => {
  const kubelet = 'kubelet/control-plane';
  const editKubelet = (script: string) => node(`sed -i '${script}' /var/lib/kubelet/config.yaml`);
  const afterRestart = () => node('systemctl restart kubelet', 5).then(() => protection(kubelet));
  expect([kubelet, 'etcd', 'kube-apiserver'].map(protection)).toEqual([undefined, undefined, undefined]);
  await editKubelet('/readOnlyPort/d; $a readOnlyPort: 10255');
  expect(protection(kubelet)).toBeUndefined();
  expect(await afterRestart()).toBe('port 10255 is open');
  await editKubelet('s/mode: Webhook/mode: AlwaysAllow/');
  expect(await afterRestart()).toBe('open to every user');
  await editKubelet('s/enabled: false/enabled: true/');
  expect(await afterRestart()).toBe('open to anyone');
  await node(`sed -i 's/client-cert-auth=true/client-cert-auth=false/; /trusted-ca-file/d' ${MANIFESTS}/etcd.yaml`, 20);
  await node(`sed -i s/Node,RBAC/AlwaysAllow/ ${MANIFESTS}/kube-apiserver.yaml`, 30);
  expect(['etcd', 'kube-apiserver'].map(protection)).toEqual(['open to anyone', 'allows every user to do anything']);
});

it('keeps values encrypted in backups and saved clusters, and encrypts those of an earlier version', async () => {
  const user = { name: 'ada', groups: ['system:masters'] };
  const read = (name: string) =>
    new ApiClient(bench.cluster.apiServer.transport({ part: 'you', user, userAgent: 'test' })).get(
      secrets,
      'default',
      name,
    );
  const create = (name: string) =>
    bench.client.create(secrets, 'default', { metadata: { name }, data: { word: 'aGVyb24h' } }, []);
  await create('old');
  await node(`cat > ${KEYS} <<END
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources: [{resources: [secrets], providers: [{aesgcm: {keys: [{name: one, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}]}]
END`);
  await bench.addFlags('kube-apiserver', `--encryption-provider-config=${KEYS}`);
  await create('new');
  await bench.reopen();
  await bench.pass(5);
  expect(protection('etcd')).toMatch(/^1 of \d Secrets encrypted$/);
  await expect(read('old')).rejects.toThrow('no matching prefix found');
  expect((await read('new')).data).toEqual({ word: 'aGVyb24h' });

  // An earlier version accepted the flag, encrypted nothing and left no such record.
  bench.cluster.timeline.delete('/sim/encryption');
  await bench.reopenFromFormat(1);
  await bench.pass(5);
  expect((await read('old')).data).toEqual({ word: 'aGVyb24h' });
  const backup = `${ETCDCTL} snapshot save /root/db > /dev/null 2>&1; grep -c aGVyb24h /root/db; grep -c k8s:enc:aesgcm:v1:one: /root/db`;
  expect(await node(backup)).toBe('0\n2\n');
});
