// Looking for the last good moment, on a saved cluster, against the states that were read while the learner worked.
// ORRERY_FAULT_SEEDS=20 tries more histories.
import { mkdtempSync, readdirSync, rmSync, truncateSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { RealClock, SeededRandom } from '../base/clock/index.ts';
import type { PastView } from '../contracts/ipc/past.ts';
import type { ConfigMap } from '../contracts/k8s/index.ts';
import { ClusterTemplates } from '../sim/assembly/cluster-templates.ts';
import { SimProvider } from '../sim/provider/sim-provider.ts';
import { pastHandlers } from '../workspaces/features/past.ts';
import { runLabCommand, standaloneContext } from '../lab-server/lab-command.ts';

const SEEDS = Array.from({ length: Number(process.env['ORRERY_FAULT_SEEDS'] ?? 1) }, (_, index) => index + 1);
const TEMPLATES = new ClusterTemplates(new RealClock(), 1);
const KUBECTL = { part: 'you', user: { name: 'admin', groups: ['system:masters'] }, userAgent: 'kubectl' } as const;
const MAPS = { group: '', version: 'v1', resource: 'configmaps', namespace: 'default' };
const BACK_UP =
  'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /opt/backup.db';
const RESTORE = `etcdutl --data-dir /var/lib/restored snapshot restore /opt/backup.db
  sed -i 's#path: /var/lib/etcd$#path: /var/lib/restored#' /etc/kubernetes/manifests/etcd.yaml`;
const RESTORE_SECONDS = 60;

class Learner {
  readonly folder = mkdtempSync(path.join(tmpdir(), 'orrery-back-'));
  cluster!: SimProvider;

  async open(): Promise<void> {
    const { folder } = this;
    const places = { dataFolder: folder, kubeconfigPath: path.join(folder, 'kubeconfig') };
    this.cluster = new SimProvider({ ...places, workers: 2, seed: 1, templates: TEMPLATES, clock: new RealClock() });
    await this.cluster.start({ report() {} }, new AbortController().signal);
    this.cluster.capability('time').pause();
  }

  async leaveAndReturn(meanwhile?: () => void): Promise<void> {
    await this.cluster[Symbol.asyncDispose]();
    meanwhile?.();
    await this.open();
  }

  get now(): number {
    return this.cluster.capability('time').state.now;
  }

  async lab(...words: string[]): Promise<string> {
    const context = standaloneContext(this.cluster);
    const { output } = await runLabCommand(words, context);
    context.explanations.dispose();
    return output;
  }

  skip(seconds: number): Promise<void> {
    return this.cluster.capability('time').advance(seconds * 1_000);
  }

  /** @returns its revision */
  async create(name: string): Promise<string> {
    const request = { path: '/api/v1/namespaces/default/configmaps', body: { metadata: { name } }, cause: [] };
    await this.cluster.sim.apiServer.transport(KUBECTL).send({ method: 'POST', ...request });
    return (await this.cluster.client.get<ConfigMap>(MAPS, name))!.metadata!.resourceVersion!;
  }

  /** In a login of the learner's own, which alone is given programs. */
  async onNode(node: string, command: string): Promise<string> {
    const shell = this.cluster.capability('nodeShell').open(node, command, {} as never)!;
    let output: string | undefined;
    void Promise.all([text(shell.output), shell.exited]).then(([all]) => (output = all));
    while (output === undefined) await this.skip(0.05);
    shell.dispose();
    return output;
  }

  async configMaps(): Promise<string> {
    const { items } = await this.cluster.client.list<ConfigMap>(MAPS);
    return items.flatMap(({ metadata }) => (metadata!.name === 'kube-root-ca.crt' ? [] : metadata!.name!)).join(' ');
  }

  async state(): Promise<object> {
    const notes = await this.onNode('worker-1', 'cat /root/notes');
    return { configMaps: await this.configMaps(), notes, cuts: await this.lab('network') };
  }

  /** The rows of `lab history`. */
  async lines(): Promise<string[]> {
    return (await this.lab('history')).split('\n').filter((line) => /^\d/.test(line));
  }

  /** A request of **Go back in time**. */
  inWindow(channel: 'past:view' | 'past:go', payload?: object): unknown {
    const handlers = pastHandlers(this.cluster.capability('snapshots'), () => {});
    return (handlers[channel] as (payload: unknown) => unknown)(payload);
  }
}

const nameOf = (line: string): string => line.split(/ +/)[2]!;

let learner: Learner;
beforeEach(async () => {
  learner = new Learner();
  await learner.open();
  await learner.skip(10);
});
afterEach(async () => {
  await learner.cluster[Symbol.asyncDispose]();
  rmSync(learner.folder, { recursive: true, force: true });
});

/** What was read after one line of the history. */
interface Recorded {
  readonly at: number;
  readonly state: object;
  readonly isRestore: boolean;
}

it.each(SEEDS)('keeps every line and its moment while the learner changes nothing (seed %i)', async (seed) => {
  const random = new SeededRandom(seed);
  const pick = <T>(choices: readonly T[]): T => choices[random.int(choices.length)]!;
  let recorded: Recorded[] = [];
  let count = 0;

  async function change(act: () => Promise<unknown>, isRestore = false): Promise<void> {
    const at = learner.now;
    await act();
    await learner.skip(isRestore ? RESTORE_SECONDS : 0);
    recorded.push({ at, state: await learner.state(), isRestore });
    await learner.skip(20);
    expect(await learner.lines()).toHaveLength(recorded.length);
  }

  function anyChange(): Promise<unknown> {
    const isCut = learner.cluster.capability('machines').cuts().length > 0;
    return pick([
      () => learner.create(`map-${++count}`),
      () => learner.create(`map-${++count}`),
      () => learner.onNode('worker-1', `echo ${++count} >> /root/notes`),
      () => (isCut ? learner.lab('network', 'heal') : learner.lab('network', 'cut', 'worker-1', 'worker-2')),
    ])();
  }

  async function expectState(index: number): Promise<void> {
    // A restore takes effect only some time after its command.
    if (recorded[index]!.isRestore) await learner.skip(RESTORE_SECONDS);
    expect(await learner.state()).toEqual(recorded[index]!.state);
  }

  await change(() => learner.onNode('control-plane', BACK_UP));
  for (const round of [0, 1, 2]) {
    for (let step = 0; step < 3; step++) await change(anyChange);
    const saved = recorded.length - 1;
    await learner.lab('snapshot', 'save', `round-${round}`);
    if (round === 1) await change(() => learner.onNode('control-plane', RESTORE), true);
    for (let step = 0; step < 2; step++) await change(anyChange);
    const lines = await learner.lines();
    const { marks } = learner.inWindow('past:view') as PastView;
    let place = recorded.length - 1;

    const ways = {
      async byRevision() {
        place = random.int(lines.length);
        expect(await learner.lab('back', nameOf(lines[place]!))).toContain('The cluster is at revision');
      },
      async bySnapshot() {
        await learner.lab('back', `round-${round}`);
        place = saved;
      },
      async byTime() {
        // To the pause after an earlier line.
        const earlier = random.int(place + 1);
        if (earlier === place) return ways.byRevision();
        await learner.lab('back', `${Math.round((learner.now - recorded[earlier]!.at) / 1_000) - 10}s`);
        place = earlier;
      },
      async inWindow() {
        if (marks.length === 0) return ways.byRevision();
        const mark = pick(marks);
        await learner.inWindow('past:go', { revision: mark.revision });
        place = recorded.findLastIndex(({ at }) => at <= mark.at);
      },
    };
    const pauses = [
      () => learner.skip(1 + random.int(200)),
      () => learner.onNode('control-plane', 'crictl ps; journalctl -u kubelet | tail; systemctl status kubelet'),
      () => learner.leaveAndReturn(),
      () => learner.lab('why'),
    ];
    for (let step = 0; step < 7; step++) {
      await pick(Object.values(ways))();
      await expectState(place);
      await pick(pauses)();
      expect(await learner.lines()).toEqual(lines);
      expect((learner.inWindow('past:view') as PastView).marks).toEqual(marks);
    }

    for (const index of [recorded.length - 1, place, recorded.length - 1]) {
      await learner.lab('back', 'undo');
      await expectState(index);
      expect(await learner.lines()).toEqual(lines);
    }
    if (round === 1 || random.int(2) === 0) continue;

    // The learner has found the moment, and goes on from there.
    place = recorded.length - 3;
    await learner.lab('back', nameOf(lines[place]!));
    const left = recorded.slice(place + 1);
    recorded = recorded.slice(0, place + 1);
    await learner.skip(20);
    await change(anyChange);
    for (const [index, { state }] of left.entries()) {
      const answer = await learner.lab('back', nameOf(lines[place + 1 + index]!));
      if (!answer.includes('history that you left')) expect(await learner.state()).toEqual(state);
      if (answer.includes('The cluster is at')) await learner.lab('back', 'undo');
      await expectState(recorded.length - 1);
    }
  }
});

async function createAll(...names: string[]): Promise<string[]> {
  const revisions: string[] = [];
  for (const name of names) revisions.push(await learner.create(name));
  return revisions;
}

it('says where the learner is, and where undo leads', async () => {
  const [a, b, , d] = await createAll('a', 'b', 'c', 'd');
  expect(await learner.lab('back', b!)).toMatch(/again, .*\. To return, run: lab back undo\n$/);
  expect(await learner.lab('back', a!)).toContain(`To return to where you began, at revision ${d}, run: lab back undo`);
  expect(await learner.lab('history')).toContain(`You have gone back to revision ${a}. Until you change something`);
  await learner.lab('back', 'undo');
  expect(await learner.lab('history')).not.toContain('You have gone back');
  expect(await learner.lab('back', b!)).not.toContain('you left');
});

it('tells a revision of the listed history from the one that time has brought since', async () => {
  const a = await learner.create('a');
  await learner.skip(10);
  const b = await learner.create('b');
  await learner.skip(10);
  await learner.lab('back', a);
  await learner.skip(120);
  const beyond = String(learner.cluster.capability('snapshots').span.last.revision - 1);
  expect(await learner.lab('back', beyond)).toContain(`The cluster is at revision ${beyond} again`);
  expect(await learner.configMaps()).toBe('a');
  expect(await learner.lab('back', String(Number(b) + 1))).toContain('from before you went back');
  expect(await learner.configMaps()).toBe('a b');
});

it('after a change, lists the new history, and leads from a remembered revision to the old one', async () => {
  const [a, b] = await createAll('a', 'b', 'c', 'd');
  await learner.skip(60);
  const e = await learner.create('e');
  await learner.lab('back', b!);
  await learner.lab('back', a!);
  const x = await learner.create('x');
  expect((await learner.lines()).map((line) => line.split(' ').at(-1))).toEqual(['a', 'x']);
  const advice = `To return to that history, run: lab back "before going to revision ${b}"`;
  expect(await learner.lab('back', e)).toBe(
    `lab: Revision ${e} is in a history that you left when you went back.\n${advice}\n`,
  );
  expect(await learner.lab('back', a!)).not.toContain('you left');
  expect(await learner.lab('back', x)).toContain(`had another revision ${x}. ${advice}`);
  expect(await learner.configMaps()).toBe('a x');

  await learner.leaveAndReturn();
  await learner.lab('back', `before going to revision ${b}`);
  expect([await learner.configMaps(), (await learner.lines()).length]).toEqual(['a b c d e', 5]);
  await learner.lab('back', 'undo');
  expect([await learner.configMaps(), (await learner.lines()).length]).toEqual(['a x', 2]);
  await learner.lab('back', 'undo');
  // Here it is the history with `x` that was left.
  expect(await learner.lab('back', x)).toContain(`had another revision ${x}`);
  expect(await learner.configMaps()).toBe('a b c d');
});

it.each<[string, () => Promise<unknown>]>([
  ['a write', () => learner.create('x')],
  ['a file', () => learner.onNode('worker-1', 'touch /root/x')],
  ['a power switch', () => learner.lab('node', 'stop', 'worker-2')],
  ["a component's switch", () => learner.lab('component', 'stop', 'kube-scheduler')],
  ['stopping a unit', () => learner.onNode('worker-1', 'systemctl stop kubelet')],
  ['a setting', () => learner.lab('cloud', 'quota', '1')],
])('%s is a change, from which the next search begins', async (_, change) => {
  const [a, b] = await createAll('a', 'b', 'c');
  await learner.lab('back', b!);
  await change();
  expect(await learner.lab('history')).not.toContain('configmaps c');
  await learner.lab('back', a!);
  await learner.lab('back', 'undo');
  expect(await learner.configMaps()).toMatch(/^a b( x)?$/);
});

it('undoes a rewind and the changes after it, and then that undo', async () => {
  const [a, b] = await createAll('a', 'b', 'c');
  await learner.lab('back', b!);
  await learner.lab('back', a!);
  await learner.create('x');
  for (const expected of ['a b c', 'a x']) {
    await learner.lab('back', 'undo');
    expect(await learner.configMaps()).toBe(expected);
    expect(await learner.lines()).toHaveLength(expected.split(' ').length);
  }
});

const shelfFiles = (ending: string): string[] => {
  const shelf = path.join(learner.folder, 'snapshots');
  return readdirSync(shelf).flatMap((name) => (name.endsWith(ending) ? path.join(shelf, name) : []));
};

it('keeps two histories and five other snapshots, each with a name of its own', async () => {
  const a = await learner.create('a');
  for (const name of ['x', 'y', 'z']) {
    await learner.create(name);
    await learner.lab('back', a);
  }
  for (let count = 0; count < 6; count++) await learner.lab('back', a);
  const snapshots = learner.cluster.capability('snapshots').list();
  const names = new Set(snapshots.map(({ name }) => name));
  expect([shelfFiles('.history').length, shelfFiles('.orrery').length, names.size]).toEqual([2, 7, 7]);
  await learner.lab('back', 'undo');
  expect(await learner.configMaps()).toBe('a z');
});

it('still returns to where the search began if its history is damaged', async () => {
  const [a, b] = await createAll('a', 'b', 'c');
  await learner.lab('back', b!);
  await learner.lab('back', a!);
  await learner.leaveAndReturn(() => truncateSync(shelfFiles('.history')[0]!, 5_000));
  expect(await learner.lines()).toHaveLength(1);
  await learner.lab('back', 'undo');
  expect(await learner.configMaps()).toBe('a b c');
});
