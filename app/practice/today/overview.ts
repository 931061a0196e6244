import type { SkillView, TodayOverview } from '../../contracts/practice/index.ts';
import { PLANNED_ROUNDS } from '../../shared/goals/what-if-rounds.ts';
import { cardsOf, dueDay, isProbeMiss, isUncounted, stateOf } from './cards.ts';
import { metChapters } from './daily.ts';
import { weekOf } from './days.ts';
import type { Evidence } from './evidence.ts';
import type { Learner } from './learner.ts';
import {
  openWhatIf,
  placedBy,
  restOf,
  resultsOf,
  roundFor,
  roundsOf,
  USUAL_SECONDS,
  verdictsIn,
  type Round,
} from './rounds.ts';

/** @param own all evidence about a skill that was never practiced */
function unpracticed(own: readonly Evidence[], hasCard: boolean): Pick<SkillView, 'state' | 'basis'> {
  const miss = own.findLast(isProbeMiss);
  if (miss) return { state: 'new', basis: miss.source === 'exam' ? 'missed-in-exam' : 'missed-in-placement' };
  if (!hasCard) return { state: 'new' };
  return { state: 'assumed', basis: own.length > 0 ? 'skipped' : 'implied' };
}

export function skillViews({ skills, evidence, today }: Learner): SkillView[] {
  const cards = cardsOf(evidence, skills);
  const met = metChapters(skills, cards);
  const bySkill = new Map(skills.map(({ id }) => [id, [] as Evidence[]]));
  for (const one of evidence) if (!isUncounted(one)) bySkill.get(one.skill)?.push(one);
  return skills.map(({ id, name, chapter, main, section, steps, needs, exams, rep, tasks }) => {
    const card = cards.get(id);
    const dueInDays = card && met.has(chapter) ? Math.max(0, dueDay(card, today) - today) : undefined;
    const own = bySkill.get(id)!;
    const isPracticed = own.some((one) => one.source !== 'assumed' && !isProbeMiss(one));
    const standing = isPracticed ? { state: stateOf(card, today) } : unpracticed(own, card !== undefined);
    return { id, name, chapter, main, section, steps, needs, exams, rep, tasks, dueInDays, ...standing };
  });
}

function sincePlacement(
  chapters: readonly string[],
  { skills, evidence }: Learner,
): NonNullable<TodayOverview['sincePlacement']> {
  return chapters.map((chapter) => {
    const taught = skills.filter((skill) => skill.chapter === chapter);
    const reps = evidence.filter(({ round, skill }) => round !== undefined && taught.some(({ id }) => id === skill));
    const probe = reps.findLastIndex(({ source, result }) => source === 'placement' && result === 'pass');
    const later = reps.slice(probe + 1).filter((one) => !isUncounted(one));
    const missed = taught.find(({ id }) => later.findLast(({ skill }) => skill === id)?.result === 'miss');
    return { chapter, at: reps[probe]?.at ?? 0, missedSkill: missed?.name };
  });
}

export function todayOverview(learner: Learner): TodayOverview {
  const { evidence, today } = learner;
  const isFinished = (round: Round): boolean => restOf(round, learner).length === 0;
  const practiced = evidence.filter(({ source }) => source !== 'assumed');
  const daily = roundFor({ mode: 'daily' }, learner, '');
  const rest = restOf(daily, learner);
  const cards = cardsOf(evidence, learner.skills);
  const seconds = rest.reduce((total, { sort }) => total + USUAL_SECONDS[sort], 0);
  const placements = roundsOf('placement', learner);
  const placed = placements.find(isFinished);
  const lastProbe = placed && resultsOf(placed, evidence).at(-1);
  const knownChapters = placed ? placedBy(placed, learner) : [];
  const lastPlacement = placements[0] === placed ? 'finished' : 'begun';
  const whatIf = openWhatIf(learner);
  return {
    skills: skillViews(learner),
    week: weekOf(today).map((day) => ({
      isPracticed: practiced.some((one) => one.day === day),
      isToday: day === today,
    })),
    daily: { done: resultsOf(daily, evidence).length, left: rest.length, minutes: Math.ceil(seconds / 60) },
    isRoundTooSoon: rest.every(({ id }) => cards.get(id)?.ownDay === today),
    hasFinishedRound: roundsOf('daily', learner).some(isFinished),
    placement: placements.length === 0 ? 'untried' : lastPlacement,
    placedTodayAt: lastProbe?.day === today ? lastProbe.at : undefined,
    knownChapters,
    sincePlacement: sincePlacement(knownChapters, learner),
    askedChapters: [...verdictsIn(placements, learner).keys()],
    predicted: Object.fromEntries(PLANNED_ROUNDS.map((round) => [round.id, resultsOf(round, evidence).length])),
    openWhatIf: whatIf && { planned: whatIf.planned, left: restOf(whatIf, learner).length },
    hasTwins: rest.some(({ sort }) => sort === 'what-if'),
  };
}
