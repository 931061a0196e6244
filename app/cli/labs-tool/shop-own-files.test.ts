// The shop's chapters with a tag or a way of applying that the learner chose in an earlier step.
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { SolutionLine } from '../../contracts/lab/index.ts';
import { loadChapter } from '../../course/loader/loader.ts';
import { runImageCommand } from '../../lab-server/image-command.ts';
import { Bench } from './bench.ts';
import { simulated } from './ground.ts';

const APPLY = 'kubectl apply -f deploy';

let bench: Bench;
const tools = { tools: path.resolve('.cache/tools'), labCommand: '', runtime: '' };
beforeEach(() => (bench = new Bench(tools, simulated)).start());
afterEach(() => bench.dispose());

const build = async (tag: string, folder = 'shop'): Promise<unknown> =>
  runImageCommand(['build', '-t', `shop:${tag}`, path.join(bench.files, folder)], bench.cluster);
const completes = (step: string): Promise<boolean> => bench.completes(bench.run.step(step), 60_000);
const release = (from: string, to: string): SolutionLine[] => [
  { edit: 'deploy/shop.yaml', replace: `shop:${from}`, with: `shop:${to}` },
  APPLY,
];

test('a graceful shutdown that was shipped under a new tag can be returned to', { timeout: 240_000 }, async () => {
  const run = await bench.open(loadChapter(path.resolve('labs/040-change-the-shop')));
  await build('v1');
  await bench.play(run.step('readiness').solve.slice(1));
  expect(await completes('deploy')).toBe(true);
  for (const id of ['first-rollout', 'readiness', 'last-requests']) await run.skip(id);
  await bench.play([{ edit: 'shop/start.sh', replace: 'exit 0', with: 'sleep 5; exit 0' }]);
  await build('v1.1');
  await bench.play(release('v1', 'v1.1'));
  expect(await completes('shutdown')).toBe(true);
  await build('v2', 'release-2');
  await bench.play(release('v1.1', 'v2'));
  expect(await completes('broken-release')).toBe(true);

  await bench.play(release('v2', 'v1.1'));
  expect(await completes('take-back')).toBe(true);
});

test('the planned outage is not blamed on a file that was created', { timeout: 120_000 }, async () => {
  const run = await bench.open(loadChapter(path.resolve('labs/041-keep-the-shop-up')));
  await build('v1');
  await bench.play(['kubectl create -f deploy']);
  expect(await completes('deploy')).toBe(true);
  for (const id of ['maintenance', 'budget', 'spread', 'cpu', 'autoscale']) await run.skip(id);
  const step = run.step('eager-probe');
  const grade = () => run.grader.resultsOf(step).get('restarted');
  await bench.check();
  expect(grade()?.passed).toBe(false);
  expect(grade()?.unapplied).toBeUndefined();

  await bench.play(step.solve.slice(0, 1));
  expect(grade()?.unapplied).toMatch(/`deploy\/shop.yaml` differs.*kubectl apply -f/);
});
