import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { endingWhenSaved } from './saved-session.ts';
import { BytePipe, type ByteSource } from './streams.ts';

function finishedCommand(tty: boolean, whenSafe: () => Promise<void>) {
  const [stdout, stderr] = [new BytePipe(), new BytePipe()];
  stdout.write(Buffer.from('$ '));
  stdout.end();
  stderr.end();
  const exit = Promise.resolve({ exitCode: 0 });
  const session = endingWhenSaved(
    { stdout, stderr: tty ? undefined : stderr, exit, resize() {}, detach() {} },
    { end() {}, keysTyped() {}, whenSafe },
  );
  const seen: (string | number)[] = [];
  const read = async (source: ByteSource | undefined) => {
    for await (const chunk of source ?? []) seen.push(Buffer.from(chunk).toString());
  };
  const output = Promise.all([read(session.stdout), read(session.stderr)]);
  return { seen, done: output.then(async () => seen.push((await session.exit).exitCode)) };
}

it.each([
  [false, ['$ ']],
  [true, []],
])('holds the exit code back until the files are saved, and on a terminal (%s) the output', async (tty, early) => {
  let finishSaving = () => {};
  const saving = new Promise<void>((resolve) => (finishSaving = resolve));
  const { seen, done } = finishedCommand(tty, () => saving);
  await setImmediate();
  expect(seen).toEqual(early);
  finishSaving();
  await done;
  expect(seen).toEqual(['$ ', 0]);
});

it.each([false, true])('fails a command whose files cannot be saved, and says why (terminal: %s)', async (tty) => {
  const { seen, done } = finishedCommand(tty, () => Promise.reject(new Error('no space left')));
  await done;
  expect(seen).toEqual(['$ ', expect.stringContaining('cannot be saved'), 1]);
});
