// `labs mutate` for chapters: a step should notice each changed value, selector and permission in its solution.
import type { Step } from '../../contracts/lab/index.ts';
import type { LoadedChapter } from '../../course/index.ts';
import { fill } from '../../grading/fill.ts';
import { markdownOf } from '../../workspaces/step-brief.ts';
import type { Bench } from './bench.ts';
import { simulated } from './ground.ts';
import type { ClusterJob } from './jobs.ts';
import { changingMutantsOf, type Mutant } from './mutants.ts';
import { playImpatiently } from './mutation-proof.ts';
import { provedChapter } from './proof-inputs.ts';
import { solve } from './proofs.ts';

interface StepMutant extends Mutant {
  readonly step: string;
}

const FATES = ['noticed', 'survived', 'unplayed'] as const;
const ABOUT_ACCESS = /NetworkPolicy|Role\b|role\b|rolebinding|--verb|AdmissionPolicy|pod-security/;
const PASSES_WITHIN_MS = 90_000;

function mutantsIn({ chapter, blocks }: LoadedChapter, isAboutAccess: boolean): StepMutant[] {
  const steps = chapter.steps.filter((step) => ABOUT_ACCESS.test(JSON.stringify(step.solve)) === isAboutAccess);
  return steps.flatMap(({ id, solve: lines }) => {
    const task = blocks.flatMap((block) => (block.type === 'task' && block.step === id ? block.html : []));
    return changingMutantsOf(lines, markdownOf(task.join())).map((mutant) => ({ ...mutant, step: id }));
  });
}

async function survives({ solve: lines }: Mutant, step: Step, bench: Bench): Promise<boolean> {
  try {
    for (const line of fill(lines, bench.run.context().vars)) {
      await playImpatiently(line, bench);
      await bench.check();
    }
  } catch {
    // A learner would see the error of a failed command, so that mutant is noticed.
    return bench.stepView(step.id).state === 'done';
  }
  return bench.completes(step, PASSES_WITHIN_MS);
}

async function* survivors(
  loaded: LoadedChapter,
  mutants: readonly StepMutant[],
  bench: Bench,
  hasTime: () => boolean,
): AsyncIterable<string> {
  const left = new Set(mutants);
  try {
    const { steps = [] } = hasTime() ? (await bench.open(loaded)).chapter : {};
    for (const { id } of steps) {
      const rewind = bench.checkpoint(bench.run.step(id));
      for (const mutant of mutants.filter(({ step }) => step === id)) {
        if (!hasTime()) return;
        const hasSurvived = await survives(mutant, bench.run.step(id), bench);
        left.delete(mutant);
        bench.notes.push(hasSurvived ? 'survived' : 'noticed');
        if (hasSurvived) yield `step ${id} passes: ${mutant.what}`;
        await rewind();
      }
      if (left.size === 0) return;
      await solve(bench.run.step(id), bench);
    }
  } finally {
    bench.notes.push(...[...left].map(() => 'unplayed'));
  }
}

/** The steps about policies and permissions come first, because a lenient check teaches most harm there. */
export function chapterMutationJobs(
  chosen: readonly LoadedChapter[],
  all: readonly LoadedChapter[],
  hasTime: () => boolean,
): ClusterJob[] {
  return [true, false].flatMap((isAboutAccess) =>
    chosen.flatMap((loaded): ClusterJob[] => {
      const mutants = mutantsIn(loaded, isAboutAccess);
      const played = provedChapter({ ...loaded, chapter: { ...loaded.chapter, drills: [] } }, all);
      const title = `${loaded.chapter.id}: ${mutants.length} mutants${isAboutAccess ? ' of policies and permissions' : ''}`;
      const run = (bench: Bench): AsyncIterable<string> => survivors(played, mutants, bench, hasTime);
      return mutants.length > 0 ? [{ title, ground: simulated, run }] : [];
    }),
  );
}

/** @param notes the fate of each mutant */
export function mutationSummary(notes: readonly string[]): string[] {
  const [noticed = 0, survived = 0, unplayed] = FATES.map((fate) => notes.filter((note) => note === fate).length);
  const summary = `Of the chapters' mutants, ${noticed + survived} were played, ${survived} survived and ${unplayed} were left unplayed.`;
  return notes.length > 0 ? [summary] : [];
}
