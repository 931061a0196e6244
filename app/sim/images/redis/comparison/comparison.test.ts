import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { generateSession } from './generator.ts';
import { commandsOf, digest, playSimulated } from './testing.ts';

/** One line for each seed. record.ts writes it from a real Redis 7.4, and shows the replies behind a difference. */
const recorded = readFileSync(new URL('recording.txt', import.meta.url), 'utf8')
  .trim()
  .split(/\r?\n/);

it.each([...recorded.entries()])('answers generated session %i as real Redis did', async (seed, line) => {
  const session = generateSession(seed);
  const commands = commandsOf(session.steps);
  const replies = await playSimulated(session);
  const real = line.match(/.{3}/g)!;
  const differing = replies.flatMap((reply, at) => (digest(reply) === real[at] ? [] : [[commands[at], reply]]));
  expect(differing).toEqual([]);
  expect(replies).toHaveLength(real.length);
});
