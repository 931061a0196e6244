import { PassThrough } from 'node:stream';
import type {
  ChartRepository,
  ProgramEvent,
  ProgramHost,
  ProgramOrder,
  ProgramRequest,
  RunningProgram,
} from '../base/real-programs/protocol.ts';
import { builtInRepository } from './charts-command.ts';
import type { ReadBuildContext } from '../cluster/own-images.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { runImageCommand } from './image-command.ts';

/** Each is a real process on the learner's computer. */
const MAX_RUNS = 16;

/** The cluster's side of a login: passes orders to the terminal's side, and its events back. */
export class RemotePrograms implements ProgramHost {
  readonly #cluster: Cluster;
  readonly #send: (run: number, order: ProgramOrder) => void;
  readonly #runs = new Map<number, PassThrough>();
  #lastRun = 0;
  #isClosed = false;

  constructor(cluster: Cluster, send: (run: number, order: ProgramOrder) => void) {
    this.#cluster = cluster;
    this.#send = send;
  }

  chartRepository(): Promise<ChartRepository> {
    return builtInRepository();
  }

  imageCommand(args: readonly string[], readContext: ReadBuildContext): Promise<string> {
    return runImageCommand(args, this.#cluster, readContext);
  }

  run(request: ProgramRequest): RunningProgram {
    if (this.#isClosed) throw new Error('the login that started this command has ended');
    if (this.#runs.size >= MAX_RUNS)
      throw new Error(`a login runs at most ${MAX_RUNS} kubectl and helm commands at once`);
    const run = ++this.#lastRun;
    const events = new PassThrough({ objectMode: true });
    this.#runs.set(run, events);
    this.#send(run, { type: 'start', request });
    return { events, send: (order) => void (this.#runs.has(run) && this.#send(run, order)) };
  }

  receive(run: number, event: ProgramEvent): void {
    const events = this.#runs.get(run);
    if (events?.writable) events.write(event);
    if (event.type === 'exit') this.#runs.delete(run);
  }

  close(): void {
    this.#isClosed = true;
    for (const events of this.#runs.values()) events.end();
    this.#runs.clear();
  }
}
