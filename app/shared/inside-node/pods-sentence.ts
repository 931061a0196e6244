// The one sentence under a node's Pods: what stops the node, or else what is most notable about a Pod.
import { ifReadable, isUnreadable, type NodeFacts, type NodePods } from '../../contracts/inspection/node-facts.ts';
import type { DrawnProbe } from './containers.ts';
import type { PodRow } from './pod-rows.ts';
import { counted, isTrouble, lastPart } from './words.ts';

const PULL_FAILURES = ['ErrImagePull', 'ImagePullBackOff', 'InvalidImageName', 'ErrImageNeverPull'];
/** A first mirror Pod is created as its container starts. */
const MIRROR_DELAY_MS = 3_000;

/**
 * @param featured the rows that the reader cares about, the most important first
 * @param missing the control plane's components that have no manifest
 */
export function podsSentence(
  facts: NodeFacts<'pods'>,
  rows: readonly PodRow[],
  featured: readonly PodRow[],
  missing: readonly string[],
): string {
  const { machine } = facts;
  if (isUnreadable(machine)) return machine.unreadable;
  const files = rows.filter(({ source }) => source === 'file');
  const running = rows.filter(({ containers }) => containers.some(({ isRunning }) => isRunning));
  const notable =
    aboutOutage(machine, running.length > 0) ??
    aboutMissing(missing, machine) ??
    (machine.reachesApiServer === false ? aboutUnheard(machine, rows, featured) : undefined) ??
    featured.map(aboutTrouble).find(Boolean) ??
    (machine.reachesApiServer === false ? aboutIsolation(featured) : undefined) ??
    featured.map((row) => aboutRestart(row) ?? aboutFile(row, !isUnreadable(facts.api))).find(Boolean);
  if (notable) return notable;
  if (files.some(({ pod }) => pod.startsWith('kube-system/kube-apiserver-')))
    return 'These files make the control plane. The kubelet needs no API server to start them.';
  if (running.length === 0) return 'No Pod runs on this node.';
  if (featured.some(({ containers }) => containers.some(({ probes }) => probes.length > 0)))
    return ifReadable(machine.workers)
      ? 'The kubelet runs the probes itself, from this node.'
      : 'The kubelet runs the probes itself. A real one does not show each result.';
  return `The kubelet has containerd run ${counted(running.length, 'Pod')}, each in a sandbox that holds its address.`;
}

function aboutMissing(missing: readonly string[], { switchedOff = [] }: NodePods): string | undefined {
  const lost = missing.filter((name) => !switchedOff.includes(name));
  if (lost.length > 0) return `The control plane lacks ${lost.join(', ')}, which no file here defines.`;
  if (missing.length > 1) return `${missing.length} components are switched off: their manifests were moved away.`;
  return missing[0] && `${missing[0]} is switched off: its manifest was moved away, so no Pod runs it.`;
}

function aboutOutage({ kubelet, runtime, servesCri, sandboxes }: NodePods, hasContainers: boolean): string | undefined {
  const effect = hasContainers ? 'Running containers carry on, but none is started or restarted.' : 'No Pod can start.';
  if (kubelet !== 'running') return `The kubelet does not run. ${effect}`;
  if (runtime !== 'running') return `containerd does not run. ${effect}`;
  if (!servesCri) return `containerd runs, but does not answer the kubelet. ${effect}`;
  return isUnreadable(sandboxes) ? sandboxes.unreadable : undefined;
}

/** What a kubelet without an API server has not been told. */
function aboutUnheard({ workers }: NodePods, rows: readonly PodRow[], featured: readonly PodRow[]): string | undefined {
  // The files of a control plane node say more about why there is no API server.
  if (ifReadable(workers)?.length === 0 && !rows.some(({ source }) => source === 'file'))
    return 'The kubelet has no list of Pods from the API server, so it starts, restarts and stops none.';
  const deleted = featured.find(
    ({ source, bound, sandbox }) => source === 'api' && bound?.isDeleting && sandbox?.isReady,
  );
  return (
    deleted && `${lastPart(deleted.pod)} is marked for deletion on the API server, which the kubelet cannot reach.`
  );
}

function aboutIsolation(featured: readonly PodRow[]): string {
  const restart = featured.map(aboutRestart).find(Boolean);
  return restart
    ? `${restart} It needs no API server for that.`
    : 'The kubelet cannot reach the API server, and keeps running the Pods that it knows.';
}

function aboutTrouble(row: PodRow): string | undefined {
  const { pod, label, error, status, containers, isAsked, sandbox, bound, switchedOff } = row;
  const name = lastPart(pod);
  if (pod === '') return `The kubelet cannot read ${label} as a Pod${error ? `: ${error}` : '.'}`;
  if (row.isUnused) return `${label} has no effect. The kubelet runs one Pod of each name.`;
  if (switchedOff) return `${switchedOff} is switched off. Its container is still listed, but does no work.`;
  if (!isAsked) return `Nothing asks for ${name} any more, but it is still on this node.`;
  if (bound?.isDeleting && !bound.isMirror)
    return `${name} is being deleted. It stays until the kubelet has stopped it.`;
  if (containers.some(({ isInit, isRunning }) => isInit && isRunning))
    return `An init container of ${name} runs. The next container starts when it has finished.`;
  if (!isTrouble(status)) return undefined;
  if (!sandbox) return `${name} should run here, and has no sandbox yet.`;
  const unpulled = containers.find(({ state }) => PULL_FAILURES.includes(state.text));
  if (unpulled) return `${name} has its sandbox, but containerd cannot get the image ${unpulled.image}.`;
  if (status.text === 'CrashLoopBackOff')
    return `A container of ${name} keeps ending, so the kubelet waits before it starts the next.`;
  const probe = containers.flatMap(({ probes }) => probes).find(({ failures }) => failures > 0);
  return probe ? aboutProbe(probe) : `${name} has its sandbox, but not all of its containers run.`;
}

function aboutProbe({ kind, threshold }: DrawnProbe): string {
  if (kind === 'readiness') return 'The readiness probe fails. That marks the Pod as not ready, and restarts nothing.';
  return `The ${kind} probe fails. After ${counted(threshold, 'failure')} in a row, the kubelet stops the container.`;
}

function aboutRestart({ containers }: PodRow): string | undefined {
  const old = containers.find(({ isReplaced }, index) => isReplaced && containers[index + 1]?.isRunning);
  return old && `${old.name} exited, and the kubelet started a new container in the same sandbox.`;
}

function aboutFile({ source, label, bound, sandbox }: PodRow, knowsApi: boolean): string | undefined {
  if (source !== 'file' || !knowsApi) return undefined;
  if (!bound || bound.isDeleting) return `The container runs without its mirror Pod, because ${label} is still there.`;
  const startedAt = sandbox?.containers.at(-1)?.startedAt ?? Infinity;
  return bound.createdAt > startedAt + MIRROR_DELAY_MS
    ? 'The mirror Pod is newer than the container, which kept running without it.'
    : `The kubelet runs ${label} from the disk, and reports it to the API server as a mirror Pod.`;
}
