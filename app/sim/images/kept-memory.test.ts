import { expect, it } from 'vitest';
import { ClusterBench } from '../testing.ts';

const bench = new ClusterBench({ workers: 1, addons: [] });

/** Reopening keeps what `change` did, and a restart of the container ends it. */
const PROGRAMS = [
  {
    image: 'memcached:1.6',
    change: String.raw`printf 'set a 0 0 1\r\n1\r\nset b 0 0 1\r\n2\r\nincr a 4\r\ndelete b\r\nquit\r\n' | nc localhost 11211`,
    read: String.raw`printf 'get a\r\nget b\r\nquit\r\n' | nc localhost 11211`,
    kept: 'VALUE a 0 1\r\n5\r\nEND\r\nEND\r\n',
  },
  {
    image: 'ghcr.io/stefanprodan/podinfo',
    change: "wget -qO- --post-data '' localhost:9898/readyz/disable",
    read: 'wget -qO- localhost:9898/readyz 2>&1',
    kept: '503',
  },
  {
    image: 'luksa/demo:canary',
    more: { ports: [{ containerPort: 8080 }], securityContext: { readOnlyRootFilesystem: true } },
    change: "wget -qO- 'localhost:8080/?stand-in=memory:20'",
    read: 'wget -qO- localhost:8080',
    kept: '20 Mi',
  },
];

it.each(PROGRAMS)(
  '$image keeps its memory until its container restarts',
  async ({ image, more, change, read, kept }) => {
    const client = { name: 'client', image: 'busybox:1.36', command: ['sleep', '1d'] };
    await bench.run('box', { containers: [{ name: 'server', image, ...more }, client] });
    await bench.pass(20);
    await bench.exec('client', change);
    await bench.reopen();
    await bench.pass(2);
    expect(await bench.exec('client', read)).toContain(kept);
    const { engine } = bench.cluster.nodes[1]!;
    const server = (await engine.listContainers()).find(({ config }) => config.name === 'server')!;
    void engine.stopContainer(server.id, 0, []);
    await bench.pass(20);
    await bench.reopen();
    await bench.pass(2);
    expect(await bench.exec('client', read)).not.toContain(kept);
    expect((await bench.pod('box')).status!.containerStatuses).toMatchObject([
      { restartCount: 0 },
      { restartCount: 1, ready: true },
    ]);
  },
);

it.each([
  ['as the command', {}],
  ['as a daemon', { command: ['sh', '-c', 'nginx; sleep 1d'] }],
])('nginx, started %s, keeps the configuration that it has loaded until a reload', async (_, container) => {
  const configure = (text: string) => `echo '${text}' > /etc/nginx/conf.d/default.conf`;
  const answerAfterReopening = async (script: string): Promise<string> => {
    await bench.exec('web', script);
    await bench.reopen();
    await bench.pass(2);
    return bench.exec('web', 'curl -s localhost');
  };
  await bench.run('web', {}, container);
  await bench.pass(20);
  expect(await answerAfterReopening(configure('server { return 200 edited; }'))).toContain('Welcome to nginx');
  expect(await answerAfterReopening('nginx -s reload')).toBe('edited');
  expect(await answerAfterReopening(configure('broken {'))).toBe('edited');
  expect((await bench.pod('web')).status!.containerStatuses![0]!.restartCount).toBe(0);
});
