import { expect, test } from 'vitest';
import { check } from '../../contracts/lab/chapter.ts';
import { conditionsCanHold, nothingPromisesTime } from './feedback-proofs.ts';

function chapterWith(fields: object) {
  const steps = [{ id: 'do', checks: [check.parse({ id: 'one', cel: 'false', ...fields })], constraints: [] }];
  return { chapter: { steps, drills: [] } } as never;
}

test.each([
  ['has(pods[0].spec)', 1],
  ["pods.exists(p, has(p.spec) && p.metadata.name == '${APP}')", 0],
])('the condition %s has %i problems', (cel, count) => {
  expect([...conditionsCanHold(chapterWith({ hints_when: [{ cel, say: 'So.' }] }))]).toHaveLength(count);
});

test.each([
  [{ seen: 'It has not started yet.' }, 1],
  [{ failure_message: 'It is not there yet.' }, 1],
  [{ hints_when: [{ cel: 'true', say: 'It has not started yet.' }] }, 0],
])('the words %j have %i problems', (fields, count) => {
  expect([...nothingPromisesTime(chapterWith(fields))]).toHaveLength(count);
});
