import type { CommandHelp } from '../../contracts/explain/command-help.ts';
import { shellWord } from '../../contracts/explain/kubectl.ts';
import type { Word } from './command-line.ts';
import type { Flag, Invocation } from './invocation.ts';
import type { Surroundings } from './surroundings.ts';

/** One kind of mistake. */
export interface Rule {
  /** What the output must contain. Its groups are passed to `explain`. */
  readonly when: RegExp;
  /** What the line must contain, for a rule whose `when` fits almost any output. */
  readonly typed?: RegExp;
  /** `shell`: any program but kubectl and helm. Without it, the rule is tried for all. */
  readonly program?: 'kubectl' | 'helm' | 'shell';
  /** The reference's entry about this error. */
  readonly topic?: string;
  /** A step may ask for this failure, to show it. */
  readonly mayBeIntended?: boolean;
  /** Also tried when the exit status is 0. */
  readonly explainsSuccess?: boolean;
  /** Returns nothing when it is not sure. */
  explain(failure: Failure, ...groups: string[]): CommandHelp | undefined | Promise<CommandHelp | undefined>;
}

export interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** Replaces the words from `first` to `last`. */
export const replace = (first: Word, text: string, last = first): Edit => ({ start: first.start, end: last.end, text });
export const remove = (first: Word, last = first): Edit => ({ start: first.start - 1, end: last.end, text: '' });
export const insertBefore = ({ start }: Word, text: string): Edit => ({ start, end: start, text: `${text} ` });
export const insertAfter = ({ end }: Word, text: string): Edit => ({ start: end, end, text: ` ${text}` });
export const removeFlag = ({ word, valueWord }: Flag): Edit => remove(word, valueWord);

export function replaceValue({ word, valueWord, value = '' }: Flag, text: string): Edit {
  if (valueWord) return replace(valueWord, shellWord(text));
  return replace(word, word.text.slice(0, word.text.length - value.length) + shellWord(text));
}

/** One command of a failed line, with what it printed and the means to correct it. */
export class Failure {
  readonly line: string;
  readonly output: string;
  readonly call: Invocation;
  readonly around: Surroundings;

  constructor(line: string, output: string, call: Invocation, around: Surroundings) {
    this.line = line;
    this.output = output;
    this.call = call;
    this.around = around;
  }

  get program(): Word {
    return this.call.words[0]!;
  }

  /** `kubectl create deployment` */
  get commandName(): string {
    return `${this.call.tool ?? this.program.text} ${this.call.command}`.trim();
  }

  get namespace(): string {
    return this.flag('namespace')?.value ?? this.around.kubeconfig.namespace;
  }

  /** ` -n shop`, unless a new command would use that namespace anyway. */
  namespaceFlag(namespace = this.namespace): string {
    return namespace === this.around.kubeconfig.namespace ? '' : ` -n ${shellWord(namespace)}`;
  }

  flag(name: string): Flag | undefined {
    return this.call.flags.findLast((flag) => flag.isKnown && flag.name === name);
  }

  /** The argument that directly follows a word. */
  argAfter(word: Word): Word | undefined {
    const next = this.call.words[this.call.words.indexOf(word) + 1];
    return next && this.call.args.includes(next) ? next : undefined;
  }

  /** Adds words at the end, but before any `--`. */
  append(text: string): Edit {
    return insertAfter(this.call.words.at(-1 - this.call.rest.length) ?? this.program, text);
  }

  useNamespace(namespace: string): Edit {
    const flag = this.flag('namespace');
    return flag ? replaceValue(flag, namespace) : this.append(`-n ${shellWord(namespace)}`);
  }

  /** The whole line, corrected. The edits must not overlap. */
  edited(...edits: readonly (Edit | undefined | false)[]): string {
    const ordered = edits.filter((edit) => !!edit).toSorted((a, b) => a.start - b.start);
    return ordered.reduceRight(
      (line, { start, end, text }) => line.slice(0, start) + text + line.slice(end),
      this.line,
    );
  }

  /** The line with another command in the place of this one. */
  rewritten(text: string): string {
    return this.edited(replace(this.program, text, this.call.words.at(-1)));
  }
}
