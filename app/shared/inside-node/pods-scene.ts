// The part Pods: which rows are drawn, and in how much detail.
import { ifReadable, isUnreadable, type NodeFacts, type NodePods } from '../../contracts/inspection/node-facts.ts';
import { isSystemNamespace } from '../namespaces.ts';
import { compareStaticPod } from './compare/static-pod.ts';
import { judgementOf, type Judgement } from './compare/verdict.ts';
import { podRows, type PodRow } from './pod-rows.ts';
import { podsSentence } from './pods-sentence.ts';
import { drawnProcess, type DrawnProcess } from './process.ts';
import { ACTIVITY, counted, differs, EVERYTHING, failed, isTrouble, lastPart, namespaceOf } from './words.ts';
import { plain, quiet, roughly, UNKNOWN, type Actor, type NodeFocus, type Words } from './words.ts';

export interface DrawnPod extends Omit<PodRow, 'sandbox' | 'bound' | 'error' | 'verdict'> {
  /** `sandbox 10.244.1.6` */
  readonly sandbox?: string | undefined;
}

export interface PodSource {
  readonly id: PodRow['source'];
  readonly title: string;
  readonly note?: Words | undefined;
  /** A folded one has no containers. */
  readonly pods: readonly DrawnPod[];
  readonly mirrors: readonly { readonly name: string; readonly state: Words }[];
  readonly folded?: { readonly label: string; readonly status: Words } | undefined;
}

export interface PodsScene extends Judgement {
  readonly part: 'pods';
  readonly sentence: string;
  readonly kubelet: Actor;
  readonly runtime: Actor;
  /** Absent: containerd. */
  readonly runtimeName?: string;
  readonly sources: readonly PodSource[];
  readonly images: readonly Words[];
  readonly process?: DrawnProcess | undefined;
  /** The reader has unfolded something, and can go back. */
  readonly isUnfolded: boolean;
}

/** In pixels, as `PodsPart.svelte` draws them. `frame` is all that is there without any Pod. */
const HEIGHT = { frame: 168, row: 28, container: 24, line: 17, mirror: 36 };
const MAX_IMAGES = 2;
const UNKNOWN_ACTOR: Actor = { isRunning: undefined, state: quiet('not known') };

const isSystem = ({ pod }: PodRow): boolean => isSystemNamespace(namespaceOf(pod));
const isAmong = (subject: readonly string[], { pod }: PodRow): boolean =>
  subject.includes(pod) || subject.includes(lastPart(pod));
const hasTrouble = ({ status, note }: PodRow): boolean => isTrouble(status) || note !== undefined;
const showsMirror = (row: PodRow): boolean =>
  row.source === 'file' && row.isAsked && !row.isUnused && row.pod !== '' && !isSystem(row);

export function podsScene(facts: NodeFacts<'pods'>, focus: NodeFocus): PodsScene {
  const machine = ifReadable(facts.machine);
  const rows = podRows(facts);
  const [wanted, container, only] = focus.details;
  const chosen = wanted
    ? (rows.find(({ pod }) => pod === wanted) ?? rows.find(({ pod }) => lastPart(pod).startsWith(wanted)))
    : undefined;
  const featured = chosen ? [chosen] : featuredOf(rows, focus.subject);
  const shown = chosen ? new Map([[chosen, true]]) : fitted(rows, featured, focus);
  const process = chosen && processOf(chosen, container, only);

  function source(id: PodSource['id'], title: string, note: Words | undefined): PodSource {
    const own = rows.filter((row) => row.source === id);
    const hasMirrors = id === 'api' && machine && !isUnreadable(facts.api);
    return {
      id,
      title,
      note,
      pods: own.filter((row) => shown.has(row)).map((row) => drawnPod(row, shown.get(row)!)),
      mirrors: hasMirrors ? [...shown.keys()].filter(showsMirror).map((row) => mirrorOf(row, facts.at)) : [],
      folded: chosen ? undefined : foldedOf(own.filter((row) => !shown.has(row))),
    };
  }
  const missing = (machine?.controlPlane ?? []).filter(
    (name) => !compareStaticPod(`kube-system/${name}-${facts.node}`, facts.node, machine!).manifest,
  );
  const isCutOff = isUnreadable(facts.api) || (machine?.kubelet === 'running' && machine.reachesApiServer === false);
  return {
    part: 'pods',
    ...judgementOf(
      [
        ...rows.map(({ pod, label, verdict }) => ({ subject: pod || label, verdict })),
        ...[...missing, ...idleUnitsOf(machine)].map((subject) => ({ subject, verdict: 'differs' }) as const),
      ],
      machine !== undefined && !isUnreadable(facts.api),
    ),
    sentence: process
      ? 'A container is a process. Linux namespaces limit what it sees, and a cgroup what it uses.'
      : podsSentence(facts, rows, featured, missing),
    ...actorsOf(machine),
    sources: [
      source('api', 'API server', isCutOff ? failed('no answer') : undefined),
      source('file', machine?.manifestFolder || 'Files on the node', machine ? undefined : UNKNOWN),
    ].filter(({ id }) => !chosen || id === chosen.source),
    images: machine && !process ? imagesOf(machine, featured) : [],
    process,
    isUnfolded: chosen !== undefined || wanted === EVERYTHING,
  };
}

function idleUnitsOf(machine: NodePods | undefined): string[] {
  if (!machine) return [];
  const isKubeletIdle = machine.kubelet !== 'running' || machine.reachesApiServer === false;
  return [...(isKubeletIdle ? ['kubelet'] : []), ...(machine.servesCri ? [] : ['containerd'])];
}

/** The step's Pods, those in trouble, and the learner's own unless the step is about others. */
function featuredOf(rows: readonly PodRow[], subject: readonly string[]): PodRow[] {
  const named = rows.filter((row) => isAmong(subject, row));
  const own = rows.filter((row) => !isSystem(row));
  const others = subject.length > 0 ? [] : [...own.filter(showsMirror), ...own];
  return [...new Set([...named, ...own.filter(hasTrouble), ...rows.filter(hasTrouble), ...others])];
}

/** The rows that get a place, and whether each shows its containers. */
function fitted(rows: readonly PodRow[], featured: readonly PodRow[], focus: NodeFocus): Map<PodRow, boolean> {
  if (focus.details.includes(EVERYTHING)) return new Map(rows.map((row) => [row, false]));
  const shown = new Map<PodRow, boolean>();
  let room = focus.height - HEIGHT.frame;
  function place(row: PodRow, isOpen: boolean): void {
    const more = heightOf(row, isOpen) - (shown.has(row) ? heightOf(row, shown.get(row)!) : 0);
    if (more <= 0 || (more > room && shown.size > 0)) return;
    room -= more;
    shown.set(row, isOpen);
  }
  for (const row of featured.filter((one) => isAmong(focus.subject, one))) place(row, true);
  for (const row of featured) place(row, false);
  for (const row of rows.filter((one) => one.source === 'file' || !isSystem(one))) place(row, false);
  for (const row of featured) place(row, true);
  return shown;
}

function heightOf(row: PodRow, isOpen: boolean): number {
  const mirror = showsMirror(row) ? HEIGHT.mirror : 0;
  if (!isOpen || row.containers.length === 0) return HEIGHT.row + mirror + (row.note ? HEIGHT.line / 2 : 0);
  const heights = row.containers.map(({ probes }) => HEIGHT.container + probes.length * HEIGHT.line);
  return heights.reduce((sum, height) => sum + height, HEIGHT.row + mirror);
}

function drawnPod(row: PodRow, isOpen: boolean): DrawnPod {
  const { key, pod, source, label, isAsked, status, sandbox } = row;
  const address = sandbox?.usesHostNetwork ? "on the node's network" : (sandbox?.address ?? '');
  const image = isOpen ? row.bound?.containers.at(-1)?.image : undefined;
  return {
    key,
    pod,
    source,
    label,
    isAsked,
    status,
    note: row.note ?? (image && source === 'api' ? quiet(lastPart(image)) : undefined),
    sandbox: sandbox && `sandbox ${sandbox.isReady ? address : 'stopped'}`.trim(),
    containers: isOpen ? row.containers : [],
  };
}

function mirrorOf({ pod, bound }: PodRow, now: number): PodSource['mirrors'][number] {
  const name = lastPart(pod);
  if (!bound || bound.isDeleting) return { name, state: differs(bound ? 'mirror Pod deleted' : 'no mirror Pod') };
  return { name, state: quiet(`mirror Pod, ${roughly(now - bound.createdAt)} old`) };
}

function foldedOf(rows: readonly PodRow[]): PodSource['folded'] {
  if (rows.length === 0) return undefined;
  const troubled = rows.filter(({ status, isUnused }) => isTrouble(status) || isUnused).length;
  const running = rows.filter(({ status }) => status.tone === 'good').length;
  return {
    label: counted(rows.length, rows.every(isSystem) ? 'system Pod' : 'more Pod'),
    status: troubled > 0 ? differs(`${troubled} not as asked`) : quiet(running > 0 ? `${running} running` : ''),
  };
}

function processOf({ sandbox }: PodRow, name?: string, only?: string): DrawnProcess | undefined {
  const running = sandbox?.containers.find((one) => one.process && (name === undefined || one.name === name));
  return running?.process && drawnProcess(running.name, running.process, only !== 'namespaces');
}

function actorsOf(machine: NodePods | undefined): Pick<PodsScene, 'kubelet' | 'runtime'> {
  if (!machine) return { kubelet: UNKNOWN_ACTOR, runtime: UNKNOWN_ACTOR };
  const actor = (activity: NodePods['kubelet'], work: Words): Actor =>
    activity === 'running' ? { isRunning: true, state: work } : { isRunning: false, state: ACTIVITY[activity] };
  return {
    kubelet: actor(machine.kubelet, quiet('compares')),
    runtime: actor(machine.runtime, machine.servesCri ? quiet('pulls and starts') : failed('CRI is off')),
  };
}

function imagesOf({ images }: NodePods, featured: readonly PodRow[]): Words[] {
  if (isUnreadable(images)) return [];
  const used = featured.flatMap(({ containers }) => containers.map(({ image }) => lastPart(image)));
  const isUsed = (name: string): boolean => used.includes(name) || used.includes(name.replace(/:latest$/, ''));
  const pulls = images.flatMap(({ name, receivedBytes, sizeBytes }) => {
    if (receivedBytes === undefined) return [];
    return differs(
      `pulling ${lastPart(name)}${sizeBytes ? `, ${Math.floor((100 * receivedBytes) / sizeBytes)} %` : ''}`,
    );
  });
  const present = images.filter(({ receivedBytes }) => receivedBytes === undefined).map(({ name }) => lastPart(name));
  const named = [...pulls, ...present.filter(isUsed).map(plain)].slice(0, MAX_IMAGES);
  const rest = images.length - named.length;
  if (named.length === 0) return [quiet(`${rest === 0 ? 'none' : rest} on this node`)];
  return rest > 0 ? [...named, quiet(`and ${rest} more`)] : named;
}
