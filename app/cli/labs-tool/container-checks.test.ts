// These checks need the simulator, which the lab engine may not import.
import { afterEach, beforeEach, expect, it } from 'vitest';
import { runCheck } from '../../grading/checks/index.ts';
import { parseChapter } from '../../course/index.ts';
import { Bench } from './bench.ts';
import { simulated } from './ground.ts';

const CHAPTER = `---
{ apiVersion: lab/v1alpha1, kind: Chapter, id: test, title: Test, minutes: 1, difficulty: beginner,
  steps: [{ id: open, checks: [{ id: never, cel: "false" }] }] }
---
`;
let bench: Bench;
const target = { namespace: 'default', pod: 'pair' };
const holds = async (check: Parameters<typeof runCheck>[0]): Promise<boolean> =>
  (await runCheck(check, bench.run.context())).passed;

beforeEach(async () => {
  bench = new Bench({ tools: '', labCommand: '', runtime: '' }, simulated);
  await bench.start();
  await bench.open(parseChapter(CHAPTER, `${bench.folder}/chapter`));
  const containers = ['first', 'second'].map((name) => ({
    name,
    image: 'busybox:1.36',
    env: [{ name: 'WHO', value: name }],
    command: ['sh', '-c', 'echo "I am $WHO"; sleep 3600'],
  }));
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'pair' }, spec: { containers } };
  await bench.cluster.client.create({ group: '', version: 'v1', resource: 'pods', namespace: 'default' }, pod);
  await bench.pass(20_000);
});
afterEach(() => bench.dispose());

it('runs a command in the chosen container', async () => {
  const run = `test "$WHO" = 'second'`;
  expect(await holds({ inPod: { ...target, container: 'second', run } })).toBe(true);
  expect(await holds({ inPod: { ...target, run } })).toBe(false);
});

it('reads the log of the chosen container', async () => {
  expect(await holds({ logs: { ...target, container: 'second', contains: 'I am second' } })).toBe(true);
  expect(await holds({ logs: { ...target, contains: 'I am second' } })).toBe(false);
});

it('fails without a Pod or container', async () => {
  expect(await holds({ inPod: { namespace: 'default', deployment: 'pair', run: 'true' } })).toBe(false);
  expect(await holds({ inPod: { ...target, container: 'third', run: 'true' } })).toBe(false);
  expect(await holds({ logs: { ...target, container: 'third', contains: 'third' } })).toBe(false);
});

it('counts an absence only if its witness is there', async () => {
  const request = { url: 'http://127.0.0.1:81', fails: true };
  expect(await holds({ http: { ...request, pod: 'default/pair' } })).toBe(true);
  expect(await holds({ http: { ...request, pod: 'default/gone' } })).toBe(false);
  expect(await holds({ http: { ...request, node: 'gone' } })).toBe(false);
  for (const name of ['default', 'gone']) {
    const subject = { user: `system:serviceaccount:default:${name}`, namespace: 'default' };
    const exists = name === 'default';
    expect(await holds({ access: { ...subject, verb: 'get', resource: 'pods', allowed: false } })).toBe(exists);
    expect(await holds({ permissions: { ...subject, atMost: [] } })).toBe(exists);
  }
});
