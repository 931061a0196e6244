import { shellWord } from '../../../contracts/explain/kubectl.ts';
import { findKind } from '../../objects/kinds.ts';
import { deletedBy } from '../deletions.ts';
import { ANY_ERROR } from '../error-patterns.ts';
import { insertBefore, remove, replace, type Rule } from '../failure.ts';
import { mention, objectNamed } from '../targets.ts';
import { flagsOf, ownFlagsOf } from '../tools.ts';

/** One-word flags without a value that are unlikely names, and harmless if the guess is wrong. */
const SWITCHES = new Set(['follow', 'previous', 'timestamps', 'watch']);

const NUMERIC_FLAGS = new Map(Object.entries({ scale: 'replicas', expose: 'port' }));

/** A space too many, or missing dashes or quotes, turned part of a flag into an argument. */
export const strayWords: Rule[] = [
  {
    when: /unknown flag: --([\w-]+):/,
    explain(failure, name) {
      const { tool, command, words } = failure.call;
      const word = words.find(({ raw }) => raw.startsWith(`--${name}:`));
      if (!tool || !word || !flagsOf(tool, command).some((spec) => spec.name === name)) return undefined;
      return {
        explanation: `--${name} takes its value after =, not after a colon.`,
        fix: failure.edited(
          replace(word, word.raw.replace(':', failure.argAfter(word) && word.raw.endsWith(':') ? '' : '=')),
        ),
      };
    },
  },
  {
    when: /"and" not found/,
    program: 'kubectl',
    explain(failure) {
      const [first, and, second] = failure.call.args;
      if (!first || and?.text !== 'and' || !second || !findKind(failure.around.kinds, second.text)) return undefined;
      const deleted = deletedBy(failure);
      const name = deleted[0]?.name;
      if (name) {
        const kind = findKind(failure.around.kinds, second.text)!.kind;
        const left = deleted.length === 1 && objectNamed(failure, name, [kind]);
        return {
          explanation: `It read "and" and "${second.text}" as names.${left ? ` Delete ${kind} ${name} with a second command.` : ''}`,
          fix: left ? `kubectl delete ${mention(failure, kind, name)}` : undefined,
        };
      }
      return {
        explanation: `kubectl read "and" and "${second.text}" as names. A comma joins several kinds: ${first.text},${second.text}.`,
        fix: failure.edited(replace(first, `${first.raw},${second.raw}`, second)),
      };
    },
  },
  {
    when: ANY_ERROR,
    explain(failure) {
      const { tool, words, rest } = failure.call;
      const own = words.slice(0, words.length - rest.length);
      const at = own.findIndex(({ raw }, index) => raw.endsWith(',') || own[index + 1]?.raw.startsWith(','));
      const [first, last] = [own[at], own.at(-1)];
      if (!tool || !first || !last || first === last || deletedBy(failure).length > 0) return undefined;
      if (first.raw.endsWith(',') && own[at + 1]!.raw.startsWith('-'))
        return {
          explanation: 'Only a space comes before a flag. Leave out the comma.',
          fix: failure.edited(replace(first, first.raw.slice(0, -1))),
        };
      return {
        explanation: 'Write the list without spaces around its commas.',
        fix: failure.edited(
          replace(first, failure.line.slice(first.start, last.end).replaceAll(/\s*,\s*(?!\s*-)/g, ','), last),
        ),
      };
    },
  },
  {
    when: ANY_ERROR,
    explain(failure) {
      const { tool, words, rest } = failure.call;
      const own = words.slice(0, words.length - rest.length);
      const at = own.findIndex(({ raw }, index) => index < own.length - 1 && /^(?:-[\w-]+)?=$/.test(raw));
      if (!tool || at < 1) return undefined;
      const parts = own.slice(own[at]!.raw === '=' ? at - 1 : at, at + 2);
      if (parts.at(-1)!.raw.startsWith('-')) return undefined;
      return {
        explanation: 'Remove the spaces around the equals sign.',
        fix: failure.edited(replace(parts[0]!, parts.map(({ raw }) => raw).join(''), parts.at(-1))),
      };
    },
  },
  {
    when: ANY_ERROR,
    explain(failure) {
      const { tool, command, words } = failure.call;
      const at = words.findIndex(({ raw }) => raw === '-' || raw === '--');
      const [dashes, next] = [words[at], words[at + 1]];
      if (!tool || !dashes || !next || failure.call.flags.some(({ valueWord }) => valueWord === dashes))
        return undefined;
      const name = next.text.replace(/=.*/, '');
      const takesCommand =
        dashes.raw === '--' && /^(exec|run|debug|create)/.test(command) && !/^(image|replicas)=/.test(next.text);
      const isFlag = flagsOf(tool, command).some((spec) => (dashes.raw === '-' ? spec.short : spec.name) === name);
      if (takesCommand || !isFlag) return undefined;
      return {
        explanation: `A flag has no space after its dashes: ${dashes.raw}${name}.`,
        fix: failure.edited(replace(dashes, dashes.raw + next.raw, next)),
      };
    },
  },
  {
    when: ANY_ERROR,
    program: 'kubectl',
    explain(failure) {
      const schedule = failure.flag('schedule');
      const fields =
        schedule && /^--schedule[= ]((?:[\d*/,-]+ ){4}[\d*/,-]+)/.exec(failure.line.slice(schedule.word.start));
      if (!fields) return undefined;
      return {
        explanation: 'Without quotes, the shell splits the schedule at its spaces and replaces each * with file names.',
        fix: failure.line.replace(fields[0], `--schedule="${fields[1]}"`),
      };
    },
  },
  {
    when: ANY_ERROR,
    explain(failure) {
      const flag = failure.call.flags.find(
        ({ name, value }) => /^(dry-run|cascade|validate)$/.test(name) && value === undefined,
      );
      const value = flag && failure.argAfter(flag.word);
      if (!value || !/^(client|server|none|orphan|foreground|background|true|false)$/.test(value.text))
        return undefined;
      return {
        explanation: `--${flag.name} takes its value after =, with no space.`,
        fix: failure.edited(replace(flag.word, `--${flag.name}=${value.text}`, value)),
      };
    },
  },
  {
    when: /" not found|required flag|exactly one NAME|couldn't find port|is not valid for pod/,
    program: 'kubectl',
    explain(failure) {
      const { command, args } = failure.call;
      const specs = [...ownFlagsOf('kubectl', command), { name: 'namespace', short: 'n', takesValue: true }];
      for (const word of args.slice(1)) {
        const [name = '', value] = word.text.split('=');
        const next = failure.argAfter(word);
        if (objectNamed(failure, word.text) || /^(label|annotate|set)/.test(command)) continue;
        if (command === 'get' && name === 'show' && next?.text === 'labels')
          return {
            explanation: 'The flag that shows labels is --show-labels.',
            fix: failure.edited(replace(word, '--show-labels', next)),
          };
        const numeric = NUMERIC_FLAGS.get(command);
        if (numeric && /^\d+$/.test(word.text) && !failure.flag(numeric))
          return {
            explanation: `kubectl read ${word.text} as a name. Put --${numeric}= before it.`,
            fix: failure.edited(replace(word, `--${numeric}=${word.text}`)),
          };
        if (name === 'all' && /^(get|describe|delete)$/.test(command))
          return command === 'delete'
            ? {
                explanation: 'kubectl read "all" as a name. The flag is --all.',
                fix: failure.edited(replace(word, '--all')),
              }
            : {
                explanation:
                  'kubectl read "all" as a name. Without a name it lists all, and with -A those of all namespaces.',
                fix: failure.edited(remove(word)),
              };
        if (command === 'get' && /^(wide|yaml|json)$/.test(name) && failure.flag('output'))
          return { explanation: `kubectl read "${name}" as a name. -o takes one format.` };
        if (command === 'get' && /^(wide|yaml|json)$/.test(name))
          return {
            explanation: `kubectl read "${name}" as a name. Put -o before it.`,
            fix: failure.edited(insertBefore(word, '-o')),
          };
        const spec = specs.find(({ name: long, short }) => long === name || (short === name && next));
        if (!spec || (spec.takesValue ? !value && !next : !name.includes('-') && !SWITCHES.has(name))) continue;
        const dashes = name.length === 1 ? '-' : '--';
        return {
          explanation: `${name} is a flag, so it needs its dashes: ${dashes}${name}.`,
          fix: failure.edited(replace(word, dashes + word.raw)),
        };
      }
      return undefined;
    },
  },
  {
    when: ANY_ERROR,
    program: 'kubectl',
    explain(failure) {
      const flag = failure.flag('output');
      const template = /(?<=jsonpath=)\{[^}]* .*\}/.exec(failure.line)?.[0];
      if (!flag || !template) return undefined;
      return {
        explanation: 'The shell split the JSONPath template at its spaces. Put it in single quotes.',
        fix: failure.line.replace(template, () => shellWord(template)),
        topic: 'jsonpath',
      };
    },
  },
];
