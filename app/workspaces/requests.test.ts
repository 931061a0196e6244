import { afterEach, expect, test, vi } from 'vitest';
import type { Handlers } from '../contracts/ipc/host.ts';
import { answerRequest } from './requests.ts';
import type { Workspaces } from './workspaces.ts';

afterEach(() => void vi.restoreAllMocks());

function openWith(handlers: Handlers, kind = 'playground') {
  const session = { definition: { kind }, connection: { handlers } as object | undefined };
  const workspaces = { session, idle: Promise.resolve() } as unknown as Workspaces;
  return { workspaces, close: () => void (session.connection = undefined) };
}

const refused = (): Promise<never> => Promise.reject(new Error('connect ECONNREFUSED'));

test('a request whose cluster is stopped under it is answered as too late', async () => {
  const { workspaces, close } = openWith({ 'schema:kinds': refused });
  await expect(answerRequest(workspaces, {}, 'schema:kinds', undefined)).rejects.toThrow('ECONNREFUSED');
  const answer = answerRequest(workspaces, {}, 'schema:kinds', undefined);
  close();
  await expect(answer).rejects.toMatchObject({ code: 'workspace-not-open' });
});

test('a defect in such a request is logged all the same', async () => {
  const log = vi.spyOn(console, 'error').mockReturnValue();
  const defect = new TypeError('x is undefined');
  const { workspaces, close } = openWith({ 'schema:kinds': () => Promise.reject(defect) });
  const answer = answerRequest(workspaces, {}, 'schema:kinds', undefined);
  close();
  await expect(answer).rejects.toMatchObject({ code: 'workspace-not-open' });
  expect(log).toHaveBeenCalledWith(defect.stack);
});

test.each([
  ['lab:check', 'playground', 'workspace-not-open'],
  ['practice:hint', 'chapter', 'workspace-not-open'],
  ['challenge:view', 'task', 'workspace-not-open'],
  ['lab:check', 'chapter', 'defect'],
  ['schema:kinds', 'playground', 'defect'],
] as const)('without a handler, %s in a %s is answered with %s', async (channel, kind, code) => {
  await expect(answerRequest(openWith({}, kind).workspaces, {}, channel, undefined)).rejects.toMatchObject({ code });
});

test('a request that closes the workspace itself keeps its failure', async () => {
  const { workspaces, close } = openWith({});
  const answer = answerRequest(workspaces, { 'cluster:reset': refused }, 'cluster:reset', undefined);
  close();
  await expect(answer).rejects.toThrow('ECONNREFUSED');
});
