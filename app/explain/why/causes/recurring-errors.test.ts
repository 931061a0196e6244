import { expect, it } from 'vitest';
import { logLinesOf, timedTailOf } from '../log-tail.ts';
import { recurringError } from './recurring-errors.ts';

const REFUSED = 'curl: (22) The requested URL returned error: 403';
const START = Date.UTC(2026, 0, 1);
const thrice = (...round: string[]) => [round, round, round];

/** One round every ten seconds. */
function errorIn(rounds: string[][], secondsLater = 5) {
  const stamped = rounds.flatMap((lines, index) =>
    lines.map((line) => `${new Date(START + index * 10_000).toISOString().replace('Z', '000000Z')} ${line}\n`),
  );
  return recurringError(timedTailOf(stamped.join('')), START + (rounds.length - 1) * 10_000 + secondsLater * 1_000);
}

it('quotes an error that keeps coming, also between a loop’s other lines', () => {
  expect(errorIn(thrice(REFUSED))).toBe(REFUSED);
  expect(errorIn(thrice('asking', REFUSED, 'sleeping'))).toBe(REFUSED);
  expect(errorIn(thrice('ERROR cannot save order 7'))).toBe('ERROR cannot save order 7');
});

it.each([
  'sh: curl: not found',
  '/bin/sh: 1: curl: not found',
  'bash: line 3: jq: command not found',
  '/scripts/report: line 2: curl: not found',
  'sh: eval: curl: not found',
])('takes the words of a shell for an error: %s', (line) => expect(errorIn(thrice(line))).toBe(line));

it('ends when the next error is overdue, or the program prints something new', () => {
  expect(errorIn(thrice(REFUSED), 30)).toBeUndefined();
  expect(errorIn([...thrice(REFUSED), ['{"kind":"PodList"}']])).toBeUndefined();
});

it.each([
  'checked 4 files, 0 errors',
  'INFO last error: none',
  'refresh: order-7: not found',
  'WARN retrying after error: busy',
  '2026/01/01 00:00:00 [error] 29#29: *1 open() "/usr/share/nginx/html/typo" failed (2: No such file or directory)',
])('takes no failure from: %s', (line) => expect(errorIn(thrice(line))).toBeUndefined());

it('needs three of them, and their times', () => {
  expect(errorIn([[REFUSED], [REFUSED]])).toBeUndefined();
  expect(recurringError(logLinesOf(`${REFUSED}\n`.repeat(3)), START)).toBeUndefined();
});
