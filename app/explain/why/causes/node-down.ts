import { CNI_FOLDER } from '../../../cluster/node-facts/cni.ts';
import type { Node } from '../../../contracts/k8s/index.ts';
import { podNetworkGroup } from '../../../shared/inside-node/setup/machine.ts';
import { conditionOf, formatCondition, type StatusCondition } from '../../objects/conditions.ts';
import { about, resultOf, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { changedFiles } from './changes.ts';
import { componentDown, instanceDown, serverDown } from './components.ts';
import { deletedNodes } from './deleted-nodes.ts';
import { pausedEvictions } from './evictions.ts';
import { balancedServers, cutFromApiServer } from './machines.ts';

/** Why a node cannot run Pods at all. It knows before the node's Ready condition changes. */
export function nodeDown(name: string | undefined, context: Investigation): Finding | undefined {
  if (!name) return undefined;
  return context.once(`node down ${name}`, () => {
    const ref = { apiVersion: 'v1', kind: 'Node', name };
    const node = context.objects.get<Node>(ref);
    if (!node) return deletedNodes(context).get(name) ?? context.missing(ref);
    const stopped = kubeletUnreachable(name, context);
    const ready = conditionOf(node, 'Ready');
    if (ready?.status === 'True')
      return resultOf(
        stopped,
        node,
        `Node ${name} still shows Ready, but that status is out of date.${unnoticed(name, context)}`,
      );
    const silence = `The kubelet on ${name} does not report to the API server.`;
    const reported = ready?.status === 'False' ? `The kubelet on ${name} reports: ${ready.message}` : silence;
    return about(node, [`Node ${name} is NotReady.`, pausedEvictions(node, context) ?? []].flat().join(' '), {
      evidence: [ready && formatCondition(ready)],
      because: stopped ??
        (ready?.status === 'Unknown' ? ownServerDown(name, context) : undefined) ??
        earlierReport(name, ready, context) ?? {
          summary: reported,
          component: `kubelet/${name}`,
          because: noPodNetwork(name, ready?.message, context) ?? lossyLink(name, context),
        },
    });
  });
}

/** A Node's status follows a repair only with the kubelet's next report. */
function earlierReport(node: string, ready: StatusCondition | undefined, context: Investigation): Finding | undefined {
  const setup = context.onNode('setup', node);
  if (setup?.reachesApiServer !== true || setup.kubelet.error || lossyLink(node, context)) return undefined;
  const { message = '', lastTransitionTime = '' } = ready ?? {};
  const cni = message.includes('NetworkPluginNotReady') && setup.podNetwork.usedFile;
  const failure = { summary: `The kubelet on ${node} did not report it as Ready.`, component: `kubelet/${node}` };
  return context.ifOutdated(
    { ...failure, at: Date.parse(lastTransitionTime), longestWaitMs: 60_000 },
    message === 'container runtime is down' && {
      subject: 'its runtime',
      has: 'started',
      was: false,
      is: setup.servesCri,
    },
    ...(cni ? changedFiles(node, `${CNI_FOLDER}/${cni} ${CNI_FOLDER}`, context) : []),
  );
}

function noPodNetwork(node: string, report: string | undefined, context: Investigation): Finding | undefined {
  const setup = report?.includes('NetworkPluginNotReady') && context.onNode('setup', node);
  const problem = setup && podNetworkGroup(setup).head.problem;
  if (!problem) return undefined;
  return { summary: `On ${node}, ${problem}`, commands: [`lab shell ${node}`, 'ls /etc/cni/net.d'] };
}

/** Containers go on serving without their kubelet or runtime, so this is {@link nodeDown} for any other cause. */
export function nodeSilent(name: string | undefined, context: Investigation): Finding | undefined {
  const down = nodeDown(name, context);
  if (!down || instanceDown(name, context) || cutFromApiServer(name, context)) return down;
  const node = context.objects.get({ kind: 'Node', name: name ?? '' });
  const isReporting = node && conditionOf(node, 'Ready')?.status === 'False';
  // The API alone cannot tell a stopped kubelet from a dead machine.
  if (!isReporting && context.cluster.capability('architecture')) return down;
  return isReporting || (node && kubeletUnreachable(node.metadata.name, context)) ? undefined : down;
}

/** Only the node lifecycle controller marks a silent node. */
function unnoticed(name: string, context: Investigation): string {
  const isUnwatched = context.stoppedComponents.has('kube-controller-manager');
  const isSilent = context.stoppedComponents.has(`kubelet/${name}`) || cutFromApiServer(name, context);
  return isUnwatched && isSilent ? ' It stays so while kube-controller-manager does not run.' : '';
}

/** kubeadm points the kubelet of a control plane node at that node's API server, and not at the load balancer. */
function ownServerDown(name: string, context: Investigation): Finding | undefined {
  if (!balancedServers(context).includes(name)) return undefined;
  const because = serverDown(name, context);
  const summary = `The kubelet on ${name} runs, but it reports to the API server on its own node.`;
  return because && { summary, component: `kubelet/${name}`, because };
}

/** Tells a dead machine from a stopped kubelet and from a cut. To the API server, all three look alike. */
export function kubeletUnreachable(name: string, context: Investigation): Finding | undefined {
  const cut = cutFromApiServer(name, context);
  const server = balancedServers(context).includes(name) ? 'the rest of the control plane' : 'the API server';
  const isolated = `The kubelet on ${name} runs, and so do its containers, but it cannot reach ${server}.`;
  return (
    instanceDown(name, context) ??
    componentDown(`kubelet/${name}`, context) ??
    componentDown(`container-runtime/${name}`, context) ??
    (cut && { summary: isolated, component: `kubelet/${name}`, because: cut })
  );
}

export function lossyLink(node: string | undefined, { cluster }: Investigation): Finding | undefined {
  const faults = cluster.capability('wires')?.list() ?? [];
  const fault = faults.find(
    ({ from, to, lossPercent }) => lossPercent && (from === node || to === node || (!from && !to)),
  );
  if (!fault) return undefined;
  const { from = 'any node', to = 'any node', lossPercent } = fault;
  return { summary: `The network link from ${from} to ${to} loses ${lossPercent}% of its packets.` };
}
