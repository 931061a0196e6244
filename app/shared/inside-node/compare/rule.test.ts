import { expect, test } from 'vitest';
import type { NodeInside } from '../../../contracts/explain/inside-node.ts';
import type { NodeNetwork, ServiceFacts } from '../../../contracts/inspection/node-facts.ts';
import { NODE, NOW, textOf } from '../testing.ts';
import { compareRule } from './rule.ts';

const POD = { address: '10.244.1.3', port: 80, isReady: true };
const OTHER = { ...POD, address: '10.244.1.9' };
const UNREADY = { ...POD, isReady: false };
const DRAINING = { ...UNREADY, isDraining: true };
const WEB: ServiceFacts = {
  service: 'default/web',
  protocol: 'TCP',
  address: '10.96.183.45',
  port: 80,
  nodePort: 30_080,
  changedAt: NOW - 60_000,
  hasAffinity: true,
  prefersNearEndpoints: false,
  endpoints: [POD],
};
const RULE = { ...WEB, sessionAffinitySeconds: 10_800 };
const NETWORK: NodeNetwork = {
  isProxyRunning: true,
  routes: [],
  rules: [
    RULE,
    { ...RULE, address: '', port: 30_080 },
    { service: 'default/empty', protocol: 'TCP', address: '10.96.248.125', port: 80, endpoints: [] },
  ],
};
const JUST_MOVED = { endpoints: [OTHER], changedAt: NOW - 1_000 };
const EMPTY = { service: 'default/empty', address: '10.96.248.125', endpoints: [] };

function insideOf(service: ServiceFacts, machine: NodeNetwork): NodeInside {
  return { part: 'network', facts: { node: NODE, at: NOW, api: { pods: [], services: [service] }, machine } };
}

test.each<[string, Partial<ServiceFacts>, Partial<NodeNetwork>, string, RegExp]>([
  ['nothing changed', {}, {}, 'agrees', /remembers each client's Pod/],
  ['a replaced Pod', { endpoints: [OTHER] }, {}, 'differs stale', /sends all new connections/],
  ['no ready Pod', { endpoints: [UNREADY] }, {}, 'differs stale', /not ready\nThe rule is out of date/],
  ['only a draining Pod', { endpoints: [DRAINING] }, {}, 'agrees', /remembers/],
  ['a draining and a ready Pod', { endpoints: [DRAINING, OTHER] }, {}, 'differs stale', /out of date/],
  ['one more Pod', { endpoints: [POD, OTHER] }, {}, 'differs missing', /lacks 1 ready endpoint/],
  ['one more, far away', { endpoints: [POD, OTHER], prefersNearEndpoints: true }, {}, 'agrees', /remembers/],
  ['another port', { port: 81 }, {}, 'differs no-rule', /no rule for web/],
  ['another protocol', { protocol: 'UDP' }, {}, 'differs no-rule', /no rule for web/],
  ['another node port', { nodePort: 30_081 }, {}, 'differs no-node-port', /lacks the node port/],
  ['no affinity', { hasAffinity: false }, {}, 'differs affinity', /old session affinity/],
  ['affinity without endpoints', EMPTY, {}, 'agrees', /has no ready endpoint/],
  ['a change just now', JUST_MOVED, {}, 'on-its-way stale', /about to update/],
  ['that, with kube-proxy stopped', JUST_MOVED, { isProxyRunning: false }, 'differs stale', /stopped, no watch/],
  ['that, behind a cut', JUST_MOVED, { reachesApiServer: false }, 'differs stale', /no answer, writes nothing/],
  ['a rule that is newer', { endpoints: [OTHER] }, { writtenAt: NOW }, 'on-its-way stale', /about to update/],
  ['unreadable rules', {}, { rules: { unreadable: 'Not read.' } }, 'not-known', /Not read/],
])('a rule and %s', (_, ofService, ofNode, expected, drawn) => {
  const service = { ...WEB, ...ofService };
  const node = { ...NETWORK, ...ofNode };
  const { verdict, difference = '' } = compareRule(service, node, NOW);
  expect(`${verdict} ${difference}`.trim()).toBe(expected);
  expect(textOf(insideOf(service, node), { details: [service.service] })).toMatch(drawn);
});

test('a step about a working Service leaves out an earlier request to a Pod', () => {
  const latestRequest = { at: NOW - 5_000, dialled: OTHER, destination: OTHER, metRule: false, outcome: 'connected' };
  const inside = insideOf(WEB, { ...NETWORK, latestRequest });
  const before = { ...inside, facts: { ...inside.facts, at: NOW - 9_000 } } as NodeInside;
  expect(textOf(inside, { details: ['web'] }, before)).toContain('not rewritten');
  expect(textOf(inside, { details: ['web'] }, inside)).not.toContain('not rewritten');
});
