import type {
  PredictionResult,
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
  return right === 0 ? 'Here is what happened' : `You predicted ${right} of ${prediction.length}`;
}

/** @param place as a step's `inside` names it */
export const insideLabel = (place: string): string => `Look inside ${place.split('/')[1] ?? place}`;

export function roundSummary(predictions: readonly PredictionResult[]): { title: string; text: string } {
  const counted = predictions.filter(({ result }) => result !== 'met');
  const right = counted.filter(({ result }) => result === 'pass').length;
  const hasTwins = predictions.some(({ isTwinDue }) => isTwinDue);
  if (counted.length === 0)
    return {
      title: 'That was a round for practice',
      text: 'A prediction counts only for a situation that is new to you.',
    };
  const title = `You predicted ${right} of ${count(counted.length, 'new situation')}`;
  if (right === counted.length) return { title, text: 'The cluster did everything that you said it would.' };
  const returns = ' The daily review on Home will ask again with one thing changed, for two misses at a time.';
  return { title, text: `Reread the passages on what you missed.${hasTwins ? returns : ''}` };
}
