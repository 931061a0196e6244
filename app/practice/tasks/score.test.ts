import { expect, test } from 'vitest';
import { taskPartSchema } from '../../contracts/lab/task.ts';
import { runCheck } from '../../grading/checks/index.ts';
import { scoreTask } from './score.ts';

const task = taskPartSchema.parse({
  id: 'demo',
  checks: [
    { id: 'small', name: 'Small', cel: 'true' },
    { id: 'large', name: 'Large', cel: 'true', points: 3 },
  ],
  constraints: [{ id: 'rule', name: 'Rule', cel: 'true', failure_message: 'Keep it.' }],
});
const passed = { passed: true, expected: '', observed: '' };
const failed = { ...passed, passed: false };

test.each([
  ['holds', passed, 3, 'passing'],
  ['is broken', failed, 0, 'failing'],
  ['throws because its object is gone', { ...failed, error: 'no such key' }, 0, 'failing'],
  ['cannot be read because the API server is down', { ...failed, error: 'refused', isUnreachable: true }, 3, 'unknown'],
])('points go by check id when the constraint %s', (_, rule, points, state) => {
  const result = scoreTask(task, new Map(Object.entries({ rule, large: passed, small: failed })));
  expect(result).toMatchObject({ points, maxPoints: 4, score: points / 4 });
  expect(result.checks.map((check) => check.state)).toEqual(['failing', 'passing', state]);
});

test.each([
  [1, 3],
  [9, 0],
])('a broken constraint with a deduction of %i leaves %i points', (deduction, points) => {
  const constraints = [{ ...task.constraints[0]!, deduction }];
  const results = new Map(Object.entries({ rule: failed, large: passed, small: passed }));
  expect(scoreTask({ ...task, constraints }, results).points).toBe(points);
});

test("a learner sees the check's message, and not the error of its expression", async () => {
  const grade = await runCheck({ cel: 'captured.missing == 1' }, {} as never);
  expect(grade.error).toContain('No such key');
  const { checks } = scoreTask(task, new Map(Object.entries({ rule: grade, large: grade, small: grade })));
  expect(checks[2]?.finding).toBe('Keep it.');
  expect(JSON.stringify(checks)).not.toContain('No such key');
});

test('tells where a request ended only once the work was handed in', () => {
  const rule = { ...task.constraints[0]!, http: { url: 'http://web' }, failure_message: 'Mind the port.' };
  const grade = { passed: false, expected: '', observed: 'no answer', seen: { ending: 'It was dropped.' } };
  const viewOf = (isOver: boolean) =>
    scoreTask({ ...task, constraints: [rule] }, new Map([[rule.id, grade]]), { isOver }).checks.at(-1);
  expect(viewOf(true)).toMatchObject({ finding: 'It was dropped.', tip: 'Mind the port.' });
  expect(viewOf(false)).not.toHaveProperty('finding');
});
