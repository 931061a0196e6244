import type { OtherClusterCommand } from '../contracts/ipc/index.ts';

/** The commands of one terminal that went to another cluster. Each counts until it has ended and another line is entered. */
export class OtherClusterCommands {
  readonly #byPid = new Map<number, OtherClusterCommand>();

  get latest(): OtherClusterCommand | undefined {
    return [...this.#byPid.values()].at(-1);
  }

  add(pid: number, command: OtherClusterCommand): void {
    this.#byPid.set(pid, command);
  }

  /** @returns whether any was forgotten */
  noteEnter(): boolean {
    const ended = [...this.#byPid.keys()].filter((pid) => !isAlive(pid));
    for (const pid of ended) this.#byPid.delete(pid);
    return ended.length > 0;
  }
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
