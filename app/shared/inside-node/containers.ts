// The containers in one sandbox, with the kubelet's probes of them.
import type { ProbeView, WorkerContainerView } from '../../contracts/inspection/index.ts';
import type { BoundPod, NodeContainer, NodeSandbox } from '../../contracts/inspection/node-facts.ts';
import { ORDINARY_WAITS } from './compare/static-pod.ts';
import { differs, failed, good, quiet, roughly, type Words } from './words.ts';

/** As `crictl ps` prints it. */
export const shortId = (id: string): string => id.slice(0, 13);

export interface DrawnProbe {
  readonly kind: ProbeView['kind'];
  readonly result: Words;
  /** Failures in a row, and how many of them count. */
  readonly failures: number;
  readonly threshold: number;
}

export interface DrawnContainer {
  readonly name: string;
  /** Absent until the runtime has created it. */
  readonly id?: string | undefined;
  readonly image: string;
  readonly state: Words;
  readonly isRunning: boolean;
  readonly isInit?: boolean | undefined;
  /** Another has taken its place, or is about to. */
  readonly isReplaced: boolean;
  readonly probes: readonly DrawnProbe[];
}

/** Each container's present run, after the one that it replaced. @param known what the kubelet has in memory */
export function drawnContainers(
  sandbox: NodeSandbox | undefined,
  bound: BoundPod | undefined,
  known: readonly WorkerContainerView[] | undefined,
  now: number,
): DrawnContainer[] {
  const all = [...(bound?.containers ?? []), ...(known ?? []), ...(sandbox?.containers ?? [])];
  return [...new Set(all.map(({ name }) => name))].flatMap((name) => {
    const asked = bound?.containers.find((one) => one.name === name);
    const worker = known?.find((one) => one.name === name);
    const runs = sandbox?.containers.filter((one) => one.name === name) ?? [];
    const probes = worker?.probes.map(drawnProbe) ?? asked?.probes.map(unknownProbe) ?? [];
    const drawn = runs.map((run): DrawnContainer => ({ ...drawnRun(run, probes, now), isInit: asked?.isInit }));
    const waiting = worker ? worker.waiting : asked?.waiting;
    if (runs.length === 0 || (waiting && runs.at(-1)?.state === 'exited')) {
      const state = waiting && !ORDINARY_WAITS.includes(waiting) ? failed(waiting) : differs('not started');
      drawn.push({ name, image: asked?.image ?? '', state, isRunning: false, isReplaced: false, probes: [] });
    }
    return drawn.slice(-2).map((one) => (one === drawn.at(-1) || one.isRunning ? one : replaced(one)));
  });
}

function replaced(container: DrawnContainer): DrawnContainer {
  return { ...container, isReplaced: true, state: quiet(container.state.text) };
}

function drawnRun(run: NodeContainer, probes: readonly DrawnProbe[], now: number): DrawnContainer {
  const { id, name, image } = run;
  const isRunning = run.state === 'running';
  const state = stateOf(run, now);
  return { name, image, id: shortId(id), state, isRunning, isReplaced: false, probes: isRunning ? probes : [] };
}

function stateOf({ state, startedAt, exitCode, reason }: NodeContainer, now: number): Words {
  if (state === 'created') return differs('created');
  if (state === 'running') return good(startedAt === undefined ? 'running' : `running ${roughly(now - startedAt)}`);
  if (reason === 'OOMKilled') return failed(reason);
  if (exitCode === undefined) return quiet('exited');
  return (exitCode === 0 ? quiet : failed)(`exited with ${exitCode}`);
}

function drawnProbe({ kind, last, inARow, failureThreshold: threshold }: ProbeView): DrawnProbe {
  if (last === undefined) return { kind, threshold, failures: 0, result: quiet('waits') };
  if (last) return { kind, threshold, failures: 0, result: good(kind === 'startup' ? 'passed' : 'passes') };
  const result = inARow < threshold ? differs(`failed ${inARow} of ${threshold}`) : failed('fails');
  return { kind, threshold, failures: Math.min(inARow, threshold), result };
}

function unknownProbe(kind: ProbeView['kind']): DrawnProbe {
  return { kind, threshold: 0, failures: 0, result: quiet('result not known') };
}
