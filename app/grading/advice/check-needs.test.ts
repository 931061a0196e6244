import { expect, test } from 'vitest';
import { check } from '../../contracts/lab/chapter.ts';
import { needsOf } from './check-needs.ts';

const needs = (spec: object) => needsOf(check.parse({ id: 'one', ...spec }));

test.each([
  { cel: "nodes.exists(n, n.metadata.name == 'control-plane-2' && ready(n))" },
  { assert: { kind: 'Node', metadata: { name: 'control-plane-2' } } },
  { onNode: { node: 'control-plane-2', run: 'kubectl get pods -l tier=control-plane' } },
  { trace: [{ from: 'kubelet/control-plane-2' }] },
])('%j is about one node, and not about one whose name is a part of it', (spec) => {
  expect([...needs(spec).names].filter((name) => name.includes('control-plane'))).toEqual(['control-plane-2']);
});

test.each([
  [{ cel: 'pods.size() > 0' }, true],
  [{ cel: 'size(endpointslices) > 0' }, true],
  [{ over: { duration: '5s', cel: 'deployments.all(d, rolledOut(d))' } }, true],
  [{ cel: 'jobs.exists(j, j.?status.succeeded.orValue(0) > 0)' }, true],
  [{ assert: { kind: 'Job', status: { succeeded: 1 } } }, true],
  [{ count: { of: { kind: 'Pod' }, is: 2 } }, true],
  [{ http: { url: 'http://web' } }, true],
  [{ cel: "configmaps.exists(c, c.data.page == 'pods.status')" }, false],
  [{ assert: { kind: 'ConfigMap', data: { kind: 'Pod' } }, name: 'The "Pod" has a .status' }, false],
])('whether %j needs Pods: %s', (spec, expected) => {
  expect(needs(spec).pods).toBe(expected);
});

test('a request needs the rules of Services, and only a load balancer needs the cloud', () => {
  expect(needs({ http: { url: 'http://web' } })).toMatchObject({ serviceRules: true, loadBalancer: false });
  expect(needs({ assert: { kind: 'Ingress', spec: { rules: [{ http: {} }] } } }).serviceRules).toBe(false);
  expect(needs({ cel: 'services.exists(s, has(s.status.loadBalancer.ingress))' }).loadBalancer).toBe(true);
});
