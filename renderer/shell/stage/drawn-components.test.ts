import { expect, test } from 'vitest';
import { automaticComponents, OVERVIEW } from './drawn-components.ts';

const step = (more = {}) => ({ state: 'open' as const, subject: ['Pod'], ...more });

test('the overview is drawn until something names a component', () => {
  expect(automaticComponents({ steps: [], named: [] })).toBe(OVERVIEW);
  expect(automaticComponents({ steps: [step()], named: ['Node/worker-1'] })).toBe(OVERVIEW);
  expect(automaticComponents({ steps: [step()], named: ['kubelet/worker-1'] })).toBeUndefined();
});

test('a chapter that introduces components draws those, and one without subjects draws all', () => {
  const steps = [step({ components: ['etcd'] })];
  expect(automaticComponents({ steps, named: ['etcd'] })).toEqual(new Set(['etcd']));
  expect(automaticComponents({ steps, named: ['kube-proxy'] })).toBeUndefined();
  expect(automaticComponents({ steps: [step({ subject: undefined })], named: [] })).toBeUndefined();
});
