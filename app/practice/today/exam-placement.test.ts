// With the reps and tasks that ship.
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { EXAM_IDS, EXAMS, type ExamId } from '../../contracts/practice/index.ts';
import { chapterIdsOf } from '../../shared/goals/goal.ts';
import { BASICS, GOALS } from '../../shared/goals/goals.ts';
import { RepLibrary } from '../reps/rep-library.ts';
import { TaskLibrary } from '../tasks/library.ts';
import type { CourseSkill } from './course-skills.ts';
import type { Evidence } from './evidence.ts';
import { placedBy, restOf, roundFor } from './rounds.ts';
import { repOf, stepOf } from './testing.ts';

const LABS = path.join(import.meta.dirname, '../../../labs');
const reps = new RepLibrary(LABS);
const { summaries } = new TaskLibrary(LABS);
const skills = reps.skills.map((skill): CourseSkill => {
  const { sort, competencies } = reps.summaries.find(({ id }) => id === skill.rep)!;
  const tasks = summaries.filter((task) => task.skills?.includes(skill.id)).map(({ id }) => id);
  return { ...skill, sort, competencies, tasks, track: '', buildsOn: skill.needs };
});

function place(exam: ExamId, passes: (skill: CourseSkill) => boolean, evidence: Evidence[] = []) {
  const learner = { skills, evidence, today: 1 };
  const round = roundFor({ mode: 'placement', exam }, learner, `round-${evidence.length}`);
  const details = { source: 'placement' as const, round: round.id, roundSize: round.size, exam };
  const asked: CourseSkill[] = [];
  for (let [skill] = restOf(round, learner); skill; [skill] = restOf(round, learner)) {
    asked.push(skill as CourseSkill);
    evidence.push(repOf(skill.id, 1, passes(skill as CourseSkill) ? 'pass' : 'miss', details));
  }
  return { asked, evidence, known: placedBy(round, learner) };
}

describe.each(EXAM_IDS)('the placement for the %s', (exam) => {
  function countsByDomain(asked: readonly CourseSkill[]): number[] {
    const tested = asked
      .filter(({ main, chapter }) => main && !BASICS.includes(chapter))
      .map(({ competencies }) => competencies.find((id) => id.startsWith(`${exam}/`)));
    return EXAMS[exam].domains.map(
      ({ competencies }) => tested.filter((one) => competencies.some(({ id }) => id === one)).length,
    );
  }

  test('gives each domain its share, as far as it has chapters', () => {
    const counts = countsByDomain(place(exam, () => true).asked);
    const most = countsByDomain(skills.filter(({ chapter }) => chapterIdsOf(GOALS[exam]).includes(chapter)));
    const total = counts.reduce((sum, count) => sum + count);
    for (const [index, { id, weight }] of EXAMS[exam].domains.entries()) {
      const share = Math.min(Math.floor((total * weight) / 100), most[index]!);
      expect(counts[index], id).toBeGreaterThanOrEqual(Math.max(1, share));
    }
  });

  test('lets a newcomer go after one miss in each domain', () => {
    expect(new Set(countsByDomain(place(exam, () => false).asked))).toEqual(new Set([1]));
  });

  test('skips nothing for side skills or lucky answers', () => {
    expect(place(exam, ({ main }) => !main).known).toEqual([]);
    const isLucky = ({ main = false, sort }: CourseSkill): boolean => main && (sort === 'predict' || sort === 'read');
    expect(place(exam, isLucky, place(exam, isLucky).evidence).known).toEqual([]);
  });

  test('reaches all chapters of the plan in further rounds, and no others', () => {
    const { evidence } = place(exam, () => true);
    // The CKA's plan needs four rounds.
    place(exam, () => true, evidence);
    place(exam, () => true, evidence);
    expect(place(exam, () => true, evidence).known.toSorted()).toEqual(chapterIdsOf(GOALS[exam]).toSorted());
  });
});

test('the placement for the CKA asks about administration', () => {
  const topics = ['rbac', 'lifecycle', 'troubleshoot-nodes', 'persistent-volumes', 'scheduling'].map(
    (id) => `cka/${id}`,
  );
  expect(place('cka', () => true).asked.flatMap(({ competencies }) => competencies)).toEqual(
    expect.arrayContaining(topics),
  );
});

test('one repaired kubelet does not skip the chapter on repairs', () => {
  expect(place('cka', () => true).known).toContain('broken-node');
  expect(place('cka', ({ id }) => id !== 'repair-static-pod').known).not.toContain('broken-node');
});

test('a placement that ended when the kubelet was enough keeps its recommendation', () => {
  const round = { id: 'old', mode: 'placement', size: 18, exam: 'cka' } as const;
  const passed = repOf('repair-kubelet', 1, 'pass', { source: 'placement', round: 'old', roundSize: 18, exam: 'cka' });
  const assumed: Evidence = { ...stepOf('repair-static-pod', 1), source: 'assumed', result: 'met' };
  const learner = { skills, evidence: [passed, assumed], today: 2 };
  expect([placedBy(round, learner), restOf(round, learner)]).toEqual([['broken-node'], []]);
});

test('an interrupted placement goes on only for the same exam', () => {
  const learner = { skills, evidence: place('cka', () => true).evidence.slice(0, 5), today: 2 };
  expect(EXAM_IDS.map((exam) => roundFor({ mode: 'placement', exam }, learner, 'new').id)).toEqual([
    'round-0',
    'new',
    'new',
  ]);
});
