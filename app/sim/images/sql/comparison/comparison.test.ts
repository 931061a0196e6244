import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { digest, IMAGES, RECORDED, REFUSED, simulatedAnswers, type ServerName } from './testing.ts';
import { generate } from './statements.ts';

// record.ts prints the real answers, and records again after a change to the generator or to what is refused.
it.each(Object.keys(IMAGES) as ServerName[])('%s answers generated statements as the real server did', async (name) => {
  const recorded = readFileSync(new URL(`${name}.txt`, import.meta.url), 'utf8')
    .trim()
    .split(/\s+/);
  const statements = generate(RECORDED.seed, RECORDED.count, name === 'postgres');
  const answers = await simulatedAnswers(name, statements);
  const differing = answers.flatMap((answer, at) =>
    (answer === REFUSED ? answer : digest(answer)) === recorded[at] ? [] : [{ sql: statements[at]!.sql, answer }],
  );
  expect(differing).toEqual([]);
});
