import { describeObject } from '../../cluster/descriptions/index.ts';
import { Members } from '../../cluster/descriptions/members.ts';
import { versionOf } from '../../cluster/map/version.ts';
import { workloadKeyOf } from '../../cluster/map/workload.ts';
import type { Flag } from '../../contracts/explain/diagnosis.ts';
import type { GraphEdge, GraphNode, ObjectGraph } from '../../contracts/explain/graph.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { Scope } from '../../contracts/explain/scope.ts';
import { briefOf, shownHealth } from '../../shared/flagged.ts';
import { isInScope } from '../../shared/namespaces.ts';
import type { KubeObject, Stored } from '../../contracts/k8s/index.ts';
import { refOf, type ObjectSource } from '../objects/object-source.ts';
import { detailsOf } from './details.ts';
import type { Diagnosed } from './diagnosed.ts';
import { linksOf } from './links/index.ts';
import { VERBS, type Link } from './links/link.ts';
import { qualifiedKind } from '../../base/k8s/qualified-kind.ts';
import { isShown } from './visibility.ts';

const collator = new Intl.Collator('en', { numeric: true });

/**
 * The objects in scope and the references between them.
 *
 * Invariants
 * 1. Both ends of every edge are nodes. A dangling reference ends at a placeholder that gives the reason.
 * 2. An object is reported missing only if its kind could be listed, and is red only beside an object in trouble.
 * 3. No Secret's value is part of the graph.
 * 4. Each object that the title bar counts is drawn, unless the scope is another namespace.
 */
export function buildGraph(source: ObjectSource, scope: Scope, diagnosed?: Diagnosed): ObjectGraph {
  const objects = source
    .all()
    .filter((object) => isShown(object, scope))
    .sort(byAge);
  const members = new Members(source);
  const nodes = new Map(objects.map((object) => [idOf(refOf(object)), objectNode(object, source, members)]));
  const edges = new Map<string, GraphEdge>();
  const blocked = new Set(diagnosed?.blocked.map(({ from, to }) => (to ? `${idOf(from)} ${idOf(to)}` : idOf(from))));

  for (const object of objects) {
    const ref = refOf(object);
    const id = idOf(ref);
    for (const link of linksOf(object, source)) {
      const found = link.problem || link.isExternal ? undefined : source.get(link.target);
      if (!found && link.isOptional) continue;
      // Isolated Pods are drawn inside a boundary. A line from each policy to each Pod would be a tangle.
      if (found && object.kind === 'NetworkPolicy' && link.relation === 'applies') continue;
      const target = found
        ? (nodes.get(idOf(refOf(found))) ?? objectNode(found, source, members))
        : placeholder(link, ref, source);
      if (target.id === id) continue;
      if (!nodes.has(target.id)) nodes.set(target.id, target);
      const [from, to] = link.isIncoming ? [target.id, id] : [id, target.id];
      const isBlocked = link.relation === 'routes' && (blocked.has(from) || blocked.has(`${from} ${to}`));
      const workingState = isBlocked ? 'blocked' : 'active';
      const state = link.isInactive || target.isMissing ? 'inactive' : workingState;
      const verbs = new Set(edges.get(`${from} ${to}`)?.verbs).add(link.verb ?? VERBS[link.relation]);
      edges.set(`${from} ${to}`, {
        from,
        to,
        relation: link.relation,
        verbs: [...verbs],
        state,
      });
    }
  }
  for (const flag of diagnosed?.flags ?? []) {
    const counted = flag.isCounted && !scope.namespace ? source.get(flag.object) : undefined;
    const node = nodes.get(idOf(flag.object)) ?? (counted && objectNode(counted, source, members));
    if (node) nodes.set(node.id, flagged(node, flag));
  }
  for (const [key, edge] of edges) {
    const ends = [nodes.get(edge.from)!, nodes.get(edge.to)!];
    const missing = ends.find(({ isMissing }) => isMissing);
    if (!missing || !ends.some((end) => end !== missing && isInTrouble(end))) continue;
    nodes.set(missing.id, { ...missing, health: 'failed' });
    edges.set(key, { ...edge, state: 'broken' });
  }
  const used = new Set([...nodes.values()].map(({ ref }) => ref.namespace));
  const emptyNamespaces = source
    .list('Namespace')
    .map(({ metadata }) => metadata.name)
    .filter((name) => name !== 'default' && !used.has(name) && isInScope(name, { ...scope, showSystem: false }));
  return { nodes: [...nodes.values()], edges: [...edges.values()], emptyNamespaces };
}

const isInTrouble = ({ health }: GraphNode): boolean => health === 'failed' || health === 'waiting';

function flagged(node: GraphNode, flag: Flag): GraphNode {
  const { tone, summary, cause } = flag;
  const shown = { ...node, health: shownHealth(node.health, flag), cause };
  const briefStatus = briefOf(node.health, flag);
  if (!briefStatus) return shown;
  if (tone !== 'warning') return { ...shown, status: summary, briefStatus };
  return { ...shown, status: [briefStatus, node.status].filter(Boolean).join(' · '), briefStatus, warning: summary };
}

export function idOf(ref: ObjectRef): string {
  return `${qualifiedKind(ref)}/${ref.namespace ?? ''}/${ref.name}`;
}

function byAge({ metadata: a }: KubeObject, { metadata: b }: KubeObject): number {
  if (a.creationTimestamp === b.creationTimestamp) return collator.compare(a.name, b.name);
  return a.creationTimestamp < b.creationTimestamp ? -1 : 1;
}

function objectNode(object: Stored<KubeObject>, source: ObjectSource, members: Members): GraphNode {
  const ref = refOf(object);
  const workload = `${ref.namespace ?? ''}/${workloadKeyOf(object.kind, object.metadata)}`;
  const version = ['Pod', 'ReplicaSet'].includes(object.kind) ? versionOf(object.kind, object.metadata) : undefined;
  return { id: idOf(ref), ref, workload, version, ...describeObject(object, members), ...detailsOf(object, source) };
}

function placeholder({ target, problem, isExternal }: Link, referrer: ObjectRef, source: ObjectSource): GraphNode {
  const node = { id: problem ? `${idOf(target)} ${problem}` : idOf(target), ref: target, referrer };
  if (isExternal) return { ...node, health: 'none', status: '' };
  if (!problem && !source.knows(target.kind, target.namespace))
    return { ...node, health: 'none', status: 'Cannot be listed' };
  return { ...node, health: 'idle', isMissing: true, status: problem ?? 'does not exist' };
}
