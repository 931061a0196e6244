// Scripted learners, who forget at their own pace and not as FSRS expects.
import { describe, expect, test } from 'vitest';
import { SeededRandom } from '../../base/clock/index.ts';
import type { RoundRequest } from '../../contracts/practice/index.ts';
import { cardsOf } from './cards.ts';
import type { CourseSkill } from './course-skills.ts';
import { DAILY_REPS } from './daily.ts';
import type { Evidence } from './evidence.ts';
import { judgedEvidence } from './judged-evidence.ts';
import { todayOverview } from './overview.ts';
import { nextProbe, PLACEMENT_REPS, verdictsOf } from './placement.ts';
import type { Learner } from './learner.ts';
import { placedBy, restOf, roundFor, type Round } from './rounds.ts';
import { repOf, SKILLS, stepOf, TRACK_LENGTHS } from './testing.ts';

const CHAPTERS = [...new Set(SKILLS.map(({ chapter }) => chapter))];

class Script {
  readonly evidence: Evidence[] = [];
  today = 20_000;

  get learner(): Learner {
    return { skills: SKILLS, evidence: judgedEvidence(this.evidence, []), today: this.today };
  }

  read(chapter: string | undefined): void {
    for (const { id } of SKILLS.filter((skill) => skill.chapter === chapter))
      this.evidence.push(stepOf(id, this.today));
  }

  play(
    request: Exclude<RoundRequest, { mode: 'what-if' }>,
    passes: (skill: CourseSkill) => boolean,
    seconds = 60,
  ): { round: Round; played: Evidence[] } {
    const round = roundFor(request, this.learner, `round-${this.evidence.length}`);
    const played: Evidence[] = [];
    for (let [skill] = restOf(round, this.learner); skill; [skill] = restOf(round, this.learner)) {
      const earned = round.mode === 'daily' ? cardsOf(this.evidence, SKILLS).get(skill.id)?.support : 'goal';
      const details = { source: request.mode, round: round.id, roundSize: round.size, support: earned, seconds };
      played.push(repOf(skill.id, this.today, passes(skill as CourseSkill) ? 'pass' : 'miss', details));
      this.evidence.push(played.at(-1)!);
    }
    return { round, played };
  }
}

const chapterOf = ({ skill }: Evidence): string => SKILLS.find(({ id }) => id === skill)!.chapter;

/** Ninety days with a chapter every other day. Each pass makes a skill last three times as long. */
function ninetyDays(seed: number, firstHalfLife: number, attendance: number): { script: Script; rounds: Evidence[][] } {
  const random = new SeededRandom(seed);
  const script = new Script();
  const rounds: Evidence[][] = [];
  const passes = ({ id }: CourseSkill): boolean => {
    const own = script.evidence.filter(({ skill }) => skill === id);
    const halfLife = firstHalfLife * 3 ** own.filter(({ result }) => result === 'pass').length;
    return random.next() < 0.5 ** ((script.today - own.at(-1)!.day + 1) / halfLife);
  };
  for (const chapter of CHAPTERS.slice(0, 2)) script.read(chapter);
  for (let day = 0; day < 90; day++, script.today++) {
    if (day % 2 === 1) script.read(CHAPTERS[2 + (day - 1) / 2]);
    if (random.next() < attendance) rounds.push(script.play({ mode: 'daily' }, passes).played);
  }
  return { script, rounds };
}

describe.each([
  { name: 'who remembers well', seed: 1, halfLife: 60, attendance: 1, longestWait: 25 },
  { name: 'who comes every other day', seed: 2, halfLife: 15, attendance: 0.5, longestWait: 40 },
  { name: 'who misses nearly everything', seed: 3, halfLife: 0.3, attendance: 1, longestWait: 40 },
])('a learner $name', ({ seed, halfLife, attendance, longestWait }) => {
  const { script, rounds } = ninetyDays(seed, halfLife, attendance);

  test('has rounds of six, with neighbors from different chapters', () => {
    expect(new Set(rounds.map((round) => round.length))).toEqual(new Set([DAILY_REPS]));
    const pairs = rounds.flatMap((round) => round.slice(1).map((one, index) => [round[index]!, one].map(chapterOf)));
    expect(pairs.filter(([a, b]) => a === b)).toEqual([]);
  });

  test('meets a first or second miss again in the next round', () => {
    const skillsOf = (round: Evidence[] | undefined, result?: string): string[] =>
      (round ?? []).filter((one) => !result || one.result === result).map(({ skill }) => skill);
    const missesInRow = (skill: string, upTo: number): number => {
      const results = rounds.slice(0, upTo + 1).flatMap((round) => round.filter((one) => one.skill === skill));
      return results.length - 1 - results.findLastIndex(({ result }) => result !== 'miss');
    };
    const returning = rounds
      .slice(0, -1)
      .map((round, index) => skillsOf(round, 'miss').filter((skill) => missesInRow(skill, index) <= 2));
    expect(returning.flat().length).toBeGreaterThan(0);
    for (const [index, missed] of returning.entries())
      expect(skillsOf(rounds[index + 1])).toEqual(expect.arrayContaining(missed));
  });

  test('is asked for every skill within a bounded number of rounds', () => {
    const waits = script.evidence
      .filter(({ source }) => source === 'step')
      .map(({ skill, day }) => {
        const later = rounds.filter((round) => round[0]!.day >= day);
        const asked = later.findIndex((round) => round.some((one) => one.skill === skill));
        return asked < 0 ? later.length : asked;
      });
    expect(Math.max(...waits)).toBeLessThanOrEqual(longestWait);
  });
});

test('a skill that is only ever credited by others still gets its own rep', () => {
  const script = new Script();
  for (const chapter of CHAPTERS.slice(0, 8)) script.read(chapter);
  const days: number[] = [];
  for (let day = 0; day < 150; day++, script.today++)
    if (script.play({ mode: 'daily' }, () => true).played.some(({ skill }) => skill === 'start-0-0')) days.push(day);
  const gaps = [...days.slice(1), 150].map((day, index) => day - days[index]!);
  expect(Math.max(...gaps)).toBeLessThanOrEqual(62);
});

test('a first round draws on six chapters, however long each rep takes', () => {
  const script = new Script();
  for (const chapter of CHAPTERS.slice(0, 10)) script.read(chapter);
  const { played } = script.play({ mode: 'daily' }, () => true, 900);
  expect(new Set(played.map(chapterOf)).size).toBe(DAILY_REPS);
});

test('after a month away there is one ordinary round, and then the day is done', () => {
  const script = new Script();
  for (const chapter of CHAPTERS) script.read(chapter);
  script.play({ mode: 'daily' }, () => true);
  script.today += 30;
  expect(todayOverview(script.learner)).toMatchObject({
    daily: { done: 0, left: DAILY_REPS },
    hasFinishedRound: false,
  });
  expect(script.play({ mode: 'daily' }, () => true).played).toHaveLength(DAILY_REPS);
  expect(todayOverview(script.learner).hasFinishedRound).toBe(true);
});

test('finishing yesterday’s round does not finish today', () => {
  const script = new Script();
  for (const chapter of CHAPTERS) script.read(chapter);
  const last = script.play({ mode: 'daily' }, () => true).played.at(-1)!;
  script.evidence.splice(-1, 1, { ...last, day: ++script.today });
  expect(todayOverview(script.learner)).toMatchObject({ daily: { left: DAILY_REPS }, hasFinishedRound: false });
});

describe('placement', () => {
  type Levels = Partial<Record<keyof typeof TRACK_LENGTHS, number>>;
  const chaptersUpTo = (levels: Levels): string[] =>
    CHAPTERS.filter((chapter) => Number(chapter.split('-')[1]) < (levels[chapter.split('-')[0] as keyof Levels] ?? 0));

  function place(known: readonly string[], rounds: number): { asked: string[]; placed: string[] } {
    const script = new Script();
    const all = Array.from({ length: rounds }, () =>
      script.play({ mode: 'placement' }, ({ chapter }) => known.includes(chapter)),
    );
    return { asked: script.evidence.map(chapterOf), placed: placedBy(all.at(-1)!.round, script.learner) };
  }

  test.each<[string, Levels, number, number]>([
    ['a newcomer', {}, 1, 2],
    ['someone who knows one chapter', { start: 1 }, 1, 3],
    ['someone who knows the start', { start: 3 }, 1, 7],
    ['a developer', { start: 3, applications: 7 }, 1, PLACEMENT_REPS],
    ['an expert', TRACK_LENGTHS, 4, CHAPTERS.length],
  ])('finds the level of %s', (_, levels, rounds, reps) => {
    const { asked, placed } = place(chaptersUpTo(levels), rounds);
    expect(placed).toEqual(chaptersUpTo(levels));
    expect(asked).toHaveLength(reps);
  });

  test('skips exactly what it asked about and was known, for learners whose knowledge has holes', () => {
    const random = new SeededRandom(7);
    for (let learner = 0; learner < 100; learner++) {
      const known = CHAPTERS.filter(() => random.next() < 0.7);
      const { asked, placed } = place(known, 1 + (learner % 3));
      expect(placed).toEqual(asked.filter((chapter) => known.includes(chapter)));
    }
  });

  test('goes on past a single hole', () => {
    const known = CHAPTERS.slice(0, PLACEMENT_REPS).filter((_, index) => index % 3 !== 1);
    expect(place(known, 1).placed).toEqual(known);
  });

  test('does not skip a chapter for one lucky prediction', () => {
    const [first, second] = SKILLS.map((skill): CourseSkill => ({
      ...skill,
      sort: 'predict',
      main: skill === SKILLS[0],
    }));
    const probes = [{ skill: first!, isPassed: true }];
    expect(verdictsOf([first!, second!], probes).size).toBe(0);
    expect(nextProbe([first!, second!], probes, new Map())).toBe(second);
  });

  test('asks nothing about administration or security of someone who does not know the architecture', () => {
    const known = chaptersUpTo({ start: 3, applications: 5 });
    const { played } = new Script().play({ mode: 'placement' }, ({ chapter }) => known.includes(chapter));
    expect(new Set(played.map(({ skill }) => skill.split('-')[0]))).toEqual(
      new Set(['start', 'architecture', 'applications']),
    );
  });

  test('is the practice of its own day only', () => {
    const script = new Script();
    const { played } = script.play({ mode: 'placement' }, () => false);
    expect(todayOverview(script.learner).placedTodayAt).toBe(played.at(-1)!.at);
    script.today++;
    expect(todayOverview(script.learner).placedTodayAt).toBeUndefined();
  });

  test('reports a rep that was missed in a known chapter, until it is passed', () => {
    const script = new Script();
    const { played } = script.play({ mode: 'placement' }, () => true);
    const first = () => todayOverview(script.learner).sincePlacement?.[0];
    expect(first()).toEqual({ chapter: 'start-0', at: played[0]!.at });
    script.evidence.push(repOf('start-0-2', ++script.today, 'miss'));
    expect(first()?.missedSkill).toBe('start-0-2');
    script.evidence.push(repOf('start-0-2', ++script.today, 'pass'));
    expect(first()?.missedSkill).toBeUndefined();
  });

  test('brings nothing into the rounds of a newcomer who passed nothing', () => {
    const script = new Script();
    script.play({ mode: 'placement' }, () => false);
    expect(todayOverview(script.learner)).toMatchObject({
      daily: { left: 0 },
      placement: 'finished',
      knownChapters: [],
    });
  });
});
