// @vitest-environment happy-dom
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { ShellStatus } from '../../../app/contracts/ipc/terminals.ts';
import { notices } from '../../state/notices.svelte.ts';
import { StageState } from '../../state/stage.svelte.ts';
import { useFakeBridge } from '../../testing.ts';
import { TerminalsState } from './terminals.svelte.ts';

beforeEach(() => void useFakeBridge().handle({ 'terminal:layout': () => undefined, 'terminal:saveLayout': () => {} }));

const on = (node: string): ShellStatus => ({ phase: 'running', login: { node, isAtPrompt: true } });

async function terminalsAt(status: ShellStatus, examConditions = false): Promise<TerminalsState> {
  const stage = new StageState();
  const terminals = new TerminalsState(() => stage);
  await terminals.enter({ workspace: 'one', examConditions });
  terminals.active!.setStatus(status);
  return terminals;
}

/** The machine for which text waits, by the terminal's title. */
const waiting = ({ all }: TerminalsState) => Object.fromEntries(all.map((one) => [one.title, one.pending?.machine]));

test("a node's command gets one terminal of that node, not the local shell", async () => {
  const terminals = await terminalsAt({ phase: 'prompt' });
  terminals.type('hostname', 'worker-1');
  terminals.type('hostname', 'worker-1');
  expect(terminals.all.map(({ where }) => where.place)).toEqual([undefined, 'node/worker-1']);
  expect(waiting(terminals)).toEqual({ 'worker-1': 'worker-1' });
});

test("it uses the learner's own login, and is dropped when that ends", async () => {
  const terminals = await terminalsAt(on('worker-1'));
  terminals.type('hostname', 'worker-1');
  expect(waiting(terminals)).toEqual({ Terminal: 'worker-1' });
  terminals.active!.setStatus({ phase: 'prompt' });
  expect(terminals.active!.pending).toBeUndefined();
});

test('a failed login drops the text and names the node', async () => {
  const terminals = await terminalsAt({ phase: 'prompt' });
  terminals.type('hostname', 'worker-9');
  terminals.active!.end(1);
  expect([terminals.active!.pending, terminals.active!.unreachedNode]).toEqual([undefined, 'worker-9']);
});

test('a local command leaves a terminal that is logged in alone', async () => {
  const terminals = await terminalsAt(on('worker-1'));
  terminals.type('kubectl get pods');
  expect(waiting(terminals)).toEqual({ 'Terminal 2': 'local' });
});

test.each(['any-node', '${WORKER_3}'])('a command for %s needs a login', async (machine) => {
  const terminals = await terminalsAt({ phase: 'prompt' });
  terminals.type('hostname', machine);
  expect(waiting(terminals)).toEqual({});
  expect(notices.shown.map(({ title }) => title)).toEqual(['This command is for a node']);
  terminals.active!.setStatus(on('worker-2'));
  terminals.type('hostname', machine);
  expect(waiting(terminals)).toEqual({ Terminal: 'worker-2' });
});

test("under exam conditions, kubectl belongs on the task's host and ssh on the base host", async () => {
  const terminals = await terminalsAt(on('base'), true);
  terminals.type('kubectl get pods');
  terminals.type('ssh control-plane', 'base');
  expect(waiting(terminals)).toEqual({ Terminal: 'base', 'control-plane': 'control-plane' });
});

test('a proposed command waits for one that has just begun, but not for one that stays', async () => {
  const terminals = await terminalsAt({ phase: 'prompt' });
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  terminals.active!.setStatus({ phase: 'running' });
  vi.advanceTimersByTime(1_000);
  terminals.propose(() => 'lab component start etcd');
  expect(waiting(terminals)).toEqual({ Terminal: 'local' });
  vi.advanceTimersByTime(4_000);
  expect(waiting(terminals)).toEqual({ Terminal: undefined, 'Terminal 2': 'local' });
});

test('a proposed command is shown an earlier one that still waits for the prompt', async () => {
  const terminals = await terminalsAt({ phase: 'prompt' });
  terminals.propose((_, replaced) => `${replaced} first`);
  terminals.propose((_, replaced) => `${replaced} second`);
  const text = terminals.active!.pending!.text as (line: string) => string;
  expect(text('$')).toBe('$ first second');
});
