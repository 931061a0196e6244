import * as z from 'zod';
import { Emitter } from '../base/lifecycle/index.ts';
import type { Notice } from '../contracts/ipc/index.ts';
import { HELP_LEVELS, type Attempt } from '../contracts/practice/index.ts';
import { mostHelp } from './most-help.ts';
import { importedRecords, RecordFile, type RecordFormat } from './record-file.ts';

const FORMAT: RecordFormat<Attempt> = {
  name: 'practice history',
  version: 1,
  field: 'attempts',
  record: z.object({
    task: z.string(),
    seed: z.number().int(),
    at: z.number().nonnegative(),
    score: z.number().min(0).max(1),
    source: z.enum(['practice', 'exam']),
    help: z.enum(HELP_LEVELS),
    isUnclear: z.boolean().optional(),
  }),
};

const keyOf = ({ task, seed, source }: Attempt): string => `${source}/${task}/${seed}`;

/** The attempts in the `practice` field of a progress export. */
export const importedAttempts = (exported: unknown): Attempt[] => importedRecords(FORMAT, exported);

/** Every graded attempt at a task, in one JSON file. */
export class PracticeHistory {
  readonly #file: RecordFile<Attempt>;
  readonly #attempts = new Map<string, Attempt>();
  readonly #onDidChange = new Emitter<void>();
  readonly onDidChange = this.#onDidChange.event;

  constructor(file: string, notify: (notice: Notice) => void, now: number) {
    this.#file = new RecordFile(file, FORMAT, notify);
    this.#file.load(now, (attempts) => this.#addAll(attempts));
  }

  /** Oldest first. */
  get attempts(): Attempt[] {
    return [...this.#attempts.values()].sort((a, b) => a.at - b.at);
  }

  lastMetAt(task: string): number | undefined {
    return this.attempts.findLast((attempt) => attempt.task === task)?.at;
  }

  /** An attempt that is already known keeps its best score and the most help. Once solved, it is final. */
  record(attempt: Attempt): void {
    this.merge([attempt]);
  }

  merge(attempts: readonly Attempt[]): void {
    this.#file.save(this.#addAll(attempts));
    this.#onDidChange.fire();
  }

  get unsavedFile(): string | undefined {
    return this.#file.unsavedFile;
  }

  toJSON(): object {
    return this.#file.stored(this.attempts);
  }

  #addAll(attempts: readonly Attempt[]): Attempt[] {
    for (const attempt of attempts) this.#add(attempt);
    return this.attempts;
  }

  #add(attempt: Attempt): void {
    const known = this.#attempts.get(keyOf(attempt));
    if (known?.score === 1) return;
    const { at, score, help } = known ?? attempt;
    const { isUnclear, ...rest } = attempt;
    // A real miss or a hint counts, whether it came before the unclear answer or after it.
    const isOnlyUnclear = known ? known.isUnclear && (isUnclear === true || attempt.score === 1) : isUnclear;
    this.#attempts.set(keyOf(attempt), {
      ...rest,
      ...(isOnlyUnclear && { isUnclear: true }),
      at: Math.max(at, attempt.at),
      score: Math.max(score, attempt.score),
      help: mostHelp(help, attempt.help),
    });
  }
}
