import { replace, type Change, type Command } from '../command/command.ts';
import type { Problem } from './problem.ts';

/** A line that may be what the learner meant. It may be nonsense too: the validator decides. */
export interface Proposal {
  readonly line: string;
  readonly why: string;
  /** 2 unless it is given. Cheaper proposals are tried first. */
  readonly cost?: number;
  /** It is right even if the command has further problems that nothing solves. */
  readonly isPlain?: boolean;
}

export type Edit = (command: Command, problem: Problem) => Proposal[];

/** Replaces the wrong part of the problem's word. */
export function respelled(command: Command, { word, text, type }: Problem, meant: string): Change {
  const isName = /object|wrong-kind|value|file/.test(type) && !word.text.startsWith(`${text}:`);
  const at = isName ? word.text.lastIndexOf(text) : word.text.indexOf(text, word.text.search(/(?<=^-[\w-]+=)|^(?!-)/));
  const [, flag = '', value = ''] = /^(-[\w-]+=)?(.*)$/s.exec(
    word.text.slice(0, at) + meant + word.text.slice(at + text.length),
  )!;
  return replace(word, flag + command.quote(value));
}
