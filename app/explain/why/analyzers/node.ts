import type { Node, PodDisruptionBudget, Stored } from '../../../contracts/k8s/index.ts';
import { duration } from '../../../shared/diagram/waits.ts';
import { conditionsOf, formatCondition } from '../../objects/conditions.ts';
import { componentDown } from '../causes/components.ts';
import { etcdFull, quorumLost } from '../causes/etcd.ts';
import { apiServerNode, ownCut } from '../causes/machines.ts';
import { lossyLink, nodeDown } from '../causes/node-down.ts';
import { about, faultOnly, firstFinding, resultOf, type Analyzer, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';

const KEPT = 'By default, a kubelet keeps that condition for five minutes after the shortage has ended.';

export const nodeAnalyzer: Analyzer<Node> = {
  kinds: ['Node'],
  analyze(node, context) {
    const { name } = node.metadata;
    return (
      nodeDown(name, context) ??
      (name === apiServerNode(context) ? storeProblem(node, context) : undefined) ??
      resultOf(underPressure(node, context), node, `${named(node)} is unhealthy.`) ??
      resultOf(
        componentDown(`kube-proxy/${name}`, context) ?? lossyLink(name, context) ?? ownCut(name, context),
        node,
        `${named(node)} has a network problem.`,
      ) ??
      resultOf(
        refusesApiServer(name, context),
        node,
        `${named(node)} is Ready, but kubectl logs, exec and port-forward fail for its Pods.`,
      ) ??
      (node.spec?.unschedulable ? drainBlocked(node, context) : undefined)
    );
  },
};

function underPressure(node: Stored<Node>, { cluster, now }: Investigation): Finding | undefined {
  const conditions = conditionsOf(node).filter(
    ({ type, status }) => status === 'True' && /Pressure$|Unavailable$/.test(type),
  );
  return firstFinding(conditions, (condition) => {
    const endsAt = cluster.capability('diagnostics')?.pressureEndsAt?.(node.metadata.name, condition.type);
    const reports = `${named(node)} reports ${formatCondition(condition)}.`;
    if (!endsAt)
      return about(node, reports, {
        isOnlyObserved: true,
        evidence: [condition.type.endsWith('Pressure') ? KEPT : undefined],
      });
    const wait = `The shortage is over. ${KEPT} About ${duration(Math.max(1_000, endsAt - now))} of that is left.`;
    return about(node, `${reports} ${wait}`, { state: 'waiting', isPast: true });
  });
}

function refusesApiServer(node: string, { cluster }: Investigation): Finding | undefined {
  const clientCa = cluster.capability('diagnostics')?.kubeletRefusal?.(node);
  if (!clientCa) return undefined;
  const setting =
    clientCa === 'no-ca' ? 'is not set' : "names a CA that did not sign the API server's client certificate";
  return {
    summary: `The kubelet on ${node} cannot authenticate the API server, because its authentication.x509.clientCAFile ${setting}. A change takes effect when the kubelet restarts.`,
    component: `kubelet/${node}`,
    commands: [`lab shell ${node}`, 'cat /var/lib/kubelet/config.yaml'],
  };
}

function storeProblem(node: Stored<Node>, context: Investigation): Finding | undefined {
  const symptom = `The API server on ${node.metadata.name} cannot store changes`;
  return (
    resultOf(quorumLost(context), node, `${symptom}: it finds no quorum in etcd.`) ??
    resultOf(etcdFull(context), node, `${symptom}: etcd has run out of space.`)
  );
}

function drainBlocked(node: Stored<Node>, context: Investigation): Finding | undefined {
  const budgets = context.objects
    .list<PodDisruptionBudget>('PodDisruptionBudget')
    .filter(
      ({ metadata, spec }) =>
        spec?.selector &&
        context.activePods(metadata.namespace, spec.selector).some((pod) => pod.spec?.nodeName === node.metadata.name),
    );
  const because = firstFinding(budgets, context.suspect);
  const effect = faultOnly(because) ? ' and cannot be drained' : ', and a drain has to wait until more Pods are ready';
  return resultOf(because, node, `${named(node)} is cordoned${effect}.`);
}
