import { findKind, type ServedKind } from '../../objects/kinds.ts';
import type { Surroundings } from '../surroundings.ts';
import { Invocation, type Flag } from './invocation.ts';
import { quoted } from './shells.ts';
import { parseCommandLine, type SimpleCommand, type Word } from './words.ts';

/** Replaces a stretch of the line. */
export interface Change {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** Replaces the words from `first` to `last`. */
export const replace = ({ start, end }: Word, text: string, last?: Word): Change => ({
  start,
  end: last?.end ?? end,
  text,
});
export const remove = (first: Word, last = first): Change => ({ start: first.start - 1, end: last.end, text: '' });
export const insertBefore = ({ start }: Word, text: string): Change => ({ start, end: start, text: `${text} ` });
export const insertAfter = ({ end }: Word, text: string): Change => ({ start: end, end, text: ` ${text}` });
export const removeFlag = ({ word, valueWord }: Flag): Change => remove(word, valueWord);

/** For a line whose flags were not parsed: one of another program, or with a mistake. */
export const namespaceIn = (line: string): string | undefined => /\s(?:-n|--namespace)[ =]?([\w-]+)/.exec(line)?.[1];

/** One command of a line, typed or proposed, in its surroundings. Rules, edits and the validator all read this. */
export class Command extends Invocation {
  readonly line: string;
  readonly around: Surroundings;
  /** Empty for a command that is only proposed. */
  readonly output: string;

  constructor(line: string, simple: SimpleCommand, around: Surroundings, output = '') {
    super(simple);
    [this.line, this.around, this.output] = [line, around, output];
  }

  /** The command of a line that starts at an offset. */
  static at(start: number, line: string, around: Surroundings): Command | undefined {
    const simple = parseCommandLine(line).find(({ words }) => words[0]!.start === start);
    return simple && new Command(line, simple, around);
  }

  withOutput(output: string): Command {
    return new Command(this.line, this, this.around, output);
  }

  /** `kubectl create deployment` */
  get name(): string {
    return `${this.tool ?? this.program.text} ${this.verb}`.trim();
  }

  get namespace(): string {
    return this.flag('namespace')?.value ?? this.around.kubeconfig.namespace;
  }

  /** ` -n shop`, unless a new command would use that namespace anyway. */
  namespaceFlag(namespace = this.namespace): string {
    return namespace === this.around.kubeconfig.namespace ? '' : ` -n ${this.quote(namespace)}`;
  }

  /** The last flag that has one of these names. */
  flag(...names: string[]): Flag | undefined {
    return this.flags.findLast((flag) => flag.isKnown && names.includes(flag.name));
  }

  kindOf(type: string | undefined): ServedKind | undefined {
    return type ? findKind(this.around.kinds, type) : undefined;
  }

  /** The argument that directly follows a word. */
  argAfter(word: Word): Word | undefined {
    const next = this.words[this.words.indexOf(word) + 1];
    return next && this.args.includes(next) ? next : undefined;
  }

  /** As one word of the learner's shell. */
  quote(text: string): string {
    return quoted(text, this.around.shell);
  }

  /** Adds words at the end, but before any `--`. */
  append(text: string): Change {
    return insertAfter(this.words.at(-1 - this.rest.length) ?? this.program, text);
  }

  setValue({ word, valueWord, value = '' }: Flag, text: string): Change {
    if (valueWord) return replace(valueWord, this.quote(text));
    return replace(word, word.text.slice(0, word.text.length - value.length) + this.quote(text));
  }

  useNamespace(namespace: string): Change {
    const flag = this.flag('namespace');
    return flag ? this.setValue(flag, namespace) : this.append(`-n ${this.quote(namespace)}`);
  }

  /** The whole line, changed. The changes must not overlap. */
  edited(...changes: readonly (Change | undefined | false)[]): string {
    const ordered = changes.filter((change) => !!change).toSorted((a, b) => a.start - b.start);
    return ordered.reduceRight(
      (line, { start, end, text }) => line.slice(0, start) + text + line.slice(end),
      this.line,
    );
  }
}
