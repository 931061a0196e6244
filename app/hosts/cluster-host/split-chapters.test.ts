// What a learner of an earlier version finds in the two halves of a chapter that was split.
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { TestHost } from './testing.ts';

const SAMPLE = path.join(import.meta.dirname, '../../workspaces/samples/b071380-data.tar.br');

let host: TestHost;
beforeEach(() => {
  host = new TestHost();
  execFileSync('tar', ['xf', '-'], { cwd: host.data, input: brotliDecompressSync(readFileSync(SAMPLE)) });
});
afterEach(() => host.remove());

const read = (file: string): string => readFileSync(host.path(file), 'utf8');
const ticks = async (id: string) => (await host.ask('lab:chapters')).find((chapter) => chapter.id === id);

async function open(id: string) {
  await host.ask('workspace:open', { id });
  return host.ask('lab:open', { chapter: id });
}

function finishInSample(chapter: string, steps: readonly string[]): void {
  const saved = JSON.parse(read('progress.json')) as { chapters: Record<string, { steps: Record<string, object> }> };
  for (const id of steps) (saved.chapters[chapter] ??= { steps: {} }).steps[id] = { state: 'done' };
  writeFileSync(host.path('progress.json'), JSON.stringify(saved));
}

test('ticks, answers, files and drafts are in the half that they belong to', async () => {
  writeFileSync(host.path('workspaces/packages-and-loops/planet.yaml'), '# mine');
  expect(await ticks('doors-and-walls')).toMatchObject({ stepsDone: 4, stepsTotal: 4 });
  expect(await ticks('packages-and-loops')).toMatchObject({ stepsDone: 5, stepsTotal: 7 });

  const policies = await open('network-policies');
  expect(policies).toMatchObject({ setup: { state: 'ready' }, predictions: { 'predict-13': 'Beim DNS – 名前' } });
  expect(policies.quiz[0]).toMatchObject({ given: 'Yes, and it gets the replies' });
  expect(readdirSync(host.path('workspaces/network-policies'))).not.toContain('route.yaml');
  for (const id of ['doors-and-walls', 'network-policies'])
    expect(read(`workspaces/${id}/NOTES-ü.md`)).toContain('grüße 世界');
  expect(read('state/network-policies/editor.json')).toContain('# unsaved draft: grüße 世界');
  expect(read('state/doors-and-walls/editor.json')).not.toContain('deny.yaml');

  const packages = await open('packages-and-loops');
  expect(packages.setup.state).toBe('ready');
  expect(packages.quiz.map(({ given }) => given)).toEqual(['In Secrets in the cluster', undefined]);
  expect(await host.kubectl('get', 'deployments', '-o', 'name')).toContain('deployment.apps/legacy');
  expect(read('state/packages-and-loops/editor.json')).toContain('# unsaved draft: naïve ☃');
  expect(read('workspaces/operators/planet.yaml')).toBe('# mine');
  expect(host.notices).toEqual([]);
});

test('a learner who was midway in the new half catches up on its own cluster', async () => {
  finishInSample('doors-and-walls', ['deny', 'dns']);
  // This fails the copy at the start, so opening the chapter has to complete it.
  writeFileSync(host.path('workspaces/network-policies'), '');
  await ticks('network-policies');
  expect(host.notices.splice(0)).toMatchObject([{ id: 'unfinished-split-network-policies' }]);
  rmSync(host.path('workspaces/network-policies'));

  expect((await open('network-policies')).setup.state).toBe('behind');
  expect(read('workspaces/network-policies/NOTES-ü.md')).toContain('grüße 世界');
  const { setup, steps } = await host.ask('lab:catch-up', { chapter: 'network-policies', replay: true });
  expect(setup.state).toBe('ready');
  expect(steps.map(({ state }) => state)).toEqual(['done', 'done', 'open', 'open']);
  expect(await host.kubectl('get', 'networkpolicies', '-n', 'shop', '-o', 'name')).toMatch(/allow-dns\n.*deny-all/);
});

test('the name that a chapter had before its split still opens it', async () => {
  await host.ask('workspace:open', { id: 'ingress-and-policies' });
  expect(await host.ask('workspace:current')).toMatchObject({ id: 'doors-and-walls' });
});

test('a moved step counts for its skill once', async () => {
  finishInSample('doors-and-walls', ['deny', 'dns', 'matrix']);
  const skills = JSON.parse(read('skills.json')) as { evidence: object[] };
  skills.evidence.push({
    ...skills.evidence.at(-1),
    id: 'step/doors-and-walls/deny/policy-effect',
    skill: 'policy-effect',
  });
  writeFileSync(host.path('skills.json'), JSON.stringify(skills));
  await host.ask('progress:export', { file: host.path('export.json') });
  const exported = JSON.parse(read('export.json')) as { skills: { evidence: { id: string; skill: string }[] } };
  const ids = exported.skills.evidence.filter(({ skill }) => skill === 'policy-effect').map(({ id }) => id);
  // The sample has answered only one of the skill's two quiz questions, so the quiz does not count yet.
  expect(ids.toSorted()).toEqual([
    'step/doors-and-walls/deny/policy-effect',
    'step/doors-and-walls/matrix/policy-effect',
  ]);
});
