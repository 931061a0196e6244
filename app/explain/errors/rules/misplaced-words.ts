import { findKind } from '../../objects/kinds.ts';
import type { Word } from '../command-line.ts';
import { ANY_ERROR } from '../error-patterns.ts';
import { insertBefore, remove, replace, replaceValue, type Failure, type Rule } from '../failure.ts';
import { objectNamed, POD_COMMANDS, targetObject } from '../targets.ts';
import { findSubcommand, flagsOf, ownFlagsOf } from '../tools.ts';
import { listOf } from '../wording.ts';

const BEFORE_A_TYPE = /^(an?|the|my|new|up|down)$/;
const BETWEEN_WORDS = /^(named?|called|to|on|at|with|of|for|from|using|where)$/;

/** English words in a command: `kubectl create a deployment named web`. */
function fillers(failure: Failure): Word[] {
  const { args, command, words } = failure.call;
  const isBeforeType = (word: Word): boolean => {
    const next = failure.argAfter(word);
    return (
      BEFORE_A_TYPE.test(word.text) &&
      !!next &&
      (!!findKind(failure.around.kinds, next.text) ||
        isBeforeType(next) ||
        (command === 'scale' && !!objectNamed(failure, next.text)))
    );
  };
  const isBetween = (word: Word): boolean =>
    BETWEEN_WORDS.test(word.text) &&
    !findKind(failure.around.kinds, word.text + (failure.argAfter(word)?.text ?? '')) &&
    (!!failure.argAfter(word) ||
      (word !== words.at(-1) && args.indexOf(word) >= (/^(create |run)/.test(command) ? 1 : 2)));
  const isUnit = (word: Word, index: number): boolean =>
    /^(replicas|copies|pods)$/.test(word.text) && command === 'scale' && /^\d+$/.test(args[index - 1]?.text ?? '');
  return args.filter(
    (word, index) => !objectNamed(failure, word.text) && (isBeforeType(word) || isBetween(word) || isUnit(word, index)),
  );
}

/** Words that are glued together, split, superfluous or in the wrong place. */
const rules: Rule[] = [
  {
    when: ANY_ERROR,
    explain(failure) {
      const { command } = failure.call;
      // In the other commands, an argument can be any text.
      if (!/^(get|describe|delete|create.*|run|scale|expose|logs|edit|apply|rollout \w+)$/.test(command))
        return undefined;
      const extra = fillers(failure);
      if (extra.length === 0) return undefined;
      return {
        explanation: `kubectl reads every word as an argument. Leave out ${listOf(extra.map(({ text }) => `"${text}"`))}.`,
        fix: failure.edited(...extra.map((word) => remove(word))),
      };
    },
  },
  {
    when: ANY_ERROR,
    explain(failure) {
      const { command, flags, args } = failure.call;
      const specs = flagsOf('kubectl', command);
      const flag = flags.find(({ valueWord }) => /^-[a-z]$|^--[a-z]/i.test(valueWord?.raw ?? ''));
      if (flag?.valueWord)
        return {
          explanation: `${flag.word.text} needs its value right after it, and took ${flag.valueWord.text} for it.`,
        };
      const tripled = flags.find(({ word }) => /^---+[a-z]/.test(word.raw))?.word;
      if (tripled)
        return {
          explanation: 'A long flag takes exactly two dashes.',
          fix: failure.edited(replace(tripled, tripled.raw.replace(/^-+/, '--'))),
        };
      const [first] = args;
      const [, verb, short] = (command === '' && /^([a-z]+)(-[a-zA-Z])$/.exec(first?.raw ?? '')) || [];
      if (first && verb && findSubcommand('kubectl', '', verb))
        return {
          explanation: `A space is missing before ${short}.`,
          fix: failure.edited(replace(first, `${verb} ${short}`)),
        };
      for (const word of args) {
        const [, before, glued = '', name] = /^([\w./-]*\w)(--([\w-]+)(?:=.*)?)$/.exec(word.raw) ?? [];
        if (specs.some((spec) => spec.name === name))
          return {
            explanation: `A space is missing before --${name}.`,
            fix: failure.edited(replace(word, `${before} ${glued}`)),
          };
      }
      return undefined;
    },
  },
  {
    when: /unknown flag: --/,
    explain(failure) {
      const { command, flags } = failure.call;
      const word = flags.find(({ isKnown }) => !isKnown)?.word;
      if (!word?.raw.startsWith('--') || word.raw.includes('=')) return undefined;
      const specs = ownFlagsOf('kubectl', command);
      const next = failure.argAfter(word);
      const joined = next && `${word.raw}-${next.raw}`;
      const split = specs.find(({ name }) => `--${name}` === joined?.replace(/=.*/, ''));
      if (split && joined)
        return {
          explanation: `The flag is one word: --${split.name}.`,
          fix: failure.edited(replace(word, joined, next)),
        };
      // Only a number or an image with a tag is surely a value, and not a misspelling.
      const [, name, value] =
        /^--([a-z-]*[a-z])-?(\d+)$/.exec(word.raw) ?? /^--(image)-?([a-z][\w/.-]*:\S+)$/.exec(word.raw) ?? [];
      if (!specs.some((spec) => spec.name === name && spec.takesValue)) return undefined;
      return {
        explanation: `An = is missing between --${name} and its value.`,
        fix: failure.edited(replace(word, `--${name}=${value}`)),
      };
    },
  },
  {
    when: ANY_ERROR,
    explain(failure) {
      const { command, args } = failure.call;
      const [first] = args;
      const [type = '', name] = first?.raw.split('/') ?? [];
      if (!first || !name) return undefined;
      if (command === 'create' && findSubcommand('kubectl', 'create', type))
        return {
          explanation: 'kubectl create takes the kind and the name as two words, without a slash.',
          fix: failure.edited(replace(first, `${type} ${name}`)),
        };
      if (command === 'explain' && findKind(failure.around.kinds, type) && !objectNamed(failure, name))
        return {
          explanation: 'kubectl explain joins the fields of a path with dots.',
          fix: failure.edited(replace(first, first.raw.replaceAll('/', '.'))),
        };
      if (
        /^(logs|exec|attach)$/.test(command) &&
        !findKind(failure.around.kinds, type) &&
        objectNamed(failure, type, ['Pod'])
      )
        return {
          explanation: "A Pod's name does not include a container. Put -c before the container.",
          fix: failure.edited(replace(first, `${type} -c ${name}`)),
        };
      return undefined;
    },
  },
  {
    when: ANY_ERROR,
    explain(failure) {
      const { args } = failure.call;
      const at = args.findIndex(({ raw }, index) => /^\d+\/\d+$/.test(raw) && index > 0 && index < args.length - 1);
      if (at < 0) return undefined;
      return {
        explanation: 'This is a whole row of a list. The name is only its first column.',
        fix: failure.edited(remove(args[at]!, args.at(-1))),
      };
    },
  },
  {
    when: /" not found/,
    explain(failure) {
      const { command, args, rest } = failure.call;
      const [, second] = args;
      if (command !== 'debug' || !second || rest.length > 0 || !targetObject(failure)) return undefined;
      const image = failure.flag('image');
      if (image?.value && /^v?\d/.test(second.text))
        return {
          explanation: `kubectl read ${second.text} as a second Pod. A colon joins an image and its tag.`,
          fix: failure.edited(replaceValue(image, `${image.value.replace(/:.*/, '')}:${second.text}`), remove(second)),
        };
      if (args.at(-1) !== failure.call.words.at(-1) || objectNamed(failure, second.text)) return undefined;
      return {
        explanation: `kubectl read ${second.text} as a second Pod. Put -- before a command for the container.`,
        fix: failure.edited(insertBefore(second, '--')),
      };
    },
  },
  {
    when: /"and" not found/,
    explain: ({ call, around }) =>
      call.args.findIndex(({ text }) => text === 'and') > 1 &&
      !call.args.slice(1).some(({ text }) => findKind(around.kinds, text))
        ? { explanation: 'kubectl read "and" as one more name. Only spaces separate names.' }
        : undefined,
  },
  {
    when: /Unexpected args: \[(n|namespace) /,
    explain(failure, name) {
      const [word] = failure.call.args;
      const flag = name === 'n' ? '-n' : '--namespace';
      return (
        word && {
          explanation: `${name} is a flag, so it needs its dashes: ${flag}.`,
          fix: failure.edited(replace(word, flag)),
        }
      );
    },
  },
  {
    when: /only a selector \(-l\) or a POD name is allowed/,
    explain(failure) {
      const { command, args } = failure.call;
      const [word] = args;
      if (!word || args.length > 1 || !POD_COMMANDS.has(command) || !findKind(failure.around.kinds, word.text))
        return undefined;
      return {
        explanation: `${failure.commandName} -l always selects Pods, so it takes no kind.`,
        fix: failure.edited(remove(word)),
      };
    },
  },
  {
    when: /all resources must be specified before environment changes/,
    explain(failure) {
      const { args } = failure.call;
      const [first] = args;
      const last = args.at(-1);
      if (!first?.text.includes('=') || !last)
        return { explanation: 'Each variable is one argument, KEY=VALUE. Put a value with spaces in quotes.' };
      const pairs = args.filter(({ text }) => text.includes('='));
      return {
        explanation: 'The object comes first, then each variable as KEY=VALUE.',
        fix: failure.edited(
          ...pairs.map((word) => remove(word)),
          failure.append(pairs.map(({ raw }) => raw).join(' ')),
        ),
      };
    },
  },
];

export const misplacedWords: Rule[] = rules.map((rule) => ({ ...rule, program: 'kubectl' }));
