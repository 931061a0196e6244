// Pairs each Pod that should run on a node with the sandbox that does.
import { ifReadable, isStaticPodUid, isUnreadable } from '../../contracts/inspection/node-facts.ts';
import type { BoundPod, ManifestFile, NodeFacts, NodeSandbox } from '../../contracts/inspection/node-facts.ts';
import { canStartPods, compareStaticPod } from './compare/static-pod.ts';
import { USUAL_WAIT_MS, type Verdict } from './compare/verdict.ts';
import { drawnContainers, type DrawnContainer } from './containers.ts';
import { differs, failed, good, isTrouble, lastPart, plain, quiet, UNKNOWN, type Words } from './words.ts';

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
  /** Of two files for one Pod, this one has no effect. */
  readonly isUnused?: boolean;
  /** The component in it, if that is switched off. */
  readonly switchedOff?: string | undefined;
  readonly status: Words;
  readonly verdict: Verdict;
  readonly error?: string | undefined;
  readonly sandbox?: NodeSandbox | undefined;
  readonly containers: readonly DrawnContainer[];
  /** Of a static Pod, this is its mirror. */
  readonly bound?: BoundPod | undefined;
}

type Facts = NodeFacts<'pods'>;
type Pair = Omit<PodRow, 'status' | 'verdict' | 'containers'>;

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
    const twin = all.find((other, at) => at !== index && other.pod === pod && pod !== '');
    const { manifest, copy: used = manifest } = twin ? compareStaticPod(pod, facts.node, machine!) : {};
    const isUnused = used !== undefined && used.name !== name;
    const own = sandboxes.filter((one) => one.pod === pod && !isUnused);
    return {
      key: name,
      pod,
      error,
      source: 'file',
      label: name,
      note: twin && differs(`same Pod as ${twin.name}`),
      isAsked: true,
      isUnused,
      sandbox: own.findLast(({ isReady }) => isReady) ?? own.at(-1),
      bound: mirrorOf(pod),
    };
  };
  const ofLeftover = (sandbox: NodeSandbox): Pair => {
    const isStatic = mirrorOf(sandbox.pod) !== undefined || isStaticPodUid(sandbox.podUid);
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
  const { pod, bound, sandbox, isAsked } = pair;
  const bare = (verdict: Verdict, status: Words): PodRow => ({ ...pair, containers: [], status, verdict });
  if (pod === '') return bare('differs', failed('not a valid Pod'));
  if (pair.isUnused) return bare('differs', quiet('not used'));
  if (isUnreadable(machine) || isUnreadable(machine.sandboxes))
    return bare('not-known', bound ? quiet(`last reported as ${bound.phase}`) : UNKNOWN);
  if (!sandbox?.isReady && (bound?.phase === 'Succeeded' || bound?.phase === 'Failed'))
    return { ...bare('agrees', quiet('finished')), containers: drawnContainers(sandbox, undefined, undefined, at) };

  const isAtWork = canStartPods(machine) && (pair.source === 'file' || machine.reachesApiServer !== false);
  const isEnding = !isAsked || bound?.isDeleting;
  const underway = isAtWork && (isEnding || !bound || at - bound.createdAt < USUAL_WAIT_MS) ? 'on-its-way' : 'differs';
  if (!sandbox) return bare(underway, differs('no sandbox'));
  const known = ifReadable(machine.workers)?.find((one) => one.pod === pod)?.containers;
  const containers = drawnContainers(sandbox, bound, known, at);
  const switchedOff = machine.switchedOff?.find((name) => pod.startsWith(`kube-system/${name}-`));
  if (switchedOff) return { ...bare('differs', failed('switched off')), containers, switchedOff };
  if (isAsked && containers.some(({ isInit, isRunning }) => isInit && isRunning))
    return { ...bare(isAtWork ? 'on-its-way' : 'differs', plain('init container runs')), containers };
  const status = statusOf(containers, isAsked);
  const hasFailed = !isEnding && containers.some(({ state }) => state.tone === 'failed');
  return {
    ...pair,
    containers,
    status,
    verdict: hasFailed ? 'differs' : isEnding || isTrouble(status) ? underway : 'agrees',
  };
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
