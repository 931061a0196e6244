import { afterEach, beforeEach, expect, it } from 'vitest';
import { parseChapter, type ChapterRun } from '../../course/index.ts';
import { Bench } from './bench.ts';
import { simulated } from './ground.ts';
import { solveWithPictures } from './picture-proof.ts';

let bench: Bench;
beforeEach(() => (bench = new Bench({ tools: '', labCommand: '', runtime: '' }, simulated)).start());
afterEach(() => bench.dispose());

const HEAD = { apiVersion: 'lab/v1alpha1', kind: 'Chapter', id: 'a', title: 'A', minutes: 1, difficulty: 'beginner' };
const TAINTED = {
  kind: 'Node',
  metadata: { name: 'worker-1' },
  spec: { taints: [{ key: 'wet', effect: 'NoSchedule' }] },
};
const QUESTION = {
  question: 'Which taint does worker-1 have?',
  correctCel: "nodes.filter(n, n.metadata.name == 'worker-1')[0].spec.taints[0].key",
};

/** Each step asks the same question, after the one before it. */
function open(...fields: object[]): Promise<ChapterRun> {
  const steps = fields.map((own, index) => ({
    id: `ask-${index}`,
    needs: index > 0 ? [`ask-${index - 1}`] : [],
    checks: [{ id: 'taint', answer: QUESTION }],
    ...own,
  }));
  const matter = JSON.stringify({ ...HEAD, setup: [{ patch: TAINTED }], steps });
  return bench.open(parseChapter(`---\n${matter}\n---\n`, `${bench.folder}/chapter`));
}

async function problemsOf(step: string, isInCourse = false): Promise<string> {
  let problems = '';
  for await (const problem of solveWithPictures(bench.run.step(step), bench, { isInCourse })) problems += problem;
  return problems;
}

it('fails a step that holds something back and still shows the answer, unless it says why', async () => {
  await open(
    { holdsBack: ['explanations'] },
    { holdsBack: ['band'] },
    { holdsBack: ['explanations'], whyAnswerShows: 'The task is to read the map.' },
  );
  expect(await problemsOf('ask-0')).toMatch(/the picture answers the question of step ask-0 with ".*wet/);
  expect(await problemsOf('ask-1')).toBe('');
  expect(await problemsOf('ask-2')).toBe('');
});

it('fails a step that points at a row which the set-up does not have', async () => {
  await open(
    { inside: 'Node/worker-1/setup/kernel,Swap,cgroupDriver' },
    { inside: 'Node/worker-1/setup/Swop', afterwards: { inside: 'Node/worker-1/setup/etcd' } },
  );
  expect(await problemsOf('ask-0')).toBe('');
  expect(await problemsOf('ask-1')).toMatch(/points at Swop, which is no row.*points at etcd/);
});

it('reads the band of a step that folds the map', async () => {
  const checks = [{ id: 'node', answer: { question: 'Which node is tainted?', correct: ['worker-1'] } }];
  await open({ holdsBack: ['map'] }, { holdsBack: ['map'], checks }, { holdsBack: ['band'], checks });
  expect(await problemsOf('ask-0')).toBe('');
  expect(await problemsOf('ask-1')).toMatch(/the picture answers .* with "Node worker-1, Ready"/);
  expect(await problemsOf('ask-2')).toBe('');
});

it('lets the map answer a step that holds nothing back, in the course too', async () => {
  await open({ view: 'architecture' }, { holdsBack: [] }, { holdsBack: ['explanations'] });
  expect(await problemsOf('ask-0')).toBe('');
  expect(await problemsOf('ask-1', true)).toBe('');
  expect(await problemsOf('ask-2', true)).toContain('the picture answers');
});

it('holds the map back until the learner answers or asks for the solution', async () => {
  const run = await open({ holdsBack: ['band'] }, { holdsBack: ['band'] });
  const heldBack = ['map', 'band'];
  expect(run.view().steps[0]!.heldBack).toEqual(heldBack);
  expect((await run.answer('ask-0', 'dry')).steps[0]!.heldBack).toEqual(heldBack);
  expect((await run.answer('ask-0', 'wet')).steps.map((step) => step.heldBack)).toEqual([undefined, heldBack]);
  expect(run.solution('ask-1').steps[1]!.heldBack).toBeUndefined();
});
