import { expect, test } from 'vitest';
import { changedFields } from './changed-fields.ts';

const containers = (image: string) => ({ spec: { containers: [{ name: 'web', image }] } });

test.each([
  [{ data: { a: '1', b: '2' } }, { data: { a: '1', b: '3' } }, 'data.b'],
  [{ metadata: { generation: 1 } }, { metadata: { generation: 2, labels: { disk: 'ssd' } } }, 'metadata.labels.disk'],
  [containers('a'), containers('b'), 'spec.containers[web].image'],
  [{ spec: { taints: [{ key: 'gpu', effect: 'NoSchedule' }] } }, { spec: {} }, 'spec.taints[gpu]'],
  [{ rules: [{ verbs: ['get'] }] }, { rules: [{ verbs: ['list'] }] }, 'rules'],
  [{ data: {} }, { data: { a: '', b: '', c: '', d: '' } }, 'data.a data.b data.c'],
])('%j to %j changes %s', (before, after, paths) => {
  expect(changedFields(before as never, after as never).join(' ')).toBe(paths);
});
