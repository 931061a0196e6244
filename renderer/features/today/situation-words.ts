import type {
  PredictionResult,
  Score,
  SituationPhase,
  SituationView,
  UncountedReason,
} from '../../../app/contracts/practice/index.ts';
import { count } from '../../ui/format.ts';

export const UNCOUNTED_WORDS: Readonly<Record<UncountedReason, string>> = {
  repeated: 'You have seen this situation before, so it does not count.',
  tried: 'You changed the cluster before you predicted, so this one does not count.',
  diverged:
    'This run did not go as the situation usually does, so it does not count. Play it again on a fresh cluster.',
};

export const PHASE_WORDS: Readonly<Record<SituationPhase, string>> = {
  asking: '',
  playing: 'Watch the map. The waits are skipped.',
  played: 'The cluster keeps running, so you can look around in the terminal.',
  repairing: 'Watch it recover on the map. The waits are skipped.',
  repaired: 'It has recovered: all nodes and Pods are ready, and visitors get their answers.',
  'not-repaired': 'It has not recovered yet. `lab why` lists what is still wrong.',
};

export function scoreText({ prediction = [], result }: SituationView): string {
  const right = prediction.filter((said, index) => said === result?.observed[index]?.value).length;
  if (right === prediction.length) return 'You predicted it';
  return right === 0 ? 'Here is what happened' : `You got ${right} of ${prediction.length} right`;
}

/** @param place as a step's `inside` names it */
export const insideLabel = (place: string): string => `Look inside ${place.split('/')[1] ?? place}`;

export const scoreWords = ({ right, asked }: Score): string => `${right} of ${asked} right`;

/** It counts answers, because a situation with one slip is mostly right. */
function summaryTitle(counted: readonly PredictionResult[]): string {
  const scores = counted.flatMap(({ score }) => score ?? []);
  // An earlier release began the round, and saved no answers.
  if (scores.length < counted.length) return `You played ${count(counted.length, 'new situation')}`;
  const right = scores.reduce((sum, score) => sum + score.right, 0);
  const asked = scores.reduce((sum, score) => sum + score.asked, 0);
  if (right === 0) return 'The cluster had some surprises for you';
  return right === asked ? `You got all ${asked} answers right` : `You got ${right} of ${asked} answers right`;
}

export function roundSummary(predictions: readonly PredictionResult[]): { title: string; text: string } {
  const counted = predictions.filter(({ result }) => result !== 'met');
  if (counted.length === 0)
    return {
      title: 'That was a round for practice',
      text: 'A prediction counts only for a situation that is new to you.',
    };
  const title = summaryTitle(counted);
  if (counted.every(({ result }) => result === 'pass'))
    return { title, text: 'The cluster did everything that you said it would.' };
  const hasTwins = predictions.some(({ isTwinDue }) => isTwinDue);
  const returns = ' What you missed comes back in your daily review, with one thing changed.';
  return { title, text: `A wrong guess is a good way to learn.${hasTwins ? returns : ''}` };
}
