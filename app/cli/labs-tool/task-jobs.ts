import type { TaskLibrary } from '../../practice/index.ts';
import { drawTask } from '../../practice/tasks/draw.ts';
import type { TaskFile } from '../../practice/tasks/task-file.ts';
import { simulated } from './ground.ts';
import type { Job } from './jobs.ts';
import { taskInputs } from './proof-inputs.ts';
import { proveTaskSolution, proveVariant, taskTextProblems, variantCount } from './task-proofs.ts';
import { HOST_SAMPLES, hostJobs } from './host-proof.ts';

export interface VariantOptions {
  readonly isTextOnly: boolean;
  readonly variant: string | undefined;
  readonly seed: number;
}

interface TaskJobOptions extends VariantOptions {
  readonly library: TaskLibrary;
  readonly chapterIds: readonly string[];
}

/** A job for each chosen variant. A file that cannot be read has none: its text job reports the error. */
export function variantJobs<File extends TaskFile>(
  find: () => File,
  { isTextOnly, variant, seed }: VariantOptions,
  jobFor: (file: File, name: string, firstSeed: number) => Job,
): Job[] {
  let file: File;
  try {
    file = find();
  } catch {
    return [];
  }
  const { id } = file.summary;
  const count = variantCount(file);
  const variants = Array.from({ length: count }, (_, offset) => ({
    name: file.choices.variants[(seed + offset) % count]?.id,
    firstSeed: seed + offset,
  })).filter(({ name }) => variant === undefined || name === variant);
  if (variants.length === 0) throw new Error(`${id} has no variant ${variant}`);
  return isTextOnly ? [] : variants.map(({ name, firstSeed }) => jobFor(file, name ? `${id}/${name}` : id, firstSeed));
}

/** The proofs of one task: its text, and each variant on a cluster. */
export function taskJobs(id: string, { library, chapterIds, ...options }: TaskJobOptions): Job[] {
  const text: Job = {
    title: `${id}: seeds compile and differ`,
    read: () => taskTextProblems(library.find(id), chapterIds),
  };
  const played = variantJobs(
    () => library.find(id),
    options,
    (file, name, firstSeed) => ({
      title: `${name}: untouched, solved, alternative and wrong solutions`,
      ground: simulated,
      inputs: taskInputs(file.file),
      run: (bench) => proveVariant(drawTask(file, firstSeed), bench),
      routesOf: taskInputs(file.file),
      solutionOnly: {
        title: `${name}: untouched and solved`,
        run: (bench) => proveTaskSolution(drawTask(file, firstSeed), bench),
      },
      withWrong: {
        title: `${name}: untouched, solved at once and wrong`,
        run: (bench) => proveTaskSolution(drawTask(file, firstSeed), bench, { playsWrong: true }),
      },
    }),
  );
  const isOnHost = played.length > 0 && options.variant === undefined && HOST_SAMPLES.includes(id);
  return [text, ...played, ...(isOnHost ? hostJobs(library, [id], options.seed) : [])];
}
