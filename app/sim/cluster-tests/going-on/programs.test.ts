import { describe, expect, it } from 'vitest';
import { configMaps } from '../../client/resource-types.ts';
import { Timeline } from '../../durability/timeline.ts';
import { ProgramControls } from '../../linux/processes/controls.ts';
import { SimCluster } from '../../assembly/sim-cluster.ts';
import { ClusterBench } from '../../testing.ts';

const OPTIONS = { workers: 1, addons: [], seed: 1, speed: 1, paused: true };
const bench = new ClusterBench(OPTIONS);
const DAY_MS = 86_400_000;

const script = (text: string, image = 'busybox:1.36') => ({ image, command: ['sh', '-c', text] });
const statusOf = async (name: string) => (await bench.pod(name)).status!.containerStatuses![0]!;
const keys = (): string[] => [...bench.cluster.timeline.imageAt().items.keys()];

async function logOf(name: string): Promise<string> {
  const id = (await statusOf(name)).containerID!.replace('containerd://', '');
  return bench.cluster.nodes[1]!.engine.logTail(id);
}

async function reopenAfter(awayMs: number, controls?: ProgramControls): Promise<void> {
  const { timeline, clock } = bench.cluster;
  await bench.cluster.close();
  const options = { ...OPTIONS, ...(controls && { controls }) };
  bench.cluster = await SimCluster.create({ ...options, timeline, startAt: clock.now() + awayMs });
}

async function runWithFiles(container: object, mountPath: string, data: Record<string, string>): Promise<void> {
  await bench.client.create(configMaps, 'default', { metadata: { name: 'files' }, data }, []);
  const volumes = [{ name: 'files', configMap: { name: 'files', defaultMode: 0o755 } }];
  await bench.run('box', { volumes }, { ...container, volumeMounts: [{ name: 'files', mountPath }] });
}

async function changeFiles(data: Record<string, string>): Promise<void> {
  await bench.client.update(configMaps, { ...(await bench.client.get(configMaps, 'default', 'files')), data }, []);
  await bench.pass(100);
}

describe('a script', () => {
  it('waits only for the rest of a sleep, however long the cluster was closed', async () => {
    await bench.run('box', {}, script('echo begun; sleep 100; echo woken; sleep 1d'));
    await bench.pass(60);
    await reopenAfter(7 * DAY_MS);
    await bench.pass(30);
    expect(await logOf('box')).toBe('begun\n');
    await bench.pass(20);
    expect(await logOf('box')).toBe('begun\nwoken\n');
  });

  it('keeps the numbers of its processes, and has none twice', async () => {
    await bench.run('box', {}, script('httpd -p 80 -h /tmp; sleep 500 & nohup sh -c "sleep 1d; true" & /bin/sleep 1d'));
    await bench.pass(10);
    const list = async () => (await bench.exec('box', 'ps -o pid,args')).replace(/.*ps -o.*\n/g, '');
    const before = await list();
    await bench.reopen();
    await bench.pass(2);
    expect(await list()).toBe(before);
  });

  it('keeps what it read of a ConfigMap, and Why still knows that the file has changed', async () => {
    const text = 'colour=$(cat /files/colour); while sleep 5; do echo $colour >/tmp/shown; done';
    await runWithFiles(script(text), '/files', { colour: 'blue' });
    await bench.pass(10);
    await changeFiles({ colour: 'green' });
    await bench.reopen();
    await bench.pass(10);
    expect(await bench.exec('box', 'cat /files/colour /tmp/shown')).toBe('greenblue\n');
    const [activity] = bench.cluster.nodes[1]!.engine.activityOf((await bench.pod('box')).metadata.uid, 'box');
    expect(activity!.app.changedFiles).toEqual(['/files/colour']);
  });

  it('repeats nothing at any entry that is made while its container starts', async () => {
    const before = new Set(keys());
    const isNew = (key: string): boolean => !before.has(key);
    const rows = Array.from({ length: 30 }, (_, row) => `${row}\n`);
    await bench.run('box', {}, script(`${rows.map((row) => `echo ${row}`).join('')}sleep 1d`));
    await bench.pass(10);
    const { timeline } = bench.cluster;
    const { at } = timeline.entries.find(({ steps }) =>
      steps.some(([key]) => key.includes('worker-1/processes/') && isNew(key)),
    )!;
    const moments = timeline.entries.filter((entry) => entry.at === at).map(({ seq }) => timeline.imageAt(seq));
    expect(moments.length).toBeGreaterThan(1);
    for (const base of moments) {
      await bench.cluster.close();
      bench.cluster = await SimCluster.create({
        ...OPTIONS,
        timeline: new Timeline({ startAt: at, past: { base, entries: [] } }),
        startAt: at,
      });
      await bench.pass(10);
      expect(await logOf('box')).toBe(rows.join(''));
    }
  });

  it('ends once, with its unfinished line, if it is left in the moment of its end', async () => {
    await bench.run('box', { restartPolicy: 'Never' }, script('printf last; exit 3'));
    const { engine } = bench.cluster.nodes[1]!;
    const { uid } = (await bench.pod('box')).metadata;
    while (engine.logTailsOf(uid, 'box').join('') === '') await bench.cluster.clock.step();
    await bench.reopen();
    await bench.pass(10);
    expect(await logOf('box')).toBe('last');
    expect((await statusOf('box')).state).toMatchObject({ terminated: { exitCode: 3 } });
  });

  it('starts from its beginning after a real restart', async () => {
    await bench.run('box', {}, script('trap exit TERM; echo begun; sleep 1d'));
    await bench.pass(10);
    await bench.reopen();
    await bench.exec('box', 'kill 1');
    await bench.pass(20);
    expect(await statusOf('box')).toMatchObject({ restartCount: 1 });
    expect(await logOf('box')).toBe('begun\n');
    expect(keys().filter((key) => /^\/sim\/worker-1\/processes\/[^/]+$/.test(key))).toHaveLength(
      (await bench.cluster.nodes[1]!.engine.listContainers()).filter(({ state }) => state === 'running').length,
    );
  });

  it('goes on at a prompt, with the loop that was typed there', async () => {
    await bench.run('box', {}, { image: 'busybox:1.36', stdin: true, tty: true });
    await bench.pass(10);
    const id = (await statusOf('box')).containerID!.replace('containerd://', '');
    const session = await bench.cluster.nodes[1]!.engine.attach(id, { stdin: true, tty: true }, []);
    session.stdin!.write(Buffer.from('cd /tmp; for i in 1 2 3; do echo $i >>rows; sleep 5; done\n'));
    await bench.pass(7);
    await bench.reopen();
    await bench.pass(20);
    expect(await bench.exec('box', 'cat /tmp/rows')).toBe('1\n2\n3\n');
  });

  it('keeps its position, and the rest of its wait, while its container is held', async () => {
    await bench.run('box', {}, script('mkdir /once; sleep 30; echo woken; sleep 1d'));
    await bench.pass(10);
    await reopenAfter(0, new ProgramControls(true));
    await bench.pass(60);
    const controls = new ProgramControls(true);
    await reopenAfter(DAY_MS, controls);
    await bench.pass(60);
    controls.release();
    await bench.pass(15);
    expect(await logOf('box')).not.toMatch(/woken|mkdir/);
    await bench.pass(15);
    expect(await logOf('box')).toContain('woken');
  });

  it('starts once more, and leaves edits alone, if an earlier release stored no position', async () => {
    const start = 'cd /tmp; echo begun; echo fresh >page; cp page copy; echo a >gone; echo b >>gone';
    await bench.run('box', {}, script(`${start}; { sleep 1; echo run; } >>runs; sleep 1d`));
    await bench.pass(10);
    await bench.exec('box', 'cd /tmp; echo mine | tee page >copy; rm gone');
    bench.cluster.save();
    for (const key of keys()) if (key.includes('/processes/')) bench.cluster.timeline.delete(key);
    for (let count = 0; count < 2; count++) {
      await bench.reopen();
      await bench.pass(5);
    }
    expect(await bench.exec('box', 'cd /tmp; cat page copy gone runs')).toBe('mine\nmine\na\nb\nrun\nrun\n');
    expect(await logOf('box')).toBe('begun\n');
  });
});

describe('what an exec has started', () => {
  it('goes on if it is in the background', async () => {
    await bench.run('box', {}, script('sleep 1d'));
    await bench.pass(10);
    const counter = 'for i in 1 2 3; do echo $i; sleep 5; done >/tmp/rows 2>&1 &';
    await bench.exec('box', `httpd -p 80 -h /tmp; ${counter}`);
    await bench.reopen();
    await bench.pass(20);
    expect(await bench.exec('box', 'wget -qO- localhost/rows')).toBe('1\n2\n3\n');
  });

  it('ends with its connection otherwise', async () => {
    await bench.run('box', {}, script('sleep 1d'));
    await bench.pass(10);
    const id = (await statusOf('box')).containerID!.replace('containerd://', '');
    void bench.cluster.nodes[1]!.engine.execSync(id, ['sh', '-c', '/bin/sleep 777; true'], 0);
    await bench.pass(5);
    expect(await bench.exec('box', 'pgrep -fc "sleep 77[7]"')).toBe('2\n');
    await bench.reopen();
    expect(await bench.exec('box', 'pgrep -fc "sleep 77[7]"')).toBe('0\n');
  });
});

describe('a program', () => {
  it.each([
    ['nginx:1.27', {}],
    ['httpd:2.4', {}],
    ['redis:7', {}],
    ['postgres:17', { env: [{ name: 'POSTGRES_PASSWORD', value: 'made-up' }] }],
    ['mysql:8.4', { env: [{ name: 'MYSQL_ROOT_PASSWORD', value: 'made-up' }] }],
    ['wordpress:6', {}],
    ['ghcr.io/stefanprodan/podinfo', {}],
    ['luksa/demo:canary', {}],
    ['orrery/crash', { env: [{ name: 'DATABASE_URL', value: 'set' }] }],
    ['nginx:1.27', script('nginx; touch /tmp/log; echo a >/tmp/log; exec tail -f /tmp/log', 'nginx:1.27')],
  ])('of %s neither restarts nor logs its start again: %j', async (image, container) => {
    await bench.run('box', {}, { image, ...container });
    await bench.pass(40);
    const before = await logOf('box');
    expect(before).not.toBe('');
    await reopenAfter(DAY_MS);
    await bench.pass(20);
    expect(await logOf('box')).toBe(before);
    expect(await statusOf('box')).toMatchObject({ restartCount: 0, ready: true });
  });

  it('has the password that it was given, although the file has changed', async () => {
    await runWithFiles(script('exec redis-server --requirepass $(cat /files/word)', 'redis:7'), '/files', {
      word: 'apples',
    });
    await bench.pass(20);
    await bench.exec('box', 'redis-cli -a apples set key value');
    await changeFiles({ word: 'pears' });
    await bench.reopen();
    await bench.pass(2);
    expect(await bench.exec('box', 'redis-cli --no-auth-warning -a apples get key')).toBe('value\n');
  });

  it("does not fill in nginx's templates again", async () => {
    await runWithFiles({}, '/etc/nginx/templates', { 'default.conf.template': 'server { return 200 template; }' });
    await bench.pass(20);
    await bench.exec('box', 'echo "# mine" >/etc/nginx/conf.d/default.conf');
    await bench.reopen();
    await bench.pass(2);
    expect(await bench.exec('box', 'cat /etc/nginx/conf.d/default.conf; curl -s localhost')).toBe('# mine\ntemplate');
  });

  it.each([
    ['/docker-entrypoint.d', { image: 'nginx:1.27' }],
    ['/docker-entrypoint-initdb.d', { image: 'mysql:8.4', env: [{ name: 'MYSQL_ROOT_PASSWORD', value: 'made-up' }] }],
  ])('goes on in the script of %s that was running', async (folder, container) => {
    const note = (word: string): string => `echo ${word} >>/tmp/notes`;
    const scripts = {
      '1.sh': note('one'),
      '2.sh': `${note('two')}; sleep 100; ${note('woken')}`,
      '3.sh': note('three'),
    };
    await runWithFiles(container, folder, scripts);
    await bench.pass(60);
    await bench.reopen();
    await bench.pass(80);
    // Like the real one, nginx's entry point finds a ConfigMap's files more than once.
    expect(await bench.exec('box', 'head -n 4 /tmp/notes')).toBe('one\ntwo\nwoken\nthree\n');
  });

  it('keeps the port that Apache httpd has loaded', async () => {
    await bench.run('box', {}, { image: 'httpd:2.4' });
    await bench.pass(20);
    await bench.exec('box', 'sed -i "s/Listen 80/Listen 81/" conf/httpd.conf');
    await bench.reopen();
    await bench.pass(2);
    expect(await bench.exec('box', 'bash -c "exec 3<>/dev/tcp/localhost/80 && echo open"')).toBe('open\n');
  });

  it('stays stopped, and goes on when it is told to', async () => {
    await bench.run('box', {}, script('echo page >/tmp/index.html; httpd -f -p 80 -h /tmp & wait'));
    await bench.pass(10);
    await bench.exec('box', 'killall -STOP httpd');
    await bench.reopen();
    await bench.pass(2);
    expect(await bench.exec('box', 'wget -qO- -T 1 localhost', 3)).toContain('timed out');
    expect(await bench.exec('box', 'killall -CONT httpd; wget -qO- localhost')).toBe('page\n');
  });

  it('goes on as the user that su made it, with its umask', async () => {
    await bench.run('box', {}, script('su -s /bin/sh nobody -c "umask 077; sleep 20; touch /tmp/made"; sleep 1d'));
    await bench.pass(10);
    await bench.reopen();
    await bench.pass(20);
    expect(await bench.exec('box', 'stat -c "%U %a" /tmp/made')).toBe('nobody 600\n');
  });

  it('sends a request again that was under way, and none of the commands before it', async () => {
    const server = 'mkdir /tmp/cgi-bin; printf "#!/bin/sh\\nsleep 20; echo; echo answer\\n" >/tmp/cgi-bin/slow';
    const text = `${server}; chmod +x /tmp/cgi-bin/slow; httpd -p 80 -h /tmp; wget -qO- localhost/cgi-bin/slow; sleep 1d`;
    await bench.run('box', {}, script(text));
    await bench.pass(10);
    await bench.reopen();
    await bench.pass(30);
    expect(await logOf('box')).toBe('answer\n');
    expect(await bench.exec('box', 'pgrep -fc "bin/slo[w]$"')).toBe('0\n');
  });
});

describe('the history', () => {
  const storedSince = (seq: number) =>
    bench.cluster.timeline.entries
      .filter((entry) => entry.seq > seq)
      .map(({ steps }) => ({ steps, own: steps.filter(([key]) => key.includes('/processes/')) }));

  it.each(['busybox:1.36', 'nginx:1.27'])('hardly notes a loop in %s that comes to the same place', async (image) => {
    await bench.run('box', {}, script('while true; do sleep 1; done', image));
    await bench.pass(30);
    const { seq } = bench.cluster.timeline.last;
    await bench.pass(300);
    expect(storedSince(seq).flatMap(({ own }) => own).length).toBeLessThan(25);
  });

  it('gets no entry for a counter, and not the long list that it goes through', async () => {
    await bench.run('box', {}, script('for i in $(seq 1 20000); do sleep 1; done'));
    await bench.pass(30);
    const { seq } = bench.cluster.timeline.last;
    await bench.pass(300);
    const entries = storedSince(seq).filter(({ own }) => own.length > 0);
    expect(entries.length).toBeGreaterThan(50);
    expect(entries.filter(({ steps, own }) => steps.length === own.length)).toEqual([]);
    expect(
      Math.max(...entries.flatMap(({ own }) => own.map(([, item]) => item?.value.encode().length ?? 0))),
    ).toBeLessThan(1_500);
  });
});
