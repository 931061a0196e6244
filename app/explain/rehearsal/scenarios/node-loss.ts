import type { Pod, Stored } from '../../../contracts/k8s/index.ts';
import { waited } from '../../../shared/elapsed.ts';
import { conditionOf } from '../../objects/conditions.ts';
import { isActive } from '../../objects/pods.ts';
import { isServing, podsOf } from '../../objects/workloads.ts';
import { apiDown } from '../../why/causes/api-servers.ts';
import { balancedServers } from '../../why/causes/machines.ts';
import { isWorker, nodesOf } from '../../why/causes/placement.ts';
import type { Trial } from '../trial.ts';
import type { Ending, Scenario } from './scenario.ts';

/** From NotReady until the EndpointSlices, the nodes' rules and the proxies have followed. */
const PROPAGATION_MS = 3_000;
/** How long Pods tolerate an unreachable node by default. */
const TOLERATION_MS = 300_000;
const SPARED = 'Only workers lose power. The control plane and the Pods on its nodes keep running.';
const BALANCER_SPARED =
  "A zone's control plane nodes lose power with its workers. The load balancers are in no zone, and keep running.";
const ZONE_LABEL = 'topology.kubernetes.io/zone';

export const nodeLoss: Scenario = {
  title: 'A node loses power',
  places: ({ app }) => app.nodes,
  assumptions: () => [SPARED],
  play: (trial, node) => losePower(trial, [node], node, `Node ${node} loses power.`),
};

export const zoneLoss: Scenario = {
  title: 'A zone loses power',
  isOptional: true,
  places(trial) {
    const used = nodesAtRisk(trial).filter(({ name }) =>
      [...trial.app.nodes, ...controlPlanesOf(trial)].includes(name),
    );
    return [...new Set(used.flatMap(({ zone }) => zone ?? []))].sort();
  },
  assumptions: (trial) => [controlPlanesOf(trial).length > 0 ? BALANCER_SPARED : SPARED],
  async play(trial, zone) {
    if (!zone)
      return { verdict: 'unknown', summary: `The app's nodes have no label ${ZONE_LABEL}, so they are in no zone.` };
    const nodes = nodesAtRisk(trial).flatMap((node) => (node.zone === zone ? node.name : []));
    // No node would be left to send a request from, so none would be counted as failed.
    if (nodes.length === nodesOf(trial.state.context).length)
      return {
        verdict: 'failed',
        headline: 'no node left',
        summary: `All nodes are in zone ${zone}, so its loss stops the whole cluster.`,
      };
    const victims = controlPlanesOf(trial).length > 0 ? 'nodes' : 'workers';
    const ending = await losePower(trial, nodes, `zone ${zone}`, `The ${victims} of zone ${zone} lose power.`);
    return { ...ending, occasion: `Zone ${zone} was lost.` };
  },
};

/** None if there is only one: its loss would hide what becomes of the app. */
function controlPlanesOf({ state }: Trial): string[] {
  const nodes = balancedServers(state.context);
  return nodes.length > 1 ? nodes : [];
}

function nodesAtRisk(trial: Trial): { name: string; zone: string | undefined }[] {
  const controlPlanes = controlPlanesOf(trial);
  const nodes = nodesOf(trial.state.context).filter(
    (node) => isWorker(node) || controlPlanes.includes(node.metadata.name),
  );
  return nodes.map(({ metadata: { name, labels } }) => ({ name, zone: labels?.[ZONE_LABEL] }));
}

async function losePower(trial: Trial, nodes: readonly string[], place: string, caption: string): Promise<Ending> {
  const { objects } = trial.state.context;
  const lostAt = trial.now;
  for (const node of nodes) {
    trial.victims.add(node);
    trial.copy.powerOff(node);
  }
  trial.announce('power off', `${caption} The cluster does not know yet.`);
  if (nodes.some((node) => controlPlanesOf(trial).includes(node))) {
    await trial.wait(PROPAGATION_MS);
    const outage = apiDown(trial.investigate());
    if (outage) {
      const summary = `The control plane stopped with ${place}, so nothing notices the loss or replaces a Pod. ${outage.summary}`;
      return { verdict: 'failed', headline: 'no control plane', summary };
    }
  }
  const showsReady = (name: string): boolean => {
    const node = objects.get({ kind: 'Node', name });
    return node !== undefined && conditionOf(node, 'Ready')?.status === 'True';
  };
  const isNoticed = await trial.until(() => !nodes.some(showsReady), TOLERATION_MS);
  if (!isNoticed) return { verdict: 'unknown', summary: `The cluster did not notice the loss of ${place}.` };
  const noticedAt = trial.now;

  // The replacements matter too: without a readiness probe they get requests while they start.
  const isLost = ({ spec }: Stored<Pod>): boolean => nodes.includes(spec?.nodeName ?? '');
  const lostAddOns = trial.app.addOns.filter((ref) => podsOf(ref, trial.state.context).every(isLost));
  const replaceable = [...trial.app.workloads, ...lostAddOns].filter(({ kind }) => kind !== 'DaemonSet');
  const pods = (): Stored<Pod>[] => replaceable.flatMap((ref) => podsOf(ref, trial.state.context)).filter(isActive);
  await trial.until(() => !pods().some(isLost), TOLERATION_MS);
  await trial.wait(PROPAGATION_MS);
  await trial.until(() => pods().every(isServing));
  return {
    verdict: 'survived',
    summary: `No request failed once the cluster had noticed the loss of ${place}, which took ${waited(noticedAt - lostAt)}.`,
    forgivenUntil: noticedAt + PROPAGATION_MS,
  };
}
