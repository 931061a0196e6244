// The check `keeps`, in a chapter on the simulator.
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { CheckView } from '../../contracts/lab/index.ts';
import { keptChecksExist } from '../../course/gains.ts';
import { emptyChapter, parseChapter, type LoadedChapter } from '../../course/index.ts';
import { openStepOf } from '../../course/open-step.ts';
import { emptyStep } from '../../course/progress/progress.ts';
import { act } from '../../grading/faults/actions.ts';
import { Bench } from './bench.ts';
import { simulated } from './ground.ts';

function chapterWith(id: string, steps: readonly object[], continues?: string): LoadedChapter {
  const head = { apiVersion: 'lab/v1alpha1', kind: 'Chapter', minutes: 1, difficulty: 'beginner' };
  const matter = JSON.stringify({ ...head, id, title: `The ${id} chapter`, steps, continues });
  return parseChapter(`---\n${matter}\n---\n`, id);
}

const has = (key: string, value: string): string => `nodes.exists(n, labelled(n, '${key}', '${value}'))`;
const diskStep = (more: object = {}): object => ({
  id: 'disk',
  title: 'Label the disk',
  checks: [{ id: 'fast', name: 'A disk is fast', cel: has('disk', 'fast'), failure_message: 'Use a label.', ...more }],
});
const lastStep = (keeps: readonly string[], needs = ['disk']): object => ({
  id: 'last',
  needs,
  checks: [
    { id: 'moved', cel: has('rack', 'new') },
    { id: 'kept', name: 'Nothing is lost', given: true, keeps },
  ],
});

describe('on a cluster', () => {
  let bench: Bench;
  beforeEach(() => (bench = new Bench({ tools: '', labCommand: '', runtime: '' }, simulated)).start());
  afterEach(() => bench.dispose());

  async function label(labels: Record<string, string>): Promise<void> {
    await act([{ patch: { kind: 'Node', metadata: { name: 'worker-1', labels } } }], bench.run.context());
    await bench.run.check();
  }
  const kept = (): CheckView => bench.stepView('last').checks[1]!;
  const state = (): string => bench.stepView('last').state;

  test('a loss holds the step up, is named with its step once the work is done, and reopens nothing', async () => {
    const run = await bench.open(chapterWith('only', [diskStep(), lastStep(['disk/fast'])]));
    await label({ disk: 'fast' });
    await label({ disk: 'slow' });
    expect(kept().state).toBe('unknown');

    await label({ rack: 'new' });
    expect(run.view().steps.map((step) => step.state)).toEqual(['done', 'open']);
    expect(kept().tip).toBe('Use a label.');
    expect(openStepOf(run.view())?.checks.map(({ seen }) => seen)).toEqual([
      undefined,
      expect.stringMatching(/^This held in the step “Label the disk”, but does not now: A disk is fast\./),
    ]);

    await label({ disk: 'fast' });
    expect(state()).toBe('done');
  });

  test('a skipped step gained nothing', async () => {
    const run = await bench.open(chapterWith('only', [diskStep(), lastStep(['disk/fast'])]));
    await run.skip('disk');
    await label({ rack: 'new' });
    expect(state()).toBe('done');
  });

  test('nor did a step that was caught up', async () => {
    const progress = { ...emptyChapter(), steps: { disk: { ...emptyStep(), state: 'done' as const } } };
    const run = await bench.open(chapterWith('only', [diskStep(), lastStep(['disk/fast'])]), { progress });
    await run.catchUp();
    await label({ rack: 'new' });
    expect(state()).toBe('done');
  });

  test('keptAs asks for less than the step did', async () => {
    const keptAs = { cel: `${has('disk', 'fast')} || ${has('disk', 'faster')}` };
    await bench.open(chapterWith('only', [diskStep({ keptAs }), lastStep(['disk/fast'])]));
    await label({ disk: 'fast' });
    await label({ disk: 'faster', rack: 'new' });
    expect(state()).toBe('done');
  });

  test('a loss from an earlier chapter names that chapter', async () => {
    const second = chapterWith('second', [lastStep(['first/disk/fast'], [])], 'first');
    await bench.open({ ...second, continued: [chapterWith('first', [diskStep()]).chapter] });
    await label({ rack: 'new' });
    expect(kept().seen).toContain('“Label the disk” in “The first chapter”');
  });
});

test.each([
  ['first/disk/fast', {}, []],
  ['disk/fast', {}, ['is no check of an earlier step']],
  ['last/moved', {}, ['is no check of an earlier step']],
  ['first/disk/fast', { mode: 'edge' }, ['is about something that happened']],
  ['first/disk/fast', { cel: 'captured.count > 0' }, ['reads what its own step captured']],
])('the proof on keeping %s with %j', (reference, more, problems) => {
  const second = chapterWith('second', [lastStep([reference], [])], 'first');
  const chapters = [chapterWith('first', [diskStep(more)]), second];
  expect([...keptChecksExist(second, { chapters })]).toEqual(
    problems.map((problem) => `step last keeps ${reference}, which ${problem}`),
  );
});
