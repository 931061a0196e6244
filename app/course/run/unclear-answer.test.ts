import { expect, it } from 'vitest';
import type { Check, CheckSpecs } from '../../contracts/lab/index.ts';
import { emptyStep } from '../progress/progress.ts';
import { askedQuestion, questionView } from './views.ts';
import { answer } from '../../grading/checks/answer.ts';
import type { CheckContext } from '../../grading/checks/check.ts';

type Spec = CheckSpecs['answer'];

const OTHERWISE = 'Look again.';
function asking(type: Spec['type'], right: string, ...mistakes: string[]): Spec {
  const wrong = Object.fromEntries(mistakes.map((one) => [one, 'A known mistake.']));
  return {
    kind: 'text',
    question: 'What is it?',
    ...(type && { type }),
    correct: [right],
    wrong,
    otherwise: OTHERWISE,
  };
}

async function viewOf(spec: Spec, given: string): Promise<ReturnType<typeof questionView>> {
  const cluster = { client: { resolveKind: () => ({}), list: () => ({ items: [] }) } };
  const grade = await answer.run(spec, {
    given,
    cluster,
    signal: new AbortController().signal,
  } as unknown as CheckContext);
  return questionView(
    { id: 'asked', answer: spec } as Check,
    { ...emptyStep(), given, isRight: grade.passed },
    true,
    grade,
  );
}

const CLASS = asking('name', 'standard', 'fast');
const FIELD = asking('path', 'nodeName', 'spec.nodeSelector');
const COUNT = asking('number', '8', '2');
const TIME = asking('duration', '90s');
const HEADING = asking(undefined, 'Welcome to nginx!');

it.each([
  ['default (should be team)', asking('name', 'default', 'team'), 'just the name'],
  ['kubelet on each node', asking('name', 'kubelet', 'kube-proxy'), 'just the name'],
  ['DB_HOST is not set', asking('name', 'DB_HOST', 'DB_PASSWORD'), 'just the name'],
  ['cluster.locl, a typo for cluster.local', asking('name', 'cluster.locl', 'cluster.local'), 'just the name'],
  ['kubectl is the wrong one', asking('name', 'kubectl', 'kubeadm'), 'just the name'],
  ['three, one per node', asking(undefined, '3'), 'just the number'],
  ['90s, or 3 times 30s', TIME, 'just the length of time'],
  ['no events, nobody tried', asking(undefined, 'no events', 'pending'), 'as printed'],
  ['f2', asking('name', 'f256e5a1b2c3d'), 'at least 4 characters'],
  // These are not right, but only a reader could tell.
  ['standard or fast', CLASS, 'just the name'],
  ['slow,standard', CLASS, 'just the name'],
  ['CrashLoopBackOff', COUNT, 'just the number'],
  ['a while', TIME, 'just the length of time'],
  ['kubectl get storageclass', CLASS, 'run it in the terminal'],
  ['Welcome to ngnix', HEADING, 'Check the spelling'],
])('asks for one value in place of "%s"', async (given, spec, request) => {
  const { verdict, feedback } = await viewOf(spec, given);
  expect(verdict).toBe('unclear');
  expect(feedback).toContain(request);
  expect(feedback).not.toContain(OTHERWISE);
});

it.each([
  ['slow', CLASS, OTHERWISE],
  [' "slow". ', CLASS, OTHERWISE],
  ['It is fast', CLASS, 'A known mistake.'],
  ['hostIP', FIELD, OTHERWISE],
  ['seven', COUNT, OTHERWISE],
  ['2 Pods', COUNT, 'A known mistake.'],
  ['5 Pods', COUNT, OTHERWISE],
  ['the scheduler', asking('name', 'kubelet', 'kube-scheduler'), 'A known mistake.'],
  ['2 minutes', TIME, OTHERWISE],
  ['1m20s', TIME, OTHERWISE],
  ['hello', HEADING, OTHERWISE],
])('calls "%s" wrong', async (given, spec, feedback) => {
  expect(await viewOf(spec, given)).toMatchObject({ verdict: 'wrong', feedback });
});

it.each([
  ['It is standard', CLASS],
  ['8 Pods stay available', COUNT],
  ['Welcome to nginx', HEADING],
])('accepts "%s", although it is more than one value', async (given, spec) => {
  expect((await viewOf(spec, given)).verdict).toBe('right');
});

it('understands every option of a choice', async () => {
  const choice: Spec = {
    kind: 'choice',
    question: 'Why?',
    options: ['It is off', 'It is full'],
    correct: ['It is off'],
  };
  expect((await viewOf(choice, 'It is full')).verdict).toBe('wrong');
});

it('asks for text if no right answer is one name, because the form is demanded before grading', () => {
  const typeOf = (spec: Spec): unknown => askedQuestion({ id: 'asked', answer: spec } as Check).type;
  expect([CLASS, asking('name', 'no events')].map(typeOf)).toEqual(['name', 'text']);
});
