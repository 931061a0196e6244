import { expect, test } from 'vitest';
import type { PodView } from '../../contracts/ipc/map.ts';
import { placeOfItem, placeOfStep } from './place.ts';

const pods = [{ name: 'web-1', node: 'b' }, { name: 'late' }].map(
  (pod) => ({ ...pod, namespace: 'default' }) as PodView,
);

test.each([
  ['Node/a/setup/kubelet,--v', { node: 'a', part: 'setup', details: ['kubelet', '--v'] }],
  ['NodeOf/web/pods', { node: 'b', part: 'pods', details: [] }],
  ['NodeOf/late/pods', undefined],
  ['Pod/web', undefined],
])('a step opens %s', (inside, place) => expect(placeOfStep(inside, pods)).toEqual(place));

test.each([
  ['kubelet/a', 'pods'],
  ['container-runtime/a', 'pods'],
  ['kube-proxy/a', 'network'],
  [{ kind: 'Node', name: 'a' }, 'setup'],
  ['etcd/a', undefined],
])('%j opens the part %s', (target, part) => expect(placeOfItem(target)?.part).toBe(part));
