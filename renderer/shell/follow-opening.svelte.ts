import { untrack } from 'svelte';
import type { AppState } from '../state/app.svelte.ts';
import { screenOf } from './screen.ts';

type Keyboard = 'terminal' | 'type-ahead' | 'elsewhere';

/** Who takes the commands that the learner types. */
function keyboardOf(app: AppState): Keyboard {
  const { workspaces, terminals, today } = app;
  const { name } = screenOf(app);
  const hasPanes = name === 'workbench' || name === 'exam';
  const isQuestion = workspaces.current?.kind === 'rep' && (today.round?.rep?.question ?? today.round?.situation);
  if (hasPanes && isQuestion) return 'elsewhere';
  if (name === 'starting' || workspaces.isChanging) return 'type-ahead';
  if (!hasPanes) return 'elsewhere';
  // A crashed cluster's restart begins none: its logins have ended, so a node's command would reach the learner's own shell.
  const isStillOpening = terminals.typeAhead.isCatching && !workspaces.isLive;
  return terminals.activeTab && !isStillOpening ? 'terminal' : 'type-ahead';
}

/** Keeps what is typed while a workspace opens, and gives it to the terminal. If none appears, the text is dropped. */
export function followOpening(app: AppState): void {
  const { terminals } = app;
  const keyboard = $derived(keyboardOf(app));
  $effect(() => {
    if (keyboard === 'type-ahead') return untrack(() => terminals.typeAhead.begin());
    untrack(() => {
      const text = terminals.typeAhead.end();
      if (text === '' || keyboard !== 'terminal' || !terminals.active) return;
      terminals.active.typedAhead = text;
      terminals.focus();
    });
  });
}
