// What a chapter holds back at this point. The window and the proofs both go by this.
import type { Block, ChapterView, HeldBack, HeldTopic, StepView } from '../../../contracts/lab/view.ts';

type Reading = Pick<ChapterView, 'blocks' | 'predictions'> & {
  readonly steps: readonly Pick<StepView, 'id' | 'state' | 'isActive' | 'waitsForReader' | 'heldBack'>[];
};

/** These show the last step's result, so they stay until the reader has gone on. */
const HELD_ON_ARRIVAL: readonly HeldTopic[] = ['explanations', 'paths', 'inside', 'leaders'];

/**
 * Undefined: nothing.
 * @param hasArrived the reader is at the current step
 * @param begun the id of a step whose work the learner has begun, though it may not be their turn
 */
export function heldBackIn(chapter: Reading, hasArrived: boolean, begun?: string): HeldBack | undefined {
  const ofQuestion = chapter.steps.find(({ isActive }) => isActive)?.heldBack;
  const ofPredictions = openPredictions(chapter).flatMap(({ holdsBack = [] }) => holdsBack);
  const ofBegun = chapter.steps.find(({ id }) => id === begun)?.heldBack;
  // A later question that waits for no other step is open too.
  const asking = chapter.steps.filter(({ id, isActive }) => isActive || id === begun);
  const words = asking.flatMap(({ heldBack }) => heldBack?.words ?? []);
  const due = ofQuestion?.topics.filter((topic) => hasArrived || !HELD_ON_ARRIVAL.includes(topic)) ?? [];
  const topics = [...due, ...(ofBegun?.topics ?? []), ...ofPredictions];
  return words.length + topics.length > 0 ? { words, topics } : undefined;
}

/** The step after the current one, if the command uses a file that this step is the first to mention. */
export function stepBegunEarly({ blocks, steps }: Reading, commandLine: string): string | undefined {
  const file = /\s(?:-f|--filename)[ =](?:\.\/)?(\S+\.\w+)/.exec(commandLine)?.[1];
  if (file === undefined) return undefined;
  const next = steps[steps.findIndex(({ isActive }) => isActive) + 1];
  const mention = blocks.findIndex((block) => 'html' in block && block.html.includes(file));
  const task = mention < 0 ? undefined : blocks.slice(mention).find((block) => block.type === 'task');
  return task?.step === next?.id ? next?.id : undefined;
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
