import { expect, test } from 'vitest';
import { excerptOf, finalErrors, isHarmless, lastErrors, lastingErrors, lastWordsOf } from './log-lines.ts';

test.each([
  '10-listen-on-ipv6-by-default.sh: info: can not modify /etc/nginx/conf.d/default.conf (read-only file system?)',
  '2027/01/04 10:00:00 [notice] 1#1: open() failed',
  '[Mon Jan 04] [core:notice] [pid 1] permission denied',
  '2027-01-04 10:00:00+00:00 [Note] [Entrypoint]: no such file',
  'time=10:00 level=debug msg="connection refused"',
  '{"level":"info","msg":"error: connection refused"}',
  '10:00:00 INFO  connection refused',
  'I0104 10:00:00.000000       1 main.go:1] connection refused',
])('is labelled as harmless: %s', (line) => expect(isHarmless(line)).toBe(true));

test.each([
  'ERROR cannot read the server info: connection refused',
  "cat: can't open '/etc/app/info': No such file or directory",
  'cp: /data/debug: Permission denied',
  'invalid value "INFO" for the variable MODE',
  'E0104 10:00:00.000000       1 main.go:1] note: connection refused',
])('is not labelled as harmless: %s', (line) => expect(isHarmless(line)).toBe(false));

const DENIED = 'touch: /x: Permission denied';
const REFUSED = 'db:5432: connection refused';
const RETRY = '[notice] trying again';

test.each([
  ['an earlier error was survived', [DENIED, 'starting', REFUSED], [REFUSED]],
  ['a line of information breaks the run', [DENIED, 'INFO going on', REFUSED], [REFUSED]],
  ["a script's own verdict belongs to it", [DENIED, 'ERROR: failed', 'bye'], [DENIED, 'ERROR: failed']],
  ['continuations belong to it', ['Error: no', ' see the manual', 'bye'], ['Error: no', ' see the manual']],
  ['those of a harmless line do not', [DENIED, 'INFO settings:', ' on error: stop'], [DENIED]],
  ['the log may begin with a continuation', ['  at main (app.js:1)', 'starting', DENIED], [DENIED]],
  ['one warning was survived', [`WARN ${REFUSED}`, 'FATAL: bad'], ['FATAL: bad']],
  ['a last warning was not', ['starting', `WARN ${REFUSED}`], [`WARN ${REFUSED}`]],
  ['retries do not break it', [REFUSED, RETRY, REFUSED, RETRY, 'fatal'], [REFUSED, REFUSED, 'fatal']],
  ['unless another reason follows', [REFUSED, RETRY, REFUSED, RETRY, DENIED], [DENIED]],
  ['there may be none', ['starting', 'bye'], []],
])('in the last run of errors, %s', (_, lines, errors) => expect(lastErrors(lines)).toEqual(errors));

test('a program that runs is troubled only by errors that come back or end its log', () => {
  const lines = [DENIED, 'starting', `1 ${REFUSED}`, 'waiting', `2 ${REFUSED}`, 'waiting'];
  expect(finalErrors(lines)).toEqual([]);
  expect(lastingErrors(lines)).toEqual([`1 ${REFUSED}`, `2 ${REFUSED}`]);
  expect(lastingErrors(['starting', DENIED])).toEqual([DENIED]);
});

test.each([
  [['starting', DENIED], `Its log says: ${DENIED}`],
  [[DENIED, 'going on', 'bye'], `Its log says: ${DENIED} (last line: bye)`],
  [['Traceback (most recent call last):', ' raise KeyError', "KeyError: 'DB'"], "Its log says: KeyError: 'DB'"],
  [['starting', 'bye', '[stand-in] It serves nothing.'], 'Its log says: bye'],
  [[], undefined],
])('the last words of %j', (lines, words) => expect(lastWordsOf(lines, lastErrors(lines), true)).toBe(words));

test('an excerpt of a long error is its beginning', () => {
  const lines = ['Error: no', ' one', ' two', ' three'];
  expect(excerptOf(lines, lastErrors(lines))).toEqual(lines.slice(0, 3));
});
