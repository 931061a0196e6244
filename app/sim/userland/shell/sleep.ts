import { Deadline } from '../../linux/processes/deadline.ts';
import { ProcessExit } from '../../linux/processes/process.ts';
import { durationOf } from '../tools/duration.ts';
import type { Shell } from './interpreter.ts';

/**
 * ash sleeps by itself, without another process: `sh -c 'sleep 1d'` stays a shell, and a trapped signal ends the sleep at once.
 * models busybox shell/ash.c: sleepcmd, since busybox 1.36
 */
export async function sleep(shell: Shell, args: readonly string[]): Promise<number> {
  if (args.length === 0) return (shell.complain(`${shell.name}: sleep: missing operand`), 1);
  const seconds = args.map(durationOf);
  const bad = seconds.findIndex(Number.isNaN);
  if (bad >= 0) {
    shell.complain(`${shell.name}: invalid number '${args[bad]}'`);
    throw new ProcessExit(1);
  }
  const total = seconds.reduce((sum, one) => sum + one, 0);
  await shell.traps.interruptible(sleepInFrame(shell, Math.min(total, 1e9) * 1000));
  return 0;
}

/** A built-in's wait, of which only the rest is left after reopening. */
export function sleepInFrame({ process, position }: Shell, milliseconds: number): Promise<void> {
  return process.sleep((position.current.deadline ??= new Deadline(milliseconds)).run(process));
}
