import { getContext, setContext } from 'svelte';
import type { Machine } from '../../../app/contracts/lab/index.ts';
import type { TermUse } from '../../../app/shared/term-finder.ts';
import { useTerminals } from '../terminal/terminals.svelte.ts';

/** What rendered Markdown and commands need from the pane around them. */
export interface TextHost {
  /** Puts a command on the prompt of its machine, without Enter. */
  type(command: string, machine?: Machine): void;
  findTerms?(prose: string): TermUse[];
}

const KEY = Symbol('text host');

export const provideTextHost = (host: TextHost): TextHost => setContext(KEY, host);
export const useTextHost = (): TextHost => getContext<TextHost | undefined>(KEY) ?? useTerminals();
