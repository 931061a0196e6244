import { expect, test } from 'vitest';
import { namedInOutput } from './named-in-output.ts';

const ITEMS = [
  { target: { kind: 'Pod', namespace: 'shop', name: 'web-1' }, aliases: ['Deployment/web'] },
  { target: { kind: 'Service', namespace: 'shop', name: 'web' } },
  { target: { kind: 'Node', name: 'worker-1' } },
];

test.each([
  ['web', ['Deployment/web', 'Service/web']],
  ['deployment.apps/web', ['Deployment/web']],
  ['shop/web-1', ['Pod/web-1']],
  ['worker-1', ['Node/worker-1']],
  ['configmap/web', []],
  ['Pod', []],
])('%s names %j', (word, named) => expect(namedInOutput(word, ITEMS)).toEqual(named));
