import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import type { Operation, Owner } from '../../cluster/ownership/capability.ts';
import * as connection from '../connection.ts';
import { WorkspaceSession, type SessionOptions } from '../session.ts';
import { WorkspaceStore } from '../store.ts';
import { PlaygroundKind } from './playground-kind.ts';
import { createPlayground, DEFAULT_SPEC } from './playgrounds.ts';

class IdleConnection {
  start = (): Promise<void> => Promise.resolve();
  dispose = (): Promise<void> => Promise.resolve();
}

// Test files share their modules, so vi.mock would come too late after a file that has imported the session.
beforeEach(() => {
  const spy = vi.spyOn(connection, 'Connection').mockImplementation(IdleConnection as never);
  return () => spy.mockRestore();
});

interface Entry extends Operation {
  readonly succeeds: () => void;
  readonly fails: () => void;
}

/** Opens a playground on a kind cluster whose set-up lasts until the test ends it. */
async function openOnKind(): Promise<{ session: WorkspaceSession; entry: Entry; announced: unknown[] }> {
  const store = new WorkspaceStore(mkdtempSync(path.join(tmpdir(), 'orrery-playground-')));
  onTestFinished(() => rmSync(store.dataFolder, { recursive: true }));
  const entries: Entry[] = [];
  const enter = (_: Owner, operation: Operation): Promise<void> =>
    new Promise((succeeds, fails) => entries.push({ ...operation, succeeds, fails }));
  const capabilities: Record<string, object> = { ownership: { enter, leave() {} } };
  const cluster = { provider: 'kind', capability: (name: string) => capabilities[name] };
  const announced: unknown[] = [];
  const definition = new PlaygroundKind(
    store,
    () => Promise.resolve(),
    () => expect.unreachable(),
  ).find(createPlayground(store, DEFAULT_SPEC))!;
  const session: WorkspaceSession = new WorkspaceSession(definition, {
    store,
    warn() {},
    chosenCluster: () => ({ id: 'kind/test', cluster }),
    onChange: () => announced.push(session.view().setUpStep),
  } as unknown as SessionOptions);
  await session.start();
  announced.length = 0;
  return { session, entry: entries[0]!, announced };
}

it.each(['succeeds', 'fails'] as const)('announces each step of a set-up on kind until it %s', async (ending) => {
  const { entry, announced } = await openOnKind();
  entry.report?.('Stopping etcd');
  entry.report?.('Cutting the network');
  entry[ending]();
  await nextTurn();
  expect(announced).toEqual(['Stopping etcd', 'Cutting the network', undefined]);
});

it('shows no step of a set-up that was left', async () => {
  const { session, entry } = await openOnKind();
  entry.report?.('Stopping etcd');
  await session.reload(() => Promise.resolve(session.definition));
  entry.report?.('Cutting the network');
  expect(session.view()).toMatchObject({ phase: 'open', setUpStep: undefined });
});
