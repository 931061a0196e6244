// Each part of a node's facts is held against what the node's own commands print.
import { expect, it } from 'vitest';
import { rulesIn } from '../../../cluster/node-facts/iptables.ts';
import { ifReadable } from '../../../contracts/inspection/node-facts.ts';
import { INITIAL_RELEASE, LATEST_RELEASE } from '../../../contracts/kubernetes.ts';
import { typeOnNode } from '../../addons/control-plane/testing.ts';
import { nodes, pods, secrets, services } from '../../client/resource-types.ts';
import { ClusterBench } from '../../testing.ts';
import { simInside } from '../sim-inside.ts';
import { noteRequest } from './network.ts';
import { simNodeFacts } from './sim-node-facts.ts';

const NODE = 'worker-1';
const bench = new ClusterBench({ workers: 1, addons: ['kube-proxy'] });
const facts = simNodeFacts(() => bench.cluster);
const type = async (line: string, ms = 100) => (await typeOnNode(bench.cluster, line, 1, ms)).trim();
const lines = async (line: string) => (await type(line)).split('\n').filter(Boolean).sort();
const ids = (items: readonly { id: string }[]) => items.map(({ id }) => id).sort();

async function checkedPods() {
  const read = ifReadable(await facts.pods(NODE))!;
  const sandboxes = ifReadable(read.sandboxes)!;
  const containers = sandboxes.flatMap((sandbox) => sandbox.containers);
  expect(ids(sandboxes)).toEqual(await lines('crictl pods -q'));
  expect(ids(containers)).toEqual(await lines('crictl ps -a -q'));
  expect(ids(containers.filter(({ state }) => state === 'running'))).toEqual(await lines('crictl ps -q'));
  expect(read.manifests.map(({ name }) => name).sort()).toEqual(await lines(`ls -1 ${read.manifestFolder}`));
  const images = await lines(`crictl images | awk 'NR > 1 { print $1 ":" $2 }'`);
  expect(
    ifReadable(read.images)!
      .map(({ name }) => name)
      .sort(),
  ).toEqual(images);
  return { ...read, sandboxOf: (name: string) => sandboxes.find(({ pod }) => pod === `default/${name}`)! };
}

async function setupAfter(line: string) {
  await type(line, 3_000);
  const setup = ifReadable(await facts.setup(NODE))!;
  const words = {
    running: 'Active: active',
    stopped: 'Active: inactive',
    failing: 'Active: activating',
    'not-installed': 'could not be found',
  };
  for (const [name, unit] of Object.entries({ kubelet: setup.kubelet, containerd: setup.runtime })) {
    const status = await type(`systemctl status ${name}`);
    expect(status).toContain(words[unit.activity]);
    expect(unit.needsReload).toBe(status.includes('daemon-reload'));
    expect(String(unit.pid ?? '')).toBe(await type(`pgrep -x ${name}`));
    expect(unit.startsAtBoot).toBe((await type(`systemctl is-enabled ${name}`)) === 'enabled');
  }
  expect(setup.packages.flatMap(({ name, isHeld }) => (isHeld ? name : [])).sort()).toEqual(
    await lines('apt-mark showhold'),
  );
  expect(setup.forwarding.isOn).toBe((await type('sysctl -n net.ipv4.ip_forward')) === '1');
  expect(setup.swap.isOn).toBe((await lines('cat /proc/swaps')).length > 1);
  return setup;
}

async function checkedNetwork() {
  const network = ifReadable(await facts.network(NODE))!;
  const rules = ifReadable(network.rules)!;
  const sorted = (all: typeof rules) => all.toSorted((one, other) => one.address.localeCompare(other.address));
  expect(sorted(rules)).toMatchObject(sorted(rulesIn(await type('iptables-save'))));
  const routes = await lines("ip route | grep ^10.244 | cut -d' ' -f1-3");
  expect(
    network.routes.map(({ to, via, device }) => (via ? `${to} via ${via}` : `${to} dev ${device}`)).sort(),
  ).toEqual(routes);
  return { ...network, web: rules.find(({ service, address }) => service === 'default/web' && address)! };
}

it('lists sandboxes and containers as crictl and /proc do', async () => {
  await bench.client.create(secrets, 'default', { metadata: { name: 'door' }, stringData: { code: '987654321' } }, []);
  const env = [{ name: 'CODE', valueFrom: { secretKeyRef: { name: 'door', key: 'code' } } }];
  await bench.run('guard', {}, { env, command: ['sleep', '$(CODE)'] });
  await bench.run('web');
  await bench.run('typo', {}, { image: 'nginx:none' });
  await bench.pass(20);
  const before = await checkedPods();
  const { pid, cgroup, namespaces } = before.sandboxOf('web').containers[0]!.process!;
  expect(await type(`pgrep -o nginx; cat /proc/${pid}/cgroup`)).toBe(`${pid}\n0::${cgroup}`);
  for (const { type: kind, id, nodeId } of namespaces)
    expect(await type(`readlink /proc/${pid}/ns/${kind}; readlink /proc/1/ns/${kind}`)).toBe(
      `${kind}:[${id}]\n${kind}:[${nodeId}]`,
    );
  expect(before.sandboxOf('typo').containers).toEqual([]);
  expect(await type('ps aux')).toContain('sleep 987654321');
  expect(JSON.stringify(before)).not.toContain('987654321');

  await type(`kill -9 ${pid}`, 15_000);
  expect((await checkedPods()).sandboxOf('web')).toMatchObject({
    id: before.sandboxOf('web').id,
    containers: [{ state: 'exited', exitCode: 137, process: undefined }, { state: 'running' }],
  });

  const hello =
    '{apiVersion: v1, kind: Pod, metadata: {name: hello}, spec: {containers: [{name: a, image: "nginx:1.27"}]}}';
  await type(
    `systemctl stop kubelet; cd /etc/kubernetes/manifests; echo '${hello}' > hello.yaml; echo a > notes`,
    5_000,
  );
  const stopped = await checkedPods();
  expect(stopped.manifests).toMatchObject([{ pod: 'default/hello-worker-1' }, { error: 'not a valid Pod' }]);
  expect([stopped.kubelet, stopped.sandboxOf('hello-worker-1')]).toEqual(['stopped', undefined]);
  await type('systemctl start kubelet', 5_000);
  expect((await checkedPods()).sandboxOf('hello-worker-1').isReady).toBe(true);
});

it('tells what is on disk from what is in effect, as systemctl does', async () => {
  const CA = 'authentication.x509.clientCAFile';
  expect(await setupAfter('true')).toMatchObject({
    reachesApiServer: true,
    kubelet: { hasChangedFlags: false, files: [{ isChangedSinceStart: false }, { isChangedSinceStart: false }] },
    runtime: { files: [{ loaded: { SystemdCgroup: 'true' }, isChangedSinceStart: false }] },
    certificates: [{ commonName: 'system:node:worker-1', organization: 'system:nodes' }],
    podNetwork: { range: (await bench.client.get(nodes, undefined, NODE)).spec!.podCIDR },
  });
  const upgraded = await setupAfter(
    'apt-mark unhold kubelet; apt-get install -y kubelet; echo KUBELET_EXTRA_ARGS=--v=2 > /etc/default/kubelet',
  );
  expect(upgraded.packages).toContainEqual({ name: 'kubelet', version: LATEST_RELEASE.slice(1), isHeld: false });
  expect(upgraded.kubelet).toMatchObject({ version: INITIAL_RELEASE.slice(1), hasChangedFlags: true });

  const edited = await setupAfter(
    'sed -i s/ca.crt/root.crt/ /var/lib/kubelet/config.yaml; systemctl disable kubelet; echo >> /usr/lib/systemd/system/kubelet.service',
  );
  expect(edited.kubelet).toMatchObject({ needsReload: true, startsAtBoot: false });
  expect(edited.kubelet.files[0]).toMatchObject({
    onDisk: { [CA]: '/etc/kubernetes/pki/root.crt' },
    loaded: { [CA]: '/etc/kubernetes/pki/ca.crt' },
    isChangedSinceStart: true,
  });
  const { kubelet } = await setupAfter('systemctl restart kubelet');
  expect(kubelet).toMatchObject({ activity: 'failing', version: undefined });
  expect(await type('journalctl -u kubelet')).toContain(kubelet.error);

  expect(
    await setupAfter(`echo 'disabled_plugins = ["cri"]' > /etc/containerd/config.toml; systemctl restart containerd`),
  ).toMatchObject({
    servesCri: false,
    runtime: { activity: 'running', files: [{ loaded: { disabled_plugins: 'cri' } }] },
  });
  expect(
    await setupAfter('dpkg -P containerd; rm /etc/sysctl.d/*; touch /swap /etc/cni/net.d/0.conf; swapon /swap'),
  ).toMatchObject({
    runtime: { activity: 'not-installed' },
    podNetwork: { invalidFile: '0.conf', range: undefined },
    forwarding: { isOn: true, isOnAfterBoot: false },
    swap: { isOn: true, isOnAfterBoot: false },
  });
  await type('reboot');
  expect(await facts.setup(NODE)).toEqual({ unreadable: 'worker-1 is powered off.' });
  await bench.pass(6);
  expect(await setupAfter('true')).toMatchObject({
    kubelet: { activity: 'stopped' },
    forwarding: { isOn: false },
    swap: { isOn: false },
  });
});

it('has the rules that iptables-save prints, also when they are out of date', async () => {
  const spec = { type: 'NodePort', sessionAffinity: 'ClientIP', selector: { app: 'web' }, ports: [{ port: 80 }] };
  await bench.client.create(services, 'default', { metadata: { name: 'web' }, spec }, []);
  await bench.pass(2);
  expect((await checkedNetwork()).web.endpoints).toEqual([]);
  await bench.run('web');
  await bench.pass(20);
  const { web, writtenAt } = await checkedNetwork();
  const address = (await bench.pod('web')).status!.podIP;
  expect(web.endpoints).toMatchObject([{ address }]);

  bench.cluster.nodes[1]!.kubeProxy.stop();
  await bench.client.delete(pods, 'default', 'web', {}, []);
  await bench.pass(10);
  const inside = simInside(
    () => bench.cluster,
    (request) => noteRequest(bench.cluster, request),
  );
  await Promise.allSettled([inside.get(`http://${web.address}`, { node: NODE, isLabHttp: true }), bench.pass(5)]);
  expect(await checkedNetwork()).toMatchObject({
    isProxyRunning: false,
    web,
    writtenAt,
    latestRequest: {
      dialled: { address: web.address, port: 80 },
      destination: { address },
      metRule: true,
      outcome: 'no-host',
    },
  });
  expect(await facts.network('control-plane')).toMatchObject({ isProxyRunning: true, latestRequest: undefined });
});

it('needs no API server, and leaves nothing behind', async () => {
  const onControlPlane = (line: string, ms = 100) => typeOnNode(bench.cluster, line, 0, ms);
  await onControlPlane('mv /etc/kubernetes/manifests/kube-apiserver.yaml /root', 40_000);
  const { trace, timeline } = bench.cluster;
  const marks = () => {
    timeline.saveFiles();
    return [trace.last, timeline.past.entries.length];
  };
  const journal = await onControlPlane('journalctl', 1);
  const before = marks();
  const [running, setup] = await Promise.all([
    facts.pods('control-plane'),
    facts.setup('control-plane'),
    facts.network('control-plane'),
  ]);
  expect(marks()).toEqual(before);
  expect(await onControlPlane('journalctl', 1)).toBe(journal);
  expect(running).toMatchObject({ kubelet: 'running', reachesApiServer: false, manifests: { length: 3 } });
  expect(setup).toMatchObject({ certificates: [{}, { commonName: 'kube-apiserver', servedNotAfter: undefined }] });
});
