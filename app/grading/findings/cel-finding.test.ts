import { expect, test } from 'vitest';
import { celFinding } from './cel-finding.ts';

const deployment = (name: string, replicas: bigint): object => ({
  metadata: { namespace: 'shop', name },
  spec: { replicas, template: { spec: { containers: [{ name: 'app', resources: { requests: { cpu: '500m' } } }] } } },
});
const variables = {
  deployments: [deployment('other', 1n), deployment('web', 5n)],
  lines: ['b', 'a'],
  documents: [{ kind: 'Service' }],
};
const ofWeb = (condition: string): string => `deployments.exists(d, named(d, 'shop', 'web') && ${condition})`;

test.each([
  [ofWeb('d.spec.replicas == 4'), 'spec.replicas of Deployment shop/web is 4', '5'],
  [ofWeb('d.spec.replicas > 0 && 3 >= d.spec.replicas'), 'spec.replicas of Deployment shop/web is at most 3', '5'],
  [ofWeb('d.spec.minReadySeconds == 4'), 'spec.minReadySeconds of Deployment shop/web is 4', 'not set'],
  [
    ofWeb("d.spec.template.spec.containers.all(c, quantity(c.resources.requests.cpu) == quantity('100m'))"),
    'spec.template.spec.containers[app].resources.requests.cpu of Deployment shop/web is 100m',
    '500m',
  ],
  ["deployments.exists(d, named(d, 'shop', 'api'))", 'some Deployment that is named shop/api', 'none'],
  ["!deployments.exists(d, d.metadata.name == 'web')", 'no such Deployment', 'Deployment shop/web'],
  ["documents.exists(d, d.kind == 'Deployment')", 'a document in answer.txt whose kind is Deployment', 'Service'],
  ["lines.exists(l, l.startsWith('c'))", 'a line in answer.txt that starts with c', 'b; a'],
  ["lines == ['a', 'b']", 'the list of lines in answer.txt is [a, b]', '[b, a]'],
])('%s', (expression, expected, observed) => {
  expect(celFinding(expression, variables, 'answer.txt')).toEqual({ expected, observed });
});

test('of several ways to pass, only the one that was attempted is told', () => {
  const subjects = [{ kind: 'ServiceAccount', namespace: 'shop' }];
  const expression = "subjects.exists(s, s.kind == 'User' || (s.kind == 'ServiceAccount' && s.namespace == 'ci'))";
  expect(celFinding(expression, { subjects })).toEqual({
    expected: '[0].namespace of subjects is ci',
    observed: 'shop',
  });
});
