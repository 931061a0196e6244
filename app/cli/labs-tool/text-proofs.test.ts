import { expect, it } from 'vitest';
import type { LoadedChapter } from '../../course/index.ts';
import { blocksOf } from '../../course/loader/text.ts';
import { failedChecksSpeak, termsAreDefined, wrongAnswersGetReasons } from './text-proofs.ts';

const glossary = [{ term: 'Pod', also: [], definition: '', chapter: 'pods' }];

it.each([
  ['A **Pod** runs.\n\nPods end.', /^$/],
  ['## Pods\n\n`Pod`\n\n**Pods** run.', /^$/],
  ['Pods end.\n\nA **Pod** runs.', /used before it is defined/],
  ['A PodDisruptionBudget.', /never defines it/],
])('judges the terms of %j', (text, complaint) => {
  const loaded = { chapter: { id: 'pods', needs: [] }, blocks: blocksOf(text) } as unknown as LoadedChapter;
  expect([...termsAreDefined(loaded, { chapters: [loaded], glossary })].join()).toMatch(complaint);
});

const CHOICE = { kind: 'choice', options: ['a', 'b'], correct: ['a'] };

it.each([
  [{ kind: 'text', wrong: { b: 'Because.' } }, /needs otherwise/],
  [{ kind: 'text', otherwise: 'Because.' }, /^$/],
  [CHOICE, /no reason for the answer b/],
  [{ ...CHOICE, wrong: { b: 'Because.' } }, /^$/],
  [{ ...CHOICE, wrong: { b: 'Because.' }, point: 'component' }, /needs otherwise/],
])('finds wrong answers to %j that get no reason', (answer, complaint) => {
  const loaded = { chapter: { steps: [{ id: 'ask', checks: [{ answer }] }], drills: [] } } as unknown as LoadedChapter;
  expect([...wrongAnswersGetReasons(loaded)].join()).toMatch(complaint);
});

const ON_NODE = { onNode: { node: 'worker-1', run: 'true' } };

it.each([
  [ON_NODE, [], 1],
  [{ ...ON_NODE, seen: 'The file is missing.' }, [], 0],
  [{ ...ON_NODE, failure_message: 'Write the file.' }, [], 0],
  [{ cel: 'size(nodes) == 3 && !pods.exists(p, ready(p))' }, ['fault'], 0],
  [{ cel: 'size(nodes) == 3 || !pods.exists(p, ready(p))' }, [], 1],
  [{ http: { url: 'http://web' }, requires: 'captured.before == 1' }, [], 1],
  [{ overlay: {} }, [], 0],
  [{ overlay: {} }, ['fault'], 1],
])('finds out whether %j with the faults %j can fail with nothing to say', (check, faults, complaints) => {
  const loaded = { chapter: { steps: [{ id: 'one', faults, checks: [check] }], drills: [] } };
  expect([...failedChecksSpeak(loaded as unknown as LoadedChapter)]).toHaveLength(complaints);
});
