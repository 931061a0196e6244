import { expect, it } from 'vitest';
import type { Block, HeldBack, HeldTopic } from '../../../contracts/lab/view.ts';
import type { MapScene } from '../scene.ts';
import { clusterOf, replica, sceneOf, trafficTo } from '../testing.ts';
import { maskOf } from './mask.ts';
import { heldBackIn, stepBegunEarly } from './open-questions.ts';
import { symptomSentence } from './symptom.ts';

const cluster = clusterOf(2, [replica('web', 1, 1), replica('web', 2, 2)]);
const holding = (...topics: HeldTopic[]): HeldBack => ({ words: [], topics });
const textOf = ({ items }: MapScene): string =>
  items.flatMap(({ label, texts = [] }) => [label, ...texts.map(({ text }) => text)]).join('\n');

it.each([
  [['fast'], 'Fast, fast-ssd, steadfast and "fast".', '?, fast-ssd, steadfast and "?".'],
  [['10.96.0.1'], '10.96.0.10, 10x96.0.1 or 10.96.0.1:80', '10.96.0.10, 10x96.0.1 or ?:80'],
  [['door not found', 'door'], 'Secret door not found', 'Secret ? not found'],
  [['', '(a'], 'is (a)', 'is ?)'],
])('masks %j only where it stands as a whole', (words, text, shown) => {
  expect(maskOf({ words, topics: [] })(text)).toBe(shown);
});

it('masks drawn and spoken text, also a name that would be shortened', () => {
  const name = 'zebra-with-a-name-that-is-far-too-long-for-any-card-on-the-map';
  const records = [{ ref: { kind: 'Secret', namespace: 'default', name }, resourceVersion: '1' }];
  expect(textOf(sceneOf(cluster, { records }))).toContain('zebra');
  const held = textOf(sceneOf(cluster, { records, heldBack: { words: [name], topics: [] } }));
  expect(held).toContain('Secret ?');
  expect(held).not.toContain('zeb');
});

it('leaves counts open, and moves no Pod', () => {
  const held = sceneOf(cluster, { heldBack: holding('counts', 'explanations', 'unreported') });
  expect(textOf(held)).toContain('wants 2, has ?');
  expect(held.layout.pods).toEqual(sceneOf(cluster).layout.pods);
});

it('does not say what follows from a stopped component', () => {
  const stopped = { id: 'kube-scheduler', running: false, now: 'stopped: Pods wait' };
  const broken = { ...cluster, parts: cluster.parts.map((part) => (part.id === stopped.id ? stopped : part)) };
  const overlays = ['components'] as const;
  expect(textOf(sceneOf(broken, { overlays }))).toContain('Pods wait');
  expect(textOf(sceneOf(broken, { overlays, heldBack: holding('explanations') }))).not.toContain('Pods wait');
});

it('says that a request failed, but neither where nor why', () => {
  const request = { path: ['rules/worker-1'], failure: { label: 'no rule', summary: 'There is no rule.' } };
  const shown = { overlays: ['traffic'] as const, scope: { showSystem: false }, traffic: trafficTo(cluster), request };
  const held = { ...shown, heldBack: holding('paths') };
  expect(textOf(sceneOf(cluster, shown))).toContain('no rule');
  expect(textOf(sceneOf(cluster, held))).not.toContain('no rule');
  expect(symptomSentence({ cluster, ...held })).toMatch(/^Your request failed\. /);
  expect(symptomSentence({ cluster, ...shown })).toBeUndefined();
});

it("holds facts back at once, and explanations when the reader has left the last step's result", () => {
  const heldBack = { words: ['fast'], topics: ['counts', 'paths', 'leaders'] } as const;
  const steps = [{ id: 'ask', state: 'open', isActive: true, heldBack }] as const;
  expect(heldBackIn({ steps, blocks: [], predictions: {} }, false)).toEqual({ words: ['fast'], topics: ['counts'] });
  expect(heldBackIn({ steps, blocks: [], predictions: {} }, true)).toEqual(heldBack);
});

it('holds the next answer back from a learner who applies its file before their turn', () => {
  const blocks: Block[] = [
    { type: 'task', step: 'first', html: 'Apply web.yaml.' },
    { type: 'task', step: 'second', html: 'Apply big.yaml, and compare it with web.yaml.' },
  ];
  const steps = [
    { id: 'first', state: 'open', isActive: true },
    { id: 'second', state: 'open', isActive: false, heldBack: holding('explanations') },
  ] as const;
  const chapter = { blocks, steps, predictions: {} };
  const heldAfter = (line: string): HeldBack | undefined => heldBackIn(chapter, true, stepBegunEarly(chapter, line));
  expect(heldAfter('kubectl apply -f ./big.yaml')).toEqual(holding('explanations'));
  for (const line of ['kubectl apply -f web.yaml', 'kubectl apply -f own.yaml', 'cat big.yaml'])
    expect(heldAfter(line)).toBeUndefined();
});

it('holds back for a prediction from when it is next until it has a guess', () => {
  const blocks: Block[] = [
    { type: 'task', step: 'first', html: '' },
    { type: 'predict', id: 'guess', step: 'second', html: '', answer: '', holdsBack: ['explanations'] },
    { type: 'task', step: 'second', html: '' },
  ];
  const heldAt = (current: string, predictions = {}): HeldBack | undefined => {
    const steps = ['first', 'second'].map((id) => ({ id, state: 'open' as const, isActive: id === current }));
    return heldBackIn({ blocks, steps, predictions }, false);
  };
  expect(heldAt('first')).toBeUndefined();
  expect(heldAt('second')).toEqual(holding('explanations'));
  expect(heldAt('second', { guess: 'No' })).toBeUndefined();
});

it('hides the answer of a later question that is open already, and leaves its topics for its turn', () => {
  const steps = [
    { id: 'now', state: 'open', isActive: true },
    { id: 'later', state: 'open', isActive: true, heldBack: { words: ['10.96.0.7'], topics: ['paths'] } },
    { id: 'locked', state: 'open', isActive: false, heldBack: { words: ['worker-1'], topics: [] } },
  ] as const;
  expect(heldBackIn({ steps, blocks: [], predictions: {} }, true)).toEqual({ words: ['10.96.0.7'], topics: [] });
});
