import type { Selection, StageState } from '../../state/stage.svelte.ts';

/** The drawing needs the live map, and the inspector's room. */
export function lookInside(target: Selection, stage: StageState): void {
  stage.select(undefined);
  stage.show('architecture');
  stage.wantedMoment = 'live';
  stage.opened = target;
}
