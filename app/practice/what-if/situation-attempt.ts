import { OrreryError } from '../../base/errors/index.ts';
import type {
  Observed,
  Prediction,
  PredictionResult,
  Score,
  SituationAnswer,
  SituationView,
  UncountedReason,
} from '../../contracts/practice/index.ts';
import type { Situation } from './situation-file.ts';

interface SituationAttemptOptions {
  readonly drawn: Situation;
  readonly lesson: Omit<SituationAnswer, 'observed'>;
  readonly round: string;
  readonly number: number;
  readonly isRepeated: boolean;
  /** Saves the result. */
  readonly onEnd: (result: PredictionResult['result'], score: Score) => void;
  readonly onChange: () => void;
}

/** What belongs to one cluster. */
type Run = Pick<SituationView, 'phase' | 'isChanged' | 'lines' | 'repairLines' | 'result' | 'newAddress'>;

const FRESH: Run = { phase: 'asking', isChanged: false, lines: [], repairLines: [], result: undefined };

/**
 * The learner's one prediction for a situation. It outlives its cluster, which is replaced to play it again.
 *
 * Invariants
 * 1. The first prediction is final, and is compared only with what a run has observed.
 * 2. It ends once, and its result is saved before it is shown.
 * 3. Until a run has ended, its view holds no outcome and no explanation.
 */
export class SituationAttempt {
  readonly drawn: Situation;
  readonly key: string;
  readonly #options: SituationAttemptOptions;
  #run = FRESH;
  #prediction: Prediction | undefined;
  #uncounted: UncountedReason | undefined;
  #hasEnded = false;

  constructor(options: SituationAttemptOptions) {
    this.drawn = options.drawn;
    this.key = `${options.round}/${options.drawn.spec.id}`;
    this.#options = options;
    this.#uncounted = options.isRepeated ? 'repeated' : undefined;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  get phase(): Run['phase'] {
    return this.#run.phase;
  }

  update(change: Partial<Run>): void {
    this.#run = { ...this.#run, ...change };
    this.#options.onChange();
  }

  /** It has a new cluster. */
  startOver(): void {
    this.#run = FRESH;
    if (this.#uncounted === 'diverged') this.#uncounted = 'repeated';
    this.#options.onChange();
  }

  /** @param isCertain false for a command on a node, which may only have looked */
  noteChange(isCertain: boolean): void {
    if (this.phase !== 'asking') return;
    if (isCertain && !this.#prediction) this.#uncounted ??= 'tried';
    this.update({ isChanged: true });
  }

  commit(prediction: Prediction): void {
    const { questions } = this.drawn.text;
    const fits = prediction.every((given, index) => given === null || questions[index]?.options.includes(given));
    if (!fits || prediction.length !== questions.length)
      throw new OrreryError('bad-prediction', 'Choose one of the answers to each question.');
    if (this.#run.isChanged)
      throw new OrreryError('situation-changed', 'The cluster has changed since it was set up.', {
        remedy: 'Play it again, which starts afresh.',
      });
    this.#prediction ??= prediction;
    this.update({ phase: 'playing', isChanged: true });
  }

  judge(observed: readonly Observed[], podNotes: Readonly<Record<string, string>> = {}): void {
    const { outcomes, shows, repair } = this.drawn.spec;
    if (observed.some(({ value }, index) => value !== outcomes[index]?.is)) this.#uncounted = 'diverged';
    if (!this.#hasEnded) {
      const right = observed.filter(({ value }, index) => value === this.#prediction?.[index]).length;
      const verdict = right === observed.length ? 'pass' : 'miss';
      this.#hasEnded = true;
      this.#options.onEnd(this.#uncounted ? 'met' : verdict, { right, asked: observed.length });
    }
    const result = { ...this.#options.lesson, observed, shows, podNotes, hasRepair: repair.length > 0 };
    this.update({ phase: 'played', result });
  }

  view(): SituationView {
    const { text, spec } = this.drawn;
    const hasVisitors = spec.outcomes.some(({ observe }) => 'visitors' in observe);
    const { number } = this.#options;
    return {
      ...text,
      ...this.#run,
      key: this.key,
      number,
      hasVisitors,
      uncounted: this.#uncounted,
      prediction: this.#prediction,
    };
  }
}
