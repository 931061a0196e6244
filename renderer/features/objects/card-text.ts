// What a card says under its name.
import type { GraphNode } from '../../../app/contracts/explain/graph.ts';
import type { Health } from '../../../app/contracts/explain/health.ts';
import { textToneOf } from '../../../app/shared/map/item.ts';
import { quiet, type Words } from '../../../app/shared/map/typesetter.ts';
import type { App } from './apps.ts';

export const statusWords = ({ status, health }: Pick<GraphNode, 'status' | 'health'>): Words =>
  quiet(status, textToneOf(health));

export function objectText(node: GraphNode): Words[] {
  const { status, image = '', rules = [] } = node;
  const said = [statusWords(node), quiet(image), ...rules.map((rule) => quiet(rule, status ? 'muted' : 'ink'))];
  return said.filter(({ text }) => text);
}

/** Why's cause, or else the plainest symptom. Undefined if nothing in the app fails. */
export function failureOf({ workload, members, needs, isBlocked }: App): string | undefined {
  const cause = workload.cause ?? members.find((member) => member.cause)?.cause;
  if (cause) return cause;
  const missing = needs.find(({ isMissing, health }) => isMissing && health === 'failed');
  if (missing) return `${missing.ref.kind} ${missing.ref.name}: ${missing.status}`;
  const failed = members.filter(({ health }) => health === 'failed');
  // An evicted Pod, or a Job's failed attempt, stays listed after another has taken its place.
  const pod = workload.health === 'ready' ? undefined : failed.find(({ ref }) => ref.kind === 'Pod');
  const symptom = pod ?? failed.find(({ ref }) => ref.kind !== 'Pod' && (ref.kind !== 'Job' || ref === workload.ref));
  if (symptom) return `${symptom.ref.kind}: ${symptom.status}`;
  return isBlocked ? 'A NetworkPolicy blocks its traffic' : undefined;
}

/** A folded app shows the worst of what unfolding it would show. */
export function healthOfApp(app: App): Health {
  const { workload, members, needs, isBlocked } = app;
  const has = (wanted: Health): boolean => [...members, ...needs].some(({ health }) => health === wanted);
  const fails = failureOf(app) !== undefined;
  if (fails && (isBlocked || has('failed'))) return 'failed';
  if (members.some(({ health }) => health === 'warning')) return 'warning';
  return fails ? 'waiting' : workload.health;
}

/** Its Services, and what it uses. */
export function appText({ workload, members, needs }: App): Words[] {
  const services = members.filter(({ ref }) => ref.kind === 'Service');
  // A Service has the warnings of its Pods too, and the card tells those already.
  const troubled = services.find(
    ({ health, briefStatus }) => health === 'waiting' || (health === 'warning' && briefStatus !== workload.briefStatus),
  );
  const used = needs.filter(({ ref }) => ref.namespace);
  const namesOf = (nodes: readonly GraphNode[]): string => [...new Set(nodes.map(({ ref }) => ref.name))].join(', ');
  const served = troubled
    ? quiet(`Service: ${troubled.briefStatus ?? troubled.status}`, textToneOf(troubled.health))
    : quiet(`Service ${namesOf(services)}`);
  return [...(services.length > 0 ? [served] : []), ...(used.length > 0 ? [quiet(`uses ${namesOf(used)}`)] : [])];
}
