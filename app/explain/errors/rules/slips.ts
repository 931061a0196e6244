import type { CommandHelp } from '../../../contracts/explain/command-help.ts';
import { findKind } from '../../objects/kinds.ts';
import type { Word } from '../command-line.ts';
import { deletedBy } from '../deletions.ts';
import { insertBefore, remove, replace, type Failure, type Rule } from '../failure.ts';
import { findSubcommand } from '../tools.ts';
import { isWellFormed } from '../well-formed.ts';

/** Every way to undo one kind of slip, each with its sentence. */
type Slip = (failure: Failure, words: readonly Word[]) => CommandHelp[];

/** Longer lines are scripts, and have too many possible corrections to try. */
const MAX_LENGTH = 240;
/** The verbs that a flag can give away. None that deletes is guessed. */
const VERBS = ['expose', 'scale', 'logs', 'exec', 'debug'];

/** Pairs of words with only a space between them. */
const neighbours = (words: readonly Word[]): [Word, Word][] =>
  words.slice(1).flatMap((word, at): [Word, Word][] => (words[at]!.end + 1 === word.start ? [[words[at]!, word]] : []));

const doubledWord: Slip = (failure, words) =>
  neighbours(words)
    .filter(([first, second]) => first.raw === second.raw)
    .map(([, second]) => ({
      explanation: `The command has ${second.raw} twice.`,
      fix: failure.edited(remove(second)),
    }));

const fullStop: Slip = (failure, words) =>
  words
    .filter(({ raw }) => /\w\.$/.test(raw))
    .map((word) => ({
      explanation: `The dot after ${word.raw.slice(0, -1)} is not part of the command. Leave it out.`,
      fix: failure.edited(replace(word, word.raw.slice(0, -1))),
    }));

/** The left part must be a word that kubectl knows, or the right part a flag. Otherwise any name could be split. */
const missingSpace: Slip = (failure, words) =>
  words.flatMap((word) => {
    const { raw, text } = word;
    const isKnown = (part: string): boolean =>
      !!findSubcommand('kubectl', failure.call.command, part) || !!findKind(failure.around.kinds, part);
    if (raw !== text || failure.call.commandWords.includes(word) || isKnown(raw)) return [];
    return [...raw].flatMap((_, at) => {
      const [left, right] = [raw.slice(0, at), raw.slice(at)];
      const startsFlag = /\w$/.test(left) && /^(-[a-zA-Z]$|--)/.test(right);
      const endsKnownWord = left.length > 2 && right.length > 2 && isKnown(left);
      if (!startsFlag && !endsKnownWord) return [];
      const fix = failure.edited(replace(word, `${left} ${right}`));
      return { explanation: `A space is missing between "${left}" and "${right}".`, fix };
    });
  });

const swappedWords: Slip = (failure, words) =>
  neighbours(words.filter((word) => !failure.call.rest.includes(word))).map(([first, second]) => ({
    explanation: `The order is wrong: "${second.text}" comes before "${first.text}".`,
    fix: failure.edited(replace(first, second.raw), replace(second, first.raw)),
  }));

const missingVerb: Slip = (failure, [first]) => {
  const { command, flags, rest } = failure.call;
  if (!first || command !== '' || (flags.length === 0 && rest.length === 0)) return [];
  if (isWellFormed(failure.edited(insertBefore(first, 'get')), failure.around)) return [];
  return VERBS.map((verb) => ({
    explanation: `A verb is missing after kubectl. The rest of the command fits ${verb}.`,
    fix: failure.edited(insertBefore(first, verb)),
  }));
};

const dotForSlash: Slip = (failure, words) =>
  words
    .filter(({ raw }) => /^[a-z]+[.:][a-z][\w-]*$/.test(raw))
    .map((word) => ({
      explanation: 'A slash joins a kind and a name: TYPE/NAME.',
      fix: failure.edited(replace(word, word.raw.replace(/[.:]/, '/'))),
    }));

const SLIPS = [doubledWord, fullStop, missingSpace, swappedWords, missingVerb, dotForSlash];

/** Speaks only if exactly one correction of a kind gives a command that is right in every word. */
export const slips: Rule = {
  when: /error|not found/i,
  program: 'kubectl',
  explain(failure) {
    const { line, call, around } = failure;
    if (line.length > MAX_LENGTH || deletedBy(failure).length > 0 || isWellFormed(line, around)) return undefined;
    // The container's command is not kubectl's to judge.
    const words = call.words.slice(1).filter((word) => !call.rest.slice(1).includes(word));
    for (const slip of SLIPS) {
      const right = slip(failure, words).filter(({ fix = '' }) => isWellFormed(fix, around));
      if (new Set(right.map(({ fix }) => fix)).size === 1) return right[0];
    }
    return undefined;
  },
};
