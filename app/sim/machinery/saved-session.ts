import { logDefect } from '../../shared/defect.ts';
import { BytePipe, copyTo, type ByteSink, type ByteSource, type ProcessSession } from './streams.ts';

const NOT_SAVED = "Orrery: the cluster cannot be saved to this computer's disk, so changes to its files may be lost.";
const LINE_ENDS = [0x0a, 0x0d];

export const endsLine = (keys: Uint8Array): boolean => keys.some((byte) => LINE_ENDS.includes(byte));

export interface CommandSaving {
  /** Before a command starts. @param text how the history lists it if files change; Orrery's own commands have none */
  begin(text?: string): SavedCommand;
}

export interface SavedCommand {
  end(): void;
  /** On a terminal, any key may begin a command of the program that runs there. */
  keysTyped(endsLine: boolean): void;
  /** Resolves when the cluster's files are on the computer's disk. Rejects while nothing can be saved. */
  whenSafe(): Promise<void>;
}

/** Holds back what a program says until what it has changed is on the computer's disk, or cannot be saved. */
export async function* readWhenSaved(output: BytePipe, command: Pick<SavedCommand, 'whenSafe'>): ByteSource {
  for await (const chunk of output) {
    // One flush covers all that has been said so far.
    const rest = output.takeBuffered();
    await command.whenSafe().catch(logDefect);
    yield* [chunk, ...rest];
  }
}

/**
 * A session that tells of a command's end only when its files are on the computer's disk. That is its exit code, and on a
 * terminal any output, because the next prompt says the same.
 */
export function endingWhenSaved(session: ProcessSession, command: SavedCommand): ProcessSession {
  const { stdin, stdout, stderr } = session;
  const save = (): Promise<boolean> =>
    command.whenSafe().then(
      () => true,
      () => false,
    );
  const ended = session.exit
    .finally(() => command.end())
    .then(async ({ exitCode }) => ({ exitCode, isSaved: await save() }));

  function onTerminal(source: ByteSource): ByteSource {
    const printed = new BytePipe();
    void copyTo(printed, source);
    return readWhenSaved(printed, command);
  }

  async function* withTrouble(source: ByteSource, lineEnd: string): ByteSource {
    yield* source;
    if (!(await ended).isSaved) yield Buffer.from(NOT_SAVED + lineEnd);
  }

  const exit = ended.then(({ exitCode, isSaved }) => ({ exitCode: exitCode || (isSaved ? 0 : 1) }));
  if (stderr) return { ...session, exit, stderr: withTrouble(stderr, '\n') };
  const keyboard: ByteSink | undefined = stdin && {
    write(keys) {
      command.keysTyped(endsLine(keys));
      return stdin.write(keys);
    },
    end: () => stdin.end(),
    drained: () => stdin.drained?.(),
  };
  return { ...session, exit, stdin: keyboard, stdout: withTrouble(onTerminal(stdout), '\r\n') };
}
