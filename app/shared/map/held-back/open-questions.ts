// What a chapter holds back at this point. The window and the proofs both go by this.
import type { Block, ChapterView, HeldBack, HeldTopic, StepView } from '../../../contracts/lab/view.ts';

type Reading = Pick<ChapterView, 'blocks' | 'predictions'> & {
  readonly steps: readonly Pick<StepView, 'id' | 'state' | 'isActive' | 'waitsForReader' | 'heldBack'>[];
};

const MEANINGS: Readonly<Record<HeldTopic, HeldBack>> = {
  map: ['map'],
  band: ['map', 'band'],
  explanations: ['explanations'],
  unreported: ['unreported'],
  clues: ['map', 'unreported', 'explanations', 'clues'],
};

/** @param holdsBack as a chapter writes it */
export function heldBackBy(holdsBack: readonly HeldTopic[] = []): HeldBack {
  return [...new Set(holdsBack.flatMap((entry) => MEANINGS[entry]))];
}

export const holdsClues = (step: Pick<StepView, 'heldBack'> | undefined): boolean =>
  step?.heldBack?.includes('clues') ?? false;

/** While the learner is to name a fault, the checks of its repair would name it for them. */
export function shownChecks(step: Pick<StepView, 'heldBack' | 'checks'>): StepView['checks'] {
  return holdsClues(step) ? [] : step.checks;
}

/** @param hasArrived the reader is at the current step. Until then, the last step's result stays in view. */
export function heldBackIn(chapter: Reading, hasArrived: boolean): HeldBack {
  const ofStep = chapter.steps.find(({ isActive }) => isActive)?.heldBack ?? [];
  const ofPredictions = openPredictions(chapter).flatMap(({ holdsBack = [] }) => holdsBack);
  return heldBackBy([...(hasArrived ? ofStep : []), ...ofPredictions]);
}

/**
 * The current step asks for the cause of a fault that is already in the cluster, so the last step's result must not name
 * it while the reader is on their way.
 */
export function asksForCause({ steps }: Pick<Reading, 'steps'>): boolean {
  const current = steps.find(({ isActive }) => isActive);
  return !current?.waitsForReader && (current?.heldBack?.includes('explanations') ?? false);
}

/** Those before the current step's card that have neither a guess nor a result. */
function openPredictions({ blocks, steps, predictions }: Reading): Extract<Block, { type: 'predict' }>[] {
  const current = steps.find(({ isActive }) => isActive);
  // Before its set-up, the picture is still the last step's result.
  if (current?.waitsForReader) return [];
  const card = blocks.findIndex((block) => block.type === 'task' && block.step === current?.id);
  const isOpen = (step: string): boolean => steps.some(({ id, state }) => id === step && state === 'open');
  return blocks
    .slice(0, card + 1)
    .filter((block) => block.type === 'predict')
    .filter(({ id, step }) => predictions[id] === undefined && isOpen(step));
}
