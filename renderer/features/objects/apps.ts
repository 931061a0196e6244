// Folds each workload, with its Pods and all that belongs to it alone, into one card.
import type { GraphEdge, GraphNode, ObjectGraph } from '../../../app/contracts/explain/graph.ts';
import { groupBy } from '../../../app/shared/diagram/group-by.ts';

const WORKLOADS = new Set([
  'Deployment',
  'ReplicaSet',
  'ReplicationController',
  'StatefulSet',
  'DaemonSet',
  'CronJob',
  'Job',
  'Pod',
]);
const COMPANIONS = new Set(['Service', 'HorizontalPodAutoscaler', 'PodDisruptionBudget']);

export interface App {
  /** That of its card. */
  readonly id: string;
  readonly workload: GraphNode;
  readonly members: readonly GraphNode[];
  /** What its members use or lack, also where other apps share it. */
  readonly needs: readonly GraphNode[];
  /** A NetworkPolicy stops traffic to it. */
  readonly isBlocked: boolean;
}

export interface DrawnNode extends GraphNode {
  /** Set on the card that stands for an app. */
  readonly app?: App & { readonly isOpen: boolean };
  /** The id of the unfolded app that it belongs to. */
  readonly partOf?: string;
}

export interface DrawnGraph extends ObjectGraph {
  readonly nodes: readonly DrawnNode[];
}

export function findApps({ nodes, edges }: ObjectGraph): App[] {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const leaving = groupBy(edges, ({ from }) => from);
  const arriving = groupBy(edges, ({ to }) => to);
  const isWorkload = ({ ref, referrer }: GraphNode): boolean => WORKLOADS.has(ref.kind) && !referrer;
  const isNeed = ({ relation, state }: GraphEdge): boolean => relation === 'uses' || state === 'broken';
  const workloads = new Map<string, GraphNode>();

  function join(id: string, workload: GraphNode): void {
    if (workloads.has(id)) return;
    workloads.set(id, workload);
    for (const edge of leaving.get(id) ?? []) {
      const isOwnNeed = isNeed(edge) && arriving.get(edge.to)!.every(({ from }) => workloads.get(from) === workload);
      if (edge.relation === 'owns' || isOwnNeed) join(edge.to, workload);
    }
  }
  for (const node of nodes.filter(isWorkload)) {
    const isOwned = arriving
      .get(node.id)
      ?.some(({ relation, from }) => relation === 'owns' && isWorkload(byId.get(from)!));
    if (!isOwned) join(node.id, node);
  }
  for (const { id } of nodes.filter(({ ref }) => COMPANIONS.has(ref.kind))) {
    const targets = (leaving.get(id) ?? []).filter((edge) => !isNeed(edge));
    const [served, ...others] = new Set(targets.map(({ to }) => workloads.get(to)));
    if (served && others.length === 0) join(id, served);
  }

  return [...groupBy(nodes, ({ id }) => workloads.get(id))].flatMap(([workload, members]) => {
    if (!workload || members.length === 1) return [];
    const own = members.flatMap(({ id }) => leaving.get(id) ?? []);
    const needs = [...new Set(own.filter(isNeed).map(({ to }) => byId.get(to)!))];
    return {
      id: `app ${workload.id}`,
      workload,
      members,
      needs,
      isBlocked: own.some(({ state }) => state === 'blocked'),
    };
  });
}

/** An open app keeps its card, so that no other card moves. A folded one names what it uses, and needs no arrow to it. */
export function foldApps(graph: ObjectGraph, apps: readonly App[], open: ReadonlySet<App>): DrawnGraph {
  const appOf = new Map(apps.flatMap((app) => app.members.map(({ id }) => [id, app] as const)));
  const nodes = graph.nodes.flatMap((node): DrawnNode[] => {
    const app = appOf.get(node.id);
    if (!app) return [node];
    const isOpen = open.has(app);
    const card = node === app.workload ? [{ ...node, id: app.id, app: { ...app, isOpen } }] : [];
    return isOpen ? [...card, { ...node, partOf: app.id }] : card;
  });
  const drawnId = (id: string): string => {
    const app = appOf.get(id);
    return app && !open.has(app) ? app.id : id;
  };
  const edges = graph.edges
    .filter(({ from }) => drawnId(from) === from)
    .map((edge) => ({ ...edge, to: drawnId(edge.to) }));
  return { ...graph, nodes, edges };
}
