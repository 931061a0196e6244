import type { Input, Output } from '../../linux/processes/process.ts';
import type { RepeatedStart } from '../../linux/processes/repeated-start.ts';
import { Terminal } from '../../linux/processes/terminal.ts';
import { BytePipe, type ByteSink } from '../../machinery/streams.ts';
import { bytesAsText, textAsBytes } from '../../userland/shell/pipes.ts';
import type { ContainerConfig, LogLine } from '../cri.ts';
import { LogSink, type LogStore } from './log-store.ts';

/** The input of a process that nobody feeds. */
const NOTHING: Input & ByteSink = { read: () => Promise.resolve(undefined), write: () => false, end() {} };

/** The three streams of a container's first process: into the log, and to whoever is attached. */
export class LogStreams {
  readonly stdin: Input;
  readonly stdout: Output;
  readonly stderr: Output;
  readonly terminal: Terminal | undefined;
  /** The other end of stdin. */
  readonly feed: ByteSink;
  readonly #sinks: readonly LogSink[];

  constructor(
    log: LogStore,
    config: Pick<ContainerConfig, 'tty' | 'stdin'>,
    tell: (chunk: Uint8Array, stream: LogLine['stream']) => void,
    repeatedStart: RepeatedStart | undefined,
  ) {
    const names = config.tty ? (['stdout'] as const) : (['stdout', 'stderr'] as const);
    this.#sinks = names.map((name) => new LogSink(log, name, tell));
    const [stdout, stderr] = this.#sinks.map((sink) => repeatedStart?.muted(sink) ?? sink);
    const terminal = (this.terminal = config.tty ? new Terminal(stdout!) : undefined);
    const pipe = config.stdin ? new BytePipe() : NOTHING;
    if (!config.stdin) terminal?.end();
    this.feed = terminal ?? pipe;
    this.stdin = terminal?.input ?? pipe;
    this.stdout = terminal?.output ?? stdout!;
    this.stderr = terminal?.output ?? stderr!;
  }

  /** What each has got since its last line end. On a terminal that is a prompt, which is shown again. */
  get unfinishedLines(): string[] {
    if (this.terminal) return [];
    return this.#sinks.map(({ unfinishedLine }) => (unfinishedLine ? bytesAsText([unfinishedLine]) : ''));
  }

  continueLines(lines: readonly string[]): void {
    for (const [index, line] of lines.entries()) this.#sinks[index]!.write(textAsBytes(line));
  }

  close(): void {
    for (const sink of this.#sinks) sink.end();
  }
}
