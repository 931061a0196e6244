import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Chapter } from '../../contracts/lab/index.ts';
import { emptyChapter, emptyStep, type ChapterProgress } from '../../course/progress/progress.ts';
import { cardsOf, dueDay, stateOf, type Card } from './cards.ts';
import { dayOf, weekOf } from './days.ts';
import { EvidenceLog, type Evidence } from './evidence.ts';
import { chapterFindings, taskEvidence, wasDoneUnaided } from './other-evidence.ts';
import { skillViews } from './overview.ts';
import { repOf, SKILLS, stepOf } from './testing.ts';

const SKILL = 'start-1-1';
const cardAfter = (evidence: readonly Evidence[], skill = SKILL): Card => cardsOf(evidence, SKILLS).get(skill)!;
const solid = [stepOf(SKILL, 0), repOf(SKILL, 1, 'pass'), repOf(SKILL, 5, 'pass')];

function newLog(): () => EvidenceLog {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-evidence-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return () => new EvidenceLog(path.join(folder, 'skills.json'), (notice) => expect.fail(notice.title), 0);
}

test('help fades with each pass, and comes back after a miss', () => {
  const evidence = [stepOf(SKILL, 0)];
  const shown = (['pass', 'pass', 'pass', 'miss', 'helped', 'miss'] as const).map((result, day) => {
    evidence.push(repOf(SKILL, day, result, { support: cardAfter(evidence).support }));
    return cardAfter(evidence).support;
  });
  expect(shown).toEqual(['blanks', 'goal', 'goal', 'blanks', 'blanks', 'command']);
});

test('a skill goes from new to learning, solid and fading', () => {
  const states = [stateOf(undefined, 0), stateOf(cardAfter(solid.slice(0, 1)), 0), stateOf(cardAfter(solid), 6)];
  expect([...states, stateOf(cardAfter(solid), 120)]).toEqual(['new', 'learning', 'solid', 'fading']);
  expect(stateOf(cardAfter([...solid, repOf(SKILL, 9, 'miss')]), 9)).toBe('learning');
});

test('a skill is solid only after a recall on a later day than it was learned, shown or missed', () => {
  const taskOn = (day: number): Evidence => ({ ...stepOf(SKILL, day), source: 'task', result: 'pass' });
  const stateAfter = (...evidence: Evidence[]) => stateOf(cardAfter(evidence), evidence.at(-1)!.day);
  expect(stateAfter(taskOn(0), taskOn(0))).toBe('learning');
  expect(stateAfter(stepOf(SKILL, 0), taskOn(0))).toBe('learning');
  expect(stateAfter(stepOf(SKILL, 0), taskOn(1))).toBe('solid');
  expect(stateAfter(...solid, repOf(SKILL, 9, 'miss'), taskOn(9))).toBe('learning');
  expect(stateAfter(...solid, repOf(SKILL, 9, 'helped'), taskOn(9))).toBe('learning');
  expect(stateAfter(...solid, repOf(SKILL, 9, 'miss'), taskOn(9), taskOn(10))).toBe('solid');
  expect(stateAfter(...solid, stepOf(SKILL, 6), taskOn(6))).toBe('solid');
  const afterCredit = cardAfter([repOf(SKILL, 0, 'pass'), { ...taskOn(5), skill: 'start-1-0' }], 'start-1-0');
  expect(stateOf(afterCredit, 5), 'credit from another skill is no first meeting').toBe('learning');
});

test('a skill is not called learning before it was practiced', () => {
  const standingAfter = (...evidence: Evidence[]): string => {
    const { state, basis } = skillViews({ skills: SKILLS, evidence, today: 0 }).find(({ id }) => id === 'start-1-0')!;
    return [state, basis].join(' ').trim();
  };
  const step = stepOf('start-1-0', 0);
  const assumed: Evidence = { ...step, source: 'assumed', result: 'met' };
  const missed = repOf('start-1-0', 0, 'miss', { source: 'placement' });
  expect(standingAfter()).toBe('new');
  expect(standingAfter(assumed)).toBe('assumed skipped');
  expect(standingAfter(repOf(SKILL, 0, 'pass'))).toBe('assumed implied');
  expect(standingAfter(missed)).toBe('new missed-in-placement');
  expect(standingAfter(missed, assumed)).toBe('new missed-in-placement');
  expect(standingAfter({ ...missed, source: 'exam' })).toBe('new missed-in-exam');
  expect(standingAfter(assumed, { ...step, result: 'met' })).toBe('learning');
  expect(standingAfter(assumed, repOf('start-1-0', 0, 'miss'))).toBe('learning');
});

test('only an unaided pass credits what the skill builds on, and credit does not excuse a miss', () => {
  const base = 'start-1-0';
  const dueAfter = (...more: Evidence[]): number => dueDay(cardAfter([stepOf(base, 0), ...more], base), 3);
  expect(dueAfter(repOf(SKILL, 3, 'pass'))).toBeGreaterThan(3);
  expect(dueAfter(repOf(SKILL, 3, 'pass', { support: 'blanks' }))).toBe(1);
  expect(dueAfter(repOf(SKILL, 3, 'helped'))).toBe(1);
  expect(dueAfter(repOf(base, 2, 'miss'), repOf(SKILL, 3, 'pass'))).toBe(3);
});

test('a clock that is set back keeps the order of results and what was learned, and puts nothing off', () => {
  const open = newLog();
  const log = open();
  log.append(solid.map((one) => ({ ...one, at: one.at + 1_000, day: one.day + 1_000 })));
  const { stability } = cardAfter(log.all).memory;
  expect(dueDay(cardAfter(log.all), 100)).toBe(100);
  log.append([repOf(SKILL, 100, 'pass')]);
  const card = cardAfter(open().all);
  expect(card).toMatchObject({ day: 100, support: 'goal' });
  expect(card.memory.stability).toBeGreaterThanOrEqual(stability);
  expect(dueDay(card, 100)).toBeGreaterThan(107);
});

test('flying west does not make yesterday’s skills due', () => {
  expect(dueDay(cardAfter(solid), 4)).toBe(dueDay(cardAfter(solid), 5));
});

test('a day is a date on the wall, also when daylight saving makes it shorter or longer', () => {
  const berlin = (time: string): number => dayOf(Date.parse(time), 'Europe/Berlin');
  expect(berlin('2027-03-28T23:59+02:00')).toBe(berlin('2027-03-28T00:00+01:00'));
  expect(berlin('2027-03-29T00:00+02:00')).toBe(berlin('2027-03-28T00:00+01:00') + 1);
  expect(berlin('2027-10-31T23:59+01:00')).toBe(berlin('2027-10-31T00:00+02:00'));
  const at = Date.parse('2027-01-04T10:30Z');
  expect(dayOf(at, 'Pacific/Kiritimati') - dayOf(at, 'Pacific/Pago_Pago')).toBe(2);
  expect(dayOf(at)).toBe(dayOf(at, Intl.DateTimeFormat().resolvedOptions().timeZone));
  const monday = dayOf(at, 'UTC');
  expect(weekOf(monday + 6)).toEqual([0, 1, 2, 3, 4, 5, 6].map((index) => monday + index));
});

test('two computers end with the same evidence, whichever imports first and however often', () => {
  const [here, there] = [newLog()(), newLog()()];
  here.append([stepOf(SKILL, 1), repOf(SKILL, 4, 'pass')]);
  there.append([stepOf(SKILL, 2), repOf(SKILL, 3, 'miss')]);
  const exported = here.all;
  here.merge(there.all);
  there.merge([...exported, ...exported]);
  expect(here.all.map(({ day }) => day)).toEqual([1, 3, 4]);
  expect(there.all).toEqual(here.all);
});

test('steps, quiz answers, tasks and exams are evidence', () => {
  const quiz = [{ question: 'Which?', skill: SKILL, answer: 'this', distractors: ['that'], hints: [] }];
  const chapter = { id: 'start-1', drills: [], quiz } as Pick<Chapter, 'id' | 'quiz' | 'drills'>;
  const resultsOf = (known: Partial<ChapterProgress>): string[] => {
    const get = (key: string): ChapterProgress => ({ ...emptyChapter(), ...(key === 'start-1 on kind' && known) });
    return chapterFindings(chapter, { get }, SKILLS).map(({ source, result }) => `${source} ${result}`);
  };
  const done = { ...emptyStep(), state: 'done' as const };
  expect(resultsOf({ steps: { [SKILL]: { ...done, state: 'skipped' } }, quiz: { 0: 'this' } })).toEqual([]);
  expect(resultsOf({ steps: { [SKILL]: done }, quiz: { 0: 'this' } })).toEqual(['step helped', 'quiz pass']);
  expect(resultsOf({ steps: { [SKILL]: { ...done, solutionShown: true } }, quiz: { 0: 'that' } })).toEqual([
    'step met',
    'quiz miss',
  ]);
  expect(resultsOf({ steps: { 'start-1-2': done }, quiz: { 0: 'that' } }), 'another skill').toEqual(['step helped']);
  const skills = SKILLS.map((skill) => ({ ...skill, tasks: skill.id === SKILL ? ['task'] : [] }));
  const attempt = { task: 'task', seed: 1, at: 0, score: 1, help: 'none', source: 'exam' } as const;
  const evidence = taskEvidence(
    [attempt, { ...attempt, source: 'practice', help: 'hint' }, { ...attempt, score: 0.5 }],
    skills,
  );
  expect(evidence.map(({ source, result }) => `${source} ${result}`)).toEqual([
    'exam pass',
    'task helped',
    'exam miss',
  ]);
  expect(cardAfter(evidence.slice(2)).isMissedElsewhere).toBe(true);
  expect(cardAfter(evidence.slice(0, 1))).toMatchObject({ support: 'goal', isRecalled: false });
});

test.each([
  [{}, true],
  [{ solutionShown: true, wasUnaided: true }, true],
  [{ solutionShown: true }, false],
  [{ hints: 1 }, false],
  [{ state: 'skipped' as const }, false],
])('a step with %o was done unaided: %s', (change, isUnaided) => {
  const get = (): ChapterProgress => ({
    ...emptyChapter(),
    steps: { 'start-0-0': { ...emptyStep(), state: 'done', ...change } },
  });
  expect(wasDoneUnaided(SKILLS[0]!, { drills: [] }, { get })).toBe(isUnaided);
});

test('on the day of its chapter, a recall is due later than a miss', () => {
  const dueAfter = (result: Evidence['result']): number =>
    dueDay(cardAfter([stepOf(SKILL, 0), repOf(SKILL, 0, result)]), 0);
  expect([dueAfter('miss'), dueAfter('pass')]).toEqual([1, 2]);
});
