import type { HeldBack } from '../../../app/contracts/lab/view.ts';
import { heldBackIn, stepBegunEarly } from '../../../app/shared/map/held-back/open-questions.ts';
import type { StageState } from '../../state/stage.svelte.ts';
import type { LabState } from './lab.svelte.ts';

/** Tells the views what the open question and predictions ask for, while the calling component is mounted. */
export function holdBackAnswers(lab: LabState, stage: () => StageState): void {
  let arrivedAt = $state<string>();
  $effect(() => {
    // A replay of the last step runs to its end first.
    if (lab.approachedStep === undefined && !stage().isReplaying) arrivedAt = lab.currentStep;
  });
  let begun = $state<string>();
  $effect(() =>
    lab.host.bridge.on('terminal:command', ({ commandLine }) => {
      begun = stepBegunEarly(lab.chapter, commandLine) ?? begun;
    }),
  );
  // As text, because every round of checks brings an equal chapter.
  const heldBack = $derived(JSON.stringify(heldBackIn(lab.chapter, arrivedAt === lab.currentStep, begun)));
  $effect(() => {
    stage().heldBack = heldBack ? (JSON.parse(heldBack) as HeldBack) : undefined;
  });
}
