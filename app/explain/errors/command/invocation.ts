import { findSubcommand, flagsOf, joinCommand, toolOf, type Tool } from './tools.ts';
import type { SimpleCommand, Word } from './words.ts';

export interface Flag {
  /** The long name, without dashes. As typed, if the command has no such flag. */
  readonly name: string;
  readonly isKnown: boolean;
  readonly takesValue: boolean;
  readonly word: Word;
  readonly value: string | undefined;
  /** Set when the value is a word of its own. */
  readonly valueWord?: Word | undefined;
}

/** A simple command, read as kubectl or helm reads it. For other programs, everything is in `args`. */
export class Invocation implements SimpleCommand {
  readonly words: readonly Word[];
  readonly others: readonly Word[];
  readonly program: Word;
  readonly tool: Tool | undefined;
  /** The known subcommands, by their full names: `create deployment`. */
  readonly verb: string = '';
  readonly verbWords: Word[] = [];
  readonly args: Word[] = [];
  readonly flags: Flag[] = [];
  /** `--` and the words after it. */
  readonly rest: readonly Word[] = [];

  constructor({ words, others }: SimpleCommand) {
    [this.words, this.others, this.program] = [words, others, words[0]!];
    const tool = (this.tool = toolOf(this.program.text, words[1]?.text));
    const unread = words.slice(1);
    const dashes = unread.findIndex(({ text }) => text === '--');
    if (tool && dashes >= 0) this.rest = unread.splice(dashes);
    for (let word = unread.shift(); word; word = unread.shift()) {
      const child = tool && this.args.length === 0 && findSubcommand(tool, this.verb, word.text);
      if (tool && /^-./.test(word.text)) this.flags.push(...readFlags(tool, this.verb, word, unread));
      else if (child) {
        this.verb = joinCommand(this.verb, child);
        this.verbWords.push(word);
      } else this.args.push(word);
    }
  }
}

/** Several for `-it`. Takes the value from `unread` if it is the next word. */
function readFlags(tool: Tool, verb: string, word: Word, unread: Word[]): Flag[] {
  const [, dashes, name = '', value] = /^(--?)([^=]*)(?:=([^]*))?$/.exec(word.text) ?? [];
  const specs = flagsOf(tool, verb);
  const unknown = [{ name, isKnown: false, takesValue: false, word, value }];
  const known = ({ name, takesValue }: (typeof specs)[number], attached: string | undefined): Flag => {
    const valueWord = takesValue && attached === undefined ? unread.shift() : undefined;
    return { name, isKnown: true, takesValue, word, value: valueWord?.text ?? attached, valueWord };
  };
  const long = specs.find((spec) => spec.name === name);
  if (dashes === '--') return long ? [known(long, value)] : unknown;
  // To kubectl, `-namespace` is `-n amespace`. Nobody means that.
  if (long && name.length > 1) return unknown;
  const flags: Flag[] = [];
  for (const [at, letter] of [...name].entries()) {
    const spec = specs.find(({ short }) => short === letter);
    if (!spec) return unknown;
    const attached = word.text.slice(at + 2).replace(/^=/, '') || undefined;
    if (spec.takesValue) return [...flags, known(spec, attached)];
    flags.push(known(spec, undefined));
  }
  return flags;
}
