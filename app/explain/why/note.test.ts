import { expect, it } from 'vitest';
import type { Pod, Stored } from '../../contracts/k8s/index.ts';
import { info, onceForReplicas, warning } from './note.ts';
import { podOf } from './testing.ts';

const metadata = { ownerReferences: [{ uid: 'set' }] };
const replicas = ['a', 'b', 'c'].map((name) => podOf(name, { metadata }) as Stored<Pod>);

it("lets no replica's harmless note hide another's warning", () => {
  const notes = onceForReplicas(replicas, (pod) =>
    pod.metadata.name === 'c' ? warning(pod, 'It fails.', 'fails') : info('It is usual.'),
  );
  expect(notes).toMatchObject([{ level: 'warning', object: { name: 'c' } }]);
});

it('tells a harmless note once', () => {
  expect(onceForReplicas(replicas, (pod) => info(pod.metadata.name))).toEqual([{ level: 'info', summary: 'a' }]);
});
