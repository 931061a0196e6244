import { disown, foreignReadsOf, openToWrite } from '../../../linux/processes/authorship.ts';
import { FileOutput, openInput } from '../descriptors.ts';
import type { Shell } from '../interpreter.ts';
import type { Command } from '../parser.ts';
import type { Frame } from '../position.ts';

export const isProcessSubstitution = (word: string): boolean => /^[<>]\(/.test(word);

type Simple = Extract<Command, { type: 'simple' }>;

/**
 * Runs a command that has `<(script)` or `>(script)` among its words. Each is a file, not a pipe, so that kubectl can be given a
 * copy: the script runs to its end before the command, or starts after it. The file counts as the learner's unless the
 * script read somebody else's, so `source <(cat FILE)` has no more rights than `source FILE`.
 */
export async function runWithSubstitutions(shell: Shell, command: Simple, frame: Frame): Promise<number> {
  try {
    if (frame.isOver) return shell.status;
    for (; frame.at < command.words.length; frame.at++) await open(shell, command.words[frame.at]!, frame);
    return await shell.run({ ...command, words: frame.words! });
  } finally {
    frame.isOver = true;
    for (const [index, path] of (frame.words ?? []).entries()) await close(shell, command.words[index]!, path, index);
  }
}

/** Adds the word, or the path that stands for it, to the frame's words. */
async function open(shell: Shell, word: string, frame: Frame): Promise<void> {
  const { process } = shell;
  const words = frame.words ?? [];
  if (!isProcessSubstitution(word)) return void (frame.words = [...words, word]);
  const isNew = words.length === frame.at;
  const path = words[frame.at] ?? `/dev/shm/sh-np.${process.world.ids.hex(6)}`;
  const output = new FileOutput(openToWrite(process, path, isNew ? 'truncate' : 'append'), path);
  if (isNew) frame.words = [...words, path];
  if (word.startsWith('>')) return;
  const readsBefore = foreignReadsOf(process);
  await shell.subshell((inner) => inner.runScript(word.slice(2, -1)), [[1, { output }]], frame.at);
  if (foreignReadsOf(process) > readsBefore) disown(process, path);
}

async function close(shell: Shell, word: string, path: string, index: number): Promise<void> {
  const { process } = shell;
  const { files } = process.world;
  if (!isProcessSubstitution(word) || !files.isFile(path)) return;
  const input = openInput(files, path);
  if (word.startsWith('>') && !process.ended)
    await shell.subshell((inner) => inner.runScript(word.slice(2, -1)), [[0, { input }]], index);
  if (files.isFile(path)) files.removeFile(path);
}
