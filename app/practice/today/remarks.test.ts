import { expect, test } from 'vitest';
import type { CheckView } from '../../contracts/lab/index.ts';
import { namesTheAnswer, remarksOn } from './remarks.ts';

const CHECKS = [
  { id: 'file', role: 'goal', name: 'The file is right' },
  { id: 'runs', role: 'goal', name: 'It runs' },
  { id: 'absent', role: 'goal', name: 'Nothing is created', tip: 'Only the file is wanted.' },
  { id: 'kept', role: 'constraint', name: 'The Pods remain' },
] as const;
const failing = (...ids: string[]): CheckView[] =>
  CHECKS.map((check) => ({ ...check, state: ids.includes(check.id) ? 'failing' : 'passing' }));

test.each([
  ['nothing was done', ['file', 'runs'], []],
  ['one goal of two is reached', ['runs'], [{ finding: 'Not met: It runs.' }]],
  [
    'the work broke a goal that held',
    ['absent'],
    [{ finding: 'Not met: Nothing is created.', tip: 'Only the file is wanted.' }],
  ],
  ['only a constraint was touched', ['file', 'runs', 'kept'], [{ finding: 'No longer true: The Pods remain.' }]],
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
    finding: 'A clue.',
    seen: 'It has the fault.',
    tip: 'Look there.',
  };
  const told = (change: Partial<CheckView>, hasTried = true) => remarksOn([{ ...start, ...change }], [start], hasTried);
  expect(told({})).toEqual([{ finding: 'Not met: It runs.' }]);
  expect(told({ seen: 'Its new Pod has the fault.' })).toEqual([{ finding: 'Not met: It runs.' }]);
  expect(told({ observed: '<b>' })).toEqual([{ finding: '<p>Not met: It runs.</p>\n<p>Found: &#60;b&#62;</p>' }]);
  expect(told({ observed: '81', seen: 'It has port 81.' })).toEqual([
    { finding: '<p>Not met: It runs.</p>\n<p>It has port 81.</p>' },
  ]);
  expect(told({ finding: 'That is a Pod.', isFindingNew: true }, false)).toEqual([{ finding: 'That is a Pod.' }]);
});

test("echoing the learner's own value is no help", () => {
  const check: CheckView = { ...CHECKS[1], state: 'failing', seen: 'It has <code>replicas: 2</code>.' };
  expect(namesTheAnswer([check], 'kubectl scale deployment web --replicas=3', 'Run three Pods.')).toBe(false);
});

test.each([
  ['This step needs a Deployment.', 'Run <code>web</code>.', true],
  ['This step needs a Deployment.', 'Run a Deployment <code>web</code>.', false],
  ['There is no <code>web</code>. Check the name.', 'Run <code>web</code>.', false],
])('whether %j names the answer to %j', (hint, task, isHelp) => {
  const check: CheckView = { ...CHECKS[1], state: 'failing', finding: hint, isFindingNew: true };
  expect(namesTheAnswer([check], 'kubectl create deployment web', task)).toBe(isHelp);
});
