// ChapterRun on the simulator. It stands here because the lab engine may not import the simulator.
import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Action } from '../../contracts/lab/index.ts';
import { runCheck } from '../../grading/checks/index.ts';
import { act } from '../../grading/faults/actions.ts';
import { emptyChapter, parseChapter, type LoadedChapter } from '../../course/index.ts';
import { emptyStep } from '../../course/progress/progress.ts';
import { layOutTexts } from '../../course/workspace.ts';
import { Bench } from './bench.ts';
import { simulated } from './ground.ts';

let bench: Bench;
beforeEach(() => (bench = new Bench({ tools: '', labCommand: '', runtime: '' }, simulated)).start());
afterEach(() => bench.dispose());

function chapterWith(fields: object): LoadedChapter {
  const head = {
    apiVersion: 'lab/v1alpha1',
    kind: 'Chapter',
    id: 'test',
    title: 'Test',
    minutes: 1,
    difficulty: 'beginner',
  };
  return parseChapter(`---\n${JSON.stringify({ ...head, ...fields })}\n---\n`, `${bench.folder}/chapter`);
}
const labelled = (labels: Record<string, string>, name = 'worker-1') => ({ kind: 'Node', metadata: { name, labels } });
const perform = (action: Action): Promise<void> => act([action], bench.run.context());
const holds = async (check: Parameters<typeof runCheck>[0]): Promise<boolean> =>
  (await runCheck(check, bench.run.context())).passed;
const states = (): string[] => bench.run.view().steps.map(({ state }) => state);
const noSolutions = (): Promise<never> => Promise.reject(new Error('A rewind runs no solution.'));
const fix = { id: 'fix', checks: [{ id: 'fixed', assert: labelled({ disk: 'mine' }) }], solve: ['repair'] };
const ask = { id: 'ask', needs: ['fix'], checks: [{ id: 'count', answer: { question: 'How many?', correct: [3] } }] };

it('keeps a repair, reverts the rest of the fault, and takes answers in any order', async () => {
  const onBoth = (disk: string) => ['worker-1', 'worker-2'].map((node) => ({ patch: labelled({ disk }, node) }));
  const faults = [{ id: 'disk', inject: onBoth('bad'), revert: onBoth('good') }];
  const run = await bench.open(chapterWith({ faults, steps: [{ ...fix, faults: ['disk'] }, ask] }));
  const verdicts = new Set<string | undefined>();
  const listener = run.onDidChange(({ steps }) => verdicts.add(steps[1]!.question!.verdict));
  await run.answer('ask', 'three nodes');
  listener.dispose();
  expect([...verdicts]).toEqual(['right']);

  await perform({ patch: labelled({ disk: 'mine' }) });
  await run.start(); // Resuming injects nothing again.
  await run.check();
  await run.check();
  expect(states()).toEqual(['done', 'done']);
  expect(await holds({ assert: labelled({ disk: 'mine' }) })).toBe(true);
  expect(await holds({ assert: labelled({ disk: 'good' }, 'worker-2') })).toBe(true);
});

it('neither sets up nor checks the next step until its reader reaches it', async () => {
  const isLabelled = (name: string) => holds({ assert: labelled({ [name]: 'yes' }, 'worker-2') });
  const label = (name: string, value: string) => ({ patch: labelled({ [name]: value }, 'worker-2') });
  const faults = [{ id: 'broken', inject: label('broken', 'yes'), revert: label('broken', 'no') }];
  const checks = [{ id: 'repaired', absent: labelled({ broken: 'yes' }, 'worker-2') }];
  const next = { id: 'next', needs: ['fix'], setup: label('ready', 'yes'), faults: ['broken'], checks };
  const run = await bench.open(chapterWith({ faults, steps: [fix, next] }), { waitsForReader: true });
  const finishFirstStep = async () => {
    await perform({ patch: labelled({ disk: 'mine' }) });
    await run.check();
    return (await run.check()).steps[1];
  };
  expect(await finishFirstStep()).toMatchObject({ state: 'open', isActive: true, waitsForReader: true });
  expect([await isLabelled('ready'), await isLabelled('broken')]).toEqual([false, false]);

  expect((await run.reach('next')).steps[1]).not.toHaveProperty('waitsForReader');
  expect([await isLabelled('ready'), await isLabelled('broken')]).toEqual([true, true]);

  // A step that was skipped while it waited can be reset like any other.
  await run.resetStep('fix', noSolutions);
  expect(await finishFirstStep()).toMatchObject({ waitsForReader: true });
  await run.skip('next');
  await run.resetStep('next', noSolutions);
  expect(states()).toEqual(['done', 'open']);
  expect([await isLabelled('ready'), await isLabelled('broken')]).toEqual([true, true]);
});

it('keeps a lingering fault until the reader reaches the next step', async () => {
  const closed = (value: string) => labelled({ closed: value }, 'worker-2');
  const faults = [{ id: 'closed', inject: { patch: closed('yes') }, revert: { patch: closed('no') }, lingers: true }];
  const steps = [
    { ...fix, faults: ['closed'] },
    { ...ask, needs: ['fix'] },
  ];
  const run = await bench.open(chapterWith({ faults, steps }), { waitsForReader: true });
  await perform({ patch: labelled({ disk: 'mine' }) });
  await run.check();
  await run.check();
  expect(states()).toEqual(['done', 'open']);
  expect(await holds({ assert: closed('yes') })).toBe(true);
  await run.reach('ask');
  expect(await holds({ assert: closed('no') })).toBe(true);
});

it('after a skip, sets up an added step and not yet the one behind it', async () => {
  const following = (id: string) => ({ ...ask, id, setup: { patch: labelled({ [id]: 'yes' }) } });
  const steps = [fix, { ...following('added'), added: true }, following('older')];
  await (await bench.open(chapterWith({ steps }), { waitsForReader: true })).skip('fix');
  expect(await holds({ assert: labelled({ added: 'yes' }) })).toBe(true);
  expect(await holds({ assert: labelled({ older: 'yes' }) })).toBe(false);
});

it('remembers a broken rule until the step is reset, and rewinds ticks with the cluster', async () => {
  const onNode = { node: 'worker-1', run: 'test -f /opt/keep' };
  const constraints = [{ id: 'keep', name: 'Keep it', failure_message: 'It was removed.', mode: 'always', onNode }];
  const setup = { 'node.run': { node: 'worker-1', run: 'touch /opt/keep' } };
  const run = await bench.open(chapterWith({ steps: [{ ...fix, setup, constraints }] }));
  for (const action of [
    { 'node.run': { node: 'worker-1', run: 'rm /opt/keep' } },
    setup,
    { patch: labelled({ disk: 'mine' }) },
  ]) {
    await bench.pass(1_000);
    await run.check();
    await perform(action);
  }
  expect((await run.check()).steps[0]).toMatchObject({
    state: 'open',
    checks: [{ state: 'passing' }, { needsReset: true, finding: 'It was removed.' }],
  });

  await run.resetStep('fix', noSolutions);
  expect((await run.check()).steps[0]!.checks).toMatchObject([{ state: 'failing' }, { state: 'passing' }]);
  const snapshots = bench.cluster.capability('snapshots')!;
  await snapshots.save('before');
  await perform({ patch: labelled({ disk: 'mine' }) });
  await run.check();
  expect(states()).toEqual(['done']);
  await snapshots.goTo({ snapshot: 'before' }, new AbortController().signal);
  await run.start();
  expect(states()).toEqual(['open']);
});

it('catches a fresh cluster up with old ticks, and shows no internal error', async () => {
  const throwing = { id: 'next', needs: ['fix'], checks: [{ id: 'odd', cel: 'nodes[0].missing == 1' }] };
  const progress = { ...emptyChapter(), steps: { fix: { ...emptyStep(), state: 'done' as const } } };
  const run = await bench.open(chapterWith({ steps: [fix, throwing] }), { progress });
  expect(run.view().setup).toEqual({ state: 'behind', message: expect.stringContaining('keeps your files') });
  await run.catchUp(() => perform({ patch: labelled({ disk: 'mine' }) }).then(() => 0));
  expect(await holds({ assert: labelled({ disk: 'mine' }) })).toBe(true);
  const { checks } = (await run.check()).steps[1]!;
  expect(checks).toMatchObject([{ state: 'failing', finding: 'The Node exists, but it is not set up this way.' }]);
  expect(JSON.stringify(checks)).not.toMatch(/missing|No such key/);
});

it('catches up the files that the learner has not changed, and leaves the others', async () => {
  layOutTexts({ 'chapter/files/plain': 'old', 'chapter/files/mine': 'old' }, bench.folder, true);
  const solve = ['plain', 'mine'].map((edit) => ({ edit, replace: 'old', with: 'solved' }));
  const checks = [{ id: 'edited', file: { path: 'mine', cel: "text == 'solved'" } }];
  const progress = { ...emptyChapter(), steps: { fix: { ...emptyStep(), state: 'done' as const } } };
  const run = await bench.open(chapterWith({ steps: [{ id: 'fix', checks, solve }, ask] }), { progress });
  layOutTexts({ mine: 'my own' }, bench.files, true);
  await run.catchUp(noSolutions);
  expect(run.view().setup.state).toBe('ready');
  expect(['plain', 'mine'].map((name) => readFileSync(`${bench.files}/${name}`, 'utf8'))).toEqual(['solved', 'my own']);
});

it('counts Why as help in a drill, and notices a grant beyond the task', async () => {
  const incident = {
    ...fix,
    domain: 'nodes',
    report: '',
    cause: '',
    inject: { 'clock.speed': 1 },
    revert: { 'clock.speed': 1 },
  };
  const run = await bench.open(chapterWith({ steps: [fix], drills: [{ id: 'shift', take: 1, pool: [incident] }] }));
  expect(run.whyMode()).toBe('hint');
  run.countWhyAsHint();
  await perform({ patch: labelled({ disk: 'mine' }) });
  expect((await run.check()).drills[0]!.score).toEqual([{ domain: 'nodes', mended: 0, total: 1 }]);

  const scope = { namespace: 'default', atMost: [{ verbs: ['list'], resources: ['pods'] }] };
  expect(await holds({ permissions: { ...scope, user: 'system:serviceaccount:default:default' } })).toBe(true);
  expect(await holds({ permissions: { ...scope, user: 'system:serviceaccount:kube-system:job-controller' } })).toBe(
    false,
  );
});

it('gives no tick for undoing a step that was skipped, unless there is something to undo', async () => {
  const undo = {
    id: 'undo',
    needs: ['fix'],
    checks: [{ id: 'gone', given: true, absent: labelled({ disk: 'half' }) }],
  };
  const run = await bench.open(chapterWith({ steps: [fix, undo] }));
  await run.skip('fix');
  await run.check();
  expect(states()).toEqual(['skipped', 'skipped']);

  await run.resetStep('fix', noSolutions);
  await perform({ patch: labelled({ disk: 'half' }) });
  await run.skip('fix');
  await run.check();
  await perform({ patch: labelled({ disk: 'none' }) });
  await run.check();
  expect(states()).toEqual(['skipped', 'done']);
});
