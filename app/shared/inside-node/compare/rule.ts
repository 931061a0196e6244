// One port of a Service, against a node's rule for it.
import type { RuleView } from '../../../contracts/inspection/index.ts';
import { ifReadable, type NodeNetwork, type ServiceFacts } from '../../../contracts/inspection/node-facts.ts';
import { socket } from '../words.ts';
import type { Verdict } from './verdict.ts';

/** A working kube-proxy needs about a second. */
const USUAL_LAG_MS = 15_000;
/** Objects' times are rounded down to seconds. */
const ROUNDING_MS = 1_000;

export interface RuleComparison {
  readonly verdict: Verdict;
  readonly rule?: RuleView | undefined;
  readonly difference?: 'no-rule' | 'no-service' | 'stale' | 'missing' | 'no-node-port' | 'affinity' | undefined;
  /** Addresses that only the rule has, and those that it lacks. */
  readonly stale: readonly string[];
  readonly missing: readonly string[];
}

export const canUpdateRules = (node: NodeNetwork): boolean => node.isProxyRunning && node.reachesApiServer !== false;

export const isRuleOf = (service: ServiceFacts, rule: RuleView): boolean =>
  socket(rule) === socket(service) && rule.protocol === service.protocol;

/** @param proxyReadyAt since when the Pod of the node's kube-proxy has been ready */
export function compareRule(
  service: ServiceFacts,
  node: NodeNetwork | undefined,
  now: number,
  proxyReadyAt = 0,
): RuleComparison {
  const rules = ifReadable(node?.rules);
  if (!node || !rules) return { verdict: 'not-known', stale: [], missing: [] };
  const found = differenceOf(service, rules);
  if (!found.difference) return { ...found, verdict: 'agrees' };
  const { changedAt = 0 } = service;
  // With a newer rule, it is Orrery's own copy of the endpoints that is behind.
  const isRuleNewer = (node.writtenAt ?? 0) > changedAt + ROUNDING_MS;
  const isRecent = isRuleNewer || now - Math.max(changedAt, proxyReadyAt) < USUAL_LAG_MS;
  return { ...found, verdict: isRecent && canUpdateRules(node) ? 'on-its-way' : 'differs' };
}

/** A rule whose Service is gone. Nothing tells since when. */
export function compareLeftover(rule: RuleView, node: NodeNetwork): RuleComparison {
  const verdict = canUpdateRules(node) ? 'on-its-way' : 'differs';
  return { verdict, rule, difference: 'no-service', stale: [], missing: [] };
}

function differenceOf(service: ServiceFacts, rules: readonly RuleView[]): Omit<RuleComparison, 'verdict'> {
  const { endpoints, nodePort, prefersNearEndpoints, hasAffinity } = service;
  const rule = rules.find((one) => isRuleOf(service, one));
  if (!rule) return { difference: 'no-rule', stale: [], missing: [] };
  const ready = endpoints.filter(({ isReady }) => isReady).map(socket);
  // Without a ready endpoint within its reach, kube-proxy uses those that still serve while they shut down.
  const fallbacks = ready.length === 0 || prefersNearEndpoints ? endpoints.filter((one) => one.isDraining) : [];
  const usable = new Set([...ready, ...fallbacks.map(socket)]);
  const targets = new Set(rule.endpoints.map(socket));
  const stale = [...targets].filter((address) => !usable.has(address));
  const missing = prefersNearEndpoints ? [] : ready.filter((address) => !targets.has(address));
  const found = { rule, stale, missing };
  if (stale.length + missing.length > 0) return { ...found, difference: stale.length > 0 ? 'stale' : 'missing' };
  // iptables shows little of a rule that has no endpoints.
  if (targets.size === 0) return found;
  if (nodePort && !rules.some((one) => isRuleOf({ ...service, address: '', port: nodePort }, one)))
    return { ...found, difference: 'no-node-port' };
  return hasAffinity === Boolean(rule.sessionAffinitySeconds) ? found : { ...found, difference: 'affinity' };
}
