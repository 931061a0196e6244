import { FileError, join } from '../../linux/filesystem/filesystem.ts';
import type { Process, Program } from '../../linux/processes/process.ts';
import { globExpression } from '../shell/glob.ts';
import { cannotOpen, isBusybox, linesFrom, linesOf, openInputs, readInputs, resolvePath } from './input.ts';
import type { NamedInput } from './input.ts';
import { tool, type Options } from './options.ts';
import { notSimulatedOption } from './real-flags.ts';
import { literalSource, perlSource, posixSource } from './regex.ts';
import { busyboxUsage, optionTableOf, withOptionTable } from './usage.ts';
import { BoundedRegExp } from '../patterns/bounded-regexp.ts';
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';

type Kind = '' | 'E' | 'F';

interface Search {
  readonly expression: RegExp;
  readonly flags: ReadonlySet<string>;
  readonly before: number;
  readonly after: number;
  readonly hasContext: boolean;
  readonly limit: number;
  readonly withNames: boolean;
  /** Groups of context lines are separated also from those of an earlier file. */
  hasPrinted: boolean;
}

const LONG_OPTIONS = {
  'ignore-case': 'i',
  'invert-match': 'v',
  'line-number': 'n',
  count: 'c',
  quiet: 'q',
  silent: 'q',
  'only-matching': 'o',
  'word-regexp': 'w',
  'line-regexp': 'x',
  recursive: 'r',
  'dereference-recursive': 'R',
  'extended-regexp': 'E',
  'fixed-strings': 'F',
  'perl-regexp': 'P',
  regexp: 'e',
  file: 'f',
  'max-count': 'm',
  'files-with-matches': 'l',
  'files-without-match': 'L',
  'with-filename': 'H',
  'no-filename': 'h',
  'no-messages': 's',
  'after-context': 'A',
  'before-context': 'B',
  context: 'C',
  text: 'a',
  color: 'color::',
  colour: 'color::',
  include: 'include:',
  exclude: 'exclude:',
  'exclude-dir': 'exclude-dir:',
  'no-group-separator': 'no-group-separator',
  'line-buffered': '',
};

/** grep, egrep and fgrep. */
function grep(kind: Kind): Program {
  const body = (process: Process, options: Options): Promise<number> => run(process, options, kind);
  const applet = tool('ivnclLqshHowxrREFaIe:f:m:A:B:C:', body, LONG_OPTIONS, { usageStatus: 2 });
  const gnu = tool('ivnclLqshHowxrREFPaIe:f:m:A:B:C:', body, LONG_OPTIONS, { usageStatus: 2, harmless: 'G' });
  const program: Program = (process) => {
    if (isBusybox(process)) return applet(process);
    // `-3` is `-C 3`.
    process.argv = process.argv.map((arg, index, all) =>
      /^-\d+$/.test(arg) && !/^-(-|\w*[efmABC])$/.test(all[index - 1] ?? '') && !all.slice(0, index).includes('--')
        ? `-C${arg.slice(1)}`
        : arg,
    );
    return gnu(process);
  };
  return withOptionTable(program, optionTableOf(applet));
}

async function run(process: Process, options: Options, kind: Kind): Promise<number> {
  const { flags, values, rest } = options;
  const fail = (words: string): number => (process.error(`grep: ${words}\n`), 2);
  const hasPatternOption = values('e').length + values('f').length > 0;
  if (!hasPatternOption && rest.length === 0) {
    process.error(
      isBusybox(process)
        ? busyboxUsage(process)
        : "Usage: grep [OPTION]... PATTERNS [FILE]...\nTry 'grep --help' for more information.\n",
    );
    return isBusybox(process) ? 1 : 2;
  }
  if (options.value('color') === 'always') throw notSimulatedOption(process, '--color=always');
  const badNumber = ['A', 'B', 'C'].flatMap(values).find((text) => !/^\d+$/.test(text));
  if (badNumber !== undefined) return fail(`${badNumber}: invalid context length argument`);
  if (!/^-?\d+$/.test(options.value('m') ?? '0')) return fail('invalid max count');
  const listed = values('f').length > 0 ? await readInputs(process, values('f')) : { texts: [], failed: false };
  if (listed.failed) return 2;
  const patterns = [
    ...(hasPatternOption ? values('e') : rest.slice(0, 1)).flatMap((pattern) => pattern.split('\n')),
    ...listed.texts.flatMap(({ text }) => linesOf(text)),
  ];
  let expression: RegExp;
  try {
    expression = expressionOf(patterns, flags, kind);
  } catch (error) {
    if (error instanceof NotSimulatedError) throw error;
    return fail(`${isBusybox(process) ? `bad regex '${patterns[0]}': ` : ''}Invalid regular expression`);
  }
  const names = hasPatternOption ? rest : rest.slice(1);
  const files = filesOf(process, names, options);
  const limit = Number(options.value('m') ?? -1);
  const search: Search = {
    expression,
    flags,
    before: Number(options.value('B') ?? options.value('C') ?? 0),
    after: Number(options.value('A') ?? options.value('C') ?? 0),
    hasContext: ['A', 'B', 'C'].flatMap(values).length > 0 && !flags.has('no-group-separator'),
    limit: limit < 0 ? Infinity : limit,
    withNames: flags.has('H') || (!flags.has('h') && (names.length > 1 || files[0] !== (names[0] ?? '-'))),
    hasPrinted: false,
  };
  let hasFailed = false;
  const complain: typeof cannotOpen = (...args) => {
    const words = cannotOpen(...args);
    hasFailed ||= words !== undefined;
    return flags.has('s') ? undefined : words;
  };
  let isFound = false;
  for (const name of files) {
    const [input] = openInputs(process, [name], complain).inputs;
    if (input && (await searchIn(process, input, search))) isFound = true;
    if (isFound && flags.has('q')) return 0;
  }
  return hasFailed ? 2 : isFound ? 0 : 1;
}

function expressionOf(patterns: readonly string[], flags: ReadonlySet<string>, kind: Kind): RegExp {
  const isPerl = flags.has('P');
  const ignoresCase = flags.has('i') || (isPerl && patterns.some((pattern) => pattern.startsWith('(?i)')));
  const sources = patterns.map((pattern) => {
    if (kind === 'F' || flags.has('F')) return literalSource(pattern);
    if (isPerl) return perlSource(pattern.replace(/^\(\?i\)/, ''));
    return posixSource(pattern, { extended: kind === 'E' || flags.has('E') });
  });
  let source = sources.map((item) => `(?:${item})`).join('|') || '[]';
  if (flags.has('x')) source = `^(?:${source})$`;
  else if (flags.has('w')) source = `(?<!\\w)(?:${source})(?!\\w)`;
  return new BoundedRegExp(source, `gs${ignoresCase ? 'i' : ''}`, isPerl || !flags.has('o') ? 'first' : 'longest');
}

async function searchIn(process: Process, { name, input }: NamedInput, search: Search): Promise<boolean> {
  const { flags, withNames, expression } = search;
  const shownName = name === '-' ? '(standard input)' : name;
  const needsOne = flags.has('q') || flags.has('l') || flags.has('L');
  // What has come through a pipe does not come again after reopening.
  const keepsCounts = input.keepReadWhile !== undefined && input === process.stdin;
  let [count, number] = (keepsCounts && process.progress.state<readonly [number, number]>()) || [0, 0];
  const keepCounts = (): void => (keepsCounts ? process.progress.saveLater(() => [count, number]) : undefined);
  if (number > 0) keepCounts();
  let lastShown: number | undefined;
  let after = 0;
  let isBinary = false;
  const earlier: string[] = [];
  const show = (line: string, at: number, mark: string): void => {
    if (search.hasContext && search.hasPrinted && lastShown !== at - 1) process.print('--\n');
    [lastShown, search.hasPrinted] = [at, true];
    keepCounts();
    const prefix = `${withNames ? `${shownName}${mark}` : ''}${flags.has('n') ? `${at}${mark}` : ''}`;
    if (!flags.has('o')) return process.print(`${prefix}${line}\n`);
    expression.lastIndex = 0;
    if (mark === ':') for (const [found] of line.matchAll(expression)) if (found) process.print(`${prefix}${found}\n`);
  };
  for await (const { line } of search.limit === 0 ? [] : linesFrom(process, input)) {
    number++;
    isBinary ||= !flags.has('a') && line.includes('\0');
    if (isBinary && flags.has('I')) break;
    expression.lastIndex = 0;
    if (count < search.limit && expression.test(line) !== flags.has('v')) {
      count++;
      if (needsOne) break;
      if (!flags.has('c')) {
        if (isBinary && !isBusybox(process)) return (process.error(`grep: ${shownName}: binary file matches\n`), true);
        for (const [index, text] of earlier.entries()) show(text, number - earlier.length + index, '-');
        earlier.length = 0;
        show(line, number, ':');
        after = search.after;
      }
    } else if (after > 0) {
      after--;
      show(line, number, '-');
    } else if (earlier.push(line) > search.before) earlier.shift();
    if (count >= search.limit && after === 0) break;
  }
  if (flags.has('q')) return count > 0;
  if (flags.has(count > 0 ? 'l' : 'L')) process.print(`${shownName}\n`);
  else if (flags.has('c') && !needsOne) process.print(`${withNames ? `${shownName}:` : ''}${count}\n`);
  return count > 0;
}

/** Below a folder, `-r` passes over symbolic links, and `-R` follows them. */
function filesOf(process: Process, names: readonly string[], { flags, values, inOrder }: Options): string[] {
  const { files } = process.world;
  const isDeep = flags.has('r') || flags.has('R');
  const matches = (glob: string, path: string): boolean => globExpression(glob).test(path.split('/').pop()!);
  const filters = inOrder.filter(([option]) => option === 'include' || option === 'exclude');
  const isWanted = (path: string): boolean => {
    const deciding = filters.findLast(([, glob]) => matches(glob, path));
    return deciding ? deciding[0] === 'include' : filters[0]?.[0] !== 'include';
  };
  const visit = (name: string, above: readonly string[]): string[] => {
    const path = resolvePath(process, name || '.');
    if (!isDeep || name === '-' || !files.isDirectory(path)) return isWanted(name) ? [name] : [];
    const real = files.realPath(path);
    if (above.includes(real) || values('exclude-dir').some((glob) => matches(glob, name))) return [];
    const isSkipped = (entry: string): boolean => {
      const { type } = files.lstat(join(path, entry));
      // BusyBox reads a link to a file, but enters none.
      if (type === 'link' && !flags.has('R')) return !isBusybox(process) || !files.isFile(join(path, entry));
      return !['file', 'directory', 'link'].includes(type);
    };
    try {
      return files
        .list(path)
        .flatMap((entry) => (isSkipped(entry) ? [] : visit(name ? join(name, entry) : entry, [...above, real])));
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return [name];
    }
  };
  if (names.length > 0) return names.flatMap((name) => visit(name, []));
  return isDeep ? visit(isBusybox(process) ? '.' : '', []) : ['-'];
}

export const grepTools: Readonly<Record<string, Program>> = { grep: grep(''), egrep: grep('E'), fgrep: grep('F') };
