import type { KubeObject, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { isReady } from '../../objects/pods.ts';
import { certificateExpired } from '../causes/api-servers.ts';
import { componentDown, componentPods, ELECTED, serverDown } from '../causes/components.ts';
import { inMinority } from '../causes/etcd.ts';
import { apiServerNode, balancedServers } from '../causes/machines.ts';
import { nodeDown } from '../causes/node-down.ts';
import { faultOnly, firstFinding, resultOf, type Analyzer, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';

/** A static Pod of one of several control plane nodes. Its kubelet may be unable to report what is wrong with it. */
export const controlPlanePodAnalyzer: Analyzer = {
  kinds: ['Pod'],
  analyze: (pod, context) => resultOf(instanceProblem(pod, context), pod, `${named(pod)} is not doing its work.`),
};

export const controlPlaneNodeAnalyzer: Analyzer = {
  kinds: ['Node'],
  analyze(object, context) {
    const node = object.metadata.name;
    const isOneOfSeveral = balancedServers(context).includes(node);
    const member = `etcd/${node}`;
    const lacksMember = context.stoppedComponents.has(member) && componentPods('etcd', node, context).length === 0;
    if (!(isOneOfSeveral || lacksMember || node === apiServerNode(context)) || nodeDown(node, context))
      return undefined;
    const because = isOneOfSeveral
      ? (serverDown(node, context) ??
        certificateExpired(node, context) ??
        firstFinding(ELECTED, (name) => componentDown(`${name}/${node}`, context)))
      : lacksMember
        ? componentDown(member, context)
        : firstFinding([...ELECTED, 'cloud-controller-manager'], (name) => downUnreported(name, context));
    return resultOf(because, object, `A control plane component on ${node} is not doing its work.`);
  },
};

/** A Node has one finding. If both elected components are down without a Pod, their namespace tells of the second. */
export const controlPlaneNamespaceAnalyzer: Analyzer = {
  kinds: ['Namespace'],
  analyze(object, context) {
    if (object.metadata.name !== 'kube-system' || balancedServers(context).length > 0) return undefined;
    const lacksPod = (name: string): boolean =>
      context.stoppedComponents.has(name) && componentPods(name, undefined, context).length === 0;
    const second = ELECTED.filter(lacksPod).flatMap((name) => downUnreported(name, context) ?? [])[1];
    return resultOf(second, object, `Namespace kube-system has no Pod of ${second?.component}.`);
  },
};

/** A component whose manifest is gone has no Pod that could show its fault. */
function downUnreported(name: string, context: Investigation): Finding | undefined {
  const down = componentDown(name, context);
  if (!down || down.component === 'program') return undefined;
  return componentPods(name, undefined, context).some((pod) => faultOnly(context.diagnose(pod))) ? undefined : down;
}

function instanceOf(pod: KubeObject): { component: string; node: string } | undefined {
  const { metadata, spec } = pod as Pod;
  const component = metadata?.namespace === 'kube-system' && metadata.labels?.['component'];
  const node = spec?.nodeName;
  return component && node && metadata.name === `${component}-${node}` ? { component, node } : undefined;
}

function instanceProblem(pod: Stored<Pod>, context: Investigation): Finding | undefined {
  const instance = instanceOf(pod);
  if (!instance || !balancedServers(context).includes(instance.node)) return undefined;
  const { component, node } = instance;
  const isStopped = context.stoppedComponents.has(`${component}/${node}`);
  // The analyzer of Pods reads the log of one that has reported a crash.
  if (isStopped && !isReady(pod) && ELECTED.includes(component)) return serverDown(node, context);
  if (isStopped) return componentDown(`${component}/${node}`, context);
  if (component === 'etcd') return inMinority(node, context);
  if (component === 'kube-apiserver') return serverDown(node, context) ?? certificateExpired(node, context);
  return ELECTED.includes(component) ? serverDown(node, context) : undefined;
}

/** A standby's log and events are silent, which looks like a fault. */
export function electionNote(pod: KubeObject, context: Investigation): string | undefined {
  const instance = instanceOf(pod);
  if (!instance || !ELECTED.includes(instance.component)) return undefined;
  const { component, node } = instance;
  const count = context.activePods('kube-system').filter((one) => instanceOf(one)?.component === component).length;
  if (count < 2) return undefined;
  const role = context.components.find(({ id }) => id === `${component}/${node}`)?.role;
  if (role === 'leader') return `It holds the Lease ${component}, so it is the instance that acts.`;
  if (role === 'standby')
    return `It is a standby: it does nothing until it gets the Lease ${component}, which is normal.`;
  return `Of the ${count} instances, only the holder of the Lease ${component} acts. The others stand by, which is normal.`;
}
