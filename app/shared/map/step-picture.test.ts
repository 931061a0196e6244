import { expect, it } from 'vitest';
import type { Step } from '../../contracts/lab/index.ts';
import { COMPONENT_NAMES } from '../../contracts/lab/view.ts';
import { componentsInQuestion, hasSeenComponents, opensWithComponents, overlaysOf } from './step-picture.ts';

it('takes the overlays from the step, or else from its view', () => {
  expect(overlaysOf({ view: 'journey' })).toEqual([]);
  expect(overlaysOf({ view: 'editor' })).toBeUndefined();
  expect(overlaysOf({ view: 'architecture', overlays: ['storage'] })).toEqual(['storage']);
});

it('draws the components that were introduced, and all once another is named', () => {
  const steps = [{ state: 'open', components: ['etcd'], subject: ['etcd'] }] as const;
  expect(componentsInQuestion(steps, ['etcd'])).toEqual(['etcd']);
  expect(componentsInQuestion(steps, ['kubelet/worker-1'])).toEqual(COMPONENT_NAMES);
  expect(componentsInQuestion([{ state: 'open', subject: ['Pod'] }], ['Pod'])).toEqual([]);
  expect(componentsInQuestion([{ state: 'open' }], [])).toEqual(COMPONENT_NAMES);
});

it.each([
  ['is about a component', { subject: ['kube-proxy'] }, false, true],
  ['has switches', { subject: ['Pod'] }, true, true],
  ['is about an app', { subject: ['Pod'] }, false, false],
  ['introduces only some', { subject: ['etcd'], components: ['etcd'] }, false, false],
])('tells whether a chapter that %s opens with all components', (_, first, switches, expected) => {
  expect(opensWithComponents({ steps: [first, { subject: ['kubelet'] }] as Step[], switches })).toBe(expected);
});

it('counts the components as seen once a step of such a chapter is done', () => {
  const app = { opensWithComponents: false, stepsDone: 7 };
  expect(hasSeenComponents([app, { opensWithComponents: true, stepsDone: 0 }])).toBe(false);
  expect(hasSeenComponents([app, { opensWithComponents: true, stepsDone: 1 }])).toBe(true);
});
