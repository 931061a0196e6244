import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { TestContainer } from '../container-runtime/engine/testing.ts';

/** What a JavaScript error looks like when it leaks to the learner. */
const CRASH = /Cannot read prop|is not a function\b|is not iterable|Cannot convert|call stack|Invalid \w+ length/;
const NOISE = [...'(){}[]<>|&;$#!\\/"\'`*?=+-,:@%~ \n\r\f\u00a0é09a', '', '((', '${', "$'", '99999999999'];

const SHELL = [
  'a=(1 "b c"); for x in "${a[@]:1}"; do echo ${x%% *} $((a[0] ** 2)); done',
  'function f() { local v=$1; [[ $v =~ ^(a|b)+$ && -n ${!v} ]] || f a; }; f c',
  'case $(echo a) in a|[b-c]) cat <<E\n${x:-`echo y`}\nE\n;; esac >/tmp/o 2>&1',
  'while read l; do if [ "$l" ]; then printf "%5s" ${l/a/b} {1..3} | cat & fi; done; wait',
];
const SED = [
  ':a;N;$!ba;s/\\(a*\\)\\n/\\1&/2g',
  '1,/b/{h;G;y/ab/cd/;P;D}',
  '/[[:alpha:]]\\{2\\}/a\\  x',
  's/a/b/;ta;2q;:a',
];
const AWK = [
  '{ a[$1]++; $3 = NF } END { for (k in a) printf "%s %5d\\n", k, a[k] }',
  'function f(n) { return n < 2 ? 1 : f(n - 1) } /a+/, /c/ { print f(3) }',
  'BEGIN { while ((getline l) > 0) { gsub(/a/, "&b", l); split(l, p, "b"); print match(l, "c") } }',
];

/** Valid programs with a few edits reach much deeper than random text does. */
function mutationsOf(programs: readonly string[]): fc.Arbitrary<string> {
  const edit = fc.record({ at: fc.nat(), removed: fc.nat(6), inserted: fc.constantFrom(...NOISE) });
  return fc
    .tuple(fc.constantFrom(...programs), fc.array(edit, { minLength: 1, maxLength: 3 }))
    .map(([program, edits]) =>
      edits.reduce((text, { at, removed, inserted }) => {
        const position = at % (text.length + 1);
        return text.slice(0, position) + inserted + text.slice(position + removed);
      }, program),
    );
}

it.each([
  ['bash -c', SHELL],
  ['sh -c', SHELL],
  ['sed -e', SED],
  ['awk --', AWK],
])(
  '%s neither hangs nor crashes on damaged programs',
  async (command, programs) => {
    const property = fc.property(mutationsOf(programs), async (program) => {
      const box = new TestContainer('debian');
      try {
        const { err } = await box.exec([...command.split(' '), program], { input: 'aa b\nc\n', advanceMs: 10 });
        expect(err).not.toMatch(CRASH);
      } finally {
        box.dispose();
      }
    });
    const truncated = programs.flatMap((program) => [...program].map((_, end): [string] => [program.slice(0, end)]));
    await fc.assert(property, { seed: 1, examples: truncated, numRuns: truncated.length + 300 });
  },
  60_000,
);
