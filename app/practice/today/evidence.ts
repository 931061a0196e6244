import * as z from 'zod';
import type { Notice } from '../../contracts/ipc/index.ts';
import { EXAM_IDS, ROUND_MODES, SUPPORT_LEVELS } from '../../contracts/practice/index.ts';
import { importedRecords, RecordFile, type RecordFormat } from '../record-file.ts';

const evidenceSchema = z.object({
  /** The same event has the same id on every computer. */
  id: z.string(),
  skill: z.string(),
  /** Orders the list. It is the real time, unless the clock was set back. */
  at: z.number().nonnegative(),
  day: z.number().int(),
  /** A round's mode for a rep. `assumed`: placement recommends skipping its chapter. */
  source: z.enum([...ROUND_MODES, 'step', 'quiz', 'task', 'exam', 'assumed']),
  /** `met`: seen, but not recalled. */
  result: z.enum(['pass', 'helped', 'miss', 'met']),
  /** The most that a rep showed. */
  support: z.enum(SUPPORT_LEVELS).optional(),
  /** This and the rest are set for a rep. */
  seed: z.number().int().optional(),
  seconds: z.number().nonnegative().optional(),
  round: z.string().optional(),
  roundSize: z.number().int().optional(),
  /** Of a placement for an exam. */
  exam: z.enum(EXAM_IDS).optional(),
  /** Of a situation: how many of its questions were answered correctly. */
  score: z.object({ right: z.number().int(), asked: z.number().int() }).optional(),
});

/** One thing that was observed about one skill. */
export type Evidence = z.infer<typeof evidenceSchema> & {
  /** A miss in a placement in which nothing was passed. It follows from the other evidence, and is not stored. */
  readonly isNewcomersMiss?: true;
};

const FORMAT: RecordFormat<Evidence> = { name: 'skill history', version: 1, field: 'evidence', record: evidenceSchema };

/** The evidence in the `skills` field of a progress export. */
export const importedEvidence = (exported: unknown): Evidence[] => importedRecords(FORMAT, exported);

/** All that is known about the learner's skills. It only grows: cards, rounds and placement are derived from it. */
export class EvidenceLog {
  readonly #file: RecordFile<Evidence>;
  readonly #byId = new Map<string, Evidence>();
  #all: readonly Evidence[] = [];

  constructor(file: string, notify: (notice: Notice) => void, now: number) {
    this.#file = new RecordFile(file, FORMAT, notify);
    this.#file.load(now, (evidence) => this.#unite(evidence));
  }

  /** Oldest first. */
  get all(): readonly Evidence[] {
    return this.#all;
  }

  /** Adds what happens now. It comes last, whatever the clock says. */
  append(evidence: readonly Evidence[]): void {
    const last = this.#all.at(-1)?.at ?? 0;
    const fresh = evidence.filter(({ id }) => !this.#byId.has(id));
    this.merge(fresh.map((one, index) => ({ ...one, at: Math.max(one.at, last + 1) + index })));
  }

  /** Adds what happened earlier or elsewhere. Of two reports of one event, the earlier counts. */
  merge(evidence: readonly Evidence[]): void {
    const fresh = evidence.filter((one) => this.#isNews(one));
    if (fresh.length > 0) this.#file.save(this.#unite(fresh));
  }

  get unsavedFile(): string | undefined {
    return this.#file.unsavedFile;
  }

  toJSON(): object {
    return this.#file.stored(this.#all);
  }

  #isNews({ id, at }: Evidence): boolean {
    return at < (this.#byId.get(id)?.at ?? Infinity);
  }

  #unite(evidence: readonly Evidence[]): readonly Evidence[] {
    for (const one of evidence) if (this.#isNews(one)) this.#byId.set(one.id, one);
    this.#all = [...this.#byId.values()].sort((a, b) => a.at - b.at || (a.id < b.id ? -1 : 1));
    return this.#all;
  }
}
