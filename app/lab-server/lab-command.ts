import { chmodSync, rmSync } from 'node:fs';
import { createServer, type Server, type Socket } from 'node:net';
import { toErrorData } from '../base/errors/index.ts';
import type { Disposable } from '../base/lifecycle/index.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { prepareSocketFolder } from '../cluster/socket-paths.ts';
import { classify, OPEN_GATE } from './assistance.ts';
import { Explanations } from '../explain/explanations.ts';
import type { LabContext } from './command.ts';
import { COMMANDS, isCommandName, type CommandName } from './commands.ts';
import { asksForHelp } from './help-request.ts';
import { listenAgain } from './listen-again.ts';
import { serveNodeShell } from './node-shell.ts';
import { ProgramSlot } from './programs/program-slot.ts';
import { serveRun } from './programs/serve-run.ts';
import { helpFor, usageOn } from './usage.ts';

/** What the `lab` command in the terminal asks, and gets. One JSON line each way; a shell sends more of them ({@link serveNodeShell}). */
export interface LabAnswer {
  readonly code: number;
  readonly output: string;
  /** Lines for stderr, which come before the output. */
  readonly notices?: string;
}

/** Answers that replace a command's `run` in the app, where they can use a workspace's state. The command's class still applies. */
export type AppCommands = Readonly<Partial<Record<CommandName, (args: readonly string[]) => Promise<string> | string>>>;

export interface ServerContext extends LabContext {
  readonly appCommands?: AppCommands;
  /** For `lab run`. */
  readonly programs?: ProgramSlot;
}

/** For a cluster outside any workspace. The caller disposes its `explanations`. */
export function standaloneContext(cluster: Cluster): LabContext {
  return { cluster, explanations: new Explanations(cluster), gate: OPEN_GATE };
}

export async function runLabCommand(argv: readonly string[], context: ServerContext): Promise<LabAnswer> {
  if (asksForHelp(argv)) return { code: 0, output: helpFor(argv, context.cluster) };
  const [name = '', ...args] = argv;
  // The error comes last, because the usage is taller than a terminal.
  if (!isCommandName(name)) return { code: 2, output: `${usageOn(context.cluster)}\nlab: unknown command "${name}"\n` };
  const command = COMMANDS[name];
  const beside: { notices?: string } = {};
  const notify = (notice: string): void => void (beside.notices = `${beside.notices ?? ''}Note: ${notice}\n`);
  const run = (): Promise<string> | string =>
    context.appCommands?.[name]?.(args) ?? command.run(args, { ...context, notify });
  try {
    return { code: 0, output: `${await context.gate.run(classify(command.assistance, args), run)}\n`, ...beside };
  } catch (error) {
    const { message, remedy } = toErrorData(error);
    return { code: 1, output: `lab: ${message}${remedy ? `\n${remedy}` : ''}\n`, ...beside };
  }
}

/** Serves `lab` for a cluster outside any workspace. Dispose of it before the cluster, which its journeys are saved with. */
export async function serveLabCommand(path: string, cluster: Cluster): Promise<Disposable> {
  const context = standaloneContext(cluster);
  try {
    const programs = new ProgramSlot(cluster);
    const server = await listenForLab(path, { ...context, programs });
    return {
      dispose() {
        server.close();
        void programs.close();
        context.explanations.dispose();
      },
    };
  } catch (error) {
    context.explanations.dispose();
    throw error;
  }
}

/** Listens for the `lab` command on a socket that only this user can open. */
export async function listenForLab(path: string, context: ServerContext): Promise<Server> {
  prepareSocketFolder(path);
  if (process.platform !== 'win32') rmSync(path, { force: true });
  const server = createServer((socket) => answerOne(socket, context));
  await listenAgain(server, path);
  if (process.platform !== 'win32') chmodSync(path, 0o600);
  return server;
}

const LONGEST_LINE = 65_536;
const TOO_LONG: LabAnswer = {
  code: 2,
  output: `lab: the command is too long. Its arguments may have ${LONGEST_LINE} characters in all.\n`,
};

function answerOne(socket: Socket, context: ServerContext): void {
  let text = '';
  socket.setEncoding('utf8').on('error', () => socket.destroy());
  const onData = (chunk: string): void => {
    text += chunk;
    const end = text.indexOf('\n');
    const isTooLong = (end < 0 ? text.length : end) > LONGEST_LINE;
    if (end < 0 && !isTooLong) return;
    socket.off('data', onData);
    // The rest is read and dropped, so that the caller can finish writing and gets the answer.
    if (isTooLong) return void socket.resume().end(`${JSON.stringify(TOO_LONG)}\n`);
    const argv = parseLine(text.slice(0, end));
    if (!argv) return void socket.destroy();
    if (argv[0] === 'run' && !asksForHelp(argv)) return serveRun(socket, argv[1] ?? '', context.programs, context.gate);
    if (argv[0] === 'shell') {
      context.explanations.journeys.noteLogin();
      return void serveNodeShell(socket, argv.slice(1), text.slice(end + 1), context.cluster);
    }
    void runLabCommand(argv, { ...context, caller: callerAt(socket) }).then((answer) =>
      socket.end(`${JSON.stringify(answer)}\n`),
    );
  };
  socket.on('data', onData);
}

/** Lines of progress come before the answer. */
function callerAt(socket: Socket): NonNullable<LabContext['caller']> {
  const gone = new AbortController();
  socket.once('close', () => gone.abort());
  return { signal: gone.signal, showProgress: (progress) => void socket.write(`${JSON.stringify({ progress })}\n`) };
}

function parseLine(line: string): string[] | undefined {
  try {
    const value: unknown = JSON.parse(line);
    return Array.isArray(value) && value.every((item) => typeof item === 'string') ? value : undefined;
  } catch {
    return undefined;
  }
}
