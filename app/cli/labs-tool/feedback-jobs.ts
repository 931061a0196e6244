// `labs check --feedback`: plays each wrong solution with the real words, and notes what the learner would be told.
import type { Step } from '../../contracts/lab/index.ts';
import type { LoadedChapter } from '../../course/index.ts';
import { hidesDetails } from '../../grading/scene.ts';
import type { DrawnTask } from '../../practice/index.ts';
import type { Bench } from './bench.ts';
import { printed, saysMoreThan, toldInRep, toldInStep, toldInTask, type Told } from './feedback.ts';
import { simulated } from './ground.ts';
import type { ClusterJob } from './jobs.ts';
import type { ProvedChapter } from './proof-inputs.ts';
import { solve, tryWrong } from './proofs.ts';
import { attemptTask } from './task-proofs.ts';
import { playTrials } from './variant-trials.ts';

/** Until a step's set-up and faults show. */
const SETTLING_MS = 20_000;
const HIDING = ' (hides something)';
const NOTHING_NEW = ': only what the untouched step gets';

function note(bench: Bench, title: string, told: readonly Told[]): void {
  bench.notes.push([title, ...printed(told).map((line) => `  ${line}`)].join('\n'));
}

async function* tellOfStep(id: string, bench: Bench): AsyncIterable<string> {
  const step = (): Step => bench.run.step(id);
  const label = `step ${id}${hidesDetails(step()) ? HIDING : ''}`;
  const rewind = bench.checkpoint(step());
  await bench.check();
  const atOnce = await toldInStep(bench, id);
  if (step().wrong.length === 0) return note(bench, `${label}, untouched`, atOnce);
  await bench.pass(SETTLING_MS);
  await bench.check();
  const later = await toldInStep(bench, id);
  note(bench, `${label}, untouched`, later);
  for (const route of step().wrong) {
    await rewind();
    const problem = await tryWrong(route, step(), bench).catch((error: Error) => error.message);
    if (problem) yield `${id}: wrong solution "${route.what}": ${problem}`;
    const told = await toldInStep(bench, id);
    const verdict = saysMoreThan(told, [...atOnce, ...later]) ? '' : NOTHING_NEW;
    note(bench, `${label}, wrong solution "${route.what}"${verdict}`, told);
  }
  await rewind();
}

async function* tellOfSteps(loaded: LoadedChapter, bench: Bench, only: string | undefined): AsyncIterable<string> {
  const { steps } = (await bench.open(loaded)).chapter;
  for (const { id } of steps) {
    if ((only ?? id) === id) yield* tellOfStep(id, bench);
    if (id === (only ?? steps.at(-1)!.id)) return;
    await solve(bench.run.step(id), bench);
  }
}

/** @param only the id of a step, drill or incident */
export function chapterFeedbackJob(loaded: ProvedChapter, only: string | undefined): ClusterJob {
  const { chapter } = loaded;
  const part = (changed: Partial<typeof chapter>): ProvedChapter => ({
    ...loaded,
    chapter: { ...chapter, ...changed },
  });
  const incidents = chapter.drills
    .flatMap((drill) => drill.pool.filter(({ id }) => [undefined, drill.id, id].includes(only)))
    .filter(({ wrong }) => wrong.length > 0);
  return {
    title: `${chapter.id}: what Check now says`,
    ground: simulated,
    async *run(bench) {
      if (only === undefined || chapter.steps.some(({ id }) => id === only))
        yield* tellOfSteps(part({ drills: [] }), bench, only);
      for (const incident of incidents) {
        const drills = [{ id: incident.id, take: 1, needs: [], pool: [incident] }];
        yield* tellOfSteps(part({ steps: [], drills }), bench, undefined);
      }
    },
  };
}

export function practiceFeedbackJob(name: string, draw: () => DrawnTask, isRep: boolean): ClusterJob {
  return {
    title: `${name}: what its wrong solutions are told`,
    ground: simulated,
    run(bench) {
      const drawn = draw();
      const trials = (drawn.task.wrong ?? []).map((route) => ({
        title: `wrong solution "${route.what}"`,
        async play(): Promise<void> {
          const atStart = isRep && (await bench.task.gradeNow());
          const result = await attemptTask(bench, route);
          const told = atStart ? toldInRep(result, atStart, bench, route.answer) : toldInTask(result);
          note(bench, `wrong solution "${route.what}"`, told);
        },
      }));
      return playTrials(drawn, bench, trials);
    },
  };
}

/** How many wrong solutions of chapters get no sentence of their own. */
export function feedbackSummary(notes: readonly string[]): string[] {
  const titles = notes.map((one) => one.split('\n')[0]!).filter((title) => /^step .*, wrong solution "/.test(title));
  return [false, true].flatMap((hides) => {
    const all = titles.filter((title) => title.includes(`${HIDING}, wrong`) === hides);
    const same = all.filter((title) => title.endsWith(NOTHING_NEW));
    const where = `In steps that hide ${hides ? 'something' : 'nothing'}`;
    return all.length > 0
      ? `${where}, ${same.length} of ${all.length} wrong solutions get only what the untouched step gets.`
      : [];
  });
}
