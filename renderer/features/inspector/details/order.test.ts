import { expect, test } from 'vitest';
import { learnersFirst } from './order.ts';

test('the learner’s Services come before the cluster’s own', () => {
  const system = ['default/kubernetes:https', 'kube-system/kube-dns:dns'];
  const own = ['shop/web:http', 'default/api'];
  expect(learnersFirst([...system, ...own], String)).toEqual([...own, ...system]);
});
