import path from 'node:path';
import { expect, test } from 'vitest';
import { builtInChapters } from '../../course/loader/testing.ts';
import { blocksOf } from '../../course/loader/text.ts';
import { RepLibrary } from '../../practice/reps/rep-library.ts';
import { TaskLibrary } from '../../practice/tasks/library.ts';
import { SituationLibrary } from '../../practice/what-if/situation-library.ts';
import { installedShells } from '../../terminal/shell.ts';
import { DIALECTS, recordArguments, type Call } from './record-arguments.ts';
import { shownCommands } from './shown-commands.ts';
import { windowsProblem } from './windows-rules.ts';

const LABS = path.resolve(import.meta.dirname, '../../../labs');
const libraries = [new TaskLibrary(LABS), new RepLibrary(LABS)];

/** Consecutive seeds draw each variant once. */
function variantsOf(library: TaskLibrary | RepLibrary, id: string) {
  const length = Math.max(1, library.find(id).choices.variants.length);
  return Array.from({ length }, (_, seed) => {
    const { task, markdown } = library.draw(id, seed);
    return { chapter: task, blocks: blocksOf(markdown) };
  });
}

const drawn = libraries.flatMap((library) => library.summaries.flatMap(({ id }) => variantsOf(library, id)));
const situations = new SituationLibrary(LABS);
const played = situations.ids.map((id) => {
  const { play, repair } = situations.read(id).spec;
  return { chapter: { id, solve: [...play, ...repair] } };
});
const course = [...builtInChapters(), ...drawn, ...played];
/** Each command, and a chapter, task or rep that shows it. */
const sources = new Map(course.flatMap((one) => shownCommands(one).map((line) => [line, one.chapter.id] as const)));
const located = (line: string): string => `${sources.get(line)}: ${line}`;

/** Each shell must get its line wrong, which shows that the comparison works. */
const MISTAKES = {
  bash: 'kubectl get pods | grep web',
  zsh: 'kubectl get pods -o jsonpath={.items[0]}',
  fish: 'kubectl get pod `lab name`',
  pwsh: String.raw`kubectl annotate pod web note=two\ words`,
};
const shown = [...sources.keys()].filter((line) => !windowsProblem(line));
const lines = [...shown, ...Object.values(MISTAKES)];

// The stand-in programs are sh scripts.
const installed =
  process.platform === 'win32' ? [] : installedShells({ environment: process.env, platform: process.platform });
const fileOf = (shell: string) => installed.find(({ name }) => name === shell)?.file;
let inBash: Promise<Call[][]> | undefined;

for (const [dialect, { shell, args }] of Object.entries(DIALECTS)) {
  test.skipIf(!fileOf(shell) || !fileOf('bash'))(`the commands of the course work in ${dialect}`, async () => {
    const wanted = await (inBash ??= recordArguments(fileOf('bash')!, DIALECTS.bash.args, lines));
    const actual = shell === 'bash' ? wanted : await recordArguments(fileOf(shell)!, args, lines);
    const problems = actual.map((calls, index) => {
      const isSame = JSON.stringify(calls) === JSON.stringify(wanted[index]);
      const hasFailed = calls.some(([program]) => program === 'failed');
      return isSame && !hasFailed ? undefined : `${located(lines[index]!)} => ${JSON.stringify(calls)}`;
    });
    expect(problems.slice(0, shown.length).filter(Boolean)).toEqual([]);
    expect(problems[lines.indexOf(MISTAKES[shell])]).toBeDefined();
  });
}

test('the commands of the course follow the rules of Windows PowerShell 5.1', () => {
  expect(sources.size).toBeGreaterThan(400);
  const offenders = [...sources.keys()].filter(windowsProblem);
  expect(offenders.map((line) => `${located(line)} => ${windowsProblem(line)}`)).toEqual([]);
});

test.each(['k get a && k get b', 'k get a > /dev/null', 'rm -rf a', `k patch -p '{"a":"b c"}'`])(
  'those rules reject %s',
  (line) => expect(windowsProblem(line)).toBeDefined(),
);

test('finds commands in text, hints and solutions, but none for nodes', () => {
  const blocks = blocksOf('Run `k get a && b` on `web`.\n\n```sh\nhead a\n```\n\n```sh\nsystemctl status\n```');
  const step = {
    hints: ['Try `helm list -n ${NS}`.'],
    solve: ['! lab why', { node: 'worker-1', run: 'sed -i a b' }],
    wrong: [{ solve: ['k hidden'] }],
  };
  expect(shownCommands({ blocks, step })).toEqual(['k get a && b', 'head a', 'helm list -n NS', 'lab why']);
});
