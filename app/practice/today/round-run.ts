import type { Clock, Random } from '../../base/clock/index.ts';
import type { RoundView } from '../../contracts/practice/index.ts';
import { drawRep, type DrawnRep } from '../reps/draw-rep.ts';
import type { RepLibrary } from '../reps/rep-library.ts';
import { nextSeed } from '../tasks/next-seed.ts';
import { dayOf } from './days.ts';
import type { Evidence } from './evidence.ts';
import { skillViews } from './overview.ts';
import { RepAttempt } from './rep-attempt.ts';
import { restOf, resultsOf, type Learner, type Round } from './rounds.ts';
import type { SkillMemory } from './skill-memory.ts';

interface RoundRunOptions {
  readonly memory: SkillMemory;
  readonly reps: RepLibrary;
  /** The ids of reps that could not be set up. They are left out. */
  readonly broken: ReadonlySet<string>;
  readonly clock: Clock;
  readonly random: Random;
  readonly onChange: () => void;
}

/** A round while it is played. It knows no clusters. */
export class RoundRun {
  readonly round: Round;
  readonly #options: RoundRunOptions;
  readonly #day: number;
  #attempt: RepAttempt | undefined;

  constructor(round: Round, options: RoundRunOptions) {
    this.round = round;
    this.#options = options;
    this.#day = dayOf(options.clock.now());
  }

  /** Undefined before the first rep and after the last. */
  get attempt(): RepAttempt | undefined {
    return this.#attempt;
  }

  /** The id of the rep that is due now. Undefined: the round is over. */
  get nextRep(): string | undefined {
    return restOf(this.round, this.#learner)[0]?.rep;
  }

  /** The reps that may follow the present one, whether it is passed or missed. */
  get likelyReps(): string[] {
    const attempt = this.#attempt;
    if (!attempt || attempt.hasEnded) return [this.nextRep ?? []].flat();
    const learner = this.#learner;
    const reps = (['pass', 'miss'] as const).flatMap((result) => {
      const evidence = [...learner.evidence, this.#evidenceOf(attempt.drawn, { result, support: attempt.support })];
      return restOf(this.round, { ...learner, evidence })[0]?.rep ?? [];
    });
    return [...new Set(reps)];
  }

  /** With other values than the last time. */
  readonly draw = (rep: string): DrawnRep => {
    const { memory, reps, random } = this.#options;
    const file = reps.find(rep);
    const last = memory.learner.evidence.findLast(({ skill, seed }) => skill === file.skill.id && seed !== undefined);
    return drawRep(file, nextSeed(file, last?.seed, random));
  };

  begin(drawn: DrawnRep): RepAttempt {
    const { memory, onChange } = this.#options;
    const { evidence } = memory.learner;
    const offersHelp = this.round.mode !== 'placement';
    this.#attempt = new RepAttempt({
      drawn,
      offersHelp,
      onChange,
      number: resultsOf(this.round, evidence).length + 1,
      support: offersHelp ? memory.supportFor(drawn.summary.skill) : 'goal',
      onEnd: (result) => memory.record(this.round, this.#evidenceOf(drawn, result)),
    });
    return this.#attempt;
  }

  endAttempt(): void {
    this.#attempt = undefined;
  }

  view(): Omit<RoundView, 'version'> {
    const { learner } = this.#options.memory;
    const skills = new Map(skillViews(learner).map((skill) => [skill.id, skill]));
    const results = resultsOf(this.round, learner.evidence).flatMap(({ skill: id, result }) => {
      const skill = skills.get(id);
      return skill && result !== 'met' ? [{ skill, result }] : [];
    });
    const rep = this.#attempt?.view(skills.get(this.#attempt.drawn.summary.skill)!);
    const { mode, size, exam } = this.round;
    const isOutdated = mode === 'daily' && this.#day !== learner.today;
    return { mode, size, exam, isOutdated, results, rep, hasNext: this.nextRep !== undefined };
  }

  get #learner(): Learner {
    const { memory, broken } = this.#options;
    const { learner } = memory;
    if (broken.size === 0) return learner;
    return { ...learner, skills: learner.skills.filter(({ rep }) => !broken.has(rep)) };
  }

  #evidenceOf({ summary, seed }: DrawnRep, result: Pick<Evidence, 'result' | 'support' | 'seconds'>): Evidence {
    const { id, mode, size, exam } = this.round;
    const at = this.#options.clock.now();
    const { skill } = summary;
    return {
      ...result,
      id: `${id}/${skill}`,
      skill,
      at,
      day: dayOf(at),
      source: mode,
      seed,
      round: id,
      roundSize: size,
      ...(exam && { exam }),
    };
  }
}
