import { describe, expect, it } from 'vitest';
import { readAnswer, type TypedQuestion } from './read-answer.ts';

interface Case extends TypedQuestion {
  readonly correct: string;
  readonly right: string[];
  /** What was typed, and the value that it states. */
  readonly mistaken: Record<string, string>;
  readonly unclear: string[];
}

const CASES: Case[] = [
  {
    question: 'How many Pods stay available?',
    type: 'number',
    correct: '8',
    wrong: { 10: '' },
    right: [
      '8 Pods',
      '10 - 2 = 8',
      '8, because 25% of 10 rounds down to 2',
      'all eight old ones, the new one is broken',
    ],
    mistaken: { '5 Pods': '5', 'It keeps ten': '10', '10 - 3 = 7': '7', '7, not 8': '7', '7, so it is slow': '7' },
    unclear: ['7, 8', '8, or 7', '8, so 2 stay', '10, minus 2', '4 on each worker', 'all but two', 'only the old one'],
  },
  {
    question: 'How many more members can fail?',
    type: 'number',
    correct: '1',
    right: ['one more'],
    mistaken: { '2 more': '2' },
    unclear: ['2 fewer'],
  },
  {
    question: 'How many seconds does it need?',
    type: 'duration',
    correct: '90',
    right: ['about 90 seconds'],
    mistaken: { 'about 2 minutes': '120s' },
    unclear: ['30s for each of them'],
  },
  {
    question: 'Which component acts on the Pod next?',
    point: 'component',
    correct: 'kube-scheduler',
    wrong: { kubelet: '', 'kube-apiserver': '' },
    right: ['the scheduler', 'the kube-scheduler, not the kubelet', 'scheduler, it picks the node'],
    mistaken: {
      'the API server': 'kube-apiserver',
      'it is etcd': 'etcd',
      'the controller manager': 'controller manager',
      'the kubelet, not the scheduler': 'kubelet',
    },
    unclear: [
      'the scheduler, the controller manager',
      'scheduler, it could be etcd',
      'scheduler, so the kubelet',
      'scheduler, it is not that',
      'not the kubelet',
      'the one that picks a node',
      'it is the first',
    ],
  },
  {
    question: 'On which node does it run?',
    type: 'name',
    correct: 'worker-2',
    right: ['it is on node worker-2', 'worker-2, because worker-1 is full'],
    mistaken: { 'it is on node worker-1': 'worker-1' },
    unclear: ['worker-2, worker-1', 'worker-2, it is on worker-1', 'worker-1 (worker-2)'],
  },
  {
    question: 'Which file signs?',
    type: 'path',
    correct: 'ca.key',
    wrong: { 'ca.crt': '' },
    right: ['./ca.key'],
    mistaken: { './ca.crt': 'ca.crt', 'the file is sa.key': 'sa.key' },
    unclear: ['ca.key sa.key'],
  },
  {
    question: 'What is the ID?',
    type: 'name',
    correct: 'f256e5a1b2c3d',
    right: ['f256'],
    mistaken: { 'The ID is 81d0c44a97e1b': '81d0c44a97e1b' },
    unclear: ['f2', 'The ID is f2'],
  },
  {
    question: 'What does the ENDPOINTS column show?',
    correct: '<unset>',
    right: ['it says unset, so no pods', 'unset, it is empty'],
    mistaken: { 'it shows 80': '80' },
    unclear: ['the addresses of the Pods'],
  },
];

describe.each(CASES)('$question', ({ correct, right, mistaken, unclear, ...question }) => {
  const read = (typed: string) => readAnswer(typed, [correct], question);
  it.each(right)('accepts "%s"', (typed) => expect(read(typed)).toEqual({ value: correct, isRight: true }));
  it.each(Object.entries(mistaken))('reads "%s" as %s', (typed, value) =>
    expect(read(typed)).toEqual({ value, isRight: false }),
  );
  it.each(unclear)('does not judge "%s"', (typed) => expect(read(typed)).toBeUndefined());
});
