import type { IPty } from '@lydell/node-pty';
import { expect, it, vi } from 'vitest';
import { onBundledConpty } from './conpty.ts';
import type { Spawn } from './session.ts';

const OPTIONS = { name: 'xterm-256color', cols: 80, rows: 24, cwd: 'C:\\', env: {} };

/** As in node-pty, `onData` is a getter of the class. */
class FakePty {
  readonly write = vi.fn();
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
