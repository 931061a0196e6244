import { clipText } from '../../cluster/object-change.ts';
import type { TraceClient, TraceEvent } from '../../contracts/trace/index.ts';
import { Journey } from '../journey/journey.ts';
import { nodeOf } from '../journey/words.ts';
import { RecentMap } from './recent-map.ts';

/** A command line in a terminal, reported when it starts and again when it ends. Times are real. */
export interface TerminalCommand {
  readonly terminal: string | number;
  readonly commandLine: string;
  readonly startedAt: number;
  readonly endedAt?: number;
  /** It was typed on this node. */
  readonly node?: string;
}

interface Line {
  mark: TerminalCommand;
  journey?: Journey;
}

/** One run of a client program. */
interface Run {
  readonly client: TraceClient;
  readonly journey: Journey;
  readonly startedAt: number;
  readonly firstRequest: string;
  lastAt: number;
  line: Line | undefined;
}

const VERSION = 'GET /version';
const KEPT_LINES = 50;
/** Requests without a session or a command line belong together while they follow each other this closely. */
const GAP_MS = 1_000;
/** A mark is stamped when the terminal's output is read, which can be a moment after the program started. */
export const MARK_LAG_MS = 100;
/** Lines that send no request themselves, or host commands of their own. */
const NOT_A_CLIENT = /^(?:(?:lab|vim?|nano|less|man|sleep|tmux|k9s)\b[^;&|\n]*|(?:ba|z|fi)?sh)$/;
/** Each of its steps is a command of its own. */
const PIPELINE = /\blab pipeline\b/;
/** These stop and start while `systemctl` runs. A static Pod follows its file later, perhaps during another command. */
const UNIT = /^(?:kubelet|container-runtime)\//;

/** Groups requests into commands: by the terminal's command line, else by `Kubectl-Session`, else by program. */
export class Commands {
  #lines: Line[] = [];
  readonly #runs = new RecentMap<string, Run>(100);
  #action: Journey | undefined;
  /** By component: the command that started it. A static Pod's component reports only once its container runs. */
  readonly #starting = new Map<string, Journey>();

  /** Returns the journeys that began before their mark arrived, and now have their command line. */
  mark(mark: TerminalCommand): Journey[] {
    let line = this.#lines.findLast((known) => known.mark.terminal === mark.terminal);
    if (line?.mark.startedAt === mark.startedAt) line.mark = mark;
    else {
      if (line) line.mark = { ...line.mark, endedAt: line.mark.endedAt ?? mark.startedAt };
      line = { mark };
      if (mark.node) delete this.#loginTo(mark.node)?.journey;
      // A login outlasts any number of the commands that are typed in it.
      const login = mark.node ? this.#loginTo(mark.node) : undefined;
      const firstKept = this.#lines.length - KEPT_LINES;
      this.#lines = [...this.#lines.filter((one, index) => index >= firstKept || one === login), line];
    }
    // A node's shell reports in time.
    if (mark.node) return [];
    const renamed: Journey[] = [];
    for (const [, run] of this.#runs.entries()) {
      if (run.line || this.#lineOf(run.client, run.startedAt) !== line) continue;
      run.line = line;
      line.journey ??= run.journey;
      run.journey.command = titleOf(mark);
      renamed.push(run.journey);
    }
    return renamed;
  }

  /** @param now real time. `isTyped` is false for Tab completion and for programs outside Orrery's terminals. */
  forRequest(request: TraceEvent, now: number): { journey: Journey; isTyped: boolean } {
    const client = request.client ?? { program: 'client' };
    const key = client.session ?? client.program;
    const line = this.#lineOf(client, now);
    let run = this.#runs.get(key);
    if (!run || run.journey.isDropped || !continues(run, request, line, now)) {
      const journey = line ? journeyOf(line, request.at) : new Journey(client.command ?? client.program, request.at);
      run = { client, journey, line, startedAt: now, lastAt: now, firstRequest: request.label };
      this.#runs.set(key, run);
    }
    run.lastAt = now;
    const isTyped =
      run.line !== undefined || this.#running(({ commandLine }) => PIPELINE.test(commandLine)) !== undefined;
    return { journey: run.journey, isTyped };
  }

  /** Undefined unless the learner did it: a journey of a chapter's fault would give the puzzle away. */
  forPower({ to, at }: TraceEvent): Journey | undefined {
    const starter = this.#starting.get(to);
    this.#starting.delete(to);
    if (this.#action ?? starter) return this.#action ?? starter;
    const node = to.includes('/') ? nodeOf(to) : 'control-plane';
    const command = this.#running((mark) => mark.node === node);
    const isOfCommand = command && (UNIT.test(to) || command.journey?.effect === 'changed');
    const line = isOfCommand ? command : this.#loginTo(node);
    return line && journeyOf(line, at);
  }

  #loginTo(node: string): Line | undefined {
    return this.#running(({ commandLine }) => commandLine.trim() === `lab shell ${node}`);
  }

  #running(isWanted: (mark: TerminalCommand) => boolean): Line | undefined {
    return this.#lines.findLast(({ mark }) => mark.endedAt === undefined && isWanted(mark));
  }

  /** @param late the components that the action starts, and that report only after it has ended */
  during<T>(command: string, action: () => T, late: readonly string[] = []): T {
    this.#action = new Journey(clipText(command), 0);
    this.#starting.clear();
    for (const id of late) this.#starting.set(id, this.#action);
    try {
      return action();
    } finally {
      this.#action = undefined;
    }
  }

  /** Of the lines that ran at that time, the newest that names the program; else the newest script. */
  #lineOf(client: TraceClient, at: number): Line | undefined {
    const running = this.#lines.filter(
      ({ mark }) => mark.startedAt - MARK_LAG_MS <= at && at <= (mark.endedAt ?? Infinity),
    );
    const wordsOf = ({ mark }: Line): string[] => mark.commandLine.split(/[\s;&|()/"'`]+/);
    const verb = client.command?.split(' ')[1];
    const names = verb ? [verb] : client.program === 'kubectl' ? ['kubectl', 'k'] : [client.program];
    const isScript = (line: Line): boolean =>
      !NOT_A_CLIENT.test(line.mark.commandLine.trim()) &&
      !wordsOf(line).some((word) => ['kubectl', 'k', 'helm'].includes(word));
    return running.findLast((line) => wordsOf(line).some((word) => names.includes(word))) ?? running.findLast(isScript);
  }
}

function titleOf({ commandLine }: TerminalCommand): string {
  return clipText(commandLine.trim());
}

function journeyOf(line: Line, at: number): Journey {
  if (!line.journey || line.journey.isDropped) line.journey = new Journey(titleOf(line.mark), at);
  return line.journey;
}

function continues(run: Run, request: TraceEvent, line: Line | undefined, now: number): boolean {
  if (run.client.session) return true;
  if (line || run.line) return line === run.line;
  // helm sends no session, and can wait minutes between two writes. Each run starts by asking for the version.
  if (run.client.program === 'helm' && run.firstRequest === VERSION) return request.label !== VERSION;
  return now - run.lastAt <= GAP_MS;
}
