// Connects a step's card to `nextArrival`, which decides when the step takes the map over.
import { untrack } from 'svelte';
import type { StepView } from '../../../app/contracts/lab/index.ts';
import { notices } from '../../state/notices.svelte.ts';
import type { StageState } from '../../state/stage.svelte.ts';
import { RESULT_STAYS_MS, whenInView, whenLearnerActs, whenReaderMovesTo, whenResultWasSeen } from './arrival.ts';
import { isSearch } from './hold-back.svelte.ts';
import { prepareView, showOnMap, type LabState } from './lab.svelte.ts';
import { watchLateRequest } from './late-request.ts';
import { AWAY, cuesOf, isApproached, nextArrival } from './next-arrival.ts';
import type { Arrival, ArrivalAction, ArrivalEvent, Cue } from './next-arrival.ts';

/** Skipping and asking for help are no work on the step. */
const NO_WORK = '.actions, [data-part], [data-term]';

interface Card {
  readonly lab: LabState;
  readonly stage: () => StageState;
  readonly step: () => StepView;
  readonly element: () => Element;
  readonly setUp: () => void;
}

/** Lets the step take over once the reader has arrived at it, while the calling component is mounted. */
export function takeOverOnArrival({ lab, stage, step, element, setUp }: Card): void {
  // Each is a plain value, because every round of checks brings an equal chapter.
  const id = $derived(step().id);
  const isCurrent = $derived(id === lab.currentStep);
  const isDone = $derived(step().state === 'done');
  const setUpAwaits = $derived(step().waitsForReader ? (isSearch(step()) ? 'start' : 'reader') : undefined);
  const previous = $derived(lab.chapter.steps.find((_, index, all) => all[index + 1]?.id === id));
  const atFirst = untrack(() => ({ isCurrent, isDone }));
  const after = $derived(atFirst.isCurrent ? 'opening' : previous?.state === 'done' ? 'result' : 'skip');
  const followsRequest = $derived(isCurrent && after === 'result' && previous?.endsWithRequest);
  let arrival = $state.raw<Arrival>({ ...AWAY, wasShown: atFirst.isDone });

  const actions: Record<ArrivalAction, () => void> = {
    'set-up': setUp,
    'show-picture': () => showPicture(stage(), step()),
    'forget-result': () => {
      stage().step.setUps++;
      void notices.attempt(() => lab.host.bridge.request('traffic:forget-request'));
    },
  };
  function report(event: ArrivalEvent): void {
    untrack(() => {
      const [next, ...due] = nextArrival(arrival, event);
      arrival = next;
      if (isApproached(next)) lab.approachedStep = id;
      else if (lab.approachedStep === id) lab.approachedStep = undefined;
      for (const action of due) actions[action]();
    });
  }

  $effect.pre(() => report(isCurrent ? { type: 'current', after, setUpAwaits } : { type: 'left', isDone }));
  $effect(() => {
    const own = id;
    return () => {
      if (lab.approachedStep === own) lab.approachedStep = undefined;
    };
  });
  $effect(() =>
    followsRequest ? watchLateRequest(lab.host.bridge, (request) => report({ type: 'request', request })) : undefined,
  );
  $effect(() => {
    const except = arrival.setUpAwaits ? undefined : NO_WORK;
    const cues = cuesOf(arrival, stage().playback.isReplaying);
    const cancels = cues.map((cue) => watchFor(cue, element, () => report({ type: 'cue' }), except));
    return () => cancels.forEach((cancel) => cancel());
  });
}

function watchFor(cue: Cue, card: () => Element, onCue: () => void, except: string | undefined): () => void {
  switch (cue) {
    case 'click':
    case 'click-or-typing':
      return whenLearnerActs(card, onCue, { countsTyping: cue === 'click-or-typing', except });
    case 'scrolled-to':
      return whenReaderMovesTo(card, onCue);
    case 'in-view':
      return whenInView(card, 0, onCue);
    case 'in-view-later':
      return whenInView(card, RESULT_STAYS_MS, onCue);
    case 'result-seen':
      return whenResultWasSeen(card, onCue);
  }
}

function showPicture(stage: StageState, step: StepView): void {
  const { view, overlays, inside } = step;
  showOnMap(stage, step);
  // The tab does not change under the learner's hands. Preview would hide the cluster, so only they open it.
  if (view === 'preview' || document.activeElement?.closest('#stage-picture')) return;
  if (view && view !== 'editor') prepareView(stage, view);
  else if ((overlays ?? inside) || stage.tab === 'preview') prepareView(stage, 'architecture');
}
