import type { LoadedChapter } from '../../course/index.ts';
import type { RepLibrary } from '../../practice/index.ts';
import { drawRep } from '../../practice/reps/draw-rep.ts';
import { skillProblems } from '../../practice/reps/skills.ts';
import { simulated } from './ground.ts';
import type { Job } from './jobs.ts';
import { taskInputs } from './proof-inputs.ts';
import { proveRep, proveRepSolution } from './rep-proofs.ts';
import { repTextProblems } from './rep-text.ts';
import { variantJobs, type VariantOptions } from './task-jobs.ts';

interface RepJobOptions extends VariantOptions {
  readonly library: RepLibrary;
  /** In course order. */
  readonly chapters: readonly LoadedChapter[];
}

/** The proofs of one rep: its skill and text, and each variant on a cluster. */
export function repJobs(id: string, { library, chapters, ...options }: RepJobOptions): Job[] {
  const text: Job = {
    title: `${id}: its skill is in the course, and seeds compile and differ`,
    read() {
      const file = library.find(id);
      return [...skillProblems(file.skill, library.skills, chapters), ...repTextProblems(file)];
    },
  };
  const played = variantJobs(
    () => library.find(id),
    options,
    (file, name, firstSeed) => ({
      title: `${name}: untouched, solved and wrong`,
      ground: simulated,
      inputs: taskInputs(file.file),
      run: (bench) => proveRep(drawRep(file, firstSeed), bench),
      routesOf: taskInputs(file.file),
      solutionOnly: {
        title: `${name}: untouched and solved`,
        run: (bench) => proveRepSolution(drawRep(file, firstSeed), bench),
      },
      withWrong: {
        title: `${name}: untouched, solved at once and wrong`,
        run: (bench) => proveRepSolution(drawRep(file, firstSeed), bench, { playsWrong: true }),
      },
    }),
  );
  return [text, ...played];
}
