import type { Flag } from '../command/invocation.ts';
import type { Target } from '../command/targets.ts';
import type { Word } from '../command/words.ts';

interface Place {
  readonly word: Word;
  /** The part of the word that is wrong. For something that is missing, what that is. */
  readonly text: string;
  /** What would be right there. */
  readonly choices?: (() => readonly string[]) | undefined;
}

/** A reason why a command must fail. */
export type Problem = Place &
  (
    | { readonly type: 'unknown-command' | 'unknown-kind' | 'unknown-namespace' | 'unknown-context' }
    | { readonly type: 'unknown-flag' | 'missing-value' | 'bad-value'; readonly flag: Flag }
    | { readonly type: 'missing-flag' | 'missing-argument' | 'extra-argument' | 'bad-argument' | 'bad-name' }
    | { readonly type: 'missing-file' | 'missing-chart' }
    | { readonly type: 'missing-object' | 'missing-container' | 'wrong-kind' | 'name-taken'; readonly target: Target }
  );

export type ProblemOf<Type extends Problem['type']> = Problem & { readonly type: Type };
