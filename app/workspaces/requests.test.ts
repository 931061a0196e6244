import { expect, test } from 'vitest';
import type { Handlers } from '../contracts/ipc/host.ts';
import { answerRequest } from './requests.ts';
import type { Workspaces } from './workspaces.ts';

function openWith(handlers: Handlers) {
  const session: { connection: { handlers: Handlers } | undefined } = { connection: { handlers } };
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

test('so is a chapter’s request that reaches another kind of workspace', async () => {
  const answer = answerRequest(openWith({}).workspaces, {}, 'lab:check', { chapter: 'manifests', step: 'one' });
  await expect(answer).rejects.toMatchObject({ code: 'workspace-not-open' });
});

test('a request that closes the workspace itself keeps its failure', async () => {
  const { workspaces, close } = openWith({});
  const answer = answerRequest(workspaces, { 'cluster:reset': refused }, 'cluster:reset', undefined);
  close();
  await expect(answer).rejects.toThrow('ECONNREFUSED');
});
