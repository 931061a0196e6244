import { afterEach, expect, test, vi } from 'vitest';
import { OtherClusterCommands } from './other-cluster-commands.ts';

const WATCH = { tool: 'kubectl', target: 'work' };
const LIST = { tool: 'helm', target: 'staging' };

afterEach(() => void vi.restoreAllMocks());

function commandsAmong(alive: ReadonlySet<number>): OtherClusterCommands {
  vi.spyOn(process, 'kill').mockImplementation((pid) => {
    if (!alive.has(pid)) throw new Error('kill ESRCH');
    return true;
  });
  return new OtherClusterCommands();
}

test('a command counts while it runs, and after its end until the next Enter', () => {
  const alive = new Set([1]);
  const commands = commandsAmong(alive);
  commands.add(1, WATCH);
  expect([commands.noteEnter(), commands.latest]).toEqual([false, WATCH]);
  alive.clear();
  expect(commands.latest).toBe(WATCH);
  expect([commands.noteEnter(), commands.latest]).toEqual([true, undefined]);
});

test('a background job is named again when a later command is forgotten', () => {
  const commands = commandsAmong(new Set([1]));
  commands.add(1, WATCH);
  commands.add(2, LIST);
  expect(commands.latest).toBe(LIST);
  expect([commands.noteEnter(), commands.latest]).toEqual([true, WATCH]);
});

test('a real process that runs is not forgotten', () => {
  const commands = new OtherClusterCommands();
  commands.add(process.pid, WATCH);
  expect([commands.noteEnter(), commands.latest]).toEqual([false, WATCH]);
});
