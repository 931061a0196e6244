import path from 'node:path';
import * as z from 'zod';
import { OrreryError, plainReason } from '../base/errors/index.ts';
import { JsonFile, parseJson } from '../base/files/json-file.ts';
import { Emitter } from '../base/lifecycle/index.ts';
import type { Notice } from '../contracts/ipc/index.ts';
import { HELP_LEVELS, type Attempt } from '../contracts/practice/index.ts';
import { mostHelp } from './most-help.ts';

const VERSION = 1;
const attemptSchema = z.object({
  task: z.string(),
  seed: z.number().int(),
  at: z.number().nonnegative(),
  score: z.number().min(0).max(1),
  source: z.enum(['practice', 'exam']),
  help: z.enum(HELP_LEVELS),
});
const historySchema = z.object({ version: z.literal(VERSION), attempts: z.array(attemptSchema) });
const newerSchema = z.object({ version: z.number().gt(VERSION) });

const keyOf = ({ task, seed, source }: Attempt): string => `${source}/${task}/${seed}`;

/** The attempts in the `practice` field of a progress export. Older exports have none. */
export function importedAttempts(exported: unknown): Attempt[] {
  if (exported === undefined) return [];
  if (newerSchema.safeParse(exported).success)
    throw new OrreryError('progress-newer', 'This file is from a newer version of Orrery.', {
      remedy: 'Update Orrery to import it.',
    });
  const { data } = historySchema.safeParse(exported);
  if (!data)
    throw new OrreryError('progress-invalid', 'The practice history in this file is damaged. Nothing was imported.');
  return data.attempts;
}

/**
 * Every graded attempt at a task, in one JSON file.
 *
 * Invariants
 * 1. Each save writes the file and an identical `.bak`, so damage to either loses nothing.
 * 2. A damaged file is copied aside before it is replaced, and its readable attempts are kept.
 * 3. A file from a newer version, or one that cannot be opened, is never written.
 */
export class PracticeHistory {
  readonly #file: JsonFile<Attempt[]>;
  readonly #notify: (notice: Notice) => void;
  readonly #attempts = new Map<string, Attempt>();
  readonly #onDidChange = new Emitter<void>();
  readonly onDidChange = this.#onDidChange.event;
  #isReadOnly = false;

  constructor(file: string, notify: (notice: Notice) => void, now: number) {
    const parse = (value: unknown): Attempt[] | undefined => historySchema.safeParse(value).data?.attempts;
    this.#file = new JsonFile(file, { version: VERSION, parse, backup: 'identical' });
    this.#notify = notify;
    const damaged = this.#load(now);
    if (damaged.length === 0) return;
    this.#warn(
      'Your practice history was damaged',
      `Attempts recovered: ${this.#attempts.size}.`,
      `The damaged file is kept as ${damaged[0]}.`,
    );
    this.#save();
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
    for (const attempt of attempts) this.#add(attempt);
    this.#save();
    this.#onDidChange.fire();
  }

  toJSON(): z.infer<typeof historySchema> {
    return { version: VERSION, attempts: this.attempts };
  }

  #add(attempt: Attempt): void {
    const known = this.#attempts.get(keyOf(attempt));
    if (known?.score === 1) return;
    const { at, score, help } = known ?? attempt;
    this.#attempts.set(keyOf(attempt), {
      ...attempt,
      at: Math.max(at, attempt.at),
      score: Math.max(score, attempt.score),
      help: mostHelp(help, attempt.help),
    });
  }

  /** @returns where the damaged copies are kept */
  #load(now: number): string[] {
    const { values, damaged, locked } = this.#file.load();
    for (const attempt of [...values.flat(), ...damaged.flatMap(({ text }) => salvage(text))]) this.#add(attempt);
    if (locked) this.#giveUp(locked.file, locked.error);
    try {
      return damaged.map((copy) => this.#file.setAside(copy, now));
    } catch (error) {
      this.#giveUp(this.#file.path, error);
      return [];
    }
  }

  #giveUp(file: string, error: unknown): void {
    this.#isReadOnly = true;
    this.#warn(
      'Your practice history cannot be used',
      `${plainReason(error)}. New results are not saved.`,
      `${file} is left unchanged.`,
    );
  }

  #save(): void {
    if (this.#isReadOnly) return;
    try {
      this.#file.save(this);
    } catch (error) {
      this.#warn(
        'Your practice history could not be saved',
        `${plainReason(error)}. Your results stay until you quit.`,
        `Free some space or check the permissions of ${path.dirname(this.#file.path)}.`,
      );
    }
  }

  #warn(title: string, message: string, remedy: string): void {
    this.#notify({ id: 'practice-history', severity: 'warning', title, message, remedy });
  }
}

/** Attempts are flat objects, so each can be read without the rest of the file. */
function salvage(text: string): Attempt[] {
  return (text.match(/\{[^{}]*\}/g) ?? []).flatMap((piece) => attemptSchema.safeParse(parseJson(piece)).data ?? []);
}
