import type { Clock, Random } from '../../base/clock/index.ts';
import type { RoundView } from '../../contracts/practice/index.ts';
import { drawRep, type DrawnRep } from '../reps/draw-rep.ts';
import type { RepLibrary } from '../reps/rep-library.ts';
import { nextSeed } from '../tasks/next-seed.ts';
import { skillOfPair, wasPlayed } from '../what-if/choose.ts';
import { predictionsIn } from '../what-if/listed-situations.ts';
import { SituationAttempt } from '../what-if/situation-attempt.ts';
import { isSituation, type Situation } from '../what-if/situation-file.ts';
import type { SituationLibrary } from '../what-if/situation-library.ts';
import { dayOf } from './days.ts';
import type { Evidence } from './evidence.ts';
import type { Learner } from './learner.ts';
import { skillViews } from './overview.ts';
import type { Drawn } from './prepared-rep.ts';
import { RepAttempt } from './rep-attempt.ts';
import { restOf, resultsOf, type Round } from './rounds.ts';
import type { SkillMemory } from './skill-memory.ts';

interface RoundRunOptions {
  readonly memory: SkillMemory;
  readonly reps: RepLibrary;
  readonly situations: SituationLibrary;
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
  #attempt: RepAttempt | SituationAttempt | undefined;

  constructor(round: Round, options: RoundRunOptions) {
    this.round = round;
    this.#options = options;
    this.#day = dayOf(options.clock.now());
  }

  /** Undefined before the first rep and after the last. */
  get attempt(): RepAttempt | SituationAttempt | undefined {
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
    const support = attempt instanceof RepAttempt ? attempt.support : undefined;
    const reps = (['pass', 'miss'] as const).flatMap((result) => {
      const evidence = [...learner.evidence, this.#evidenceOf(attempt.drawn, { result, support })];
      return restOf(this.round, { ...learner, evidence })[0]?.rep ?? [];
    });
    return [...new Set(reps)];
  }

  /** With other values than the last time. */
  readonly draw = (rep: string): Drawn => {
    const { memory, reps, situations, random } = this.#options;
    if (situations.has(rep)) return situations.read(rep);
    const file = reps.find(rep);
    const last = memory.learner.evidence.findLast(({ skill, seed }) => skill === file.skill.id && seed !== undefined);
    return drawRep(file, nextSeed(file, last?.seed, random));
  };

  begin(drawn: Drawn): void {
    this.#attempt = isSituation(drawn) ? this.#situationAttempt(drawn) : this.#repAttempt(drawn);
  }

  #situationAttempt(drawn: Situation): SituationAttempt {
    const { memory, situations, onChange } = this.#options;
    const { evidence } = memory.learner;
    const lesson = situations.lessonOf(drawn);
    return new SituationAttempt({
      drawn,
      lesson,
      onChange,
      round: this.round.id,
      number: resultsOf(this.round, evidence).length + 1,
      isRepeated: wasPlayed(drawn.spec.id, lesson.pair, evidence),
      onEnd: (result, score) => memory.record(this.round, this.#evidenceOf(drawn, { result, score })),
    });
  }

  #repAttempt(drawn: DrawnRep): RepAttempt {
    const { memory, onChange } = this.#options;
    const { evidence } = memory.learner;
    const offersHelp = this.round.mode !== 'placement';
    return new RepAttempt({
      drawn,
      offersHelp,
      wantsOneValue: this.round.mode === 'placement',
      onChange,
      number: resultsOf(this.round, evidence).length + 1,
      support: offersHelp ? memory.supportFor(drawn.summary.skill) : 'goal',
      onEnd: (result) => memory.record(this.round, this.#evidenceOf(drawn, result)),
    });
  }

  endAttempt(): void {
    this.#attempt = undefined;
  }

  view(): Omit<RoundView, 'version'> {
    const { learner } = this.#options.memory;
    const skills = new Map(skillViews(learner).map((skill) => [skill.id, skill]));
    const results = resultsOf(this.round, learner.evidence).flatMap(({ skill: id, result }) => {
      const skill = skills.get(id);
      return skill ? [{ skill, result }] : [];
    });
    const attempt = this.#attempt;
    const rep = attempt instanceof RepAttempt ? attempt.view(skills.get(attempt.drawn.summary.skill)!) : undefined;
    const situation = attempt instanceof SituationAttempt ? attempt.view() : undefined;
    const predictions = predictionsIn(resultsOf(this.round, learner.evidence), learner);
    const { mode, size, exam, planned, chosen } = this.round;
    const isOutdated = mode === 'daily' && this.#day !== learner.today;
    return {
      mode,
      size,
      exam,
      planned,
      chosen,
      isOutdated,
      results,
      predictions,
      rep,
      situation,
      hasNext: this.nextRep !== undefined,
    };
  }

  get #learner(): Learner {
    const { memory, broken } = this.#options;
    const { learner } = memory;
    if (broken.size === 0) return learner;
    const pairs = learner.pairs?.filter(({ situations }) => !situations.some((id) => broken.has(id)));
    return { ...learner, pairs, skills: learner.skills.filter(({ rep }) => !broken.has(rep)) };
  }

  #subjectOf(drawn: Drawn): Pick<Evidence, 'skill' | 'seed'> {
    if (!isSituation(drawn)) return { skill: drawn.summary.skill, seed: drawn.seed };
    const pair = this.#options.situations.pairOf(drawn.spec.id);
    return { skill: skillOfPair(pair), seed: pair.situations.indexOf(drawn.spec.id) };
  }

  #evidenceOf(drawn: Drawn, result: Pick<Evidence, 'result' | 'support' | 'seconds' | 'score'>): Evidence {
    const { id, mode, size, exam } = this.round;
    const at = this.#options.clock.now();
    const { skill, seed } = this.#subjectOf(drawn);
    return {
      ...result,
      id: `${id}/${skill}`,
      skill,
      at,
      day: dayOf(at),
      source: mode === 'what-if' ? 'skill' : mode,
      seed,
      round: id,
      roundSize: size,
      ...(exam && { exam }),
    };
  }
}
