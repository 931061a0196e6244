// A whole cluster against a plain model of its files, and of what Redis holds in memory.
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { RealClock, SeededRandom } from '../../base/clock/index.ts';
import type { Pod, Stored } from '../../contracts/k8s/index.ts';
import { typeOnNode } from '../addons/control-plane/testing.ts';
import { SimCluster } from '../assembly/sim-cluster.ts';
import { openDataFolder, type DataFolder } from './data-folder.ts';
import { marksIn, momentsOfRevision } from './history.ts';

const START = Date.UTC(2026, 0, 1);
const OPTIONS = { workers: 1, seed: 1, speed: 1, paused: true, addons: ['all'], cloud: true, storage: true };
const ON_NODE = '/opt';
/** The node itself, the container's own layer, an emptyDir, a local-path claim and a cloud disk. */
const FOLDERS = [ON_NODE, '/tmp', '/scratch', '/local', '/cloud'];
/** In place of a folder: the container of a Redis that writes no file. */
const IN_REDIS = 'redis';
const NAMES = ['a', 'b', 'c'];
const CLAIMS = { local: 'standard', cloud: 'cloud-disk' };

/** Hard links share one object. */
type Model = Map<string, { text: string }>;

class Rig {
  readonly root = mkdtempSync(path.join(tmpdir(), 'orrery-files-'));
  #folders = 0;
  data!: DataFolder;
  cluster!: SimCluster;

  async open(): Promise<void> {
    this.data = openDataFolder(this.#folder, { clock: new RealClock(), startAt: START });
    expect(this.data.notes).toEqual([]);
    await this.#start();
  }

  async close(): Promise<void> {
    await this.cluster.close();
    await this.data.close();
  }

  /** Goes on from what is on the disk when a command returns. Nothing that closing writes is in the copy. */
  async kill(): Promise<void> {
    await this.data.timeline.whenSafe();
    const killed = this.#folder;
    this.#folders++;
    cpSync(killed, this.#folder, { recursive: true, filter: (file) => path.basename(file) !== 'lock' });
    await this.close();
    await this.open();
  }

  goBack(revision: number): Promise<() => Promise<void>> {
    return this.goBackToEntry(this.data.timeline.atRevision(revision)!);
  }

  /** @returns what undoes it */
  async goBackToEntry(seq: number): Promise<() => Promise<void>> {
    const { timeline } = this.data;
    await this.cluster.close();
    const [image, past] = [timeline.imageAt(), timeline.past];
    timeline.goBackTo(seq);
    await this.#start();
    return async () => {
      await this.cluster.close();
      timeline.startFrom(image, past);
      await this.#start();
    };
  }

  async redis(words: string, listedAs?: string): Promise<string> {
    const script = `redis-cli ${words}`;
    return (await this.run(IN_REDIS, script, 50, listedAs)).trim();
  }

  async create(resource: string, name: string, spec?: object): Promise<void> {
    const request = { path: `/api/v1/namespaces/default/${resource}`, body: { metadata: { name }, spec }, cause: [] };
    await this.cluster.adminTransport().send({ method: 'POST', ...request });
  }

  async run(folder: string, script: string, milliseconds = 50, listedAs?: string): Promise<string> {
    const { cluster } = this;
    const node = cluster.nodes[1]!;
    const { status } = cluster.apiServer.cache.get('pods', 'default', 'box') as Stored<Pod>;
    const id = status!.containerStatuses![folder === IN_REDIS ? 1 : 0]!.containerID!.replace('containerd://', '');
    const options = { command: ['sh', '-c', `exec 2>&1; ${script}`], stdin: false, tty: false };
    const command = cluster.commands.begin(listedAs);
    const session = folder === ON_NODE ? node.machine.shell(options) : await node.engine.exec(id, options, []);
    let output: string | undefined;
    void text(session.stdout).then((all) => (output = all));
    while (output === undefined) await cluster.clock.advance(milliseconds);
    command.end();
    return output;
  }

  async expectFiles(model: Model): Promise<void> {
    for (const folder of FOLDERS) {
      const files = NAMES.map((name) => `${folder}/${name}`);
      const expected = files.flatMap((file) => {
        const node = model.get(file);
        return node ? `${file} ${[...model.values()].filter((other) => other === node).length}\n${node.text}` : [];
      });
      const script = `for f in ${files.join(' ')}; do if [ -e $f ]; then stat -c '%n %h' $f; cat $f; fi; done`;
      expect(await this.run(folder, script)).toBe(expected.join(''));
    }
  }

  get #folder(): string {
    return path.join(this.root, String(this.#folders));
  }

  async #start(): Promise<void> {
    const { timeline } = this.data;
    this.cluster = await SimCluster.create({ ...OPTIONS, timeline, startAt: timeline.last.at });
  }
}

let rig: Rig;

afterEach(async () => {
  await rig.close();
  rmSync(rig.root, { recursive: true });
});

beforeEach(async () => {
  rig = new Rig();
  await rig.open();
  await rig.cluster.clock.advance(30_000);
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  for (const [name, storageClassName] of Object.entries(CLAIMS))
    await rig.create('persistentvolumeclaims', name, { ...claim, storageClassName });
  const volumes = [
    { name: 'scratch', emptyDir: {} },
    ...Object.keys(CLAIMS).map((name) => ({ name, persistentVolumeClaim: { claimName: name } })),
  ];
  const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/${name}` }));
  const container = { name: 'main', image: 'busybox:1.36', command: ['sleep', '1d'], volumeMounts };
  const redis = { name: 'redis', image: 'redis:7', args: ['--save', ''] };
  await rig.create('pods', 'box', { containers: [container, redis], volumes });
  await rig.cluster.clock.advance(40_000);
});

/** Changes the model, and returns the command that does the same. */
function changeFile(model: Model, folder: string, random: SeededRandom): string {
  const [file, other] = [0, 1].map(() => `${folder}/${NAMES[random.int(NAMES.length)]}`) as [string, string];
  const node = model.get(file);
  const line = `line-${random.int(1e6)}-`.repeat(1 + random.int(2) * 80);
  const kind = node ? random.int(5) : 0;
  if (node && kind === 1) {
    model.delete(file);
    return `rm ${file}`;
  }
  if (node && kind === 2 && model.get(other) !== node) {
    model.set(other, node).delete(file);
    return `mv ${file} ${other}`;
  }
  if (node && kind === 3 && !model.has(other)) {
    model.set(other, node);
    return `ln ${file} ${other}`;
  }
  const isAppend = node && kind === 4;
  model.set(file, Object.assign(node ?? {}, { text: `${isAppend ? node.text : ''}${line}\n` }));
  return `echo ${line} ${isAppend ? '>>' : '>'} ${file}`;
}

it.each([1, 2])('finds the files of the model after writes, skips, rewinds and kills (seed %i)', async (seed) => {
  const random = new SeededRandom(seed);
  let model: Model = new Map();
  let moments: { revision: number; model: Model }[] = [];
  const remember = (revision: number) => moments.push({ revision, model: structuredClone(model) });
  for (let round = 0; round < 8; round++) {
    for (let step = 0; step < 12; step++) {
      const folder = FOLDERS[random.int(FOLDERS.length)]!;
      const { timeline } = rig.data;
      if (random.int(8) > 0) expect(await rig.run(folder, changeFile(model, folder, random))).toBe('');
      else {
        // The write happens in the middle of the skip, where only heartbeats make revisions.
        const before = structuredClone(model);
        const startedAt = rig.cluster.clock.now();
        expect(await rig.run(folder, `sleep 10; ${changeFile(model, folder, random)}`, 20_000)).toBe('');
        const revisionAfter = (ms: number) => timeline.imageAt(timeline.atTime(startedAt + ms)).revision;
        moments.push({ revision: revisionAfter(4_000), model: before });
        remember(revisionAfter(15_000));
      }
      if (step < 11 && random.int(3) > 0) continue;
      await rig.create('configmaps', `mark-${round}-${step}`);
      // Both as the learner read it after their change, and as the one before that change.
      remember(timeline.last.revision - random.int(2));
    }
    if (random.int(2) === 0) {
      expect(await rig.run('/cloud', changeFile(model, '/cloud', random))).toBe('');
      await rig.kill();
    } else {
      const moment = moments[moments.length - 1 - random.int(Math.min(moments.length, 8))]!;
      moments = moments.filter(({ revision }) => revision < moment.revision);
      model = moment.model;
      await rig.goBack(moment.revision);
    }
    await rig.expectFiles(model);
  }
});

const ETCD_KEYS = '--cacert ca.crt --cert server.crt --key server.key';
const EVENTS = ['quit', 'kill', 'back', 'undo', 'restore etcd', 'back', 'kill', 'back'] as const;

it('leads each line of the history to its files and keys, through restores of etcd, undoing, quitting and kills', async () => {
  const random = new SeededRandom(1);
  let model = { files: new Map() as Model, list: [] as string[] };
  const models = new Map<string, typeof model>();
  await typeOnNode(rig.cluster, `cd /etc/kubernetes/pki/etcd; etcdctl ${ETCD_KEYS} snapshot save /opt/backup.db`);
  const lines = () => {
    rig.data.timeline.saveFiles();
    return marksIn(rig.data.timeline.past);
  };

  async function change(what: string): Promise<void> {
    if (random.int(2) === 0) {
      expect(await rig.redis(`rpush list ${what}`, what)).toBe(String(model.list.push(what)));
    } else {
      const folder = FOLDERS[random.int(FOLDERS.length)]!;
      expect(await rig.run(folder, changeFile(model.files, folder, random), 50, what)).toBe('');
    }
    models.set(what, structuredClone(model));
    expect(lines().at(-1)?.what).toBe(what);
  }

  /** To one of the last lines, which after a restore lie on both sides of it. */
  async function goToLine(): Promise<() => Promise<void>> {
    const { name, revision, what } = lines().at(-6 - random.int(3))!;
    const moments = momentsOfRevision(rig.data.timeline.past, revision);
    const undo = await rig.goBackToEntry(moments.find((moment) => moment.name === name)!.entry);
    model = structuredClone(models.get(what)!);
    return undo;
  }

  for (const [round, event] of EVENTS.entries()) {
    for (let step = 0; step < 5; step++) await change(`change-${round}-${step}`);
    const before = { lines: lines(), model };
    if (event === 'quit') await rig.close().then(() => rig.open());
    else if (event === 'kill') await rig.kill();
    else if (event === 'back') await goToLine();
    else if (event === 'undo') {
      const undo = await goToLine();
      await undo();
      model = before.model;
    } else {
      const restore = 'etcdutl --data-dir /var/lib/restored snapshot restore /opt/backup.db';
      const { revision } = rig.data.timeline.last;
      await typeOnNode(
        rig.cluster,
        `${restore}; sed -i 's#path: /var/lib/etcd$#path: /var/lib/restored#' /etc/kubernetes/manifests/etcd.yaml`,
      );
      await rig.cluster.clock.advance(60_000);
      expect(momentsOfRevision(rig.data.timeline.past, revision).at(-1)).toMatchObject({ occurrence: 2 });
    }
    if (event !== 'back') expect(lines().map(({ what }) => what)).toEqual(before.lines.map(({ what }) => what));
    await rig.expectFiles(model.files);
    expect(await rig.redis('lrange list 0 -1')).toBe(model.list.join('\n'));
  }
});

it("ends Redis's memory with a restart of its container, and with a power cut", async () => {
  await rig.redis('set apples 3');
  await rig.redis('shutdown');
  await rig.cluster.clock.advance(20_000);
  expect(await rig.redis('dbsize')).toBe('0');
  await rig.redis('set apples 3');
  rig.cluster.machines.setPower('worker-1', false);
  await rig.kill();
  rig.cluster.machines.setPower('worker-1', true);
  await rig.cluster.clock.advance(60_000);
  expect(await rig.redis('dbsize')).toBe('0');
  expect(rig.data.timeline.list('/sim/worker-1/memory/').length).toBeLessThanOrEqual(1);
});

it('keeps moved, removed and installed programs, /etc/hosts and the history beside a large file', async () => {
  const { revision } = rig.data.timeline.last;
  await rig.create('configmaps', 'before');
  await rig.run(
    '/tmp',
    'mv /bin/cat /tmp/cat; echo 10.0.0.1 mine >> /etc/hosts; echo last words > /dev/termination-log',
  );
  await rig.run(ON_NODE, 'mv /usr/bin/jq /opt/jq; mv /etc/apt /opt/apt');
  const moved = await rig.run(ON_NODE, 'find /opt/apt');
  await rig.run('/local', 'dd if=/dev/urandom of=/local/large bs=1M count=70', 1_000);
  await rig.kill();
  expect(
    await rig.run('/tmp', 'ls /bin/cat; /tmp/cat /dev/termination-log; tail -1 /etc/hosts; wc -c < /local/large'),
  ).toBe('ls: /bin/cat: No such file or directory\nlast words\n10.0.0.1 mine\n73400320\n');
  expect(await rig.run(ON_NODE, 'which jq; /opt/jq -n 1+1; find /opt/apt')).toBe(`2\n${moved}`);
  expect(moved).toContain('/opt/apt/sources.list');
  await rig.goBack(revision);
  expect(await rig.run('/tmp', 'ls /bin/cat /local')).toBe('/bin/cat\n\n/local:\n');
});
