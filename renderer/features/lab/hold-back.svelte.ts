import type { HeldBack, StepView } from '../../../app/contracts/lab/view.ts';
import { asksForCause, heldBackIn, holdsClues } from '../../../app/shared/map/held-back/open-questions.ts';
import type { StageState } from '../../state/stage.svelte.ts';
import type { LabState } from './lab.svelte.ts';

/** In this step, the learner looks for a fault that the map would show. */
export const isSearch = (step: StepView | undefined): boolean => step?.heldBack?.includes('map') ?? false;

/** Tells the views what the open step and predictions hold back, while the calling component is mounted. */
export function holdBackAnswers(lab: LabState, stage: () => StageState): void {
  const { steps, drills } = $derived(lab.chapter);
  const index = $derived(steps.findIndex(({ isActive }) => isActive));
  const step = $derived(steps[index]);
  // The fault must be hidden before its set-up shows it.
  const isStarting = $derived(step !== undefined && lab.startedStep === step.id);
  const hasBegun = $derived(isStarting || !step?.waitsForReader);
  // A step that has given its answer away holds nothing back, but the search goes on if the next step continues it.
  let searchedIn = $state<string>();
  // One that holds back its clues has a fault of its own to name.
  const isContinued = $derived(isSearch(steps[index + 1]) && !holdsClues(steps[index + 1]));
  const goesOn = $derived(searchedIn !== undefined && searchedIn === step?.id && isContinued);
  const isSearching = $derived(hasBegun && (isSearch(step) || goesOn));
  $effect(() => void (searchedIn = isSearching ? step?.id : undefined));
  // As text, because every round of checks brings an equal chapter.
  const heldBack = $derived.by(() => {
    const held = heldBackIn(lab.chapter, isSearching || isStarting || lab.approachedStep === undefined);
    // A prediction is only read, and reading folds nothing.
    return JSON.stringify(held.map((one) => (!isSearching && one === 'map' ? 'explanations' : one)));
  });
  $effect(() => void (stage().step.heldBack = JSON.parse(heldBack) as HeldBack));
  $effect(() => void (stage().step.asksForCause = asksForCause(lab.chapter)));

  const incident = $derived(drills.flatMap(({ calls }) => calls).find((call) => call.step === step?.id)?.step);
  $effect(() => {
    stage().step.countHint = incident ? () => void lab.send('lab:count-help', { step: incident }) : undefined;
    stage().room.report(isSearching ? { type: 'search-started', isScored: !!incident } : { type: 'search-ended' });
  });
}
