import { expect, it } from 'vitest';
import { podRules } from './pod.ts';

it('says that a Pod needs a node only while it has none', () => {
  const spec = { containers: [], nodeSelector: { disk: 'ssd' } };
  expect(podRules(spec)).toEqual(['needs a node with disk=ssd']);
  expect(podRules({ ...spec, nodeName: 'worker' })).toEqual(['asked for a node with disk=ssd']);
});
