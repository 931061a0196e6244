// Which skills a day's round asks for.
import { dueDay, type Card, type Cards } from './cards.ts';
import type { CourseSkill } from './course-skills.ts';

export const DAILY_REPS = 6;
/** With no more of one chapter, neighbors can always be from different ones. */
const MOST_OF_A_CHAPTER = DAILY_REPS / 2;
/** A skill that was missed more often in a row waits for its turn, or it would keep the others out for ever. */
const MISSES_WITH_PRIORITY = 2;

interface Situation {
  readonly skills: readonly CourseSkill[];
  readonly cards: Cards;
  readonly today: number;
}

const returnsFirst = ({ misses }: Card): boolean => misses > 0 && misses <= MISSES_WITH_PRIORITY;

/** Credit from a later skill does not show that the learner has ever seen a chapter. */
export function metChapters(skills: readonly CourseSkill[], cards: Cards): Set<string> {
  return new Set(skills.filter(({ id }) => cards.has(id) && !cards.get(id)?.isImplied).map(({ chapter }) => chapter));
}

function rank(card: Card): number {
  if (returnsFirst(card)) return 0;
  return card.isMissedElsewhere ? 1 : 2;
}

/** Misses, then by the day on which they came due. A skill that waits only moves forward, so none starves. */
function queueOf({ skills, cards, today }: Situation): CourseSkill[] {
  const met = metChapters(skills, cards);
  return skills
    .flatMap((skill, index) => {
      // Of skills that are equally due, every chapter's first comes before any chapter's second.
      const turn = countIn(skills.slice(0, index), skill.chapter);
      const card = cards.get(skill.id);
      return card && met.has(skill.chapter) && card.repDay !== today
        ? [{ skill, card, turn, due: dueDay(card, today) }]
        : [];
    })
    .sort((a, b) => rank(a.card) - rank(b.card) || a.due - b.due || a.card.ownDay - b.card.ownDay || a.turn - b.turn)
    .map(({ skill }) => skill);
}

/**
 * The rest of a round, in order. Skills that are not due yet fill it, and those that do not fit simply wait.
 * @param done the skills that the round has had
 */
export function planDaily(situation: Situation, done: readonly CourseSkill[] = [], size = DAILY_REPS): CourseSkill[] {
  const queue = queueOf(situation).filter((skill) => !done.includes(skill));
  const room = Math.max(0, size - done.length);
  const mixed: CourseSkill[] = [];
  for (const skill of queue) {
    const hasPlace = countIn([...done, ...mixed], skill.chapter) < MOST_OF_A_CHAPTER;
    if (mixed.length < room && (hasPlace || returnsFirst(situation.cards.get(skill.id)!))) mixed.push(skill);
  }
  const rest = queue.filter((skill) => !mixed.includes(skill));
  return interleave([...mixed, ...rest].slice(0, room), done.at(-1)?.chapter);
}

const countIn = (skills: readonly CourseSkill[], chapter: string): number =>
  skills.filter((skill) => skill.chapter === chapter).length;

/** Keeps the order as far as neighbors from different chapters allow. */
function interleave(skills: readonly CourseSkill[], lastChapter: string | undefined): CourseSkill[] {
  if (skills.length === 0) return [];
  const others = skills.filter(({ chapter }) => chapter !== lastChapter);
  const crowded = others.find(({ chapter }) => countIn(skills, chapter) > skills.length / 2);
  const first = crowded ?? others[0] ?? skills[0]!;
  const rest = skills.filter((skill) => skill !== first);
  return [first, ...interleave(rest, first.chapter)];
}
