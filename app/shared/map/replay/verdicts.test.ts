import { expect, test } from 'vitest';
import { verdictText } from './verdicts.ts';

const node = { name: 'a', role: 'worker', ready: true, status: 'Ready', cpuRequested: 0, memoryRequested: 0 } as const;

test.each([
  [{ total: 1, lostOn: 'PodTopologySpread' }, true, 'Fits, but spreads Pods less'],
  [{ total: 1, lostOn: 'NodeResourcesFit' }, true, 'Fits, but is fuller'],
  // A profile with MostAllocated prefers the fuller node.
  [{ total: 1, lostOn: 'NodeResourcesFit' }, false, 'Fits, lower resource score'],
  // Journeys that were saved by an earlier release name no plug-in.
  [{ total: 1 }, true, 'Fits, lower score'],
  [{ total: 2 }, true, 'Fits, lost the tie'],
])('a node that was passed over with %j, fuller: %s, says "%s"', (scored, isFuller, text) => {
  const verdict = { node: 'a', ...scored };
  const all = [verdict, { node: 'b', total: 2 }];
  expect(verdictText(verdict, { node, pod: undefined, isChosen: false, isFuller, all })).toBe(text);
});

test.each([
  ["node(s) didn't match PersistentVolume's node affinity", "Lacks the Pod's volume"],
  ['persistentvolumeclaim "data" is being deleted', "Pod's claim is being deleted"],
  ['persistentvolumeclaim "data" not found', "Pod's claim does not exist"],
  ['pod has unbound immediate PersistentVolumeClaims', "Pod's claim is not bound"],
  ['a reason without a wording', 'a reason without a wording'],
])('a refusal for a volume follows its reason: %s', (reason, text) => {
  const verdict = { node: 'a', refusedBy: 'VolumeBinding', reasons: [reason] };
  expect(verdictText(verdict, { node, pod: undefined, isChosen: false, isFuller: false, all: [verdict] })).toBe(text);
});
