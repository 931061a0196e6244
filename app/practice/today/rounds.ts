// A round keeps no state of its own: its results are evidence, and its next rep follows from all evidence.
import type { ExamId, Pair, RepSort, RoundMode, RoundRequest } from '../../contracts/practice/index.ts';
import { plannedRound, SITUATION_MINUTES } from '../../shared/goals/what-if-rounds.ts';
import { inFreeOrder, isOfSituation, isTwinDue, nextOf, recordsOf, skillOfPair } from '../what-if/choose.ts';
import { listSituations } from '../what-if/listed-situations.ts';
import { cardsOf, isUncounted } from './cards.ts';
import type { CourseSkill } from './course-skills.ts';
import { DAILY_REPS, planDaily } from './daily.ts';
import type { Evidence } from './evidence.ts';
import { EXAM_PLACEMENT_REPS, nextExamProbe } from './exam-placement.ts';
import type { Learner } from './learner.ts';
import { knownBeforeSplit, nextProbe, PLACEMENT_REPS, verdictsOf, type Probe, type Verdicts } from './placement.ts';

export interface Round {
  readonly id: string;
  readonly mode: RoundMode;
  /** At most this many reps. */
  readonly size: number;
  /** The one skill that the learner chose. */
  readonly skill?: string;
  /** Of a placement for an exam. */
  readonly exam?: ExamId | undefined;
  /** The id of a plan's round of What if. */
  readonly planned?: string | undefined;
  /** The one situation that the learner chose. */
  readonly chosen?: string;
}

type WhatIfRequest = Extract<RoundRequest, { mode: 'what-if' }>;

/** A skill with its rep, or a pair with one of its situations. */
type RoundItem = Pick<CourseSkill, 'id' | 'rep' | 'chapter'> & { readonly sort: RepSort | 'what-if' };

/** What a rep is meant to take. It only tells the learner how long a round is. */
export const USUAL_SECONDS: Readonly<Record<RoundItem['sort'], number>> = {
  do: 75,
  repair: 90,
  read: 60,
  predict: 45,
  'what-if': SITUATION_MINUTES * 60,
};
const FREE_SITUATIONS = 3;
const DAILY_TWINS = 2;

export const resultsOf = ({ id }: Pick<Round, 'id'>, evidence: readonly Evidence[]): Evidence[] =>
  evidence.filter(({ round }) => round === id);

function probesOf(round: Round, { skills, evidence }: Learner): Probe[] {
  const isForExam = round.exam !== undefined;
  const results = resultsOf(round, evidence);
  const isConcluded = wasConcluded(results, evidence);
  return results.flatMap((one) => {
    const outcome = { isForExam, isConcluded, isPassed: one.result === 'pass', isUncounted: isUncounted(one) };
    return skills.filter(({ id }) => id === one.skill).map((skill) => ({ skill, ...outcome }));
  });
}

/** A placement's recommendation follows its last rep. It stays finished, even if the course or the rules change. */
function wasConcluded(results: readonly Evidence[], evidence: readonly Evidence[]): boolean {
  const last = results.at(-1);
  return last !== undefined && evidence[evidence.indexOf(last) + 1]?.source === 'assumed';
}

function pairsLeft(round: Round, learner: Learner): Pair[] {
  const { pairs = [], evidence } = learner;
  const results = resultsOf(round, evidence);
  const unasked = pairs.filter((pair) => recordsOf(pair, results).length === 0);
  if (round.chosen) return unasked.filter(({ situations }) => situations.includes(round.chosen!));
  if (round.planned) return unasked.filter(({ id }) => plannedRound(round.planned)?.pairs.includes(id));
  if (round.mode === 'what-if') return inFreeOrder(unasked, evidence, listSituations(learner));
  // Twins open a daily round.
  const hasHadReps = results.length > pairs.length - unasked.length;
  const room = hasHadReps ? 0 : Math.max(0, DAILY_TWINS - results.length);
  return unasked.filter((pair) => isTwinDue(pair, evidence)).slice(0, room);
}

const situationsLeft = (round: Round, learner: Learner): RoundItem[] =>
  pairsLeft(round, learner).map((pair) => ({
    id: skillOfPair(pair),
    rep: round.chosen ?? nextOf(pair, learner.evidence),
    chapter: pair.chapter,
    sort: 'what-if',
  }));

/** The skills that are still to come, as far as they are known. Empty: the round is over. */
export function restOf(round: Round, learner: Learner): RoundItem[] {
  const { skills, evidence, today } = learner;
  const results = resultsOf(round, evidence);
  if (results.length >= round.size) return [];
  if (round.mode === 'skill') return skills.filter(({ id }) => id === round.skill);
  const probes = probesOf(round, learner);
  if (round.mode === 'placement') {
    if (wasConcluded(results, evidence)) return [];
    const earlier = verdictsBefore(round, learner);
    const next = round.exam ? nextExamProbe(round.exam, skills, probes, earlier) : nextProbe(skills, probes, earlier);
    return next ? [next] : [];
  }
  const room = round.size - results.length;
  const situations = situationsLeft(round, learner).slice(0, room);
  if (round.mode === 'what-if') return situations;
  const done = probes.map(({ skill }) => skill);
  const repCount = done.length + room - situations.length;
  return [...situations, ...planDaily({ skills, today, cards: cardsOf(evidence, skills) }, done, repCount)];
}

/** Of this mode, newest first. Daily rounds that began on other days are left out: there is no backlog. */
export function roundsOf(mode: RoundMode, { evidence, today }: Learner): Round[] {
  const begun = new Map<string, { round: Round; day: number }>();
  for (const { source, day, round: id, roundSize: size, exam } of evidence)
    if (source === mode && id && size && !begun.has(id)) begun.set(id, { round: { id, mode, size, exam }, day });
  return [...begun.values()].flatMap(({ round, day }) => (mode !== 'daily' || day === today ? [round] : [])).reverse();
}

/** The round of What if that was played last, while it is unfinished. A single situation is no round. */
export function openWhatIf(learner: Learner): Round | undefined {
  const last = learner.evidence.findLast((one) => isOfSituation(one) && one.source === 'skill' && one.roundSize !== 1);
  if (!last?.round || !last.roundSize) return undefined;
  const planned = plannedRound(last.round.split('/')[0])?.id;
  const round: Round = { id: last.round, mode: 'what-if', size: last.roundSize, planned };
  return restOf(round, learner).length > 0 ? round : undefined;
}

/** The first time, a plan's round is saved under its own id. Later, that id and a slash begin a new one. */
function whatIfRound({ planned, situation }: WhatIfRequest, learner: Learner, newId: string): Round {
  if (situation) return { id: newId, mode: 'what-if', size: 1, chosen: situation };
  const open = openWhatIf(learner);
  const found = plannedRound(planned);
  if (!found) return open ?? { id: newId, mode: 'what-if', size: FREE_SITUATIONS };
  const round: Round = { id: found.id, mode: 'what-if', size: found.pairs.length, planned };
  if (restOf(round, learner).length > 0) return round;
  return open?.planned === found.id ? open : { ...round, id: `${found.id}/${newId}` };
}

/** The unfinished round of that mode and exam, or else a new one. A daily round has size 0 while there is nothing to recall. */
export function roundFor(request: RoundRequest, learner: Learner, newId: string): Round {
  if (request.mode === 'skill') return { ...request, id: newId, size: 1 };
  if (request.mode === 'what-if') return whatIfRound(request, learner, newId);
  const [last] = roundsOf(request.mode, learner);
  const exam = request.mode === 'placement' ? request.exam : undefined;
  if (last && last.exam === exam && restOf(last, learner).length > 0) return last;
  if (exam) return { ...request, id: newId, size: EXAM_PLACEMENT_REPS };
  if (request.mode === 'placement') return { ...request, id: newId, size: PLACEMENT_REPS };
  const longest = { ...request, id: newId, size: DAILY_REPS };
  return { ...longest, size: restOf(longest, learner).length };
}

/** What these placements found. Of two that asked about a chapter, the newer counts. @param rounds newest first */
export const verdictsIn = (rounds: readonly Round[], learner: Learner): Verdicts =>
  new Map(rounds.toReversed().flatMap((round) => [...verdictsOf(learner.skills, probesOf(round, learner))]));

function verdictsBefore({ id }: Round, learner: Learner): Verdicts {
  const rounds = roundsOf('placement', learner);
  return verdictsIn(rounds.slice(rounds.findIndex((round) => round.id === id) + 1), learner);
}

/** The chapters that a finished placement, with those before it, recommends skipping. */
export function placedBy(round: Round, learner: Learner): string[] {
  const verdicts = new Map([...verdictsBefore(round, learner), ...verdictsIn([round], learner)]);
  const probes = roundsOf('placement', learner).flatMap((one) => probesOf(one, learner));
  for (const chapter of knownBeforeSplit(learner.skills, probes))
    if (!verdicts.has(chapter)) verdicts.set(chapter, true);
  return [...verdicts.keys()].filter((chapter) => verdicts.get(chapter));
}
