// Three members of etcd in a whole cluster, each on a machine of its own.
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { ConfigMap, Node, Pod } from '../../contracts/k8s/index.ts';
import { ApiClient } from '../client/api-client.ts';
import { configMaps, nodes, pods } from '../client/resource-types.ts';
import { SimCluster } from '../assembly/sim-cluster.ts';

const TRUSTED =
  '--cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key';
const ALL = '--endpoints=https://172.18.0.2:2379,https://172.18.0.4:2379,https://172.18.0.5:2379';

let cluster: SimCluster;
let client: ApiClient;
beforeEach(async () => {
  cluster = await SimCluster.create({
    workers: 1,
    etcdMembers: 3,
    seed: 1,
    speed: 1,
    startAt: Date.UTC(2026, 0, 1),
    paused: true,
  });
  client = new ApiClient(cluster.adminTransport());
  await cluster.clock.advance(10_000);
});
afterEach(() => cluster.close());

/** A line in a root shell on a machine, and what it printed after so long. */
async function on(node: string, line: string, ms = 100): Promise<string> {
  const session = cluster.nodes
    .find(({ config }) => config.name === node)!
    .machine.shell({ command: ['bash', '-c', `{ ${line}\n} 2>&1`], tty: false });
  const chunks: Uint8Array[] = [];
  const reading = (async () => {
    for await (const chunk of session.stdout) chunks.push(chunk);
  })();
  await cluster.clock.advance(ms);
  await session.exit;
  await reading;
  return Buffer.concat(chunks).toString();
}
const etcdctl = (line: string, ms?: number): Promise<string> =>
  on('control-plane', `etcdctl ${line} ${ALL} ${TRUSTED}`, ms);
const make = (name: string): Promise<unknown> => client.create(configMaps, 'default', { metadata: { name } }, []);
const part = (id: string): NonNullable<ReturnType<SimCluster['component']>> => cluster.component(id)!;

describe('three members of etcd', () => {
  it('are machines and Pods of their own; one may stop, two may not, and whoever comes back catches up', async () => {
    const machines = await client.list<Node>(nodes);
    expect(machines.items.map(({ metadata, spec }) => [metadata.name, spec?.taints?.[0]?.key])).toEqual([
      ['control-plane', 'node-role.kubernetes.io/control-plane'],
      ['member-2', 'node-role.kubernetes.io/etcd'],
      ['member-3', 'node-role.kubernetes.io/etcd'],
      ['worker-1', undefined],
    ]);
    const running = async (): Promise<string[]> =>
      (await client.list<Pod>(pods, 'kube-system', { labelSelector: 'component=etcd' })).items
        .filter(({ status }) => status?.phase === 'Running')
        .map(({ metadata }) => metadata.name);
    expect(await running()).toEqual(['etcd-control-plane', 'etcd-member-2', 'etcd-member-3']);

    part('etcd/control-plane').stop();
    const waits = make('one'); // a request that comes during an election waits for its end
    await cluster.clock.advance(2_500);
    await waits;
    expect(cluster.etcd.members).toMatchObject({ term: 2 });
    const before = cluster.etcd.revision;
    await make('two');
    part('etcd/member-3').stop();
    await expect(make('three')).rejects.toMatchObject({ code: 500, message: 'etcdserver: request timed out' });
    await expect(client.get(configMaps, 'default', 'one')).rejects.toThrow('etcdserver: request timed out');
    const cached = await cluster.adminTransport().send<{ items: ConfigMap[] }>({
      method: 'GET',
      path: '/api/v1/namespaces/default/configmaps',
      query: { resourceVersion: '0' },
      cause: [],
    });
    expect(cached.body.items.map(({ metadata }) => metadata!.name)).toEqual(expect.arrayContaining(['one', 'two']));

    part('etcd/control-plane').start();
    expect(cluster.etcd.members.list[0]!.revision).toBeLessThan(before + 1);
    await cluster.clock.advance(2_500);
    expect(cluster.etcd.members.leader).toBe('member-2'); // the other one lacks what was written meanwhile
    expect(cluster.etcd.members.list[0]!.revision).toBe(cluster.etcd.revision);
    await make('three');
  });

  it('answers etcdctl as each of them would, and hands over', async () => {
    const ids = (await etcdctl('member list'))
      .split('\n')
      .slice(0, 3)
      .map((line) => line.split(', ')[0]!);
    expect(await etcdctl('member list')).toBe(
      [
        ['control-plane', 2],
        ['member-2', 4],
        ['member-3', 5],
      ]
        .map(
          ([name, at], index) =>
            `${ids[index]}, started, ${name}, https://172.18.0.${at}:2380, https://172.18.0.${at}:2379, false\n`,
        )
        .join(''),
    );
    expect(await etcdctl(`move-leader ${ids[1]}`)).toBe(`Leadership transferred from ${ids[0]} to ${ids[1]}\n`);
    part('etcd/member-3').stop();
    const status = await etcdctl('endpoint status --cluster', 6_000);
    expect(status).toContain(
      'Failed to get the status of endpoint https://172.18.0.5:2379 (context deadline exceeded)\n',
    );
    expect(
      status
        .split('\n')
        .filter((line) => /^https/.test(line))
        .map((line) => line.split(', ')[8]),
    ).toEqual(['false', 'true']);
    expect(await etcdctl('endpoint health', 6_000)).toMatch(
      /172.18.0.2:2379 is healthy[^]*172.18.0.4:2379 is healthy[^]*172.18.0.5:2379 is unhealthy: failed to commit proposal: context deadline exceeded\nError: unhealthy cluster\n$/,
    );
    part('etcd/member-2').stop();
    expect(await etcdctl('get /registry/namespaces/default', 6_000)).toMatch(/Error: context deadline exceeded\n$/);
    expect(await etcdctl('get /registry/namespaces/default --keys-only --consistency=s')).toBe(
      '/registry/namespaces/default\n\n',
    );
  });

  it('are replaced as the documentation says: removed, added, started with an empty directory', async () => {
    const id = (await etcdctl('member list')).split('\n')[2]!.split(', ')[0]!;
    expect(await etcdctl(`member remove ${id}`)).toBe(`Member ${id} removed from cluster cdf818194e3a8c32\n`);
    await cluster.clock.advance(20_000);
    expect(part('etcd/member-3').running).toBe(false);
    expect(
      (await client.get<Pod>(pods, 'kube-system', 'etcd-member-3')).status!.containerStatuses![0]!.restartCount,
    ).toBeGreaterThan(0);
    expect(await etcdctl('member add member-3 --peer-urls=https://172.18.0.5:2380')).toContain(
      'ETCD_INITIAL_CLUSTER_STATE="existing"\n',
    );
    expect(await etcdctl('member list')).toContain(`${id}, unstarted, , https://172.18.0.5:2380, , false\n`);
    await on(
      'member-3',
      'rm -r /var/lib/etcd/member; sed -i "s/- --name=/- --initial-cluster-state=existing\\n    - --name=/" /etc/kubernetes/manifests/etcd.yaml',
    );
    await cluster.clock.advance(60_000);
    expect(await etcdctl('member list')).toContain(`${id}, started, member-3, `);
    expect(part('etcd/member-3').running).toBe(true);
  });

  it('are restored together from one backup, and refuse one that was restored alone', async () => {
    await make('before');
    await on('control-plane', `etcdctl --endpoints=https://127.0.0.1:2379 ${TRUSTED} snapshot save /opt/backup.db`);
    await make('after');
    const text = await on('control-plane', 'cat /opt/backup.db');
    const restore = async (node: string): Promise<void> => {
      const told = await on(
        node,
        `cat > /opt/copy.db <<'END'\n${text}\nEND\nhead -c -1 /opt/copy.db > /opt/backup.db; etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd-restored $(grep -oE -- '--(name|initial-cluster|initial-advertise-peer-urls)=.*' /etc/kubernetes/manifests/etcd.yaml); sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml`,
      );
      expect(told).toContain('restored snapshot');
    };
    await restore('member-2');
    await cluster.clock.advance(60_000);
    expect(part('etcd/member-2').running).toBe(false);
    expect((await client.list(configMaps, 'default')).items.map(({ metadata }) => metadata.name)).toContain('after');
    for (const node of ['control-plane', 'member-3']) await restore(node);
    await cluster.clock.advance(360_000);
    expect(cluster.etcd.members.list.map(({ running }) => running)).toEqual([true, true, true]);
    const names = (await client.list(configMaps, 'default')).items.map(({ metadata }) => metadata.name);
    expect(names).toContain('before');
    expect(names).not.toContain('after');
  });
});

it('lets an operator write past the API server, which sees it', async () => {
  await make('note');
  const here = `--endpoints=https://127.0.0.1:2379 ${TRUSTED}`;
  expect(
    await on(
      'control-plane',
      `etcdctl ${here} get /registry/configmaps/default/note --print-value-only | sed 's/"metadata"/"data":{"by":"hand"},"metadata"/' | etcdctl ${here} put /registry/configmaps/default/note`,
    ),
  ).toBe('OK\n');
  expect(await client.get<ConfigMap>(configMaps, 'default', 'note')).toMatchObject({
    data: { by: 'hand' },
    metadata: { resourceVersion: String(cluster.etcd.revision) },
  });
  expect(await on('control-plane', `etcdctl ${here} put /registry/configmaps/default/note nonsense`)).toMatch(
    /^Error: what lies under \/registry\/configmaps\/default\/note must be a Kubernetes object/,
  );
  expect(
    await on(
      'control-plane',
      `etcdctl ${here} put planet earth; etcdctl ${here} get planet; printf 'ver("planet") > "0"\\n\\nput planet moon\\nget planet\\n\\ndel planet\\n\\n' | etcdctl ${here} txn`,
    ),
  ).toBe('OK\nplanet\nearth\nSUCCESS\n\nOK\n\nplanet\nmoon\n');
  const lease = /lease (\w+) granted/.exec(await on('control-plane', `etcdctl ${here} lease grant 30`))![1]!;
  expect(
    await on(
      'control-plane',
      `etcdctl ${here} put planet mars --lease=${lease}; etcdctl ${here} lease timetolive ${lease} --keys`,
    ),
  ).toBe(`OK\nlease ${lease} granted with TTL(30s), remaining(30s), attached keys([planet])\n`);
  const watching = on('control-plane', `timeout 60 etcdctl ${here} watch planet`, 61_000);
  expect(await watching).toBe('DELETE\nplanet\n\n');
  expect(await on('control-plane', `etcdctl ${here} del /registry/configmaps/default/note`)).toBe('1\n');
  await expect(client.get(configMaps, 'default', 'note')).rejects.toThrow('not found');
});
