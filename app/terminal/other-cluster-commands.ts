import type { OtherClusterCommand, ShellStatus } from '../contracts/ipc/index.ts';

/**
 * The commands of one terminal that went to another cluster, for as long as their output may still appear.
 *
 * Reports overtake output, so a prompt on the screen may be older than a command that has been reported. Only a line
 * that is entered after the command has ended is known to follow it.
 */
export class OtherClusterCommands {
  readonly #byPid = new Map<number, OtherClusterCommand>();
  #endedAtPrompt: readonly number[] = [];

  get latest(): OtherClusterCommand | undefined {
    return [...this.#byPid.values()].at(-1);
  }

  add(pid: number, command: OtherClusterCommand): void {
    this.#byPid.set(pid, command);
  }

  notePrompt(): void {
    this.#endedAtPrompt = this.#ended();
  }

  /** A job that has ended since the prompt was shown may have printed beside it. @returns whether any was forgotten */
  noteEnter(phase: ShellStatus['phase']): boolean {
    const before = this.#byPid.size;
    for (const pid of phase === 'prompt' ? this.#endedAtPrompt : this.#ended()) this.#byPid.delete(pid);
    return this.#byPid.size < before;
  }

  #ended(): number[] {
    return [...this.#byPid.keys()].filter((pid) => !isAlive(pid));
  }
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
