// What can be done to a thing on the map. An action is only a command: the learner runs it in the terminal.
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { ClusterSnapshot, MachineView } from '../../contracts/ipc/map.ts';
import { unavailableComponent } from '../diagram/nodes.ts';
import { kindOf, nodeOfInstance } from '../diagram/parts.ts';
import { isSameObject } from '../diagram/subject.ts';
import { poweredOffNodes } from '../diagram/workloads.ts';
import { isSystemNamespace } from '../namespaces.ts';
import { isCut, OUTSIDE } from '../network-cuts.ts';

export interface Action {
  readonly title: string;
  readonly words: readonly string[];
  /** A read-only context offers only these. */
  readonly onlyReads?: boolean;
}

/**
 * What is sure to fail or to hang is not offered.
 * @param target an object, or a component's id
 */
export function actionsOn(target: ObjectRef | string, cluster: ClusterSnapshot): Action[] {
  const all = typeof target === 'string' ? componentActions(target, cluster) : objectActions(target, cluster);
  const doesKubectlWork = !unavailableComponent(cluster.parts) && reachesControlPlane(OUTSIDE, cluster);
  return all.filter(
    ({ onlyReads, words }) => (onlyReads || !cluster.isReadOnly) && (doesKubectlWork || words[0] !== 'kubectl'),
  );
}

function reachesControlPlane(place: string, { machines = [], cuts = [] }: ClusterSnapshot): boolean {
  const hosts = machines.filter(({ role }) => role === 'control-plane');
  return hosts.length === 0 || hosts.some(({ name, hasPower }) => hasPower && !isCut(cuts, place, name));
}

function doesKubeletAnswer(node: string, cluster: ClusterSnapshot): boolean {
  const isStopped = cluster.parts.some(({ id, running }) => id === `kubelet/${node}` && !running);
  return !isStopped && !poweredOffNodes(cluster.parts).has(node) && reachesControlPlane(node, cluster);
}

function componentActions(id: string, cluster: ClusterSnapshot): Action[] {
  const { parts, machines = [] } = cluster;
  const inZone = machines.filter(({ zone }) => id === `zone/${zone}`);
  if (inZone.length > 0) return faultActions(id, '', inZone, cluster);
  const part = parts.find((one) => one.id === id);
  if (!part || part.absence || part.isNodeOff) return [];
  const node = nodeOfInstance(id);
  const mirror = { kind: 'Pod', namespace: 'kube-system', name: `${kindOf(id)}-${node}` };
  // A healthy simulated instance logs nothing.
  const hasLog = node && part.running && cluster.provider !== 'sim';
  const ofMirror = hasLog ? podActions(mirror, [`pod/${mirror.name}`, '-n', mirror.namespace], cluster) : [];
  return [powerAction(id, part.running), ...ofMirror.filter(({ onlyReads }) => onlyReads)];
}

export function powerAction(id: string, isRunning: boolean): Action {
  return { title: isRunning ? 'Stop' : 'Start', words: ['lab', 'component', isRunning ? 'stop' : 'start', id] };
}

function objectActions(ref: ObjectRef, cluster: ClusterSnapshot): Action[] {
  if (ref.kind === 'Node' && !cluster.nodes.some(({ name }) => name === ref.name))
    return machineActions(ref.name, cluster);
  // The namespace is always named, because the terminal's context can have another.
  const object = [`${ref.kind.toLowerCase()}/${ref.name}`, ...(ref.namespace ? ['-n', ref.namespace] : [])];
  return [
    ...(ref.kind === 'Pod' ? podActions(ref, object, cluster) : []),
    ...(ref.kind === 'Node' ? [...machineActions(ref.name, cluster), ...nodeActions(ref.name, cluster)] : []),
    ...scaleActions(ref, object, cluster),
    { title: 'Describe', words: ['kubectl', 'describe', ...object], onlyReads: true },
  ];
}

function podActions(ref: ObjectRef, object: readonly string[], cluster: ClusterSnapshot): Action[] {
  const pod = cluster.pods.find(({ name, namespace }) => name === ref.name && namespace === ref.namespace);
  if (!pod) return [];
  if (pod.node && !doesKubeletAnswer(pod.node, cluster))
    return [{ title: 'Delete', words: ['kubectl', 'delete', ...object, '--wait=false'] }];
  const [first] = pod.containers;
  const hasLogs = first && (first.state !== 'waiting' || first.restarts > 0);
  // Most images of the cluster's own Pods have no shell.
  const hasShell = first?.state === 'running' && !isSystemNamespace(pod.namespace);
  return [
    ...(hasLogs ? [{ title: 'Show logs', words: ['kubectl', 'logs', ...object], onlyReads: true }] : []),
    ...(hasShell ? [{ title: 'Open a shell', words: ['kubectl', 'exec', '-it', ...object, '--', 'sh'] }] : []),
    { title: 'Delete', words: ['kubectl', 'delete', ...object] },
  ];
}

function scaleActions(ref: ObjectRef, object: readonly string[], { wanted }: ClusterSnapshot): Action[] {
  const replicas = wanted?.find((one) => isSameObject(one.ref, ref))?.replicas;
  if (replicas === undefined || ref.kind === 'DaemonSet') return [];
  const scaleTo = (title: string, count: number): Action => ({
    title: `${title} to ${count}`,
    words: ['kubectl', 'scale', ...object, '--replicas', String(count)],
  });
  return [scaleTo('Scale up', replicas + 1), ...(replicas > 0 ? [scaleTo('Scale down', replicas - 1)] : [])];
}

function nodeActions(name: string, cluster: ClusterSnapshot): Action[] {
  const node = cluster.nodes.find((one) => one.name === name);
  // kubectl drains a Pod without an owner only by force, and it is then lost for good.
  const hasBarePod = cluster.pods.some(
    (pod) => pod.node === name && !pod.owner && !pod.isStatic && !['Succeeded', 'Failed'].includes(pod.phase),
  );
  // Orrery's add-ons keep scratch files in an emptyDir. On a context, such files may matter to somebody.
  const flags = ['--ignore-daemonsets', ...(cluster.provider === 'context' ? [] : ['--delete-emptydir-data'])];
  const canDrain = !hasBarePod && doesKubeletAnswer(name, cluster);
  return [
    node?.status.includes('SchedulingDisabled')
      ? { title: 'Uncordon', words: ['kubectl', 'uncordon', name] }
      : { title: 'Cordon', words: ['kubectl', 'cordon', name] },
    ...(canDrain ? [{ title: 'Drain', words: ['kubectl', 'drain', name, ...flags] }] : []),
  ];
}

/** A context has no machines that Orrery may switch. */
function machineActions(name: string, cluster: ClusterSnapshot): Action[] {
  const { machines = [] } = cluster;
  const machine = machines.find((one) => one.name === name);
  if (!machine) return [];
  const inZone = machines.filter(({ zone }) => zone !== undefined && zone === machine.zone);
  const sharesOneOfSeveral = inZone.length > 1 && inZone.length < machines.length;
  return [
    ...faultActions(name, '', [machine], cluster),
    ...(sharesOneOfSeveral ? faultActions(`zone/${machine.zone}`, ' its zone', inZone, cluster) : []),
    ...(machine.hasPower ? [{ title: 'Open a shell', words: ['lab', 'shell', name] }] : []),
  ];
}

function faultActions(
  target: string,
  suffix: string,
  members: readonly MachineView[],
  { cuts = [] }: ClusterSnapshot,
): Action[] {
  return [
    members.some(({ hasPower }) => hasPower)
      ? { title: `Power off${suffix}`, words: ['lab', 'node', 'stop', target] }
      : { title: `Power on${suffix}`, words: ['lab', 'node', 'start', target] },
    members.every((one) => cuts.some(({ nodes, from = [] }) => [...nodes, ...from].includes(one.name)))
      ? { title: `Reconnect${suffix}`, words: ['lab', 'network', 'heal', target] }
      : { title: `Cut off${suffix}`, words: ['lab', 'network', 'cut', target] },
  ];
}
