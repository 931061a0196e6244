import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod';
import { OrreryError, plainReason } from '../../base/errors/index.ts';
import { JsonFile, parseStored, type JsonFormat } from '../../base/files/json-file.ts';
import { Emitter } from '../../base/lifecycle/index.ts';
import type { Notice } from '../../contracts/ipc/index.ts';
import { halvesOf, withWorkOf, type Split } from './split-progress.ts';
import type { FinishedPlans } from '../../contracts/lab/goals.ts';
import { withReleasedFacts } from './finished-chapter.ts';
import { mergedProgress } from './merged-progress.ts';

const stepProgress = z.object({
  state: z.enum(['open', 'done', 'skipped']).default('open'),
  hints: z.number().int().default(0),
  solutionShown: z.boolean().default(false),
  /** The solution was first shown after the step was done. */
  wasUnaided: z.boolean().optional(),
  given: z.union([z.string(), z.array(z.string())]).optional(),
  /** The right answers to the step's questions before the one that `given` is for. */
  earlierAnswers: z.array(z.union([z.string(), z.array(z.string())])).optional(),
  /** The answer was right when it was given. It stays right when the cluster moves on. */
  isRight: z.boolean().optional(),
  /** It was ticked elsewhere, and the learner went on without doing it on this cluster. */
  wasCaughtUp: z.boolean().optional(),
  /** The learner was already past this place when the step was added. */
  isNew: z.boolean().optional(),
});
const chapterProgress = z.object({
  vars: z.record(z.string(), z.string()).default({}),
  steps: z.record(z.string(), stepProgress).default({}),
  quiz: z.record(z.string(), z.string()).default({}),
  predictions: z.record(z.string(), z.string()).default({}),
  position: z.number().optional(),
  /** By drill, from the first Play again or import on: the incidents that scored in another play than this one. */
  scored: z.record(z.string(), z.array(z.string())).optional(),
  /** By drill: those of `scored` that are in this play's draw, and whose point an import brought. */
  importedPoints: z.record(z.string(), z.array(z.string())).optional(),
  /** The calls that each drill drew, in order. */
  drawn: z.record(z.string(), z.array(z.string())).default({}),
  /** The steps that hold another incident than the saved cluster knows of, until the chapter is next opened. */
  redrawn: z.array(z.string()).optional(),
  /** The chapter is finished, and had these steps then. */
  finishedWith: z.array(z.string()).optional(),
  /** The digests of what `position` and the answers refer to. Version 1 had none. */
  outline: z.string().optional(),
  questions: z.record(z.string(), z.string()).optional(),
});
const file = z.object({
  version: z.literal([1, 2]),
  chapters: z.record(z.string(), chapterProgress),
  /** By goal, the items that its plan had when it was finished. */
  finishedPlans: z.record(z.string(), z.array(z.string())).optional(),
  hasUndecidedPlans: z.boolean().optional(),
  /** Saved in the same write as the divided progress, because a full disk may take no other file. */
  unfinishedSplits: z.array(z.string()).optional().catch(undefined),
});
type ProgressFile = z.infer<typeof file>;

export type StepProgress = z.infer<typeof stepProgress>;
export type ChapterProgress = z.infer<typeof chapterProgress>;

const FORMAT: JsonFormat<ProgressFile> = {
  version: 2,
  parse: (value) => file.safeParse(value).data,
  backup: 'previous',
  indent: 1,
};

export const emptyChapter = (): ChapterProgress => chapterProgress.parse({});
export const emptyStep = (): StepProgress => stepProgress.parse({});

/** Each kind of cluster has its own progress. */
export const progressKey = (chapter: string, provider: string): string =>
  provider === 'sim' ? chapter : `${chapter} on ${provider}`;

/**
 * Divides the progress that is from before a split.
 * @param replaced the key of an entry that was just replaced, as by undoing a reset from before the split
 * @returns the ids of the new chapters that got their half
 */
function divide(chapters: Map<string, ChapterProgress>, splits: readonly Split[], replaced?: string): string[] {
  const divided = new Set<string>();
  for (const split of splits) {
    for (const [key, whole] of [...chapters]) {
      const [chapter, provider = 'sim'] = key.split(' on ');
      if (chapter !== split.chapter) continue;
      const newKey = progressKey(split.into, provider);
      const known = chapters.get(newKey);
      if (known && !split.steps.some((id) => id in whole.steps)) continue;
      const { kept, moved } = halvesOf(whole, split);
      if (known && key !== replaced) {
        // An earlier release wrote moved steps back. The quiz has its new numbers already.
        chapters.set(key, { ...kept, quiz: whole.quiz });
        chapters.set(newKey, withWorkOf(moved, known));
        continue;
      }
      chapters.set(key, kept);
      chapters.set(newKey, mergedProgress(known, moved));
      divided.add(split.into);
    }
  }
  return [...divided];
}

function addReleasedFacts(chapters: Map<string, ChapterProgress>): void {
  for (const [key, saved] of chapters) {
    const [chapter = '', provider = 'sim'] = key.split(' on ');
    chapters.set(key, withReleasedFacts(chapter, provider, saved));
  }
}

/** Changes the entries to fit today's chapters. */
type FollowCourse = (chapters: Map<string, ChapterProgress>) => void;

/** Where one run of a chapter keeps its progress. */
export interface ProgressSlot {
  get(): ChapterProgress;
  set(progress: ChapterProgress): void;
}

export function memorySlot(initial = emptyChapter()): ProgressSlot {
  let kept = initial;
  return { get: () => kept, set: (progress) => void (kept = progress) };
}

/**
 * What the learner has done, in one JSON file.
 *
 * Invariants
 * 1. The file on disk is always whole: written beside and renamed; the one before is kept as `.bak`.
 * 2. A damaged file is never overwritten: it is moved aside, the copy before it is used, and a notice says so.
 * 3. A file from a newer version, or one that cannot be opened, is left untouched.
 * 4. A chapter that was split has an entry only together with its new half. One without is from before the split.
 * 5. What was finished stays finished, whatever a later release or an import brings.
 */
export class Progress {
  readonly #file: JsonFile<ProgressFile>;
  readonly #notify: (notice: Notice) => void;
  readonly #chapters: Map<string, ChapterProgress>;
  readonly #splits: readonly Split[];
  readonly #unfinishedSplits: Set<string>;
  #savedUnfinishedSplits: readonly string[];
  readonly #onDidChange = new Emitter<ChapterProgress>();
  readonly onDidChange = this.#onDidChange.event;
  readonly #followCourse: FollowCourse;
  #finishedPlans: NonNullable<ProgressFile['finishedPlans']> = {};
  #hasUndecidedPlans = false;
  #isReadOnly = false;
  /** The file, if the latest change could not be written to it. */
  unsavedFile: string | undefined;

  constructor(
    path: string,
    notify: (notice: Notice) => void,
    now: number,
    splits: readonly Split[] = [],
    followCourse: FollowCourse = () => {},
  ) {
    this.#file = new JsonFile(path, FORMAT);
    this.#notify = notify;
    this.#followCourse = followCourse;
    const saved = this.#load(now);
    if (saved) this.#takePlansOf(saved);
    const { chapters = {}, unfinishedSplits = [] } = saved ?? {};
    this.#chapters = new Map(Object.entries(chapters));
    this.#splits = splits;
    this.#savedUnfinishedSplits = unfinishedSplits;
    this.#unfinishedSplits = new Set([...unfinishedSplits, ...this.#upgrade(this.#chapters)]);
  }

  get finishedPlans(): FinishedPlans {
    return this.#finishedPlans;
  }

  /** Some of the progress is from version 1, and has not been compared with the plans of its time yet. */
  get hasUndecidedPlans(): boolean {
    return this.#hasUndecidedPlans;
  }

  finishPlans(plans: Record<string, string[]>): void {
    if (!this.#hasUndecidedPlans && Object.keys(plans).length === 0) return;
    this.#finishedPlans = { ...plans, ...this.#finishedPlans };
    this.#hasUndecidedPlans = false;
    this.#save();
  }

  /** The new chapters that got their progress from another chapter, and still wait for its files. */
  get unfinishedSplits(): string[] {
    return [...this.#unfinishedSplits];
  }

  finishSplit(chapter: string): void {
    this.#unfinishedSplits.delete(chapter);
    if (this.#savedUnfinishedSplits.includes(chapter)) this.#save();
  }

  get(chapter: string): ChapterProgress {
    return this.#chapters.get(chapter) ?? emptyChapter();
  }

  set(chapter: string, progress: ChapterProgress): void {
    this.#chapters.set(chapter, progress);
    // Undoing a reset can bring back what an earlier release wrote.
    if (progress.outline === undefined) this.#upgrade(this.#chapters, chapter);
    else divide(this.#chapters, this.#splits, chapter);
    this.#save();
    this.#onDidChange.fire(progress);
  }

  slot(key: string): ProgressSlot {
    return { get: () => this.get(key), set: (progress) => this.set(key, progress) };
  }

  toJSON(): ProgressFile {
    return {
      version: 2,
      chapters: Object.fromEntries(this.#chapters),
      finishedPlans: this.#finishedPlans,
      ...(this.#hasUndecidedPlans && { hasUndecidedPlans: true }),
    };
  }

  exportText(): string {
    return JSON.stringify(this, null, 1);
  }

  /** Adds an export's work, and takes none away. @returns the keys of the chapters that changed */
  importText(text: string): string[] {
    const imported = parseStored(text, FORMAT);
    if (imported === 'newer')
      throw new OrreryError('progress-newer', 'This file is from a newer version of Orrery.', {
        remedy: 'Update Orrery to import it.',
      });
    if (imported === 'damaged')
      throw new OrreryError('progress-invalid', 'This is not an Orrery progress file, or it is damaged.');
    const chapters = new Map(Object.entries(imported.value.chapters));
    this.#upgrade(chapters);
    this.#takePlansOf(imported.value);
    const changed = [...chapters]
      .map(([key, progress]) => [key, mergedProgress(this.#chapters.get(key), progress)] as const)
      .filter(([key, merged]) => !isDeepStrictEqual(merged, this.#chapters.get(key)));
    for (const [key, progress] of changed) this.#chapters.set(key, progress);
    this.#save();
    for (const [, progress] of changed) this.#onDidChange.fire(progress);
    return changed.map(([key]) => key);
  }

  /** @returns the ids of the new chapters that got their half of a split */
  #upgrade(chapters: Map<string, ChapterProgress>, replaced?: string): string[] {
    addReleasedFacts(chapters);
    const divided = divide(chapters, this.#splits, replaced);
    // A half may be finished where the whole was not.
    addReleasedFacts(chapters);
    this.#followCourse(chapters);
    return divided;
  }

  #takePlansOf({ version, finishedPlans, hasUndecidedPlans = false }: ProgressFile): void {
    this.#finishedPlans = { ...finishedPlans, ...this.#finishedPlans };
    this.#hasUndecidedPlans ||= hasUndecidedPlans || version === 1;
  }

  #save(): void {
    this.unsavedFile = this.#file.path;
    if (this.#isReadOnly) return;
    try {
      const { unfinishedSplits } = this;
      this.#file.save({ ...this.toJSON(), ...(unfinishedSplits.length > 0 && { unfinishedSplits }) });
      this.#savedUnfinishedSplits = unfinishedSplits;
      this.unsavedFile = undefined;
    } catch (error) {
      this.#notify({
        id: 'progress-write',
        severity: 'error',
        title: 'Progress could not be saved',
        message: `${plainReason(error)}. What you did stays until you quit.`,
        remedy: `Make room or check the permissions of ${path.dirname(this.#file.path)}; the next step saves everything.`,
      });
    }
  }

  #load(now: number): ProgressFile | undefined {
    const { values, damaged, locked } = this.#file.load();
    const [saved] = values;
    if (locked) {
      this.#isReadOnly = true;
      this.#notify(locked.isNewer ? NEWER_FILE : cannotOpen(locked.file, locked.error));
    } else if (damaged[0]) {
      const [aside] = damaged.map((copy) => this.#file.setAside(copy, now));
      this.#notify({
        id: 'progress-corrupt',
        severity: 'warning',
        title: 'Your progress file was damaged',
        message: saved
          ? 'The copy before it was used; at most the last step is missing.'
          : 'There was no copy, so the chapters start from the beginning.',
        remedy: `The damaged file is kept as ${aside}.`,
      });
    }
    return saved;
  }
}

const NEWER_FILE: Notice = {
  id: 'progress-newer',
  severity: 'warning',
  title: 'Your progress is from a newer version of Orrery',
  message: 'The file is left untouched. Steps that you finish in this version are not saved.',
  remedy: 'Update Orrery to continue where you left off.',
};

function cannotOpen(name: string, error: Error): Notice {
  return {
    id: 'progress-unreadable',
    severity: 'warning',
    title: 'Your progress file cannot be opened',
    message: `${plainReason(error)}. The file is left untouched, and steps that you finish now are not saved.`,
    remedy: `Check the permissions of ${name}, then start Orrery again.`,
  };
}
