import { expect, it } from 'vitest';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import { remarkOnAnswer } from './wrong-answer.ts';

const NAMES: Record<string, string[]> = { Deployment: ['api'], Node: ['worker-1', 'worker-2'] };
const list = (kind: string) =>
  Promise.resolve((NAMES[kind] ?? []).map((name) => ({ metadata: { name } }) as KubeObject));
const question = 'Which is it?';

it.each([
  ['200', '<h1>Welcome</h1>', undefined, 'text, not a number'],
  ['1', 'sh', 'name', 'a name, not a number'],
  ['somewhere', '/etc/hosts', 'path', 'starts with `/`'],
  ['api', 'DB_HOST', 'name', '`api` is the name of a Deployment.'],
  ['worker-1', 'worker-2', 'name', 'There is a Node `worker-1`, but it is not the one'],
  ['nodeNmae', 'nodeName', 'name', 'spelling'],
] as const)('says what is wrong with %s for %s', async (given, right, type, expected) => {
  const remark = await remarkOnAnswer(given, [right], { question, type }, list);
  expect(remark).toContain(expected);
  expect(remark).not.toContain(right);
});

it.each([
  ['137', '3', 'number'],
  ['exit code 2', '3', 'number'],
  ['2m', '90s', 'duration'],
  ['root', 'sh', 'name'],
  ['4071982236510', 'e3b0c44298fc1', 'name'],
  ['2', 'worker-2', 'path'],
] as const)('does not blame the form of %s for %s', async (given, right, type) => {
  expect((await remarkOnAnswer(given, [right], { question, type }, list)) ?? '').not.toMatch(/The answer is|name/);
});

it('says nothing about objects when the cluster does not answer', async () => {
  const refused = () => Promise.reject(new Error('connection refused'));
  expect(await remarkOnAnswer('api', ['DB_HOST'], { question }, refused)).toBeUndefined();
});
