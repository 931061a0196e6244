import { expect, test } from 'vitest';
import type { MapLine } from '../../state/voice.svelte.ts';
import { nextSpeech, NOTHING_HEARD, type Lesson, type Moment, type SpokenCheck } from './next-speech.ts';

/** A chapter of two steps, of which so many are closed. */
function after(closed: number, checks: SpokenCheck[] = [], as: 'done' | 'skipped' = 'done'): { lesson: Lesson } {
  const steps = ['Run it.', 'Expose it.'].map((task, index) => ({
    id: task,
    state: index < closed ? as : ('open' as const),
    work: index === closed ? { task, checks } : undefined,
  }));
  return { lesson: { id: 'first', title: 'First app.', steps } };
}
const withResults = ({ lesson }: { lesson: Lesson }, ...results: string[]): { lesson: Lesson } => ({
  lesson: { ...lesson, results },
});
const asking = (task: string): { lesson: Lesson } => ({
  lesson: { id: 'one', title: 'One.', steps: [{ id: 'one', state: 'open', work: { task, checks: [] } }] },
});
const line = (kind: MapLine['kind'], text: string, verdict?: MapLine['verdict']): { line: MapLine } => ({
  line: { kind, text, verdict },
});
const failed = (count: number, why = 'Refused.') =>
  line('state', `${count} of the last 60 requests failed. ${why}`, 'failure');
const recovered = (count: number) =>
  line('state', `${count} of the last 60 requests failed. Requests succeed again.`, 'success');
const ready = line('outcome', 'Pod is ready.');
const failing = { name: 'It runs.', isPassed: false, reason: 'No Pod is ready.' };
const passed = { name: 'It runs.', isPassed: true };

/** Each row changes the moment before it, and gives what is said then. */
type Row = [change: Partial<Moment>, said: string];
const says = (change: { line: MapLine }): Row => [{ acts: 1, ...change }, change.line.text];
const OPENED: Row = [after(0), 'First app. Run it.'];

const CASES: Record<string, Row[]> = {
  'opening says the title and the task, and no check or state': [
    [{ ...after(0, [failing, passed]), ...line('state', 'Two nodes are ready.') }, 'First app. Run it.'],
    [{}, ''],
  ],
  'nothing is said before the cluster is ready': [[line('state', 'Starting.'), ''], OPENED],
  'a finished chapter says so': [[after(2), 'First app. Chapter complete.']],
  'the map comes first, then done, then the next task': [
    OPENED,
    [{ acts: 1, ...ready, ...after(1) }, 'Pod is ready. Step 1 is done. Expose it.'],
    [{}, ''],
    [after(2), 'Step 2 is done. Chapter complete.'],
  ],
  'done waits while the map acts the command out': [
    OPENED,
    [{ acts: 1, ...line('passing', 'A node pulls.'), ...after(1) }, ''],
    [ready, 'Pod is ready. Step 1 is done. Expose it.'],
  ],
  'a slowed story is told beat by beat, and its end only once': [
    OPENED,
    [{ acts: 1, ...line('paced', 'A node pulls.'), ...after(1) }, 'A node pulls.'],
    [line('paced', 'Pod is ready.'), 'Pod is ready.'],
    [ready, 'Step 1 is done. Expose it.'],
  ],
  'a skipped step is not done': [
    OPENED,
    [after(1, [], 'skipped'), 'Step 1 is skipped. Expose it.'],
    [after(2, [], 'skipped'), 'Step 2 is skipped. 0 of 2 steps are done.'],
  ],
  'a reset says the task again': [
    [after(1), 'First app. Expose it.'],
    [after(0), 'Run it.'],
  ],
  'a sentence that comes back is not repeated until another command has caused it': [
    [{ acts: 1, ...line('outcome', 'The pull failed.') }, 'The pull failed.'],
    [line('state', 'The kubelet waits.'), 'The kubelet waits.'],
    [line('outcome', 'The pull failed.'), ''],
    [{ line: undefined }, ''],
    [line('outcome', 'The pull failed.'), ''],
    [{ acts: 2, ...ready }, 'Pod is ready.'],
    [{ acts: 3, ...line('outcome', 'The pull failed.') }, 'The pull failed.'],
  ],
  'every change between failure and success is said': [
    says(failed(20)),
    says(recovered(20)),
    [recovered(3), ''],
    says(failed(20)),
    says(recovered(20)),
  ],
  'so is a command’s outcome that holds again after a fault': [
    says(line('outcome', 'Pod is ready.', 'success')),
    says(line('state', 'Pod has crashed.', 'failure')),
    says(line('state', 'It restarts in 10 s.', 'pending')),
    says(line('outcome', 'Pod is ready.', 'success')),
    says(line('state', 'Pod has crashed.', 'failure')),
  ],
  'a failure that lasts is not repeated when its reasons or a wait take turns': [
    says(failed(30)),
    says(failed(30, 'Timed out.')),
    says(line('state', 'It restarts in 10 s.', 'pending')),
    [failed(29), ''],
    [line('state', 'It restarts in 20 s.', 'pending'), ''],
    [failed(31, 'Timed out.'), ''],
  ],
  'a few failures that become many are news': [
    says(failed(1)),
    [failed(2), ''],
    says(failed(20)),
    [failed(40), ''],
    says(failed(59)),
  ],
  'a state without a verdict is said again once another has been': [
    says(line('state', 'No node answers.')),
    [{ line: undefined }, ''],
    [line('state', 'No node answers.'), ''],
    says(line('state', 'All nodes answer.')),
    says(line('state', 'No node answers.')),
  ],
  'the last sentence is not taken for the next command’s': [
    [{ acts: 1, ...ready }, 'Pod is ready.'],
    [{ acts: 2 }, ''],
  ],
  'a countdown is said once, but another node is news': [
    [{ acts: 1, ...line('state', 'worker-1 has 40 s left.') }, 'worker-1 has 40 s left.'],
    [line('state', 'worker-1 has 9 s left.'), ''],
    [line('state', 'worker-2 has 9 s left.'), 'worker-2 has 9 s left.'],
  ],
  'a hint about the map is no outcome': [[{ acts: 1, ...line('hint', 'Click a switch.') }, '']],
  'a replay says each beat that the learner goes to': [
    [line('replayed', 'One.'), 'One.'],
    [line('replayed', 'Two.'), 'Two.'],
    [{}, ''],
    [line('replayed', 'One.'), 'One.'],
  ],
  'a check is named when it passes, and explained only on request': [
    [after(0, [failing]), 'First app. Run it.'],
    [{ checksAsked: 1 }, 'Not met: It runs. No Pod is ready.'],
    [{}, ''],
    [after(0, [passed]), 'Passed: It runs.'],
    [{}, ''],
  ],
  'a result comes after done and before the next task, once': [
    OPENED,
    [withResults(after(1), 'Not quite.'), 'Step 1 is done. Not quite. Expose it.'],
    [withResults(after(2), 'Not quite.', 'Correct.'), 'Step 2 is done. Correct. Chapter complete.'],
  ],
  'results of an earlier sitting are no news': [
    [withResults(after(1), 'Not quite.'), 'First app. Expose it.'],
    [{}, ''],
  ],
  'a result that has gone and come back is said again': [
    [asking('Guess.'), 'One. Guess.'],
    [withResults(asking('Guess.'), 'Two run.'), 'Two run.'],
    [withResults(asking('Guess.'), 'It plays.'), 'It plays.'],
    [withResults(asking('Guess.'), 'Two run.'), 'Two run.'],
  ],
  'the task follows its prediction': [
    [asking('First predict.'), 'One. First predict.'],
    [asking('Run it.'), 'Run it.'],
    [{}, ''],
  ],
  'a remark on a mistake is said once': [
    OPENED,
    [after(0, [{ ...failing, remark: 'The name differs.' }]), 'The name differs.'],
    [{}, ''],
  ],
};

test.each(Object.entries(CASES))('%s', (_, rows) => {
  let heard = NOTHING_HEARD;
  let moment: Moment = NOTHING_HEARD;
  const said = rows.map(([change]) => {
    moment = { ...moment, ...change };
    const [next, ...sentences] = nextSpeech(heard, moment);
    heard = next;
    return sentences.join(' ');
  });
  expect(said).toEqual(rows.map(([, expected]) => expected));
});
