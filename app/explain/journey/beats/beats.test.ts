import { expect, test } from 'vitest';
import { beatsOf } from './beats.ts';
import type { FoldedFact } from './fact.ts';

function change(type: string, kind: string, name: string) {
  const object = { kind, name, namespace: 'default' };
  const fact = { type, variant: 'change', component: 'you', object, objects: [object], count: 1, stopped: [] };
  return fact as unknown as FoldedFact;
}

test("a refusal stays the last word when Helm records it, but not after a change of the learner's", () => {
  const refusal = change('refused', 'Deployment', 'shop');
  const lastWord = (name: string) => beatsOf([refusal, change('asked', 'Secret', name)], [], []).at(-1)?.summary;
  expect(lastWord('sh.helm.release.v1.shop.v2')).toContain('refused to change Deployment shop');
  expect(lastWord('password')).toBe('You changed Secret password.');
});

test("what kubeadm writes by itself is not called the learner's change", () => {
  const fact = {
    ...change('asked', 'Node', 'second'),
    tool: 'kubeadm',
    fields: ['metadata.labels.a', 'metadata.labels.b'],
  };
  expect(beatsOf([fact], [], [])[0]?.summary).toBe('kubeadm changed the labels in Node second.');
});

test('an error of the server is not called a refusal', () => {
  const fact = { ...change('refused', 'ConfigMap', 'note'), code: 504, message: 'etcdserver: request timed out' };
  expect(beatsOf([fact], [], [])[0]?.summary).toMatch(/^The request to change ConfigMap note failed.*timed out/);
});
