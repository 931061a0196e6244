import { commands } from '../../state/commands.svelte.ts';
import { useTerminals } from '../terminal/terminals.svelte.ts';
import { commandOf } from './actions.ts';
import { withWaitingSwitches } from './waiting-switches.ts';
import type { Action } from '../../../app/shared/map/actions.ts';

/** Call it while a component is created. The result types an action's command, and leaves Enter to the learner. */
export function useTypeAction(): (action: Action) => void {
  const terminals = useTerminals();
  return (action) => {
    commands.run('pane.restore');
    terminals.propose(({ shell, status }, replaced) =>
      withWaitingSwitches(replaced, commandOf(action, shell, status.otherContext?.lab)),
    );
  };
}
