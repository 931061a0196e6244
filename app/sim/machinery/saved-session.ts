import { BytePipe, copyTo, type ByteSink, type ByteSource, type ProcessSession } from './streams.ts';

const NOT_SAVED = "Orrery: the cluster cannot be saved to this computer's disk, so changes to its files may be lost.";

export interface CommandSaving {
  /** Before a command of the learner's starts. */
  begin(): void;
  /** Resolves when the cluster's files are on the computer's disk. Rejects while nothing can be saved. */
  whenSafe(): Promise<void>;
}

/**
 * A session that tells of a command's end only when its files are on the computer's disk. That is its exit code, and on a
 * terminal any output, because the next prompt says the same. Likewise, any key on a terminal may begin a command.
 */
export function endingWhenSaved(session: ProcessSession, saving: CommandSaving): ProcessSession {
  const { stdin, stdout, stderr } = session;
  const save = (): Promise<boolean> =>
    saving.whenSafe().then(
      () => true,
      () => false,
    );
  const ended = session.exit.then(async ({ exitCode }) => ({ exitCode, isSaved: await save() }));

  async function* onTerminal(source: ByteSource): ByteSource {
    const printed = new BytePipe();
    void copyTo(printed, source);
    for await (const chunk of printed) {
      // One flush covers all that has been printed so far.
      const rest = printed.takeBuffered();
      await save();
      yield* [chunk, ...rest];
    }
  }

  async function* withTrouble(source: ByteSource, lineEnd: string): ByteSource {
    yield* source;
    if (!(await ended).isSaved) yield Buffer.from(NOT_SAVED + lineEnd);
  }

  const exit = ended.then(({ exitCode, isSaved }) => ({ exitCode: exitCode || (isSaved ? 0 : 1) }));
  if (stderr) return { ...session, exit, stderr: withTrouble(stderr, '\n') };
  const keyboard: ByteSink | undefined = stdin && {
    write(keys) {
      saving.begin();
      return stdin.write(keys);
    },
    end: () => stdin.end(),
    drained: () => stdin.drained?.(),
  };
  return { ...session, exit, stdin: keyboard, stdout: withTrouble(onTerminal(stdout), '\r\n') };
}
