// What runs on a machine whose kubelet cannot report, beside what Kubernetes has stored about it.
import type { ClusterSnapshot, RunningPod } from '../../contracts/ipc/map.ts';
import { unavailableComponent } from '../diagram/nodes.ts';
import { drawnPods, type DrawnPod } from '../diagram/workloads.ts';
import { podStatus } from '../pod-status.ts';

export interface TruePod extends DrawnPod {
  /** What is stored, where that is not what is true. */
  readonly kubectlSays?: string | undefined;
  /** Kubernetes has written it off, and its machine has not. */
  readonly stillRuns?: boolean;
  /** It has no object any more, and another Pod may have its name. */
  readonly isUnlisted?: boolean;
}

const STILL_RUNS = { health: 'ready', status: 'still runs', stillRuns: true } as const;

export function truePods(cluster: ClusterSnapshot): TruePod[] {
  const { machines = [], parts, nodes } = cluster;
  const running = new Map(machines.map((machine) => [machine.name, machine.hasPower ? machine.running : undefined]));
  const isGone = (node = ''): boolean =>
    machines.length > 0 && !running.has(node) && !nodes.some(({ name }) => name === node);
  const stored = drawnPods(cluster).map((pod, index): TruePod => {
    const reported = podStatus(cluster.pods[index]!);
    // kubectl's column READY counts containers, and ignores the Pod's own condition.
    const whileUnready = pod.containers.every(({ ready }) => ready) ? 'Running' : 'not ready';
    const kubectlSays = reported.health === 'waiting' && pod.phase === 'Running' ? whileUnready : reported.status;
    if (reported.health !== pod.health) return { ...pod, kubectlSays };
    if (pod.phase === 'Running' && isGone(pod.node))
      return { ...pod, health: 'failed', status: 'machine is gone', kubectlSays };
    const runs = pod.isStatic ? undefined : running.get(pod.node ?? '')?.some(({ uid }) => uid === pod.uid);
    const isWrittenOff = pod.deleting || (!pod.ready && pod.containers.every(({ ready }) => ready));
    if (runs && isWrittenOff) return { ...pod, ...STILL_RUNS, kubectlSays };
    return runs === false && pod.ready ? { ...pod, health: 'failed', status: 'not running', kubectlSays } : pod;
  });
  const known = new Set(stored.map(({ uid }) => uid));
  const unlisted = [...running].flatMap(([node, pods = []]) =>
    pods.filter(({ uid }) => !known.has(uid)).map((pod) => unlistedPod(pod, node, stored)),
  );
  const all = [...stored, ...unlisted];
  const doesKubectlAnswer = nodes.length > 0 && !unavailableComponent(parts);
  return doesKubectlAnswer ? all : all.map((pod) => ({ ...pod, kubectlSays: undefined }));
}

/** What ran at an earlier moment is not kept. But a Pod that was Terminating then, and runs now, ran then too. */
export function earlierPods(cluster: ClusterSnapshot): TruePod[] {
  const survivors = truePods(cluster).filter(({ deleting, stillRuns }) => deleting && stillRuns);
  return truePods({ ...cluster, machines: [] }).map((pod) => survivors.find(({ uid }) => uid === pod.uid) ?? pod);
}

/** It takes the colour of a stored Pod that is named like it. */
function unlistedPod(pod: RunningPod, node: string, stored: readonly DrawnPod[]): TruePod {
  const stemOf = ({ namespace, name }: RunningPod): string => `${namespace}/${name.replace(/-\w+$/, '')}`;
  const id = `pod/${pod.namespace}/${pod.name}`;
  const { workload = `${pod.namespace}/Pod/${pod.name}`, version = `${workload}#` } =
    stored.find((other) => stemOf(other) === stemOf(pod)) ?? {};
  return {
    ...pod,
    ...STILL_RUNS,
    id: stored.some((other) => other.id === id) ? `${id}@${node}` : id,
    node,
    workload,
    version,
    phase: 'Running',
    ready: true,
    containers: [],
    isStatic: false,
    deleting: false,
    isUnlisted: true,
    kubectlSays: 'nothing',
  };
}
