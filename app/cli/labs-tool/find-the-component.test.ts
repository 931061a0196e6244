// The chapter `find-the-component`: only the cluster tells the answer, and what the text says of the cluster is true.
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { SeededRandom } from '../../base/clock/index.ts';
import type { Call, Check } from '../../contracts/lab/index.ts';
import { chapterRules } from '../../course/chapter-rules.ts';
import { drawCalls } from '../../course/incident-draw.ts';
import { loadChapter } from '../../course/loader/loader.ts';
import { openStepOf } from '../../course/open-step.ts';
import { emptyChapter, emptyStep } from '../../course/progress/progress.ts';
import { chapterOn } from '../../course/simulator-only-steps.ts';
import { runCheck } from '../../grading/checks/index.ts';
import { fill } from '../../grading/fill.ts';
import { runLabCommand } from '../../lab-server/lab-command.ts';
import { Gate } from '../../workspaces/gate.ts';
import { Bench } from './bench.ts';
import { simulated } from './ground.ts';
import { mapStateAt } from './map-state.ts';
import { pictureOfMap } from './picture.ts';

const CHAPTER = loadChapter(path.resolve('labs/056-find-the-component'));
const { pool, first = [], oneOf = [] } = CHAPTER.chapter.drills[0]!;
const COMPONENT = /etcd|api.?server|controller|scheduler|kubelet|runtime|containerd|proxy|cloud/i;
const TELLING_COMMANDS = [
  ...['why deployment/board', 'why node/worker-2', 'trace', 'history', 'error', 'traffic status'],
  ...['http board.default --trace', 'rehearse service/board', 'component start etcd', 'cloud', 'snapshot'],
];

const onNode = (node: string, run: string) => ({ onNode: { node, run } });
const onControlPlane = (run: string) => onNode('control-plane', run);
const appPod = (is: string) => ({ cel: `pods.exists(p, labelled(p, 'app', '\${APP}') && ${is})` });
const appService = (is: string) => ({ cel: `services.exists(s, named(s, 'default', '\${APP}') && ${is})` });
const from = (node: string) => ({ http: { url: 'http://${APP}.default', node, code: 200 } });
const lastLogSays = (name: string, pattern: string, node = 'control-plane') =>
  onNode(
    node,
    `for id in $(crictl ps -a -q --name ${name}); do crictl logs --tail 3 $id 2>&1; done | grep -q '${pattern}'`,
  );
const eventSays = (text: string) => ({ cel: `events.exists(e, e.message.contains('${text}'))` });
const NO_EVENT = {
  cel: "!events.exists(e, e.involvedObject.kind == '${KIND}' && e.involvedObject.name.startsWith('${APP}'))",
};

/** What the reasons against wrong answers, and the shortest ways, say that the learner will find. */
const FACTS = {
  kubectlWorks: { cel: 'size(nodes) == 3' },
  etcdListed: onControlPlane('crictl ps | grep -q etcd'),
  etcdEverListed: onControlPlane('crictl ps -a | grep -q etcd'),
  apiServerListed: onControlPlane('crictl ps -a | grep -q kube-apiserver'),
  logNames2379: lastLogSays('kube-apiserver', '2379.*connection refused'),
  logNames2397: lastLogSays('kube-apiserver', '2397.*connection refused'),
  apiServerExited: onControlPlane('crictl ps -a | grep -q "Exited.*kube-apiserver"'),
  switchShows: onControlPlane('ls /etc/kubernetes | grep -q orrery'),
  controlPlaneRuns: { cel: "size(pods.filter(p, p.metadata.name.matches('^kube-(sched|contr)') && ready(p))) == 2" },
  schedulerForbidden: lastLogSays('kube-scheduler', 'forbidden'),
  managerUnauthorized: lastLogSays('kube-controller-manager', 'Unauthorized'),
  certificateExpired: lastLogSays('kube-apiserver', 'certificate has expired'),
  proxyForbidden: lastLogSays('kube-proxy', 'forbidden', 'worker-2'),
  proxyFlagUnknown: lastLogSays('kube-proxy', 'unknown flag', 'worker-2'),
  kubeletActivating: onNode('worker-2', 'systemctl status kubelet | grep -q activating'),
  journalNamesFile: onNode('worker-2', 'journalctl -u kubelet -n 10 | grep -q "cluster.crt: no such file"'),
  lacksAccount: eventSays('serviceaccount "${APP}" not found'),
  lacksCpu: eventSays('Insufficient cpu'),
  boardAnswers: { http: { url: 'http://board.default', node: 'worker-2' } },
  hasPod: appPod('true'),
  hasNode: appPod('has(p.spec.nodeName)'),
  podRuns: appPod("p.status.phase == 'Running'"),
  podHasNoEvent: fill(NO_EVENT, { KIND: 'Pod' }),
  serviceHasNoEvent: fill(NO_EVENT, { KIND: 'Service' }),
  nodesReady: { cel: 'nodes.all(n, ready(n))' },
  kubeletActive: onNode('worker-2', 'systemctl is-active kubelet'),
  runtimeAnswers: onNode('worker-2', 'crictl ps'),
  journalNamesSocket: onNode('worker-2', 'journalctl -u kubelet | tail -n 5 | grep -q containerd.sock'),
  isClusterIp: appService("s.spec.type == 'ClusterIP'"),
  hasAddress: appService('has(s.status.loadBalancer.ingress)'),
  hasRule: onNode('worker-2', 'iptables-save | grep -q ${APP}'),
  fromWorker1: from('worker-1'),
  fromWorker2: from('worker-2'),
};
type Evidence = Partial<Record<keyof typeof FACTS, boolean>>;
const NOT_RUNNING: Evidence = { kubectlWorks: true, podRuns: false, isClusterIp: true, fromWorker1: false };
const NODE_DOWN: Evidence = { ...NOT_RUNNING, hasNode: true, nodesReady: false };
const RUNNING: Evidence = { kubectlWorks: true, podRuns: true, nodesReady: true, fromWorker1: true };
const NO_POD: Evidence = { ...NOT_RUNNING, nodesReady: true, hasPod: false };
const NO_NODE: Evidence = { ...NOT_RUNNING, nodesReady: true, hasPod: true, hasNode: false };
const UNREACHABLE: Evidence = { ...RUNNING, fromWorker1: false, fromWorker2: false, boardAnswers: true };
const EVIDENCE: Record<string, Evidence> = {
  'api-server': { kubectlWorks: false, fromWorker1: false, etcdListed: true, apiServerListed: false },
  etcd: { kubectlWorks: false, fromWorker1: false, etcdEverListed: false, apiServerListed: true, logNames2379: true },
  'controller-manager': { ...NO_POD, controlPlaneRuns: false },
  scheduler: { ...NO_NODE, podHasNoEvent: true, controlPlaneRuns: false },
  kubelet: { ...NODE_DOWN, kubeletActive: false, runtimeAnswers: true },
  runtime: { ...NODE_DOWN, kubeletActive: true, journalNamesSocket: true },
  proxy: { ...RUNNING, isClusterIp: true, fromWorker2: false, hasRule: false },
  cloud: { ...RUNNING, fromWorker2: true, hasAddress: false, serviceHasNoEvent: true },
  'api-server-address': { kubectlWorks: false, etcdListed: true, apiServerExited: true, logNames2397: true },
  'kubelet-file': { ...NODE_DOWN, runtimeAnswers: true, kubeletActivating: true, journalNamesFile: true },
  'proxy-flag': { ...UNREACHABLE, hasRule: false, proxyFlagUnknown: true },
  'scheduler-permission': { ...NO_NODE, podHasNoEvent: true, controlPlaneRuns: true, schedulerForbidden: true },
  'manager-certificate': { ...NO_POD, controlPlaneRuns: true, managerUnauthorized: true, certificateExpired: true },
  'proxy-permission': { ...UNREACHABLE, hasRule: false, proxyForbidden: true },
  'app-account': { ...NO_POD, lacksAccount: true },
  'app-request': { ...NO_NODE, lacksCpu: true },
  'app-port': { ...UNREACHABLE, hasRule: true },
};

/** The API server's first restart without etcd, and the eviction of a lost node's Pods. */
const CHANGES_WITHIN_MS: Record<string, number> = { etcd: 60_000, kubelet: 330_000 };

/** The learner waits for this in real time. */
const REPAIRED_WITHIN_MS = 30_000;

let bench: Bench;
beforeEach(() => (bench = new Bench({ tools: '', labCommand: '', runtime: '' }, simulated)).start());
afterEach(() => bench.dispose());

/** Alone, and without the guide, which names components whatever is drawn. */
async function start(id: string, changes: Partial<Call> = {}) {
  const drills = [{ id: 'search', take: 1, needs: [], pool: [{ ...pool.find((one) => one.id === id)!, ...changes }] }];
  const run = await bench.open({ ...CHAPTER, chapter: { ...CHAPTER.chapter, steps: [], drills } });
  await run.check();
  return run;
}

function inTerminal(line: string) {
  const gate = new Gate(chapterRules(bench.run, CHAPTER)).inTerminal;
  // The bench's own gate lets the held clock run for a command that waits.
  return bench.labContext.gate.run('tool', () => runLabCommand(line.split(' '), { ...bench.labContext, gate }));
}

async function found(expected: Evidence): Promise<Evidence> {
  const step = bench.run.step('search-1');
  const APP = step.subject!.find((entry) => entry.startsWith('Service/'))!.slice('Service/'.length);
  const seen: Evidence = {};
  for (const name of Object.keys(expected) as (keyof Evidence)[])
    seen[name] = (await runCheck(fill(FACTS[name], { APP }) as Check, bench.run.context(step))).passed;
  return seen;
}

test.each(pool.map(({ id }) => id))('%s: the evidence is there and stays, and nothing else tells', async (id) => {
  const run = await start(id);
  const step = run.step('search-1');
  expect(await found({ switchShows: false })).toEqual({ switchShows: false });
  expect(await found(EVIDENCE[id]!)).toEqual(EVIDENCE[id]);

  const view = run.view();
  const { title, html, checks } = openStepOf(view)!;
  const band = pictureOfMap(await mapStateAt(step, bench, bench.stepView(step.id).heldBack));
  expect([title, html, view.setup.message, view.drills[0]!.calls[0]!.cause].join()).not.toMatch(COMPONENT);
  expect(checks).toEqual([]);
  expect(view.steps[0]!.visitors).toBe(false);
  expect(band.items.filter((item) => item.id !== 'band/visitors')).toEqual([]);
  expect(readdirSync(bench.files)).toEqual([]);
  expect((await inTerminal('component list')).output).not.toMatch(/ /);
  for (const line of TELLING_COMMANDS) expect((await inTerminal(line)).output, line).toContain('until you have named');
  expect((await inTerminal(`http ${step.subject!.at(-1)!.split('/')[1]}.default worker-2`)).output).not.toMatch(
    COMPONENT,
  );

  // Asking for the repair too early does nothing, and neither does reopening the chapter.
  await run.repair(step.id);
  if (oneOf.includes(id)) await bench.restart().then(() => bench.pass(30_000));
  await bench.pass(CHANGES_WITHIN_MS[id] ?? 0);
  expect(await found(EVIDENCE[id]!)).toEqual(EVIDENCE[id]);

  const questions = step.checks.flatMap(({ answer }) => answer ?? []);
  expect(questions).toHaveLength(first.includes(id) ? 1 : 2);
  for (const { options = [], correct = [] } of questions) {
    expect(bench.stepView(step.id).heldBack).toEqual(expect.arrayContaining(['clues', 'band']));
    for (const option of options.filter((one) => !correct.includes(one))) {
      await run.answer(step.id, option);
      expect(bench.stepView(step.id).question, option).toMatchObject({
        verdict: 'wrong',
        feedback: expect.any(String),
      });
    }
    await run.answer(step.id, correct[0]!);
  }
  const { calls } = run.view().drills[0]!;
  expect(calls[0]).toMatchObject({ wasHelped: true, cause: expect.stringContaining('shortest way') });
  // The fault stays for the map to show.
  expect(bench.stepView(step.id)).toMatchObject({ state: 'open' });
  expect(bench.stepView(step.id).heldBack).toBeUndefined();
  expect(await bench.completes(step, REPAIRED_WITHIN_MS), bench.explain(step)).toBe(true);
});

test('a first answer that is right scores, also when Why is asked afterwards', async () => {
  const run = await start('scheduler');
  await run.answer('search-1', 'kube-scheduler');
  expect((await inTerminal('why deployment/board')).code).toBe(0);
  expect((await inTerminal('component start kube-scheduler')).code).toBe(0);
  expect(await bench.completes(run.step('search-1'))).toBe(true);
  expect(run.view().drills[0]!.score).toEqual([{ domain: 'Components', mended: 1, total: 1 }]);
});

test('a typed answer that is not understood costs no score, and a wrong one does', async () => {
  const checks = pool
    .find(({ id }) => id === 'scheduler')!
    .checks.map((check) => (check.answer ? { ...check, answer: { ...check.answer, kind: 'text' as const } } : check));
  const run = await start('scheduler', { checks });
  const unclear = await run.answer('search-1', 'whatever picks the nodes');
  expect(unclear.steps[0]!.question?.verdict).toBe('unclear');
  expect(unclear.drills[0]!.calls[0]!.wasHelped).toBeFalsy();
  expect((await run.answer('search-1', 'etcd')).drills[0]!.calls[0]!.wasHelped).toBe(true);
});

test('hints open one at a time and cost the score, and other help neither opens nor closes one', async () => {
  const run = await start('scheduler', { hints: ['Where to look.', 'The command.'] });
  expect(run.countHelp('search-1').steps[0]).toMatchObject({ hints: [], hintsTotal: 2 });
  expect(run.hint('search-1').steps[0]!.hints).toEqual(['Where to look.']);
  run.hint('search-1');
  run.hint('search-1');
  run.countHelp('search-1');
  await run.answer('search-1', 'etcd');
  expect(bench.stepView('search-1').hints).toEqual(['Where to look.', 'The command.']);
});

test('a hint costs the score, and leaves the map folded', async () => {
  const run = await start('scheduler', { hints: ['Where to look.'] });
  const { steps, drills } = run.hint('search-1');
  expect(drills[0]!.calls[0]).toMatchObject({ wasHelped: true });
  expect(steps[0]!.heldBack).toEqual(expect.arrayContaining(['map', 'clues']));
});

test('a wrong answer counts, also when the right one follows before the checks have ended', async () => {
  const run = await start('proxy');
  vi.spyOn(run, 'check').mockImplementationOnce(() => run.answer('search-1', 'kube-proxy'));
  await run.answer('search-1', 'kubelet');
  expect(run.view().drills[0]!.calls[0]).toMatchObject({ wasHelped: true });
});

test.each([
  ['scored', ['kube-scheduler', 'kube-scheduler', 'It lacks a permission']],
  ['helped', ['kube-scheduler', 'A file is missing', 'It lacks a permission']],
])('an incident with two questions is %s after %j', async (outcome, answers) => {
  const run = await start('scheduler-permission');
  for (const answer of answers) await run.answer('search-1', answer);
  expect(await bench.completes(run.step('search-1'))).toBe(true);
  expect(run.view().drills[0]!.results).toMatchObject([{ outcome }]);
});

test('Catch up repairs the incidents that are ticked', async () => {
  const withoutCommands = pool.map((one) => ({ ...one, solve: [] }));
  const drills = [{ id: 'search', take: 1, needs: [], pool: withoutCommands }];
  const steps = { 'search-1': { ...emptyStep(), state: 'done' as const } };
  const progress = { ...emptyChapter(), steps, drawn: { search: ['app-port'] } };
  const run = await bench.open({ ...CHAPTER, chapter: { ...CHAPTER.chapter, steps: [], drills } }, { progress });
  expect(run.view().setup.state).toBe('behind');
  await bench.catchUp();
  expect(await found({ fromWorker1: true })).toEqual({ fromWorker1: true });
});

test.each(['sim', 'kind'] as const)(
  'on %s, a stopped component comes first, a broken one follows, and none comes twice',
  (provider) => {
    const { chapter } = chapterOn(provider, CHAPTER);
    const draws = (scored: string[]) =>
      Array.from(
        { length: 100 },
        (_, seed) => drawCalls(chapter, {}, new SeededRandom(seed), { search: scored })['search']!,
      );
    const allButProxies = pool.map(({ id }) => id).filter((id) => !id.startsWith('proxy'));
    const culpritOf = (id: string) => pool.find((one) => one.id === id)!.checks[0]!.answer!.correct![0];
    for (const draw of [...draws([]), ...draws([...first, ...oneOf]), ...draws(allButProxies)]) {
      expect(new Set(draw.map(culpritOf)).size, draw.join()).toBe(4);
      expect(first).toContain(draw[0]);
      expect(draw.some((id) => oneOf.includes(id))).toBe(true);
    }
    // On kind, only kube-proxy can be broken, so the one that hangs would always be a repeat.
    expect(new Set(draws([]).flat()).size).toBe(provider === 'sim' ? 17 : 11);
    const saved = { search: ['proxy', 'proxy-flag', 'kubelet', 'scheduler'] };
    expect(drawCalls(chapter, saved, new SeededRandom(1))).toEqual(saved);
  },
);
