import type { CloudDetail, LoopsDetail } from '../../../contracts/inspection/index.ts';
import { CONTROL_PLANE_PODS } from '../../../contracts/inspection/node-facts.ts';
import type { Pod, Stored } from '../../../contracts/k8s/index.ts';
import { HEALTH_PHRASES } from '../../../shared/component-health.ts';
import { runsOf } from '../../../shared/inside-node/compare/runs.ts';
import { nameOf } from '../../journey/words.ts';
import { conditionOf } from '../../objects/conditions.ts';
import { isReady } from '../../objects/pods.ts';
import { faultOnly, firstFinding, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { failingAsRead } from './as-read.ts';
import { changesForComponent } from './changes.ts';
import { inMinority } from './etcd.ts';
import { balancedServers, poweredOff } from './machines.ts';
import { notLaunched } from './static-pods.ts';
import { isUnit, unitDown } from './units.ts';
import { lockedOut } from './locked-out.ts';

const CONSEQUENCES: Readonly<Record<string, string>> = {
  etcd: 'the API server cannot read or store objects',
  'kube-apiserver': 'no component can read or change objects',
  'kube-scheduler': 'no Pod is assigned to a node',
  'kube-controller-manager': 'none of its controllers acts on changes',
  'cloud-controller-manager': 'nothing creates load balancers at the cloud provider',
  'kube-proxy': "that node's Service rules are not updated",
};

const OF_ONE_INSTANCE: Readonly<Record<string, string>> = {
  etcd: 'the other members carry on without it',
  'kube-apiserver':
    "that node's scheduler and controller manager have no server, and other clients use the remaining ones",
  'kube-scheduler': 'it cannot hold the Lease',
  'kube-controller-manager': 'it cannot hold the Lease',
};

/** Of their instances, only the holder of a Lease acts. */
export const ELECTED = ['kube-scheduler', 'kube-controller-manager'];

/** Why a component such as `kube-scheduler` or `kubelet/worker-1` does not run, or is locked out of the API server. */
export function componentDown(id: string, context: Investigation): Finding | undefined {
  if (context.cluster.capability('architecture')) {
    const [name = '', node] = id.split('/');
    return failingAsRead(
      { id, consequence: CONSEQUENCES[name], pods: () => componentPods(name, node, context) },
      context,
    );
  }
  if (ELECTED.includes(id) && balancedServers(context).length > 0) return noCandidate(id, context);
  if (!context.stoppedComponents.has(id)) return lockedOut(id, context);
  return context.once(id, () => {
    const program = programInstead(id, context);
    if (program) return program;
    const [name = '', node] = id.split('/');
    const title = `${name === 'container-runtime' ? 'The container runtime' : name}${node ? ` on ${node}` : ''}`;
    const machine = instanceDown(node ?? context.machines.find(({ role }) => role === 'control-plane')?.name, context);
    if (machine) return { summary: `${title} ${HEALTH_PHRASES.off}.`, component: id, because: machine };
    if (node && isUnit(name)) return unitDown(name, node, context);
    const hasOthers = node !== undefined && !context.stoppedComponents.has(name);
    const consequence = (hasOthers ? OF_ONE_INSTANCE[name] : undefined) ?? CONSEQUENCES[name];
    return {
      summary: `${title} ${context.downPhrase(id)}, so ${consequence ?? 'it does no work'}.`,
      component: id,
      commands: ['kubectl get pods -n kube-system -o wide', 'lab component list'],
      state: context.healthOf(id) === 'electing' ? 'waiting' : undefined,
      because: startFailure(id, title, componentPods(name, node, context), context),
    };
  });
}

/** No fault by itself: a restarted component waits until its predecessor's Lease expires. For that it needs the API server. */
export function awaitsLease(name: string, context: Investigation): Finding | undefined {
  if (context.healthOf(name) !== 'awaiting-lease') return undefined;
  const summary = `${name} ${HEALTH_PHRASES['awaiting-lease']}. Until it holds that, ${CONSEQUENCES[name]}.`;
  const commands = [`kubectl get lease ${name} -n kube-system`];
  const outage = componentDown('etcd', context) ?? componentDown('kube-apiserver', context);
  return outage ?? { summary, component: name, commands, state: 'waiting' };
}

/** No instance can hold the Lease: each is stopped, or the API server that it uses is down. */
function noCandidate(name: string, context: Investigation): Finding | undefined {
  return context.once(name, () => {
    const nodes = balancedServers(context);
    const reasons = nodes.map((node) => componentDown(`${name}/${node}`, context) ?? serverDown(node, context));
    if (reasons.includes(undefined)) return undefined;
    return (
      programInstead(name, context) ?? {
        summary: `No instance of ${name} can work, so ${CONSEQUENCES[name]}.`,
        component: name,
        evidence: reasons.map((reason) => reason?.summary),
        because: reasons[0],
      }
    );
  });
}

/** Why one of several API servers cannot serve. kubeadm connects each only to the etcd member on its own node. */
export function serverDown(node: string, context: Investigation): Finding | undefined {
  const component = `kube-apiserver/${node}`;
  // Its --etcd-servers may have been changed.
  if (context.components.some(({ id, role }) => id === component && role === 'ready')) return undefined;
  const because = instanceDown(node, context)
    ? undefined
    : (componentDown(`etcd/${node}`, context) ?? inMinority(node, context));
  if (!because) return componentDown(component, context);
  const summary = `The API server on ${node} cannot store changes or read current data: it uses the etcd member on its own node.`;
  return { summary, component, because };
}

/** The learner's program, if it does the work of this stopped component. */
function programInstead(id: string, { cluster }: Investigation): Finding | undefined {
  const program = cluster.capability('programs')?.current;
  if (program?.replaces !== id) return undefined;
  const state = program.running ? 'has not done this work. Its output is in the terminal' : 'is not running';
  return {
    summary: `Your program ${program.name} has taken the place of ${nameOf(id)}, and ${state}.`,
    component: 'program',
  };
}

export function componentPods(name: string, node: string | undefined, context: Investigation): Stored<Pod>[] {
  return context
    .activePods('kube-system')
    .filter(({ metadata: { labels } }) => (labels?.['component'] ?? labels?.['k8s-app']) === name)
    .filter(({ spec }) => !node || spec?.nodeName === node);
}

/** Tells a component that cannot start from one that was switched off. */
function startFailure(
  id: string,
  title: string,
  pods: readonly Stored<Pod>[],
  context: Investigation,
): Finding | undefined {
  const diagnostics = context.cluster.capability('diagnostics');
  const [name = '', node] = id.split('/');
  const machine = node ?? context.machines.find(({ role }) => role === 'control-plane')?.name ?? 'control-plane';
  const details = { component: id, commands: [`lab shell ${machine}`, 'crictl ps -a'] };
  const hasEnded = CONTROL_PLANE_PODS.includes(name) && diagnostics?.endedWithContainer(id) !== false;
  // An error in the log is only the cause if something would start the container again.
  const launch = hasEnded ? notLaunched(name, machine, context) : undefined;
  if (launch) return launch;
  const error = context.cluster.capability('components')?.startError?.(id);
  const facts = hasEnded ? context.onNode('pods', machine) : undefined;
  const { failedAt: at, retryAt, runningSince } = runsOf(name, machine, facts) ?? {};
  if (runningSince && !at) return { ...details, summary: `The container of ${title} is starting.`, state: 'waiting' };
  const exit = { ...details, summary: `${title} exited with an error.`, evidence: [error], at, retryAt };
  const past = at && context.ifOutdated(exit, ...changesForComponent(name, machine, error, context));
  if (past) return past;
  const unseen = /(\/\S+): no such file/.exec(error ?? '')?.[1];
  const mounts = `. That file is on the node, but a container sees only what its Pod mounts. Check volumes and volumeMounts in ${name}.yaml.`;
  const hint = unseen && diagnostics?.nodeFileTime?.(machine, unseen) ? mounts : '';
  if (error) return { summary: `${title} fails to start: ${error}${hint}`, ...details };
  if (diagnostics && !diagnostics.endedWithContainer(id)) return undefined;
  if (id.startsWith('kube-proxy/')) {
    const cause =
      firstFinding(pods, context.diagnose) ??
      context.follow({ kind: 'DaemonSet', namespace: 'kube-system', name: 'kube-proxy' });
    return cause ?? (diagnostics && { summary: `The Pod of ${title} is not running.`, component: id });
  }
  const backOff = `The container of ${title} was stopped, and the kubelet starts it again after its back-off.`;
  const staticPod: Finding =
    retryAt && !at
      ? { ...details, summary: backOff, state: 'waiting', isPast: true }
      : {
          summary: `The static Pod of ${title} is not running. Check /etc/kubernetes/manifests/${name}.yaml and the container's log on ${node ?? 'the control plane node'}.`,
          ...details,
        };
  // A silent node is a consequence of its API server's failure, and its Pods' status tells nothing.
  const host = context.objects.get({ kind: 'Node', name: node ?? '' });
  const isReporting = host && conditionOf(host, 'Ready')?.status === 'True';
  const reported = balancedServers(context).length > 0 ? pods.filter((pod) => isReporting && !isReady(pod)) : pods;
  return faultOnly(firstFinding(reported, context.diagnose)) ?? (diagnostics && staticPod);
}

export function instanceDown(node: string | undefined, context: Investigation): Finding | undefined {
  const off = poweredOff(node, context);
  if (!off && context.stoppedComponents.has(`node/${node}`))
    return { summary: `The container of node ${node} is stopped or paused.`, component: `node/${node}` };
  if (!context.stoppedComponents.has(`kubelet/${node}`)) return off;
  const instance = cloudAccount(context)?.instances.find(({ id }) => id === node);
  if (!instance || instance.state === 'running' || (off && instance.state === 'stopped')) return off;
  return {
    summary: `The cloud instance of node ${node} is ${instance.state}, so the machine has no power.`,
    object: { apiVersion: 'v1', kind: 'Node', name: instance.id },
    commands: ['lab cloud'],
  };
}

export function cloudAccount({ cluster }: Investigation): CloudDetail | undefined {
  const hasCloud = cluster.capability('components')?.inspect('cloud-controller-manager') !== undefined;
  return hasCloud ? cluster.capability('cloud')?.view() : undefined;
}

/** Why one controller does not run: its manager is stopped, or the controller alone is. */
export function controllerDown(
  name: string,
  context: Investigation,
  manager = 'kube-controller-manager',
): Finding | undefined {
  const id = `${manager}/${name}`;
  return (
    componentDown(manager, context) ??
    awaitsLease(manager, context) ??
    context.once(id, () => {
      const detail = context.cluster.capability('components')?.inspect(manager)?.detail as LoopsDetail | undefined;
      if (detail?.loops?.find((loop) => loop.name === name)?.running !== false) return undefined;
      const summary = `The ${name.replace(/-controller$/, '')} controller in ${manager} is stopped.`;
      return programInstead(id, context) ?? { summary, component: id };
    })
  );
}
