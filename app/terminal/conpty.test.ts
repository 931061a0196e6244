import { readFileSync } from 'node:fs';
import { PassThrough } from 'node:stream';
import type { IPty } from '@lydell/node-pty';
import { expect, it, vi } from 'vitest';
import { onBundledConpty } from './conpty.ts';
import type { Spawn } from './session.ts';

const OPTIONS = { name: 'xterm-256color', cols: 80, rows: 24, cwd: 'C:\\', env: {} };

/** As in node-pty, `onData` is a getter of the class. */
class FakePty {
  readonly _agent = {
    inSocket: new PassThrough(),
    outSocket: new PassThrough(),
    _conoutSocketWorker: { dispose: vi.fn() },
  };
  readonly write = vi.fn();
  readonly resize = vi.fn();
  readonly kill = vi.fn();
  readonly onExit = (listener: FakePty['exit']): void => void (this.exit = listener);
  exit: (event: { exitCode: number }) => void = () => {};
  print: (data: string) => void = () => {};

  get onData(): (listener: (data: string) => void) => void {
    return (listener) => void (this.print = listener);
  }
}

it("starts a shell on node-pty's ConPTY, and answers only its first query in the window's place", () => {
  const pty = new FakePty();
  const spawn = vi.fn<Spawn>(() => pty as unknown as IPty);
  const shown: string[] = [];
  onBundledConpty(spawn)('pwsh.exe', [], OPTIONS).onData((data) => shown.push(data));
  pty.print('\x1b[1t\x1b[c\x1b[?1004h');
  pty.print('\x1b[c');
  expect(spawn.mock.calls).toEqual([['pwsh.exe', [], { ...OPTIONS, useConptyDll: true }]]);
  expect(pty.write.mock.calls).toEqual([['\x1b[?61c']]);
  expect(shown).toEqual(['\x1b[1t\x1b[?1004h', '\x1b[c']);
});

it("falls back to Windows' own ConPTY", () => {
  const pty = new FakePty() as unknown as IPty;
  const spawn: Spawn = (_file, _args, { useConptyDll }) => {
    if (useConptyDll) throw new Error('Cannot find conpty.dll');
    return pty;
  };
  expect(onBundledConpty(spawn)('pwsh.exe', [], OPTIONS)).toBe(pty);
});

function startOnFakes() {
  const [bundled, system] = [new FakePty(), new FakePty()];
  const spawn = vi.fn<Spawn>((_file, _args, { useConptyDll }) => (useConptyDll ? bundled : system) as unknown as IPty);
  const pty = onBundledConpty(spawn)('pwsh.exe', [], OPTIONS);
  const [shown, exited] = [vi.fn(), vi.fn()];
  pty.onData(shown);
  pty.onExit(exited);
  return { bundled, system, spawn, pty, shown, exited };
}

it('falls back once when the shell ends before it has shown any text', () => {
  const { bundled, system, spawn, pty, shown, exited } = startOnFakes();
  pty.resize(100, 30);
  bundled.print('\x1b[1t\x1b[c\x1b[?1004h');
  bundled.exit({ exitCode: -1 });
  expect(spawn).toHaveBeenLastCalledWith('pwsh.exe', [], { ...OPTIONS, cols: 100, rows: 30 });
  pty.write('exit');
  system.print('PS>');
  system.exit({ exitCode: 3 });
  expect(system.write.mock.calls).toEqual([['exit']]);
  expect(shown).toHaveBeenLastCalledWith('PS>');
  expect(exited.mock.calls).toEqual([[{ exitCode: 3 }]]);
});

it.each(['showed text', 'was closed'])('does not restart a shell that %s', (reason) => {
  const { bundled, spawn, pty, exited } = startOnFakes();
  if (reason === 'was closed') pty.kill();
  else bundled.print('PS>');
  bundled.exit({ exitCode: 0 });
  expect(spawn).toHaveBeenCalledOnce();
  expect(exited).toHaveBeenCalledOnce();
});

it.each(['inSocket', 'outSocket'] as const)('an error of %s ends only its shell, on either ConPTY', (pipe) => {
  const { bundled, system } = startOnFakes();
  bundled.exit({ exitCode: -1 });
  for (const pty of [bundled, system]) {
    pty._agent[pipe].emit('error', new Error('write EAGAIN'));
    expect(pty.kill).toHaveBeenCalledOnce();
  }
});

it('frees the thread of a shell that ended by itself', () => {
  const { outSocket, _conoutSocketWorker } = startOnFakes().bundled._agent;
  outSocket.emit('close');
  expect(_conoutSocketWorker.dispose).toHaveBeenCalledOnce();
});

it("has the node-pty whose windowsPtyAgent.js the fake's private fields follow", () => {
  expect(readFileSync('package.json', 'utf8')).toContain('"@lydell/node-pty": "1.2.0-beta.19"');
});
