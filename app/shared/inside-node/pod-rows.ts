// Pairs each Pod that should run on a node with the sandbox that does.
import { ifReadable, isUnreadable } from '../../contracts/inspection/node-facts.ts';
import type { BoundPod, ManifestFile, NodeFacts, NodeSandbox } from '../../contracts/inspection/node-facts.ts';
import { drawnContainers, type DrawnContainer } from './containers.ts';
import { differs, failed, good, isTrouble, lastPart, quiet, UNKNOWN, type Words } from './words.ts';

export interface PodRow {
  readonly key: string;
  /** `namespace/name`. Empty for a file that is no Pod. */
  readonly pod: string;
  readonly source: 'api' | 'file';
  /** The name of the Pod, or of its file. */
  readonly label: string;
  readonly note?: Words | undefined;
  /** False: only the runtime still has it. */
  readonly isAsked: boolean;
  readonly status: Words;
  readonly error?: string | undefined;
  readonly sandbox?: NodeSandbox | undefined;
  readonly containers: readonly DrawnContainer[];
  /** Of a static Pod, this is its mirror. */
  readonly bound?: BoundPod | undefined;
}

type Facts = NodeFacts<'pods'>;
type Pair = Omit<PodRow, 'status' | 'containers'>;

export function podRows(facts: Facts): PodRow[] {
  const machine = ifReadable(facts.machine);
  const sandboxes = ifReadable(machine?.sandboxes) ?? [];
  const bound = ifReadable(facts.api)?.pods ?? [];
  const mirrorOf = (pod: string): BoundPod | undefined => bound.find((one) => one.isMirror && one.pod === pod);

  const ofPod = (one: BoundPod): Pair => ({
    key: one.podUid,
    pod: one.pod,
    source: one.isMirror ? 'file' : 'api',
    label: lastPart(one.pod),
    note: one.isDeleting ? differs('being deleted') : undefined,
    isAsked: true,
    sandbox: sandboxes.findLast(({ podUid }) => podUid === one.podUid),
    bound: one,
  });
  const ofFile = ({ name, pod = '', error }: ManifestFile, index: number, all: readonly ManifestFile[]): Pair => {
    const twin = all.find((other, at) => at !== index && other.pod === pod);
    const own = sandboxes.filter((one) => one.pod === pod);
    return {
      key: name,
      pod,
      error,
      source: 'file',
      label: name,
      note: twin && differs(`same Pod as ${twin.name}`),
      isAsked: true,
      sandbox: own.findLast(({ isReady }) => isReady) ?? own.at(-1),
      bound: mirrorOf(pod),
    };
  };
  const ofLeftover = (sandbox: NodeSandbox): Pair => {
    // The kubelet gives a static Pod a hash as its UID.
    const isStatic = mirrorOf(sandbox.pod) !== undefined || /^[0-9a-f]{32}$/.test(sandbox.podUid);
    const isAsked = !isStatic && isUnreadable(facts.api);
    return {
      key: sandbox.id,
      pod: sandbox.pod,
      source: isStatic ? 'file' : 'api',
      label: lastPart(sandbox.pod),
      note: isAsked ? undefined : differs(isStatic ? 'has no file' : 'no longer listed'),
      isAsked,
      sandbox,
    };
  };

  const asked = [
    ...bound.filter(({ isMirror }) => !isMirror || !machine).map(ofPod),
    ...(machine?.manifests.map(ofFile) ?? []),
  ];
  const paired = new Set(asked.map(({ sandbox }) => sandbox));
  const leftovers = sandboxes.filter((one) => one.isReady && !paired.has(one)).map(ofLeftover);
  return [...asked, ...leftovers].map((pair) => compared(pair, facts));
}

function compared(pair: Pair, { machine, at }: Facts): PodRow {
  const { bound, sandbox } = pair;
  if (pair.pod === '') return { ...pair, containers: [], status: failed('not a valid Pod') };
  if (isUnreadable(machine) || isUnreadable(machine.sandboxes))
    return { ...pair, containers: [], status: bound ? quiet(`last reported as ${bound.phase}`) : UNKNOWN };
  if (!sandbox?.isReady && (bound?.phase === 'Succeeded' || bound?.phase === 'Failed'))
    return { ...pair, containers: drawnContainers(sandbox, undefined, undefined, at), status: quiet('finished') };
  if (!sandbox) return { ...pair, containers: [], status: differs('no sandbox') };

  const known = ifReadable(machine.workers)?.find(({ pod }) => pod === pair.pod)?.containers;
  const containers = drawnContainers(sandbox, bound, known, at);
  return { ...pair, containers, status: statusOf(containers, pair.isAsked) };
}

function statusOf(containers: readonly DrawnContainer[], isAsked: boolean): Words {
  const isRunning = containers.some((one) => one.isRunning);
  if (!isAsked && isRunning) return differs('still running');
  const states = containers.flatMap(({ state, probes }) => [
    state,
    ...probes.map(({ kind, result }) => ({ ...result, text: `${kind} ${result.text}` })),
  ]);
  const worst = states.find(({ tone }) => tone === 'failed') ?? states.find(isTrouble);
  return worst ?? (isRunning ? good('running') : differs('not running'));
}
