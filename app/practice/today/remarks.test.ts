import { expect, test } from 'vitest';
import type { CheckView } from '../../contracts/lab/index.ts';
import { namesTheAnswer, remarksOn } from './remarks.ts';

const CHECKS = [
  { id: 'file', role: 'goal', name: 'The file is right' },
  { id: 'runs', role: 'goal', name: 'It runs' },
  { id: 'absent', role: 'goal', name: 'Nothing is created', message: 'Something was created.' },
  { id: 'kept', role: 'constraint', name: 'The Pods remain' },
] as const;
const failing = (...ids: string[]): CheckView[] =>
  CHECKS.map((check) => ({ ...check, state: ids.includes(check.id) ? 'failing' : 'passing' }));

test.each([
  ['nothing was done', ['file', 'runs'], []],
  ['one goal of two is reached', ['runs'], ['Not true yet: It runs.']],
  ['the work broke a goal that held', ['absent'], ['Something was created.']],
  ['only a constraint was touched', ['file', 'runs', 'kept'], ['No longer true: The Pods remain.']],
  ['all is done', [], []],
])('the remarks when %s', (_, ids, remarks) => {
  expect(remarksOn(failing(...ids), failing('file', 'runs'))).toEqual(remarks);
});

test('a wrong attempt is told what it changed, and nothing that would give the fault away', () => {
  const start: CheckView = {
    ...CHECKS[1],
    state: 'failing',
    expected: 'the answer',
    observed: 'the fault',
    hint: 'A clue.',
  };
  expect(remarksOn([start], [start], true)).toEqual(['Not true yet: It runs.']);
  expect(remarksOn([{ ...start, observed: '<b>' }], [start], true)).toEqual([
    'Not true yet: It runs. Found: &#60;b&#62;',
  ]);
  expect(remarksOn([{ ...start, hint: 'That is a Pod.', isHintNew: true }], [start])).toEqual(['That is a Pod.']);
});

test.each([
  ['This step needs a Deployment.', 'Run <code>web</code>.', true],
  ['This step needs a Deployment.', 'Run a Deployment <code>web</code>.', false],
  ['There is no <code>web</code>. Check the name.', 'Run <code>web</code>.', false],
])('whether %j names the answer to %j', (hint, task, isHelp) => {
  const check: CheckView = { ...CHECKS[1], state: 'failing', hint, isHintNew: true };
  expect(namesTheAnswer([check], 'kubectl create deployment web', task)).toBe(isHelp);
});
