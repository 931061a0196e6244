// The shop's chapters off the author's route, where a wrong solution cannot go: it starts after the earlier solutions.
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { CheckView, SolutionLine } from '../../contracts/lab/index.ts';
import { loadChapter } from '../../course/loader/loader.ts';
import { runImageCommand } from '../../lab-server/image-command.ts';
import { Bench } from './bench.ts';
import { simulated } from './ground.ts';

const APPLY = 'kubectl apply -f deploy';

let bench: Bench;
const tools = { tools: path.resolve('.cache/tools'), labCommand: '', runtime: '' };
beforeEach(() => (bench = new Bench(tools, simulated)).start());
afterEach(() => bench.dispose());

async function open(folder: string): Promise<void> {
  await bench.open(loadChapter(path.resolve('labs', folder)));
  await runImageCommand(['build', '-t', 'shop:v1', path.join(bench.files, 'shop')], bench.cluster);
}

/** What the solutions of these steps write. */
const editsOf = (...steps: string[]): SolutionLine[] =>
  steps.flatMap((id) => bench.run.step(id).solve).filter((line) => typeof line !== 'string' && !('wait' in line));
const completes = (step: string): Promise<boolean> => bench.completes(bench.run.step(step), 40_000);
const checkOf = (step: string, id: string): CheckView => bench.stepView(step).checks.find((one) => one.id === id)!;

describe('the shop after a detour', { timeout: 120_000 }, () => {
  test('a route that was corrected only in the cluster is lost in the rebuild', async () => {
    await open('039-run-the-shop');
    await bench.play(editsOf('serve', 'database', 'keep-orders', 'publish'));
    for (const id of ['serve', 'try-it', 'database', 'lose-orders', 'keep-orders']) await bench.run.skip(id);
    await bench.play([APPLY]);
    expect(await completes('publish')).toBe(true);

    await bench.play([{ edit: 'deploy/route.yaml', replace: 'number: 80', with: 'number: 8080' }]);
    await bench.play(['kubectl delete -f deploy', APPLY]);
    expect(await completes('rebuild')).toBe(false);
    expect(checkOf('rebuild', 'complete').seen).toMatch(
      /step “Open the shop”.*serves the catalogue to the internet.*503/s,
    );

    await bench.play([{ edit: 'deploy/route.yaml', replace: 'number: 8080', with: 'number: 80' }, APPLY]);
    expect(await completes('rebuild')).toBe(true);
  });

  test('the rebuild accepts a dot file, joined files with byte order marks, and a loosely wrapped list', async () => {
    await open('039-run-the-shop');
    await bench.play(editsOf('serve', 'database'));
    const [secret, db] = [path.join(bench.files, 'deploy/secret.yaml'), path.join(bench.files, 'deploy/db.yaml')];
    const joined = [secret, db].map((file) => `\uFEFF${readFileSync(file, 'utf8')}`).join('---\n');
    writeFileSync(path.join(bench.files, 'deploy/.db.yaml'), joined.replace('"yes", ', '"yes",\n          '));
    for (const file of [secret, db]) rmSync(file);
    await bench.play([APPLY]);
    for (const { id } of bench.run.chapter.steps.slice(0, -1)) await bench.run.skip(id);
    await bench.play(['kubectl delete -f deploy', APPLY]);
    expect(await completes('rebuild')).toBe(true);
  });

  test('a node without a Pod of the shop is not drained, and the step says how to get one there', async () => {
    await open('041-keep-the-shop-up');
    const drain = (node: string): string[] => [
      `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data`,
      `kubectl uncordon ${node}`,
    ];
    await bench.play(['kubectl cordon worker-2', APPLY]);
    expect(await completes('deploy')).toBe(true);
    await bench.play(['kubectl uncordon worker-2']);
    expect(await completes('maintenance')).toBe(false);
    expect(checkOf('maintenance', 'drained').finding).toContain('drain <code>worker-1</code>');

    await bench.play([...drain('worker-1'), ...drain('worker-2')]);
    expect(await completes('maintenance')).toBe(true);
  });

  test('a Role that is saved but not applied is named, until it is applied', async () => {
    await open('051-release-from-a-pipeline');
    await bench.run.skip('deploy');
    await bench.check();
    expect(checkOf('rights', 'may-change').finding ?? '').not.toContain('role.yaml');

    await bench.play(editsOf('rights'));
    expect(checkOf('rights', 'may-change').finding).toContain('role.yaml</code> differs from the cluster');
    expect(checkOf('rights', 'may-change').details).toContain('deployments');

    await bench.play(['kubectl apply -f role.yaml']);
    expect(checkOf('rights', 'passed').finding ?? '').not.toContain('role.yaml');
  });

  test('a file is not blamed for what a later command changed', async () => {
    await open('039-run-the-shop');
    await bench.play(editsOf('serve'));
    expect(checkOf('serve', 'runs').finding).toMatch(/shop\.yaml<\/code> defines Deployment.*does not have/);
    await bench.play([APPLY, 'kubectl scale deployment/shop --replicas=0']);
    expect(checkOf('serve', 'runs').state).toBe('failing');
    expect(JSON.stringify(bench.stepView('serve'))).not.toContain('differs from the cluster');
  });
});
