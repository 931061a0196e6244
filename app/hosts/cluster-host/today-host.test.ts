import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { afterEach, expect, test } from 'vitest';
import type { RepView } from '../../contracts/practice/index.ts';
import { TestHost } from './testing.ts';

const sample = (name: string): string => path.join(import.meta.dirname, '../../workspaces/samples', name);

const hosts: TestHost[] = [];
afterEach(async () => {
  for (const host of hosts) await host.remove();
  expect(hosts.splice(0).flatMap(({ notices }) => notices)).toEqual([]);
});

function newHost(): TestHost {
  hosts.push(new TestHost());
  return hosts.at(-1)!;
}

const repOf = async (host: TestHost): Promise<RepView> => (await host.ask('today:round'))!.rep!;

async function begunSkills(host: TestHost): Promise<string[]> {
  const { skills } = await host.ask('today:overview');
  return skills.filter(({ state }) => state !== 'new').map(({ id }) => id);
}

/** Skills that were missed, so that today's round begins with them. */
function missedEarlier(host: TestHost, ...skills: string[]): void {
  const at = Date.now() - 2 * 86_400_000;
  const day = Math.floor(at / 86_400_000) - 1;
  const miss = { at, source: 'daily', result: 'miss', support: 'goal', round: 'old', roundSize: 2, seed: 1 };
  const evidence = skills.map((skill, index) => ({ ...miss, id: skill, skill, day: day + index }));
  writeFileSync(host.path('skills.json'), JSON.stringify({ version: 1, evidence }));
}

test('a rep asks once more after an unclear answer, and a second one ends it without changing the skill', async () => {
  const host = newHost();
  missedEarlier(host, 'find-pod-node');
  await host.ask('workspace:open', { id: 'today' });
  const { skills } = await host.ask('today:overview');
  expect(await host.lab('answer', 'the', 'busy', 'one')).toContain('Give just the name');
  expect(await repOf(host)).toMatchObject({ outcome: undefined, question: { verdict: 'unclear' } });
  expect(await host.lab('answer', 'the', 'other', 'one')).toContain('does not count');
  expect((await repOf(host)).outcome).toMatchObject({ result: 'met', rightAnswer: expect.stringMatching(/^worker/) });
  expect(await host.ask('today:round')).toMatchObject({ results: [{ result: 'met' }] });
  expect((await host.ask('today:overview')).skills).toEqual(skills);
});

test('placement asks again for one value, whether or not the words are right, and counts neither', async () => {
  const host = newHost();
  await host.ask('today:start', { mode: 'placement', exam: 'cka' });
  await host.ask('workspace:open', { id: 'today' });
  while ((await repOf(host)).question?.kind !== 'text') {
    const { key } = await repOf(host);
    await host.ask('today:give-up', { key });
    await host.ask('today:next', { key });
  }
  const { results } = (await host.ask('today:round'))!;
  for (const name of ['kubelet', 'kube-scheduler', 'kube-controller-manager'])
    expect(await host.lab('answer', 'it', 'is', name)).toBe(
      'Give just the name or value. Nothing has been graded yet.\n',
    );
  expect(await host.ask('today:round')).toMatchObject({ results, rep: { question: { verdict: 'unclear' } } });
  expect(await host.lab('answer', 'etcd')).toBe('Not quite.\n');
});

test('a round ticks itself, survives a kill, keeps no cluster and travels in an export', async () => {
  const host = newHost();
  await expect(host.ask('workspace:open', { id: 'today' })).rejects.toThrow('nothing to recall');
  await host.quit();
  missedEarlier(host, 'create-deployment', 'find-pod-node');
  await host.ask('workspace:open', { id: 'today' });
  const first = await repOf(host);
  expect(first).toMatchObject({ sort: 'do', support: 'blanks', outcome: undefined });
  expect(first.supportParts[0]!.text).toContain('____');
  expect(await host.lab('answer', 'x')).toContain('asks no question');
  await expect(host.ask('today:next', { key: first.key })).rejects.toThrow('no result yet');
  await host.ask('today:help', { key: first.key });
  const brief = await host.lab('step');
  expect(brief).toContain(`# ${first.title}\n`);
  expect(brief).not.toContain('kubectl create');
  await host.kubectl(...(await repOf(host)).supportParts[0]!.text.split(' ').slice(1));
  await host.ask('time:set', { speed: 20 });
  await expect.poll(async () => (await repOf(host)).outcome?.result, { timeout: 60_000 }).toBe('pass');

  // What a kill would leave at this moment.
  const killed = newHost();
  cpSync(host.path('skills.json'), killed.path('skills.json'));
  expect((await killed.ask('today:overview')).daily).toMatchObject({ done: 1, left: 1 });

  writeFileSync(host.path('workspaces/today/mine.yaml'), '');
  await host.ask('today:next', { key: first.key });
  const second = await repOf(host);
  expect(second).toMatchObject({ sort: 'read', number: 2 });
  expect(readdirSync(host.path('workspaces/today'))).toEqual([]);
  expect(await host.kubectl('get', 'deployments', '-o', 'name')).toBe('');
  await expect(host.ask('today:give-up', { key: first.key })).rejects.toThrow('no longer open');
  expect(await host.lab('step')).toContain('Question: ');
  expect(await host.lab('answer', 'my', 'guess')).toContain('You can answer once more.');
  expect(await host.lab('answer', 'control-plane')).toBe('Not quite.\n');
  expect(await host.lab('answer', 'worker-1')).toContain('Only the first answer counts');
  const { outcome } = await repOf(host);
  expect(outcome).toMatchObject({ result: 'miss', reason: 'wrong', skill: { id: 'find-pod-node', dueInDays: 1 } });
  await host.ask('today:replay', { key: second.key });
  expect((await repOf(host)).replay?.output).toContain(outcome!.rightAnswer);
  await host.ask('today:next', { key: second.key });
  expect(await host.ask('today:round')).toMatchObject({
    rep: undefined,
    results: [{ result: 'pass' }, { result: 'miss' }],
  });

  const file = host.path('export.json');
  await host.ask('progress:export', { file });
  await host.ask('progress:import', { file });
  expect(await host.ask('workspace:current')).toMatchObject({ phase: 'open' });
  for (let times = 0; times < 2; times++) await killed.ask('progress:import', { file });
  expect(await killed.ask('today:overview')).toEqual(await host.ask('today:overview'));
  await host.quit();
  expect(existsSync(host.path('state/today/cluster'))).toBe(false);
  expect(readdirSync(host.path('rep-clusters'))).toEqual([]);
});

test('time ends no rep, and solving one after giving up changes no result', async () => {
  const host = newHost();
  await host.ask('today:start', { mode: 'skill', skill: 'fix-selector' });
  await host.ask('workspace:open', { id: 'today' });
  const { key, supportParts } = await repOf(host);
  for (let second = 0; second < 900; second++) await host.ask('today:second', { key });
  expect((await repOf(host)).outcome).toBeUndefined();
  await host.ask('today:give-up', { key });
  expect((await repOf(host)).outcome).toMatchObject({ result: 'miss', seconds: 900, mistakes: [] });
  await host.ask('today:retry', { key });
  await host.kubectl('label', 'pods', '--all', 'tier=other');
  await expect
    .poll(async () => JSON.stringify((await repOf(host)).remarks), { timeout: 60_000 })
    .toContain('other labels');
  await host.kubectl('label', 'pods', '--all', 'tier-');
  await host.kubectl(...supportParts[0]!.text.split(' ').slice(1));
  await expect.poll(async () => (await repOf(host)).isSolvedLate, { timeout: 60_000 }).toBe(true);
  expect(await host.ask('today:round')).toMatchObject({ results: [{ result: 'miss' }], rep: { remarks: [] } });
});

test('a skill that was done unaided starts with its goal, and wrong attempts are coached', async () => {
  const host = newHost();
  await host.quit();
  const chapters = { 'first-app': { steps: { expose: { state: 'done' } } } };
  writeFileSync(host.path('progress.json'), JSON.stringify({ version: 1, chapters }));
  await host.ask('today:start', { mode: 'skill', skill: 'expose-deployment' });
  await host.ask('workspace:open', { id: 'today' });
  const { key, support } = await repOf(host);
  expect(support).toBe('goal');
  const deployment = (await host.kubectl('get', 'deployments', '-o', 'name')).trim();
  const remarks = async (): Promise<string> => JSON.stringify((await repOf(host)).remarks);
  await host.kubectl('label', deployment, 'exposed=yes');
  await expect.poll(remarks, { timeout: 60_000 }).toContain('Not met');
  await host.kubectl('expose', deployment, '--port=8080');
  await expect.poll(remarks, { timeout: 60_000 }).toContain('port is not 80');
  await host.ask('today:give-up', { key });
  await host.ask('today:retry', { key });
  expect(JSON.stringify((await repOf(host)).outcome?.mistakes)).toContain('port is not 80');
});

test('a remark that names the answer counts as help, and the skill returns sooner', async () => {
  const host = newHost();
  const chapters = { 'first-app': { steps: { deploy: { state: 'done' } } } };
  writeFileSync(host.path('progress.json'), JSON.stringify({ version: 1, chapters }));
  await host.ask('today:start', { mode: 'skill', skill: 'create-deployment' });
  await host.ask('workspace:open', { id: 'today' });
  const [name, image] = [...(await repOf(host)).statement.matchAll(/<code[^>]*>(.*?)</g)].map((match) => match[1]!);
  const remarks = async (): Promise<string> => JSON.stringify((await repOf(host)).remarks);
  // What the first round of checks finds is no mistake, so that round has to be over.
  await host.kubectl('create', 'configmap', 'unrelated');
  await expect.poll(remarks, { timeout: 60_000 }).toContain('Not met');
  await host.kubectl('run', name!, `--image=${image}`);
  await expect.poll(remarks, { timeout: 60_000 }).toContain('a Deployment');
  await host.kubectl('create', 'deployment', name!, `--image=${image}`);
  await host.ask('time:set', { speed: 20 });
  await expect.poll(async () => (await repOf(host)).outcome, { timeout: 60_000 }).toBeDefined();
  expect((await repOf(host)).outcome).toMatchObject({ result: 'helped', skill: { dueInDays: 1 } });
});

test.each(['7a645c2', 'c92cd49'])(
  'the progress of %s seeds the skills once, from its folder or its export',
  async (release) => {
    const host = newHost();
    const input = brotliDecompressSync(readFileSync(sample(`${release}-data.tar.br`)));
    execFileSync('tar', ['xf', '-', '--exclude=exams'], { cwd: host.data, input });
    const seeded = await begunSkills(host);
    expect(seeded).toContain('create-deployment');
    const stored = readFileSync(host.path('skills.json'), 'utf8');
    await host.quit();
    expect(await begunSkills(host)).toEqual(seeded);
    expect(readFileSync(host.path('skills.json'), 'utf8')).toBe(stored);

    const other = newHost();
    await other.ask('progress:import', { file: sample(`${release}-progress.json`) });
    expect(await begunSkills(other)).toEqual(seeded);
  },
);
