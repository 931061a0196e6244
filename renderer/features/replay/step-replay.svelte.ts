import { untrack } from 'svelte';
import type { Bridge } from '../../bridge/bridge.ts';
import type { StageState } from '../../state/stage.svelte.ts';
import type { JourneyState } from '../journey/journey.svelte.ts';
import type { PictureState } from './picture.svelte.ts';

interface Telling {
  readonly bridge: Pick<Bridge, 'on'>;
  readonly stage: Pick<StageState, 'step'>;
  readonly journeys: JourneyState;
  readonly pictures: PictureState;
  /** How many cuts the network has. */
  readonly cuts: () => number;
}

/** Tells commands as the step asks, while the calling component is mounted. */
export function followStepReplay({ bridge, stage, journeys, pictures, cuts }: Telling): void {
  $effect(() => {
    pictures.wantsReadingPace = stage.step.replay === 'chain' && pictures.isActedOut;
    if (!pictures.isActedOut) pictures.catchUp();
  });
  $effect(() => {
    if (stage.step.setUps > 0) journeys.outdated = untrack(() => journeys.journey?.id);
  });
  // A cut has no journey of its own that would replace the last one's conclusion.
  const cutCount = $derived(cuts());
  $effect(() => {
    if (cutCount > 0) journeys.outdated = untrack(() => journeys.journey?.id);
  });
  $effect(() => {
    if (stage.step.arrivals > 0) untrack(() => journeys.noteArrival());
  });
  $effect(() => {
    if (stage.step.results > 0) untrack(() => pictures.catchUp());
  });
  // The next command's output is about the present, so the map has to be too.
  $effect(() =>
    bridge.on('terminal:command', ({ endedAt }) => {
      if (endedAt === undefined) pictures.catchUp();
    }),
  );
  // Otherwise an earlier change stays in view after a command that only reads.
  const read = $derived.by(() => {
    const [newest] = journeys.commands;
    return stage.step.replay === 'request' && newest?.effect === 'read' ? newest.id : undefined;
  });
  $effect(() => {
    if (read === undefined) return;
    untrack(() => void journeys.choose(read));
    return () => void journeys.choose(undefined);
  });
}
