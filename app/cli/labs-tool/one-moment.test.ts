// Changes that land in the middle of a round of checks.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { parseChapter } from '../../course/index.ts';
import { runCheck } from '../../grading/checks/index.ts';
import { act } from '../../grading/faults/actions.ts';
import { Bench } from './bench.ts';
import { simulated } from './ground.ts';

let bench: Bench;
beforeEach(() => (bench = new Bench({ tools: '', labCommand: '', runtime: '' }, simulated)).start());
afterEach(() => bench.dispose());

const SLOW = { id: 'slow', http: { url: 'http://slow' } };
const labelled = (width: string) => ({ kind: 'Node', metadata: { name: 'worker-1', labels: { width } } });
const label = (width: string) => act([{ patch: labelled(width) }], bench.run.context());
const writeFile = (text: string) => writeFileSync(path.join(bench.files, 'width'), text);
const isDone = async () => (await bench.run.check()).steps[0]!.state === 'done';

async function open(quick: object): Promise<void> {
  const head = { apiVersion: 'lab/v1alpha1', kind: 'Chapter', id: 'one', title: 'One', minutes: 1 };
  const steps = [{ id: 'do', checks: [{ id: 'quick', ...quick }, SLOW] }];
  await bench.open(parseChapter(`---\n${JSON.stringify({ ...head, difficulty: 'beginner', steps })}\n---\n`, 'one'));
  mkdirSync(bench.files, { recursive: true });
  writeFile('narrow');
}

/** The slow check's request succeeds once the quick check has passed and `meanwhile` has run. */
function whileRequestWaits(meanwhile: () => unknown) {
  const quick = bench.run.step('do').checks[0]!;
  return vi.spyOn(bench.cluster.capability('inside')!, 'get').mockImplementation(async () => {
    await vi.waitUntil(() => bench.run.grader.gradeOf(quick), { interval: 5, timeout: 10_000 });
    await meanwhile();
    return { code: 200, body: '' };
  });
}

const ON_NODE = { onNode: { node: 'worker-1', run: 'test ! -e /root/wide' } };

test.each([
  ['an object', { absent: labelled('wide') }, () => label('wide')],
  ['a file', { file: { path: 'width', cel: "text == 'narrow'" } }, () => writeFile('wide')],
  [
    'a node’s command',
    ON_NODE,
    () => bench.cluster.capability('nodeShell')!.open('worker-1', 'touch /root/wide', {} as never)!.exited,
  ],
  ['a node’s file', ON_NODE, () => bench.cluster.capability('nodeShell')!.writeFile!('worker-1', '/root/wide', '')],
  [
    'a component',
    { component: { id: 'kube-scheduler', running: true } },
    () => bench.cluster.capability('components')!.stop('kube-scheduler'),
  ],
])('a check that passed before %s changed does not add up with one that passed after', async (_, quick, change) => {
  await open(quick);
  whileRequestWaits(change);
  expect(await isDone()).toBe(false);
  expect(bench.stepView('do').checks.map(({ state }) => state)).toEqual(['failing', 'passing']);
});

test('a change that Orrery cannot see is found by the quick checks, without a second wait', async () => {
  await open(ON_NODE);
  const requests = whileRequestWaits(async () => {
    const touch = { onNode: { node: 'worker-1', run: 'touch /root/wide' } };
    await runCheck(touch, bench.run.context());
    await bench.pass(60_000);
  });
  expect(await isDone()).toBe(false);
  expect(requests).toHaveBeenCalledOnce();
});

test('two slow checks that never held together do not finish the step', async () => {
  await open({ http: { url: 'http://early' } });
  let isEarly = true;
  // Nobody edits anything: the first address stops answering just as the second begins to.
  vi.spyOn(bench.cluster.capability('inside')!, 'get').mockImplementation(async (url) => {
    if (url === 'http://early') {
      const code = isEarly ? 200 : 503;
      await vi.waitUntil(() => !isEarly, { interval: 5, timeout: 10_000 });
      return { code, body: '' };
    }
    await bench.pass(5_000);
    isEarly = false;
    return { code: 200, body: '' };
  });
  expect(await isDone()).toBe(false);
  expect(bench.stepView('do').checks.map(({ state }) => state)).toEqual(['failing', 'passing']);
});

test('a crash loop and heartbeats cost right work no second wait', async () => {
  await open({ absent: labelled('wide') });
  const spec = { containers: [{ name: 'app', image: 'busybox:1.36', command: ['false'] }] };
  const pods = { group: '', version: 'v1', resource: 'pods', namespace: 'default' };
  await bench.cluster.client.create(pods, { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'crash' }, spec });
  const requests = whileRequestWaits(() => bench.pass(60_000));
  expect(await isDone()).toBe(true);
  expect(requests).toHaveBeenCalledOnce();
});

test('right work passes beside a script that never stops writing', async () => {
  await open({ absent: labelled('wide') });
  let writes = 0;
  const requests = whileRequestWaits(() => label(`narrow-${writes++}`));
  expect(await isDone()).toBe(true);
  expect(requests).toHaveBeenCalledTimes(3);
});

test('points are not added up across a change, although the round fails anyway', async () => {
  await open({ absent: labelled('wide') });
  const step = bench.run.step('do');
  const never = { ...step.checks[0]!, id: 'never', absent: undefined, cel: 'false' };
  const goal = { ...step, checks: [...step.checks, never] };
  whileRequestWaits(() => label('wide'));
  await bench.run.grader.gradeWork(goal, bench.run.context(), { isScored: true });
  expect(bench.run.grader.resultsOf(goal).get('quick')?.passed).toBe(false);
});

test('a request does not pass by the rules of a Service that has just changed', async () => {
  await open({ cel: 'true' });
  const { client } = bench.cluster;
  const inDefault = (resource: string) => ({ group: '', version: 'v1', resource, namespace: 'default' });
  const metadata = { name: 'web', labels: { app: 'web' } };
  const containers = [{ name: 'web', image: 'nginx:1.27' }];
  await client.create(inDefault('pods'), { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers } });
  const spec = { selector: metadata.labels, ports: [{ port: 80 }] };
  await client.create(inDefault('services'), { apiVersion: 'v1', kind: 'Service', metadata, spec });
  await bench.pass(20_000);
  const answers = async () => (await runCheck({ http: { url: 'http://web.default' } }, bench.run.context())).passed;
  expect(await answers()).toBe(true);

  const patch = { kind: 'Service', metadata: { name: 'web' }, spec: { ports: [{ port: 80, targetPort: 81 }] } };
  await act([{ patch }], bench.run.context());
  await bench.pass(10);
  expect(await answers()).toBe(false);
});
