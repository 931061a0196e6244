import type { NodeVerdict } from '../../../contracts/explain/frame.ts';
import type { NodeView, PodView } from '../../../contracts/ipc/map.ts';
import { cpuText, memoryText } from '../../diagram/amounts.ts';
import { isAbout, type StoryFrame } from '../../diagram/story.ts';
import type { MapState } from '../input.ts';
import { PLACES } from '../item.ts';
import type { Sheet } from '../sheet.ts';
import { LINE } from '../typesetter.ts';

/** Padding and icon of a chip. */
const CHROME = 26;

const REFUSALS: Readonly<Record<string, string>> = {
  TaintToleration: 'Taint not tolerated',
  NodeUnschedulable: 'Cordoned',
  NodeAffinity: 'Labels do not match',
  NodeName: 'Not the named node',
  NodePorts: 'Host port in use',
  InterPodAffinity: 'Breaks a Pod affinity rule',
  PodTopologySpread: 'Breaks the spread rule',
  VolumeZone: "Pod's volume is in another zone",
  VolumeRestrictions: "Pod's volume is in use",
  NodeVolumeLimits: 'Too many volumes',
};

/** Some plug-ins refuse for several reasons. These are the scheduler's fixed strings, as in its events. */
const REASONS: readonly (readonly [RegExp, string])[] = [
  [/PersistentVolume's node affinity/, "Lacks the Pod's volume"],
  [/find available persistent volumes/, 'No volume to bind here'],
  [/bound to non-existent/, "Pod's volume does not exist"],
  [/^persistentvolumeclaim .* not found$/, "Pod's claim does not exist"],
  [/^persistentvolumeclaim .* is being deleted$/, "Pod's claim is being deleted"],
  [/unbound immediate/, "Pod's claim is not bound"],
  [/missing required label/, 'Lacks the topology label'],
];

/** For the narrow header of a control plane machine. */
const SHORTER: Readonly<Record<string, string>> = { [REFUSALS['TaintToleration']!]: 'Has a taint' };

const LOWER_SCORE = 'Fits, lower score';

/** By the plug-in that decided. Each holds whatever the scheduler's profile says. */
const LOSSES: Readonly<Record<string, string>> = {
  PodTopologySpread: 'Fits, but spreads Pods less',
  ImageLocality: 'Fits, but must pull more',
  NodeAffinity: 'Fits, but labels match less',
  InterPodAffinity: 'Fits, lower Pod affinity score',
  TaintToleration: 'Fits, but has a soft taint',
  NodeResourcesFit: 'Fits, lower resource score',
  NodeResourcesBalancedAllocation: 'Fits, lower resource score',
};

export interface VerdictFacts {
  readonly node: NodeView;
  readonly pod: PodView | undefined;
  readonly isChosen: boolean;
  /** It has more requested than the chosen node, or as much and more Pods. */
  readonly isFuller: boolean;
  /** The scheduler's other verdicts on the same Pod. */
  readonly all: readonly NodeVerdict[];
}

/** The choice that the hop shows, or else the one that left a Pod without a node. */
function choiceIn({ story, happened = [], cluster }: MapState): StoryFrame | undefined {
  const frame = story ? story.frames[story.index] : happened.findLast(({ act }) => act === 'choose');
  if (frame?.act !== 'choose') return undefined;
  return story || (frame.isProblem && cluster.pods.some((pod) => !pod.node && isAbout(frame, pod))) ? frame : undefined;
}

/** What the scheduler made of each node, in that node's header. */
export function drawVerdicts(sheet: Sheet): void {
  const frame = choiceIn(sheet.input);
  if (!frame) return;
  const { cluster } = sheet.input;
  const all = frame.verdicts ?? [];
  const first = { ...frame, objects: frame.objects.slice(0, 1) };
  const pod = cluster.pods.find((candidate) => isAbout(first, candidate));
  const chosen = cluster.nodes.find(({ name }) => name === frame.nodes[0]);
  const otherPods = cluster.pods.filter((other) => other !== pod);
  for (const verdict of all) {
    const node = sheet.layout.nodes.get(verdict.node)?.node;
    if (!node) continue;
    // Its taint only follows from its status, which needs the room.
    if (!node.ready && verdict.refusedBy === 'TaintToleration' && !sheet.input.story) continue;
    const isChosen = !verdict.refusedBy && frame.nodes.includes(node.name);
    // The scores belong to the first Pod. With several, only the outcome holds for all.
    const outcomeOnly = frame.count > 1 && (isChosen ? 'Fits, chosen' : !verdict.refusedBy && 'Fits');
    const isFuller = chosen !== undefined && isFullerThan(node, chosen, otherPods);
    const text = outcomeOnly || verdictText(verdict, { node, pod, isChosen, isFuller, all });
    drawChip(node.name, text, verdict.refusedBy ? 'failed' : isChosen ? 'ready' : 'done', sheet);
  }
}

const OUTCOMES = {
  failed: { word: 'No fit', tone: 'bad' },
  ready: { word: 'Chosen', tone: 'good' },
  done: { word: 'Fits', tone: 'muted' },
} as const;

function drawChip(node: string, text: string, state: keyof typeof OUTCOMES, sheet: Sheet): void {
  const { word, tone } = OUTCOMES[state];
  const y = (sheet.headerOf(node).height - 2 - LINE) / 2;
  const texts = sheet.type.caption(
    { wordings: [text, SHORTER[text] ?? word, word], tone },
    { x: 20, y, width: sheet.roomInHeader(node) - CHROME },
  );
  const box = sheet.takeFromHeader(node, CHROME + (texts[0]?.width ?? -6));
  const glyphs = [{ kind: 'health', state, x: 4, y: y + 1, width: 12, height: 12 } as const];
  if (box)
    sheet.add({
      id: `verdict/${node}`,
      shape: 'tag',
      box,
      label: `${node}: ${text}`,
      place: PLACES.node(node),
      state,
      texts,
      glyphs,
    });
}

/** The scheduler's verdict on one node, in plain words. */
export function verdictText(verdict: NodeVerdict, { node, pod, isChosen, isFuller, all }: VerdictFacts): string {
  const { refusedBy, reasons = [], total, lostOn = '' } = verdict;
  if (refusedBy) {
    const [, reason = REFUSALS[refusedBy]] = REASONS.find(([text]) => reasons.some((one) => text.test(one))) ?? [];
    return shortage(reasons, node, pod) ?? reason ?? reasons[0] ?? `Refused by ${refusedBy}`;
  }
  const fitting = all.filter((other) => !other.refusedBy);
  if (fitting.length === 1) return 'Fits, as the only node';
  const best = Math.max(...fitting.map((other) => other.total ?? 0));
  if (lostOn === 'NodeResourcesFit' && isFuller) return 'Fits, but is fuller';
  if ((total ?? 0) < best) return LOSSES[lostOn] ?? LOWER_SCORE;
  const isTie = fitting.filter((other) => (other.total ?? 0) === best).length > 1;
  if (!isTie) return 'Fits, best score';
  return isChosen ? 'Fits, won the tie' : 'Fits, lost the tie';
}

/** For scores, a Pod without requests counts as a small one. */
function isFullerThan(node: NodeView, other: NodeView, pods: readonly PodView[]): boolean {
  const requested = (one: NodeView): number => one.cpuRequested + one.memoryRequested;
  const podCount = ({ name }: NodeView): number => pods.filter((pod) => pod.node === name).length;
  return (requested(node) - requested(other) || podCount(node) - podCount(other)) > 0;
}

/** The reasons are the scheduler's fixed strings, as in its events. */
function shortage(reasons: readonly string[], node: NodeView, pod: PodView | undefined): string | undefined {
  const { allocatable, cpuRequested, memoryRequested } = node;
  if (!allocatable || !pod?.requests) return undefined;
  if (reasons.includes('Insufficient cpu')) {
    const needed = `${cpuText(pod.requests.cpu)} ${pod.requests.cpu > 1 ? 'CPUs' : 'CPU'}`;
    return `Needs ${needed}, has ${cpuText(allocatable.cpu * (1 - cpuRequested))} free`;
  }
  if (!reasons.includes('Insufficient memory')) return undefined;
  return `Needs ${memoryText(pod.requests.memory)}, has ${memoryText(allocatable.memory * (1 - memoryRequested))} free`;
}
