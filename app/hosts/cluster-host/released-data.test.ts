// The samples were written in the window of a released version. Private keys were removed. Never regenerate them.
import { spawn } from '@lydell/node-pty';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { brotliDecompressSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { RealClock } from '../../base/clock/index.ts';
import { accessTo } from '../../cluster/access.ts';
import { editorSession, terminalLayout } from '../../contracts/ipc/terminal-validators.ts';
import { validators } from '../../contracts/ipc/requests.ts';
import type { RoundRequest } from '../../contracts/practice/index.ts';
import { hasGit } from '../../lab-server/git-testing.ts';
import { dayOf } from '../../practice/today/days.ts';
import { SavedState } from '../../terminal/saved-state.ts';
import { TerminalSessions } from '../../terminal/sessions.ts';
import { TestHost } from './testing.ts';

const sample = (name: string) => path.join(import.meta.dirname, '../../workspaces/samples', name);
const HOUR_MS = 3_600_000;
const RUNNING_EXAM = { '7a645c2': 'exam-2', c92cd49: 'exam-1' };

let host: TestHost;
beforeEach(() => {
  host = new TestHost();
});
afterEach(async () => {
  await host.remove();
  expect(host.notices).toEqual([]);
});

const open = (id: string) => host.ask('workspace:open', { id });
const read = (file: string) => readFileSync(host.path(file), 'utf8');

async function openUnderExamConditions(id: string) {
  await open(id);
  expect(await host.ask('workspace:current')).toMatchObject({ id, examConditions: true });
}

async function list(kind: string, namespace = 'default') {
  return host.withClient(async (client) => {
    const { namespaced, ...ref } = await client.resolveKind(undefined, kind);
    return (await client.list({ ...ref, namespace: namespaced ? namespace : undefined })).items;
  });
}

async function find(kind: string, name: string, namespace?: string) {
  return (await list(kind, namespace)).find(({ metadata }) => metadata?.name === name);
}

const names = async (kind: string) => (await list(kind)).map(({ metadata }) => metadata?.name);
const configMaps = async () => (await names('ConfigMap')).filter((name) => name?.endsWith('-snapshot'));

async function revisionsOf(deployment: string, namespace?: string) {
  const owned = (await list('ReplicaSet', namespace)).filter(
    ({ metadata }) => metadata?.ownerReferences?.[0]?.name === deployment,
  );
  return owned.map(({ metadata }) => Number(metadata?.annotations?.['deployment.kubernetes.io/revision'])).sort();
}

async function expectChapterProgress() {
  const chapters = await host.ask('lab:chapters');
  expect(chapters.find(({ id }) => id === 'first-app')).toMatchObject({ stepsDone: 3, stepsSkipped: 0 });
  expect(chapters.find(({ id }) => id === 'roll-out')).toMatchObject({ stepsDone: 1, stepsSkipped: 1 });
}

async function expectFinishedExam() {
  const exam = (await host.ask('exam:list')).find(({ id }) => id === 'exam-1')!;
  expect(exam).toMatchObject({ exam: 'ckad', state: 'finished', score: { percent: 6, hasPassed: false } });
  expect(exam.tasks.filter(({ isVisited }) => isVisited)).toMatchObject([
    { number: 1, score: 0, isFlagged: false },
    { number: 14, score: 0, isFlagged: true },
    { number: 15, score: 1 },
  ]);
}

async function firstOutputOfTerminal(workspace: string) {
  let output = '';
  const sessions = new TerminalSessions({
    folders: { data: host.data, tools: host.path('tools'), labCommand: host.path('lab'), runtime: process.execPath },
    workspaces: host.path('workspaces'),
    environment: { PATH: process.env['PATH'], HOME: host.data },
    platform: process.platform,
    clock: new RealClock(),
    spawn,
    onData: (_, { data }) => void (output += data),
    onExit() {},
  });
  try {
    sessions.open({ workspace, skipStartupFiles: true }, 120, 30);
    await expect.poll(() => output, { timeout: 30_000 }).not.toBe('');
    return output;
  } finally {
    await sessions.end();
  }
}

function extract(release: string) {
  execFileSync('tar', ['xf', '-'], {
    cwd: host.data,
    input: brotliDecompressSync(readFileSync(sample(`${release}-data.tar.br`))),
  });
}

/** Unpacks the data folder, with the running exam's deadline this far from now. */
function unpack(release: keyof typeof RUNNING_EXAM, deadlineInMs = HOUR_MS) {
  extract(release);
  const file = `exams/${RUNNING_EXAM[release]}/attempt.json`;
  const deadline = Date.now() + deadlineInMs;
  const attempt = { ...(JSON.parse(read(file)) as object), startedAt: deadline - 2 * HOUR_MS, deadline };
  writeFileSync(host.path(file), JSON.stringify(attempt));
}

/** What a command prints on the simulated node `control-plane`. */
async function onControlPlane(command: string) {
  const socket = connect(accessTo(host.data, process.platform).socket);
  socket.write(`${JSON.stringify(['shell', 'control-plane', '-c', command])}\n`);
  const messages = (await text(socket)).trim().split('\n');
  return messages.map((line) => atob((JSON.parse(line) as { data?: string }).data ?? '')).join('');
}

test('the data folder of version 0.1.0 opens whole', async () => {
  const chapter = 'path-of-apply';
  execFileSync('tar', ['xzf', '-'], { cwd: host.data, input: readFileSync(sample('v0.1.0-data.tar.gz')) });
  const manifest = read(`workspaces/${chapter}/pod.yaml`);

  expect(await host.ask('workspace:list')).toMatchObject([{ id: chapter }]);
  expect(existsSync(host.path('cluster'))).toBe(false);
  expect((await host.ask('lab:open', { chapter })).setup.state).toBe('ready');
  expect(await configMaps()).toEqual(['after-snapshot', 'in-snapshot']);
  expect(read(`workspaces/${chapter}/pod.yaml`)).toBe(manifest);
  await host.ask('past:go', { snapshot: 'mine' });
  expect(await configMaps()).toEqual(['in-snapshot']);
  expect(await host.ask('lab:open', { chapter: 'two-halves' })).toMatchObject({ stepsDone: 1, stepsSkipped: 1 });
});

describe('the data folder of 7a645c2', () => {
  test('keeps its settings, terminals and drafts', async () => {
    unpack('7a645c2');
    expect(validators['settings:set'].parse(JSON.parse(read('settings.json')))).toMatchObject({
      theme: 'dark',
      terminalFontSize: 16,
      skipStartupFiles: true,
    });
    const terminals = new SavedState(host.data);
    expect(terminals.read('playground-1', 'layout', terminalLayout)).toMatchObject({ tabs: [[1]], view: 'editor' });
    expect(await firstOutputOfTerminal('playground-1')).toContain('site:v1');
    expect(new SavedState(host.data, 'state').read('playground-1', 'editor', editorSession)).toMatchObject({
      active: 'site/index.html',
      files: [{ draft: { text: '<h1>Built before the upgrade</h1>\n<p>unsaved draft: grüße 世界</p>' } }],
    });
  });

  test('resumes its chapters at their steps', async () => {
    unpack('7a645c2');
    await expectChapterProgress();
    const firstApp = await host.ask('lab:open', { chapter: 'first-app' });
    expect(firstApp.setup.state).toBe('ready');
    expect(firstApp.steps[3]).toMatchObject({ isActive: true, hints: [expect.any(String)] });
    expect(await find('Deployment', 'hello')).toMatchObject({ status: { readyReplicas: 1 } });
    expect(await find('Service', 'hello')).toMatchObject({ spec: { clusterIP: '10.96.57.170' } });
    expect(await host.lab('http', 'hello.default')).toContain('HTTP 200');
    expect(await host.lab('trace')).toContain('hello');
    expect(JSON.parse(await host.lab('trace', '--json'))).toMatchObject({ beats: [] });

    const rollOut = await host.ask('lab:open', { chapter: 'roll-out' });
    expect(rollOut.setup.state).toBe('ready');
    expect(rollOut.steps.slice(0, 3)).toMatchObject([{ state: 'done' }, { state: 'skipped' }, { isActive: true }]);
    expect(await find('Deployment', 'web')).toMatchObject({
      spec: { template: { spec: { containers: [{ image: 'nginx:1.27' }] } } },
      status: { readyReplicas: 3 },
    });
    expect(await revisionsOf('web')).toEqual([1, 2]);
    expect(await find('ConfigMap', 'mine')).toMatchObject({ data: { text: 'grüße 世界' } });
    expect(read('workspaces/roll-out/notes.txt')).toBe('my notes\n');
  });

  test('opens its playground with image, volume, snapshot and files', async () => {
    unpack('7a645c2');
    await open('playground-1');
    expect(await host.ask('workspace:current')).toMatchObject({ title: 'My shop', phase: 'open' });
    expect(await names('Node')).toHaveLength(4);
    expect(await host.lab('image', 'list')).toMatch(/site:v1 +39ddf8e58167/);
    expect(await host.lab('http', 'site.default')).toContain('<h1>Built before the upgrade</h1>');
    expect(await names('Secret')).toContain('word');
    expect(await host.kubectl('exec', 'cart-0', '--', 'cat', '/data/kept.txt')).toContain('written-before-the-upgrade');
    expect(read('workspaces/playground-1/shop.yaml').trimEnd()).toMatch(/# edited and saved by the learner$/);
    expect(read('workspaces/playground-1/site/index.html')).toBe('<h1>Built before the upgrade</h1>\n');

    expect(await host.lab('snapshot', 'list')).toMatch(/^mine +987 /m);
    await host.lab('back', 'mine');
    expect(await configMaps()).toEqual(['in-snapshot']);
    await host.lab('back', 'undo');
    expect(await configMaps()).toEqual(['after-snapshot', 'in-snapshot']);
  });

  test('opens its tasks with their results, and grades them as before', async () => {
    unpack('7a645c2');
    host.makeAttemptsRecent();

    await open('publish-on-node-port');
    expect(await host.ask('practice:task')).toMatchObject({
      result: { points: 4, maxPoints: 4 },
      standing: { status: 'mastered' },
    });
    expect(await find('Service', 'portal', 'aurora')).toMatchObject({
      spec: { ports: [{ port: 8094, nodePort: 30061 }] },
    });

    await open('service-no-answer');
    const threeOfFour = { result: { points: 3, maxPoints: 4 }, hints: [expect.any(String)] };
    expect(await host.ask('practice:task')).toMatchObject(threeOfFour);
    expect(await find('Service', 'checkout', 'retail')).toBeDefined();
    await host.ask('practice:check', { id: 'service-no-answer' });
    expect(await host.ask('practice:task')).toMatchObject(threeOfFour);
  });

  test('reviews its finished exam, and goes on with the running one', async () => {
    unpack('7a645c2');
    await expectFinishedExam();
    await open('exam-1-task-15');
    expect(await revisionsOf('billing', 'poplar')).toEqual([1, 2, 4, 5, 6]);
    const { answer } = (await host.ask('exam:list')).find(({ id }) => id === 'exam-1')!.tasks[14]!;
    expect((await host.ask('exam:check', { answer })).score).toBe(1);

    const running = (await host.ask('exam:list')).find(({ id }) => id === 'exam-2')!;
    expect(running).toMatchObject({ exam: 'cka', state: 'running', current: 2 });
    expect(running.tasks[0]?.isFlagged).toBe(true);
    await open('exam-2-task-1');
    expect(await names('ConfigMap')).toContain('exam-work');
    expect(existsSync(host.path('workspaces/exam-2-task-1/crd.yaml'))).toBe(true);
  });

  test('grades an exam that ran out meanwhile', async () => {
    unpack('7a645c2', -1);
    const attempt = async () => (await host.ask('exam:list')).find(({ id }) => id === 'exam-2')!;
    await expect.poll(async () => (await attempt()).state, { timeout: 110_000 }).toBe('finished');
    const graded = { isGraded: true, score: expect.any(Number) as number, problem: undefined };
    expect((await attempt()).tasks.slice(0, 2)).toMatchObject([graded, graded]);
  });
});

test('a progress export of 7a645c2 imports whole', async () => {
  await host.ask('progress:import', { file: sample('7a645c2-progress.json') });
  await expectChapterProgress();
  await expectFinishedExam();
  expect(await host.ask('exam:list')).toHaveLength(1);
  const { attempts } = JSON.parse(read('practice.json')) as { attempts: { source: string }[] };
  expect(attempts.map(({ source }) => source)).toEqual(['practice', 'practice', 'exam', 'exam', 'exam']);
});

test('a playground export of 7a645c2 imports whole', async () => {
  const { id } = await host.ask('playground:import', { file: sample('7a645c2-playground.zip') });
  await open(id);
  expect(await host.ask('workspace:current')).toMatchObject({ title: 'My shop', playground: { workers: 3 } });
  expect(await names('Deployment')).toEqual(['site', 'storefront']);
  expect(read(`workspaces/${id}/shop.yaml`)).toContain('# edited and saved by the learner');
  expect(read(`workspaces/${id}/site/Dockerfile`)).toContain('FROM');
  expect(read(`workspaces/${id}/site/index.html`)).not.toContain('draft');
});

async function expectShopOfC92cd49(id: string) {
  expect(await host.ask('workspace:current')).toMatchObject({ title: 'My shop', playground: { workers: 3 } });
  const pods = await list('Pod');
  const running = pods.filter((pod) => 'status' in pod && (pod.status as { phase: string }).phase === 'Running');
  const storefront = expect.stringMatching(/^storefront-/) as string;
  expect(running.map(({ metadata }) => metadata?.name)).toEqual(['cart-0', storefront, storefront, 'web']);
  expect(await names('Secret')).toContain('word');
  expect(await configMaps()).toEqual(['after-snapshot', 'in-snapshot']);
  expect(await host.kubectl('exec', 'cart-0', '--', 'cat', '/data/kept.txt')).toContain('written-before-the-upgrade');
  expect(read(`workspaces/${id}/shop.yaml`).trimEnd()).toMatch(/# edited and saved by the learner$/);
  expect(read(`workspaces/${id}/pod.yaml`)).toMatch(/name: web\n[^]*status: \{\}\n$/);
}

describe('the data folder of c92cd49', () => {
  const exam = async () => (await host.ask('exam:list'))[0]!;

  test('keeps its settings, terminals, draft and chapter', async () => {
    unpack('c92cd49');
    expect(validators['settings:set'].parse(JSON.parse(read('settings.json')))).toMatchObject({
      theme: 'dark',
      terminalFontSize: 14,
      skipStartupFiles: true,
      chapter: 'exam-1-task-2',
    });
    expect(await host.ask('practice:conditions')).toBe(true);
    expect(new SavedState(host.data).read('playground-1', 'layout', terminalLayout)).toMatchObject({ view: 'editor' });
    expect(await firstOutputOfTerminal('playground-1')).toContain('lab snapshot');
    expect(new SavedState(host.data, 'state').read('playground-1', 'editor', editorSession)).toMatchObject({
      active: 'pod.yaml',
      files: [{ draft: { text: expect.stringMatching(/\n# unsaved draft: grüße 世界$/) as string } }],
    });

    const firstApp = await host.ask('lab:open', { chapter: 'first-app' });
    expect(firstApp).toMatchObject({ setup: { state: 'ready' }, stepsDone: 3 });
    expect(firstApp.steps[3]).toMatchObject({ isActive: true, hints: [expect.any(String)] });
    expect(await find('Deployment', 'hello')).toMatchObject({ status: { readyReplicas: 1 } });
    expect(await find('Service', 'hello')).toMatchObject({ spec: { clusterIP: '10.96.77.46' } });
    expect(await host.lab('http', 'hello.default')).toContain('HTTP 200');
    expect(await find('ConfigMap', 'mine')).toMatchObject({ data: { text: 'grüße 世界' } });
    expect(read('workspaces/first-app/notes.txt')).toBe('my notes\n');
    expect(read('workspaces/first-app/own/mine.yaml')).toContain('name: mine');
  });

  test('opens its playground with journey, volume, snapshot and files', async () => {
    unpack('c92cd49');
    await open('playground-1');
    expect(await host.lab('trace')).toContain('kubectl apply -f pod.yaml');
    const { hops, frames, ghosts } = (await host.ask('journey:view', {}))!.journey!;
    // The replay's last hop has not happened: no Service selects the Pod.
    expect(ghosts).toMatchObject([{ state: 'optional', object: { name: 'web' } }]);
    const states: (string | undefined)[] = [];
    for (const { number } of hops) {
      const { revision } = frames.findLast(({ hop }) => hop === number)!;
      states.push((await host.ask('replay:cluster', { revision })).pods.find(({ name }) => name === 'web')?.status);
    }
    expect(states).toEqual([
      ...Array<undefined>(2).fill(undefined),
      ...Array<string>(5).fill('Pending'),
      ...Array<string>(2).fill('ContainerCreating'),
      'Running',
    ]);
    expect(await find('Pod', 'web')).toMatchObject({ spec: { nodeName: 'worker-3' } });
    await expectShopOfC92cd49('playground-1');

    expect(await host.lab('snapshot', 'list')).toMatch(/^mine +975 /m);
    await host.lab('back', 'mine');
    expect(await configMaps()).toEqual(['in-snapshot']);
    await host.lab('back', 'undo');
    expect(await configMaps()).toEqual(['after-snapshot', 'in-snapshot']);
  });

  test('opens its tasks with their results and the files on their nodes, and grades them as before', async () => {
    unpack('c92cd49');
    host.makeAttemptsRecent();

    await open('publish-on-node-port');
    expect(await host.ask('practice:task')).toMatchObject({
      result: { points: 4, maxPoints: 4 },
      standing: { status: 'mastered' },
    });
    expect(await find('Service', 'portal', 'harbor')).toMatchObject({
      spec: { ports: [{ port: 8036, nodePort: 30044 }] },
    });

    await openUnderExamConditions('daily-report');
    const result = { points: 1, maxPoints: 5 };
    expect(await host.ask('practice:task')).toMatchObject({ result, checkCount: 1 });
    expect(await onControlPlane('ls; cat todo.txt')).toMatch(/cronjob\.yaml[^]*half done/);
    expect(await find('CronJob', 'catalog-report', 'birch')).toMatchObject({
      spec: { schedule: '44 14 * * *', timeZone: 'Europe/Lisbon' },
    });
    await host.ask('practice:check', { id: 'daily-report' });
    expect(await host.ask('practice:task')).toMatchObject({ result, checkCount: 2 });
  });

  test('goes on with its running exam', async () => {
    unpack('c92cd49');
    expect(await exam()).toMatchObject({ id: 'exam-1', exam: 'cka', state: 'running', current: 2 });
    expect((await exam()).tasks[0]?.isFlagged).toBe(true);
    await openUnderExamConditions('exam-1-task-2');
    expect(await onControlPlane('cat /opt/answers/node-ports.txt')).toMatch(/30020\s+30044\s+30075/);
    await open('exam-1-task-1');
    expect(await names('ConfigMap')).toContain('exam-work');
    expect(await onControlPlane('cat notes.txt')).toContain('exam notes');
  });

  test('grades that exam if it ran out meanwhile', async () => {
    unpack('c92cd49', -1);
    await expect.poll(async () => (await exam()).state, { timeout: 110_000 }).toBe('finished');
    expect((await exam()).score?.percent).toBe(5);
    const resultOf = async (number: number) => (await host.ask('exam:task', { attempt: 'exam-1', number })).result;
    expect(await resultOf(1)).toMatchObject({ points: 0, maxPoints: 3 });
    expect(await resultOf(2)).toMatchObject({ points: 3, maxPoints: 3 });
  });
});

test('a progress export of c92cd49 imports whole', async () => {
  await host.ask('progress:import', { file: sample('c92cd49-progress.json') });
  expect((await host.ask('lab:chapters')).find(({ id }) => id === 'first-app')).toMatchObject({ stepsDone: 3 });
  expect(JSON.parse(read('practice.json'))).toMatchObject({ attempts: [{ score: 1 }, { score: 0.2 }] });
  expect(await host.ask('exam:list')).toEqual([]);
});

test('a playground export of c92cd49 imports whole', async () => {
  const { id } = await host.ask('playground:import', { file: sample('c92cd49-playground.zip') });
  await open(id);
  await expectShopOfC92cd49(id);
});

async function expectProgressOf0c1f1e7() {
  const chapters = await host.ask('lab:chapters');
  for (const chapter of ['first-app', 'roll-out'])
    expect(chapters.find(({ id }) => id === chapter)).toMatchObject({ stepsDone: 3 });
  expect((await host.ask('challenge:list'))[0]).toMatchObject({ id: 'build-scheduler', stagesDone: 1 });
  const evidenceIn = (file: string) =>
    (JSON.parse(readFileSync(file, 'utf8')) as { skills: { evidence: object[] } }).skills.evidence;
  const released = evidenceIn(sample('0c1f1e7-progress.json'));
  expect(released).toHaveLength(18);
  await host.ask('progress:export', { file: host.path('export.json') });
  expect(evidenceIn(host.path('export.json'))).toEqual(expect.arrayContaining(released));
  expect((await host.ask('today:overview')).placement).toBe('finished');
}

describe('the data folder of 0c1f1e7', () => {
  beforeEach(() => extract('0c1f1e7'));

  test('keeps its skills, and resumes its chapters at their steps', async () => {
    await expectProgressOf0c1f1e7();
    expect((await host.ask('lab:open', { chapter: 'first-app' })).steps[3]).toMatchObject({ isActive: true });
    expect(await find('Service', 'hello')).toMatchObject({ spec: { clusterIP: '10.96.72.91' } });
    expect(await host.lab('http', 'hello.default')).toContain('HTTP 200');
    expect(await find('ConfigMap', 'mine')).toMatchObject({ data: { text: 'grüße 世界' } });
    expect(read('workspaces/first-app/notes.txt')).toBe('my notes\n');

    expect((await host.ask('lab:open', { chapter: 'roll-out' })).steps[3]).toMatchObject({ isActive: true });
    expect(await find('ReplicaSet', 'web-cc544bdcc')).toMatchObject({ status: { readyReplicas: 3 } });
    expect(JSON.stringify(await find('Pod', 'web-9cd896bc-9hwhv'))).toContain('ImagePull');
  });

  test('opens its challenge, whose file takes the later stages', async () => {
    const id = 'build-scheduler';
    const file = `workspaces/${id}/scheduler.js`;
    const released = read(file);
    await open(id);
    expect((await host.ask('challenge:view')).stage.solution).toBeDefined();
    expect(read(file)).toBe(released);
    for (const stage of ['fit', 'expired']) {
      await host.ask('challenge:write', { id, stage, variant: 'starter' });
      expect(read(file)).toContain(`YOUR CODE (${stage})`);
      expect(read(file)).toContain('// my own comment: grüße 世界');
    }
  });

  test('opens its playground with the journey’s beats and the encrypted Secret', async () => {
    await open('playground-1');
    const { hops, beats } = JSON.parse(await host.lab('trace', '--json')) as Record<string, object[]>;
    expect([hops?.length, beats?.length]).toEqual([15, 4]);
    expect(await find('Deployment', 'web')).toMatchObject({ status: { readyReplicas: 3 } });
    expect(await find('Service', 'web')).toMatchObject({ spec: { clusterIP: '10.96.80.72' } });
    expect(await find('Secret', 'word')).toMatchObject({ data: { word: btoa('not-a-secret') } });
    const etcdctl = 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key';
    expect(await onControlPlane(`${etcdctl} get /registry/secrets/default/word`)).toContain(
      'k8s:enc:secretbox:v1:key1:',
    );
  });

  test('from now on keeps its playground’s visitors on or off', async () => {
    const sent = async () => (JSON.parse(await host.lab('traffic', 'status', '--json')) as { sent: number }).sent;
    const stateOnReturn = async () => {
      await host.ask('workspace:close');
      await open('playground-1');
      return (await host.ask('traffic:view', {})).state;
    };
    await open('playground-1');
    await host.lab('traffic', 'start', 'service/web');
    expect(await stateOnReturn()).toBe('on');
    await expect.poll(sent, { timeout: 60_000 }).toBeGreaterThan(0);
    await host.lab('traffic', 'stop');
    expect(await stateOnReturn()).toBe('off');
  });
});

test('a progress export of 0c1f1e7 imports whole', async () => {
  await host.ask('progress:import', { file: sample('0c1f1e7-progress.json') });
  await expectProgressOf0c1f1e7();
});

describe('the data folder of c8609df', () => {
  const MANIFESTS = ['00-auth.json', '10-front.yml', '20-redis.yaml', '30-edge.yaml', 'kustomization.yaml'];
  beforeEach(() => extract('c8609df'));

  function expectOwnFiles(chapter: string, more: readonly string[] = []) {
    const manifests = readdirSync(host.path(`workspaces/${chapter}/deploy`)).filter((name) => name !== 'README.md');
    expect(manifests.sort()).toEqual([...MANIFESTS, ...more].sort());
    expect(read(`workspaces/${chapter}/shop/page.sh`)).toContain('My Obstladen');
    const hasLaterEdit = read(`workspaces/${chapter}/deploy/30-edge.yaml`).includes('# later edit in 39');
    expect(hasLaterEdit).toBe(chapter === 'run-the-shop');
  }

  async function openShop(chapter: string, more?: readonly string[]) {
    const { setup, steps } = await host.ask('lab:open', { chapter });
    expect(setup.state).toBe('ready');
    expect(steps.filter(({ state, isNew }) => state !== 'done' && !isNew)).toEqual([]);
    expect(await find('Deployment', 'shop')).toMatchObject({ status: { readyReplicas: 2 } });
    expect(await find('StatefulSet', 'redis')).toMatchObject({ status: { readyReplicas: 1 } });
    expectOwnFiles(chapter, more);
  }

  async function expectResetKeepsFiles(chapter: string) {
    expect(await host.ask('workspace:current')).toMatchObject({ keptFolders: ['deploy', 'shop'] });
    expect(await host.ask('lab:reset', { chapter })).toMatchObject({ stepsDone: 0 });
    expectOwnFiles(chapter);
  }

  test('opens the first shop with its notes, and a reset keeps the edited source', async () => {
    await openShop('run-the-shop');
    expect(read('workspaces/run-the-shop/NOTES.md')).toContain('my notes: grüße 世界');
    await host.lab('clock', 'skip', '60');
    await expect.poll(() => host.ask('why:problems'), { timeout: 30_000 }).toEqual([]);
    await expectResetKeepsFiles('run-the-shop');
  });

  test('opens the second shop with its draft, and a reset keeps its folders', async () => {
    await openShop('change-the-shop');
    const editor = new SavedState(host.data, 'state').read('change-the-shop', 'editor', editorSession);
    const draft = editor?.files.find((file) => file.path === 'deploy/20-redis.yaml')?.draft;
    expect(draft?.text.trimEnd()).toMatch(/# unsaved draft$/);
    expect(await find('ConfigMap', 'words-dgd2g5892d')).toMatchObject({ data: { BANNER: 'Pears at half price' } });
    await expectResetKeepsFiles('change-the-shop');
  });

  test('opens the finished shop, and from now on offers it corrections', async () => {
    const chapter = 'keep-the-shop-up';
    await openShop(chapter, ['40-budget.yaml', '50-grow.yaml']);
    expect(JSON.stringify(await find('PodDisruptionBudget', 'half'))).toContain('"50%"');
    expect(await find('HorizontalPodAutoscaler', 'grow')).toMatchObject({ spec: { minReplicas: 2, maxReplicas: 10 } });
    expect(await find('Gateway', 'edge')).toMatchObject({ status: { addresses: [{ value: '172.18.255.200' }] } });
    expect(await host.lab('http', 'shop.default/cgi-bin/orders')).toContain('No orders yet');

    await host.ask('workspace:close');
    writeFileSync(host.path('workspaces/change-the-shop/deploy/60-more.yaml'), '# later');
    await open(chapter);
    expect(host.notices.splice(0)).toMatchObject([{ id: 'earlier-files' }]);
    await host.ask('lab:earlier-files', { chapter, take: true });
    expect(host.notices.splice(0)).toMatchObject([{ id: 'earlier-files-taken' }]);
    expectOwnFiles(chapter, ['40-budget.yaml', '50-grow.yaml', '60-more.yaml']);
  });

  test('keeps its settings and skills, and opens its challenge without touching the program', async () => {
    const settings = JSON.parse(read('settings.json')) as object;
    expect(validators['settings:set'].parse(settings)).toMatchObject({ chapter: 'playground-1' });
    const { evidence } = JSON.parse(read('skills.json')) as { evidence: object[] };
    await host.ask('progress:export', { file: host.path('export.json') });
    const exported = JSON.parse(read('export.json')) as { skills: { evidence: object[] } };
    expect(exported.skills.evidence).toEqual(expect.arrayContaining(evidence));

    await open('build-replicas');
    const challenges = await host.ask('challenge:list');
    expect(challenges.find(({ id }) => id === 'build-replicas')).toMatchObject({ stagesDone: 2, stagesTotal: 7 });
    const program = readFileSync(host.path('workspaces/build-replicas/replicas.js'));
    expect(createHash('md5').update(program).digest('hex')).toBe('64b41067226b920632193a8f97137970');
  });

  test('opens its playground with overlay, visitors and stand-in', async () => {
    expect(new SavedState(host.data).read('playground-1', 'layout', terminalLayout)?.overlays).toContain('storage');
    await open('playground-1');
    expect(await find('Deployment', 'api')).toMatchObject({ status: { readyReplicas: 2 } });
    expect(await find('Deployment', 'db')).toMatchObject({ status: { readyReplicas: 1 } });
    expect(await host.ask('traffic:view', {})).toMatchObject({
      state: 'on',
      target: { to: 'service/default/api', rate: 1 },
    });
    expect((await host.lab('stand-in')).replaceAll(/\s+/g, ' ')).toContain(
      'starts in 7 s, finishes its requests on SIGTERM, uses 20 ms of CPU for a request, responds after 30 ms and needs db:6379',
    );
    const answered = async () => {
      const { sent, failed } = JSON.parse(await host.lab('traffic', 'status', '--json')) as Record<string, number>;
      return sent! - failed!;
    };
    await expect.poll(answered, { timeout: 60_000 }).toBeGreaterThan(0);
  });
});

const draftIn = (chapter: string, file: string) =>
  new SavedState(host.data, 'state').read(chapter, 'editor', editorSession)?.files.find((one) => one.path === file)
    ?.draft?.text;

describe('the data folder of b071380', () => {
  beforeEach(() => extract('b071380'));

  test('keeps its finished chapter and every record of its skills', async () => {
    const firstApp = await host.ask('lab:open', { chapter: 'first-app' });
    expect(firstApp.steps.filter(({ state, isNew }) => state !== 'done' && !isNew)).toEqual([]);
    expect(Object.values(firstApp.predictions)).toContain('Ein neuer Pod – grüße 世界');
    expect(await names('Deployment')).toEqual(['blog']);
    expect(await find('Deployment', 'blog')).toMatchObject({ status: { readyReplicas: 2 } });
    expect(await names('Service')).toContain('blog');
    const { evidence } = JSON.parse(read('skills.json')) as { evidence: object[] };
    await host.ask('progress:export', { file: host.path('export.json') });
    expect(JSON.parse(read('export.json'))).toMatchObject({
      skills: { evidence: expect.arrayContaining(evidence) as object[] },
    });
  });

  test('opens the chapter on Ingress with its steps, objects and notes', async () => {
    expect((await host.ask('lab:open', { chapter: 'doors-and-walls' })).stepsDone).toBe(4);
    expect((await list('Ingress', 'shop')).map(({ metadata }) => metadata?.name)).toEqual(['secure', 'web']);
    expect(await find('HTTPRoute', 'web', 'shop')).toMatchObject({
      spec: { rules: [{ backendRefs: [{ port: 80 }] }] },
    });
    expect(read('workspaces/doors-and-walls/NOTES-ü.md')).toBe('my notes: grüße 世界\n');
  });

  test('opens the chapter on packages with its steps, release, values and draft', async () => {
    const chapter = 'packages-and-loops';
    expect((await host.ask('lab:open', { chapter })).stepsDone).toBe(5);
    expect(await names('Deployment')).toEqual(['legacy', 'site', 'web-prod', 'web-test']);
    expect(await names('Secret')).toContain('sh.helm.release.v1.site.v3');
    expect(read(`workspaces/${chapter}/my-values.yaml`)).toContain('tag: "1.26" # größer 世界');
    expect(draftIn(chapter, 'chart/values.yaml')).toContain('# unsaved draft: naïve ☃');
  });

  test('opens its playground with three control plane nodes, a cut and a stopped node, and can repair it', async () => {
    await open('playground-1');
    expect(await host.ask('workspace:current')).toMatchObject({
      title: 'Drei Zonen ü',
      playground: { controlPlanes: 3, zones: 3 },
    });
    expect(await find('Deployment', 'web')).toMatchObject({ status: { readyReplicas: 3 } });
    expect(await find('ConfigMap', 'note')).toMatchObject({ data: { text: 'grüße 世界' } });
    expect(JSON.parse(await host.lab('network', '--json'))).toMatchObject({
      cuts: [{ nodes: ['worker-1'], from: ['worker-2'] }],
    });
    expect(await host.lab('node')).toMatch(/control-plane-3 +off +orrery-1c/);

    await host.lab('node', 'start', 'control-plane-3');
    await host.lab('network', 'heal');
    await host.lab('clock', 'skip', '120');
    expect((await host.kubectl('get', 'nodes')).match(/ Ready /g)).toHaveLength(6);
  });
});

describe('the data folder of dbf1d19', () => {
  const REGISTRY = 'registry.orrery.example';
  beforeEach(() => extract('dbf1d19'));

  test('keeps its goal, place, placement and skills, and opens its first chapters', async () => {
    expect(validators['settings:set'].parse(JSON.parse(read('settings.json')))).toMatchObject({
      goal: 'ship',
      exam: 'all',
    });
    const { evidence } = JSON.parse(read('skills.json')) as { evidence: object[] };
    expect((await host.ask('workspace:list')).find(({ kind }) => kind !== 'rep')?.id).toBe('a-real-cluster');
    expect((await host.ask('today:overview')).placement).toBe('finished');
    await host.ask('progress:export', { file: host.path('export.json') });
    expect(JSON.parse(read('export.json'))).toMatchObject({
      skills: { evidence: expect.arrayContaining(evidence) as object[] },
    });

    const firstApp = await host.ask('lab:open', { chapter: 'first-app' });
    expect(firstApp).toMatchObject({ setup: { state: 'ready' }, stepsDone: firstApp.stepsTotal });
    expect(Object.values(firstApp.predictions)).toContain('Ein neuer Pod – grüße 世界');
    expect(firstApp.quiz.slice(0, 2)).toMatchObject([{ verdict: 'right' }, { given: 'Four', verdict: 'wrong' }]);

    const manifests = await host.ask('lab:open', { chapter: 'manifests' });
    expect(manifests).toMatchObject({ setup: { state: 'ready' }, stepsDone: manifests.stepsTotal });
    for (const name of ['shop', 'docs']) expect(read(`workspaces/manifests/${name}.yaml`)).toContain(`name: ${name}`);

    const rollOut = await host.ask('lab:open', { chapter: 'roll-out' });
    expect(rollOut).toMatchObject({ setup: { state: 'ready' }, stepsDone: 2 });
    expect(rollOut.steps[2]).toMatchObject({ isActive: true });
  });

  test('opens its last chapter with namespace, registry, login, pull Secret, notes and draft', async () => {
    const chapter = 'a-real-cluster';
    const image = `${REGISTRY}/fruit/shop:v2`;
    const view = await host.ask('lab:open', { chapter });
    expect(view).toMatchObject({ setup: { state: 'ready' }, stepsDone: 6 });
    expect(view.steps[6]).toMatchObject({ isActive: true });
    expect(Object.values(view.predictions)).toContain('Birnen – grüße 世界');
    expect(read(`workspaces/${chapter}/NOTES-ü.md`)).toBe('my notes: grüße 世界\n');
    expect(draftIn(chapter, 'extras/ingress.yaml')).toContain('# unsaved draft: naïve ☃');
    expect(JSON.parse(await host.kubectl('get', 'deployment', 'shop', '-o', 'json'))).toMatchObject({
      metadata: { namespace: 'staging' },
      spec: { template: { spec: { containers: [{ image }], imagePullSecrets: [{ name: 'registry' }] } } },
      status: { readyReplicas: 2 },
    });
    expect(await host.lab('http', 'shop.staging')).toContain('Pears');
    expect(await host.ask('why:problems')).toEqual([]);

    const images = await host.lab('image', 'list');
    expect(images).toMatch(/^shop:v1 +ca0f3b5a8caa/m);
    for (const name of ['fruit/shop:v2', 'public/shop:v1', 'public/shop:v2'])
      expect(images).toMatch(new RegExp(`${name} +sha256:9e5021ec7995`));
    expect(await host.lab('image', 'push', image)).toContain('digest: sha256:9e5021ec7995');
    await expectPull(image, '--overrides={"spec":{"imagePullSecrets":[{"name":"registry"}]}}');
  });

  test('opens its playground, whose image is only in the registry', async () => {
    await open('playground-1');
    expect(await host.ask('workspace:current')).toMatchObject({ title: 'Mein Laden ü' });
    expect(await find('Deployment', 'site')).toMatchObject({ status: { readyReplicas: 2 } });
    expect(await host.lab('http', 'site.default')).toContain('pushed: grüße 世界');
    expect(await host.lab('image', 'list')).toMatch(/public\/site:v1 +sha256:d29f155e1737/);
    await expectPull(`${REGISTRY}/public/site:v1`);
  });

  async function expectPull(image: string, ...flags: readonly string[]) {
    await host.kubectl('run', 'pulled', `--image=${image}`, '--image-pull-policy=Always', ...flags);
    await host.lab('clock', 'skip', '15');
    expect(await host.kubectl('get', 'pod', 'pulled')).toContain('Running');
  }
});

describe('the data folder of d682f23', () => {
  beforeEach(() => extract('d682f23'));

  async function openFinished(chapter: string) {
    expect(await host.ask('lab:open', { chapter })).toMatchObject({ setup: { state: 'ready' }, stepsDone: 7 });
  }

  test('keeps its settings, its Helm release and the result of its pipeline', async () => {
    const settings = { goal: 'ship', exam: 'all', textStep: 2, pinnedPane: 'terminal' };
    expect(validators['settings:set'].parse(JSON.parse(read('settings.json')))).toMatchObject(settings);
    expect((await host.ask('workspace:list'))[0]?.id).toBe('let-git-drive');
    await openFinished('package-the-shop');
    expect((await find('Secret', 'sh.helm.release.v1.shop.v9'))?.metadata?.labels).toMatchObject({
      status: 'deployed',
    });
    expect(await host.kubectl('get', 'deployments', '-A')).toMatch(/ shop +3\/3[^]* staging-shop +2\/2/);
    await openFinished('release-from-a-pipeline');
    expect(await host.lab('http', 'shop.default')).toContain('Apples: 250 cents');
  });

  test('keeps an origin that the learner chose, and Catch up does not push to it', async () => {
    const chapter = 'let-git-drive';
    const config = `workspaces/${chapter}/.git/config`;
    writeFileSync(host.path(config), read(config).replace(/url = .*/, 'url = ../../mine/shop.git'));
    rmSync(host.path(`state/${chapter}/cluster`), { recursive: true });
    await open(chapter);
    const { setup } = await host.ask('lab:catch-up', { chapter, replay: true });
    expect(setup).toMatchObject({ state: 'behind', message: expect.stringContaining('your own remote') as string });
    expect(read(config)).toContain('url = ../../mine/shop.git');
  });

  test.skipIf(!hasGit)('pushes to Flux from its new place, and survives resets and the loss of .git', async () => {
    const chapter = 'let-git-drive';
    const cwd = host.path(`workspaces/${chapter}`);
    const env = { PATH: process.env['PATH'], HOME: host.data };
    const git = (line: string) => execFileSync('git', line.split(' '), { cwd, env, encoding: 'utf8' }).trim();
    const view = await host.ask('lab:open', { chapter });
    expect(view).toMatchObject({ setup: { state: 'ready' }, stepsDone: 6 });
    expect(Object.values(view.predictions)).toContain('30 Sekunden – grüße 世界');
    expect(await find('Deployment', 'shop')).toMatchObject({ status: { readyReplicas: 3 } });
    expect(await host.lab('http', 'shop.default/cgi-bin/orders')).toContain('Orders so far: 1');
    expect(await host.ask('why:problems')).toEqual([]);
    expect(git('status -sb')).toBe('## main...origin/main [ahead 1]\n M deploy/db.yaml\n?? NOTES.md');

    git('push -q');
    await host.lab('clock', 'skip', '70');
    expect(await find('ConfigMap', 'note')).toMatchObject({ data: { text: 'reached-flux' } });

    await host.ask('lab:reset', { chapter });
    expect(git('status -sb')).toContain('No commits yet');
    await host.ask('workspace:undo-reset');
    expect(git('rev-parse before-reset-1')).toMatch(/^3761695/);
    expect(git('ls-remote origin main')).toMatch(/^d202b3c/);

    rmSync(path.join(cwd, '.git'), { recursive: true });
    await host.ask('workspace:close');
    await open(chapter);
    expect(git('status -sb')).toBe('## main...origin/main\n M deploy/db.yaml\n?? NOTES.md');

    rmSync(path.join(cwd, '.git'), { recursive: true });
    await host.ask('lab:reset', { chapter, step: view.steps[6]!.id });
    expect(git('rev-parse HEAD')).toMatch(/^b69ad36/);
    expect(git('show before-reset-1:deploy/db.yaml')).toContain('# uncommitted edit: naïve ☃');
    expect(read(`workspaces/${chapter}/NOTES.md`)).toBe('my notes: grüße 世界\n');
  });
});

describe('the data folder of cf838ac', () => {
  beforeEach(() => extract('cf838ac'));

  async function roundAfter(request: RoundRequest) {
    await host.ask('today:start', request);
    await open('today');
    return host.ask('today:round');
  }

  test('keeps its goal, and opens its first chapters with their answers and notes', async () => {
    const settings = { goal: 'architecture', exam: 'all', chapter: 'two-halves' };
    expect(validators['settings:set'].parse(JSON.parse(read('settings.json')))).toMatchObject(settings);
    const firstApp = await host.ask('lab:open', { chapter: 'first-app' });
    expect(firstApp).toMatchObject({ setup: { state: 'ready' }, stepsDone: 7 });
    expect(await find('Deployment', 'blog')).toMatchObject({ status: { readyReplicas: 2 } });
    expect(await host.lab('http', 'blog.default')).toContain('It works!');

    const twoHalves = await host.ask('lab:open', { chapter: 'two-halves' });
    expect(twoHalves).toMatchObject({ setup: { state: 'ready' }, stepsDone: 2 });
    expect(twoHalves.steps[2]).toMatchObject({ isActive: true });
    expect(await find('ConfigMap', 'gruss')).toMatchObject({ data: { text: 'grüße 世界' } });
    expect(read('workspaces/two-halves/notizen/größe/naïve.md')).toBe('my notes: grüße 世界 ☃\n');
    expect(await host.ask('why:problems')).toEqual([]);
  });

  test.skipIf(!hasGit)('pushes its waiting commit to Flux', async () => {
    expect(await host.ask('lab:open', { chapter: 'let-git-drive' })).toMatchObject({ stepsDone: 1 });
    const env = { PATH: process.env['PATH'], HOME: host.data };
    execFileSync('git', ['push', '-q'], { cwd: host.path('workspaces/let-git-drive'), env });
    await host.lab('clock', 'skip', '70');
    expect(await host.kubectl('get', 'gitrepositories', '-A')).toContain('main@sha1:7a8f1437');
  });

  test.each<RoundRequest>([{ mode: 'what-if', planned: 'what-if-control-plane' }, { mode: 'what-if' }])(
    'goes on with its round of What if, asked for as %o',
    async (request) => {
      expect((await host.ask('today:overview')).openWhatIf).toEqual({ planned: 'what-if-control-plane', left: 1 });
      expect(await roundAfter(request)).toMatchObject({
        size: 3,
        situation: { number: 3, title: 'The wrong Service' },
        predictions: [
          { title: 'A restart by hand', result: 'miss' },
          { title: 'Closing time', result: 'miss' },
        ],
      });
    },
  );

  test('ticks what was played, and goes on with its daily round at the twin that is due', async () => {
    const stored = JSON.parse(read('skills.json')) as { evidence: object[] };
    const evidence = stored.evidence.map((one) => ({ ...one, day: dayOf(Date.now()) }));
    writeFileSync(host.path('skills.json'), JSON.stringify({ ...stored, evidence }));
    const played = (await host.ask('today:situations')).filter(({ result }) => result);
    expect(played.map(({ title, result }) => `${title}: ${result}`)).toEqual([
      'A restart by hand: miss',
      'Two crashes: pass',
      'Closing time: miss',
    ]);
    expect(await roundAfter({ mode: 'daily' })).toMatchObject({
      size: 6,
      situation: { number: 2, title: 'The end of the day' },
    });
  });
});

test.each(['skills.json', 'practice.json', 'progress.json'])(
  'an import says that a newer %s took nothing',
  async (name) => {
    writeFileSync(host.path(name), '{"version":99}');
    await expect(host.ask('progress:import', { file: sample('0c1f1e7-progress.json') })).rejects.toThrow(name);
    expect(read(name)).toBe('{"version":99}');
    expect(host.notices.splice(0)).toHaveLength(1);
  },
);
