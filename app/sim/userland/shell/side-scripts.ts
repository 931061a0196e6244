// `< <(script)` and `> >(script)`: a subshell that runs beside its shell, at the other end of a descriptor.
import type { Shell } from './interpreter.ts';
import { ShellPipe } from './pipes.ts';

export interface SideScript {
  /** With its `<(` or `>(`. */
  readonly word: string;
  readonly shell: Shell;
  readonly pipe: ShellPipe;
}

const isReader = (word: string): boolean => word.startsWith('>');

export function startSideScript(owner: Shell, descriptor: number, word: string): number {
  const pipe = new ShellPipe();
  const shell = owner.fork(isReader(word) ? [[0, { input: pipe }]] : [[1, { output: pipe }]]);
  runSideScript(owner, { word, shell, pipe });
  owner.descriptors.set(
    descriptor,
    isReader(word)
      ? { output: pipe, close: () => pipe.end(), finished: pipe.whenAbandoned }
      : { input: pipe, close: () => pipe.abandon() },
  );
  return 0;
}

export function runSideScript(owner: Shell, side: SideScript): void {
  const { word, shell, pipe } = side;
  owner.sideScripts.add(side);
  const running = shell.runForked(() => shell.runScript(word.slice(2, -1)));
  void owner.process.contain(
    running
      .finally(() => {
        owner.sideScripts.delete(side);
        if (isReader(word)) pipe.abandon();
        else pipe.end();
      })
      .then(() => {}),
  );
}
