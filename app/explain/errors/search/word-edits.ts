import { closest, closestOrLonger } from '../../../base/text/similar.ts';
import { insertAfter, insertBefore, remove, removeFlag, replace, type Command } from '../command/command.ts';
import { chartsIn, fileMeant, MANIFEST } from '../command/files.ts';
import { containersOf, portOf } from '../command/images.ts';
import { containerNames, objectNamed, targetObject, targetOf } from '../command/targets.ts';
import { findSubcommand, flagsOf, subcommandsOf } from '../command/tools.ts';
import type { Word } from '../command/words.ts';
import { listOf, validName } from '../wording.ts';
import { createsObjects, describe } from './describe.ts';
import { formOfFlag, TRAILING_VALUES } from './flag-values.ts';
import type { Problem } from './problem.ts';
import { respelled, type Edit, type Proposal } from './proposal.ts';
import {
  FLAGS_BY_VALUE,
  isFiller,
  JOINS,
  PUNCTUATION,
  READY_CONDITIONS,
  synonymsOf,
  USUAL_SUBCOMMANDS,
} from './vocabulary.ts';

/** The container's command is not kubectl's to judge, but a stray `--` is. */
const ownWords = ({ words, rest, verb }: Command): Word[] =>
  words.slice(1).filter((word) => !rest.slice(/^(exec|run|debug|create)/.test(verb) ? 1 : 2).includes(word));

/** Pairs of words with only a space between them. */
function neighbours(command: Command): [Word, Word][] {
  const words = ownWords(command);
  return words
    .slice(1)
    .flatMap((word, at): [Word, Word][] => (words[at]!.end + 1 === word.start ? [[words[at]!, word]] : []));
}

const isKeyword = (command: Command, text: string): boolean =>
  !!findSubcommand(command.tool!, command.verb, text) || (!text.includes('.') && !!command.kindOf(text));

/** What the problem's wrong part may stand for, with the cost of each guess. */
function spellings(command: Command, problem: Problem): [string | undefined, number][] {
  const { type, text, word } = problem;
  const choices = problem.choices?.() ?? [];
  if (type === 'missing-file') return [[fileMeant(command.around.files, text), 2]];
  if (type === 'bad-name')
    return [[/[/:]/.test(text) ? undefined : text.split('.').map(validName).filter(Boolean).join('.'), 2.5]];
  const isOnlyGuess =
    /chart|context/.test(type) ||
    (type === 'missing-container' && word !== command.args[1]) ||
    command.verb === 'set image';
  const starts = choices.filter((one) => text.length > 2 && one.startsWith(text));
  // A short word inside a long one is chance: get, in poddisruptionbudgets.
  const longer = /^missing|context/.test(type)
    ? starts.length < 2 && closestOrLonger(text, choices)
    : starts.length <= 2 && starts[0];
  return [
    ...synonymsOf(problem).map((one): [string, number] => [one, 1.5]),
    [closest(type === 'missing-chart' ? text.replace(/^(\.\/)?/, './') : text, choices), 2],
    [longer || undefined, 2.5],
    [isOnlyGuess && choices.length === 1 && !text.includes('Chart.yaml') ? choices[0] : undefined, 3],
  ];
}

/** Edits of the words themselves. Each is tried wherever it can be made. */
export const WORD_EDITS: Readonly<Record<string, Edit>> = {
  drop(command, problem) {
    const { args, verb, verbWords, program } = command;
    const without = (word: Word, why: string, cost = 2, isPlain = false): Proposal => ({
      line: command.edited(remove(word)),
      why,
      cost,
      isPlain,
    });
    const doubled = [[program, command.words[1]!] as const, ...neighbours(command)].filter(
      ([first, second]) => first.raw === second?.raw,
    );
    const fillers = args.filter((word) => isFiller(word, command));
    const [first, second] = args;
    const proposals = doubled.map(([, word]) => without(word, `The command has ${word.raw} twice.`, 1, true));
    if (fillers.length > 0) {
      const why = `${command.tool} reads every word as an argument. Leave out ${listOf(fillers.map(({ text }) => `"${text}"`))}.`;
      proposals.push({ line: command.edited(...fillers.map((word) => remove(word))), why, cost: 1 });
    }
    const isImplied = /^(cordon|uncordon|drain)$/.test(verb) || (verb === 'logs' && command.flag('selector'));
    if (
      first &&
      command.kindOf(first.text) &&
      (isImplied || command.kindOf(second?.text.split('/')[0]) === command.kindOf(first.text))
    )
      proposals.push(without(first, `The kind is clear without "${first.text}". Leave it out.`));
    if (first && second && verb === 'get' && findSubcommand('kubectl', '', first.text.replace(/^log$/, 'logs')))
      proposals.push(without(verbWords[0]!, `${first.text} is a command of its own. Leave out get.`, 1, true));
    for (const word of args.filter(({ text }) => text === 'all' && args.length === 2 && verb !== 'delete'))
      proposals.push(
        without(
          word,
          `Leave out "all". Without a name, ${command.name} shows all objects of a kind, and with -A those of all namespaces.`,
          2.2,
        ),
      );
    const all = problem.type === 'extra-argument' && command.flag('all');
    if (all) proposals.push(without(all.word, '--all means every object of that kind, so it cannot go with a name.'));
    return proposals;
  },

  /** A flag that a related command has, and this one does not need. */
  'drop-flag'(command, problem) {
    if (
      problem.type !== 'unknown-flag' ||
      !/^(image|replicas|port|c|container|A|d|detach|y|yes|short|export)$/.test(problem.text)
    )
      return [];
    const { word, value } = problem.flag;
    const valueWord =
      value === undefined && /^(image|replicas|port|c|container)$/.test(problem.text)
        ? command.argAfter(word)
        : undefined;
    if (!/^(expose|scale|describe|get|run|delete|version|create \w+)$/.test(command.verb)) return [];
    return [
      {
        line: command.edited(removeFlag({ ...problem.flag, valueWord })),
        why: `${describe(command, problem).what} Leave it out.`,
        cost: 4,
      },
    ];
  },

  punctuation: (command) =>
    ownWords(command)
      .filter((word) => word !== command.flag('selector')?.valueWord)
      .flatMap((word) =>
        PUNCTUATION.filter(([pattern]) => pattern.test(word.raw)).map(([pattern, replacement, why]) => ({
          line: command.edited(replace(word, word.raw.replace(pattern, replacement))),
          why,
          cost: 1.8,
        })),
      ),

  /** A flag with too few or too many dashes, or with a slash as on Windows. */
  dashes: (command, problem) =>
    ownWords(command).flatMap((word): Proposal[] => {
      const [, dashes = '', name = '', tail = ''] = /^(-*|\/)(\w[\w-]*)(?:[=:](.*))?$/.exec(word.raw) ?? [];
      const specs = flagsOf(command.tool!, command.verb);
      const spec =
        specs.find((one) => one.name === name) ??
        specs.find(({ short }) => short === name || (name === 'it' && short === 'i'));
      const isStray = dashes.startsWith('-')
        ? word === problem.word
        : command.args.includes(word) && !objectNamed(command, word.text);
      // Without any dash, a flag that forces a change or picks credentials is too bold a guess.
      if (
        !spec ||
        !isStray ||
        (!dashes && /^(force|now|prune|record|help|h|user|username|password|token|cluster|server|s)$/.test(name))
      )
        return [];
      const flag = `${spec.name === name ? '--' : '-'}${name}`;
      if (dashes + name === flag) return [];
      const line = command.edited(replace(word, tail ? `${flag}=${tail}` : flag));
      return [
        {
          line,
          why: `The flag is written ${flag}, with ${flag[1] === '-' ? 'two dashes' : 'one dash'}.`,
          cost: 1.5,
          isPlain: !!dashes,
        },
      ];
    }),

  join: (command) =>
    neighbours(command).flatMap(([left, right]) =>
      JOINS.filter(({ when }) => when(left.raw, right.raw, command)).map(({ glue, why, cost = 2 }) => {
        const joined = (glue === '=' ? left.raw.replace(/:$/, '') : left.raw) + glue + right.raw;
        return { line: command.edited(replace(left, joined, right)), why: why.replace('$word', () => joined), cost };
      }),
    ),

  /** The left part must be a word that the program knows, or the right part a flag. Otherwise any name could be split. */
  split: (command) =>
    ownWords(command).flatMap((word) => {
      const { raw } = word;
      if (raw !== word.text || command.verbWords.includes(word) || isKeyword(command, raw)) return [];
      return [...raw].flatMap((_, at) => {
        const [left, right] = [raw.slice(0, at), raw.slice(at)];
        const startsFlag = /\w$/.test(left) && /^(-[a-zA-Z]$|--\w)/.test(right);
        if (!startsFlag && !(left.length > 2 && right.length > 1 && isKeyword(command, left))) return [];
        const second = startsFlag ? right : right.replace(/^[-/]/, '');
        const why = `"${left}" and "${second}" are two words, with a space between them.`;
        return { line: command.edited(replace(word, `${left} ${second}`)), why, cost: startsFlag ? 1.7 : 2.2 };
      });
    }),

  respell(command, problem) {
    if (problem.type === 'unknown-flag' || (problem.type === 'unknown-namespace' && createsObjects(command))) return [];
    const { what } = describe(command, problem);
    const parents = problem.type === 'unknown-command' && !command.verb ? subcommandsOf(command.tool!, '') : [];
    const nested = parents.filter(
      (parent) => subcommandsOf(command.tool!, parent).includes(problem.text) && !command.kindOf(problem.text),
    );
    const guesses = [
      ...spellings(command, problem),
      ...nested.map((parent) => [`${parent} ${problem.text}`, 1.9] as const),
    ];
    // A guess must not decide which context is deleted.
    return (command.verb.includes('delete-') ? [] : guesses).flatMap(([meant, cost]) => {
      if (!meant) return [];
      const line = command.edited(
        problem.type === 'unknown-command' ? replace(problem.word, meant) : respelled(command, problem, meant),
      );
      return {
        line,
        why: `${what} Did you mean ${meant}?`,
        cost,
        isPlain: cost <= 2 && problem.type !== 'missing-object',
      };
    });
  },

  'respell-flag'(command, problem) {
    if (problem.type !== 'unknown-flag') return [];
    const { word, text } = problem;
    const specs = flagsOf(command.tool!, command.verb);
    const short =
      specs.find(({ short }) => short === text.replace('0', 'o').replace('1', 'l')) ??
      specs.find(({ short }) => short?.toLowerCase() === text.toLowerCase());
    const names = spellings(command, problem).filter(([name]) => specs.some((spec) => spec.name === name));
    const guesses = [
      ...names.map(([name, cost]) => [`--${name}`, cost] as const),
      ...(short ? [[`-${short.short}`, 1.4] as const] : []),
    ];
    return guesses.map(([flag, cost]) => ({
      line: command.edited(replace(word, word.raw.replace(/^[^=]*/, flag))),
      why: `${describe(command, problem).what} Did you mean ${flag}?`,
      cost,
      isPlain: cost <= 2 && text.length > 1,
    }));
  },

  /** A value in another notation. */
  reword(command, problem) {
    const form = problem.type === 'bad-value' ? formOfFlag(command, problem.flag.name) : TRAILING_VALUES[command.verb];
    if (!/^bad-(value|argument)$/.test(problem.type) && problem.text !== 'value') return [];
    const place = problem.text === 'value' ? { ...problem, text: problem.word.text } : problem;
    const images =
      command.verb === 'set image' && place.word !== targetOf(command)?.word
        ? containerNames(targetObject(command))
        : [];
    const values = [
      ...(form?.guess?.(place.text, command) ?? []),
      ...images.slice(0, 1).map((name) => `${name}=${place.text}`),
    ];
    const { what } = describe(command, problem);
    return values
      .filter((value) => form?.fits.test(value))
      .map((value) => ({ line: command.edited(respelled(command, place, value)), why: what, cost: 2.1 }));
  },

  /** An argument that is really the value of a flag. */
  'add-flag': (command) =>
    command.args.flatMap((word) =>
      FLAGS_BY_VALUE.flatMap(({ name, flag, fits, isRepeated }) => {
        const isPossible =
          flagsOf(command.tool!, command.verb).some((spec) => spec.name === name) &&
          (isRepeated || !command.flag(name));
        if (!isPossible || !fits(word, command)) return [];
        const line = command.edited(replace(word, `${flag}${flag.endsWith('=') ? '' : ' '}${word.raw}`));
        return {
          line,
          why: `Put ${flag} before ${word.raw}.`,
          cost: 2.1,
          isPlain: MANIFEST.test(word.text) && !command.kindOf(command.args[0]?.text),
        };
      }),
    ),

  /** `kubectl exec web ls` */
  'add-separator'(command) {
    const word = command.args[1];
    if (!word || command.rest.length > 0 || !/^(exec|run|debug|create (cron)?job)$/.test(command.verb)) return [];
    const lacksBash = containersOf(targetObject(command)).some(({ image = '' }) => /^(busybox|alpine)\b/.test(image));
    const change = replace(
      word,
      word.text === '-' ? '--' : `-- ${word.text === 'bash' && lacksBash ? 'sh' : word.raw}`,
    );
    const isPlain = !command.kindOf(command.args[0]!.text);
    return [{ line: command.edited(change), why: 'Put -- before the command for the container.', cost: 2.1, isPlain }];
  },

  reorder(command, problem) {
    const swaps = neighbours(command)
      .filter(
        (pair) =>
          pair.includes(problem.word) ||
          (problem.type === 'missing-argument' && pair.every((word) => command.args.includes(word))),
      )
      // A flag must keep its value, and a copy its direction.
      .filter(
        (pair) =>
          problem.type === 'unknown-command' ||
          command.verbWords.includes(pair[1]) ||
          (command.verb !== 'cp' && pair.every((word) => command.args.includes(word))),
      )
      .filter(([first, second]) => !command.rest.includes(second) && !command.verbWords.includes(first))
      .map(([first, second]) => ({
        line: command.edited(replace(first, second.raw), replace(second, first.raw)),
        why: `The order is wrong: "${second.text}" comes before "${first.text}".`,
        cost: 2.3,
      }));
    const late =
      problem.type === 'unknown-command' &&
      command.args.slice(1).find(({ text }) => findSubcommand(command.tool!, command.verb, text));
    if (!late) return swaps;
    const line = command.edited(insertAfter(command.verbWords.at(-1) ?? command.program, late.raw), remove(late));
    return [{ line, why: `${late.text} belongs right after ${command.name}.`, cost: 1.6 }, ...swaps];
  },

  /** `kubectl pods`, `kubectl create web --image=nginx`, `kubectl create app web --image=nginx` */
  'add-subcommand'(command, { type, word }) {
    if (type !== 'unknown-command') return [];
    const children = subcommandsOf(command.tool!, command.verb);
    // Only its flags can tell which kind kubectl create should create.
    if (command.verb === 'create' && (command.flags.every(({ isKnown }) => isKnown) || command.kindOf(word.text)))
      return [];
    const needs = `${command.name} needs ${command.verb === 'create' ? 'a kind' : 'a subcommand'} first`;
    return (USUAL_SUBCOMMANDS[command.name]?.split(' ') ?? []).flatMap((child) => {
      const why = children.length <= 6 ? `${needs}: ${listOf(children, 'or')}.` : `${needs}, such as ${child}.`;
      const line = command.edited(insertAfter(command.verbWords.at(-1) ?? command.program, child));
      const added = { line, why, cost: 2.4, isPlain: /^create \w/.test(command.verb) };
      return command.verb === 'create' ? [added, { line: command.edited(replace(word, child)), why, cost: 3 }] : added;
    });
  },

  /** What is missing, where one value is usual. */
  'add-usual'(command, problem) {
    const { verb, args, rest } = command;
    const port = portOf(targetObject(command));
    const condition = READY_CONDITIONS[targetOf(command)?.kind ?? ''];
    const [chart, ...charts] =
      problem.text === 'release and chart' && args.length === 1 ? chartsIn(command.around.files) : [];
    const selector = command.flag('selector')?.word;
    const usual = {
      port: !!port && command.append(`--port=${port}`),
      for: !!condition && command.append(`--for=condition=${condition}`),
      kind: args.length === 0 && (selector ? insertBefore(selector, 'pods') : verb === 'get' && command.append('pods')),
      command: rest.length === 0 && command.append(`${command.flag('stdin', 'tty') ? '' : '-it '}-- sh`),
      'release and chart':
        args.length === 1 &&
        (args[0]!.text.includes('/')
          ? verb === 'install' && insertBefore(args[0]!, 'my-release')
          : !!chart && charts.length === 0 && insertAfter(args[0]!, command.quote(chart))),
    }[/^missing-(flag|argument)$/.test(problem.type) ? problem.text : ''];
    return usual ? [{ line: command.edited(usual), why: describe(command, problem).what, cost: 2.5 }] : [];
  },
};
