// The part Set-up: which groups and rows are drawn, and its sentence.
import type { SetupInside } from '../../../contracts/explain/inside-node.ts';
import { ifReadable, isUnreadable, type NodeSetup } from '../../../contracts/inspection/node-facts.ts';
import { judgementOf, type Judgement, type Verdict } from '../compare/verdict.ts';
import { EVERYTHING, isTrouble, plain, UNKNOWN, type NodeFocus } from '../words.ts';
import { withChanges } from './changes.ts';
import { controlPlaneGroup } from './control-plane.ts';
import { kernelGroup, podNetworkGroup, toolsGroup } from './machine.ts';
import { verdictOf, type SetupGroup, type SetupRow } from './row.ts';
import { kubeletGroup, runtimeGroup } from './units.ts';

export interface DrawnGroup extends SetupGroup {
  /** Undefined if it has no rows to unfold. */
  readonly isOpen: boolean | undefined;
}

export interface SetupScene extends Judgement {
  readonly part: 'setup';
  readonly sentence: string;
  readonly groups: readonly DrawnGroup[];
  /** Healthy groups that share one line, for lack of room. */
  readonly folded: readonly { readonly id: SetupGroup['id']; readonly name: string }[];
  /** How many rows found no room. */
  readonly omitted: number;
  /** The names of the rows that a step points at. */
  readonly pointedAt: readonly string[];
}

/** In pixels, as `SetupPart.svelte` draws them. */
const HEIGHT = { headings: 20, head: 34, row: 22, line: 16, error: 38 };
const CHARACTERS_IN_A_CELL = 32;
const CHARACTERS_IN_A_NAME = 24;
const MAX_NAMED_CHANGES = 2;
const API_PARTS = ['etcd', 'kube-apiserver'];

const hasTrouble = ({ disk, effect }: SetupRow): boolean => isTrouble(disk) || isTrouble(effect);
const linesOf = ({ head, rows }: SetupGroup): SetupRow[] => [head, ...rows];

export function setupScene(inside: SetupInside, focus: NodeFocus, earlier?: SetupInside): SetupScene {
  const { machine, at } = inside.facts;
  const { details } = focus;
  const canCompare = earlier && !isUnreadable(earlier.facts.machine) && !isUnreadable(machine);
  const before = canCompare ? new Map(groupsOf(earlier, at).map((group) => [group.id, group])) : undefined;
  const all = groupsOf(inside, at).map((group) => (before ? withChanges(group, before.get(group.id)) : group));

  const isNotable = (row: SetupRow): boolean => details.includes(row.name) || hasTrouble(row) || row.was !== undefined;
  const groups = all.map((group): DrawnGroup => {
    const isOpen = details.includes(group.id) || details.includes(EVERYTHING);
    const files = group.rows.filter(isNotable).map(({ parent }) => parent);
    const rows = group.rows.filter((row) => isNotable(row) || files.includes(row.name) || (isOpen && !row.parent));
    return { ...group, rows, isOpen: group.rows.length > 0 ? isOpen : undefined };
  });
  const judged = all.flatMap(linesOf).filter(({ parent, problem, isSummary }) => (!parent || problem) && !isSummary);
  const judgement = judgementOf(
    judged.map((row) => ({ subject: row.name, verdict: isUnreadable(machine) ? 'not-known' : verdictOf(row) })),
    !isUnreadable(machine) && !isUnreadable(inside.pods),
  );
  return {
    part: 'setup',
    ...judgement,
    sentence: isUnreadable(machine)
      ? machine.unreadable
      : (sentenceOf(groups, details) ?? problemOf(judged) ?? summaryOf(judgement.verdict)),
    pointedAt: details,
    ...fitted(groups, focus),
  };
}

/** The drawing's sentence about a kernel setting or a unit, for Why to quote. Why has its own causes for a lost API server. */
export function setupProblem(setup: NodeSetup, now: number): string | undefined {
  return problemOf([kernelGroup(setup), runtimeGroup(setup), kubeletGroup(setup, now, true)].flatMap(linesOf));
}

/** What a step can point at. */
export function setupNames(inside: SetupInside): string[] {
  return groupsOf(inside, inside.facts.at).flatMap(({ id, rows }) => [id, ...rows.map(({ name }) => name)]);
}

/** From the bottom up, in the order in which a node is built. */
function groupsOf({ facts, pods }: SetupInside, now: number): SetupGroup[] {
  const setup = facts.machine;
  if (isUnreadable(setup)) return reportedGroups(facts);
  const controlPlane = isUnreadable(pods) ? undefined : controlPlaneGroup(facts.node, setup, pods, now);
  const isApiDownHere = controlPlane?.rows.some((row) => API_PARTS.includes(row.name) && row.problem) ?? false;
  return [
    kernelGroup(setup),
    toolsGroup(setup),
    runtimeGroup(setup),
    kubeletGroup(setup, now, isApiDownHere),
    controlPlane,
    podNetworkGroup(setup),
  ].filter((group) => group !== undefined);
}

function reportedGroups({ api }: SetupInside['facts']): SetupGroup[] {
  const reported = ifReadable(api)?.reported;
  const group = (id: SetupGroup['id'], name: string, value: string | undefined): SetupGroup[] =>
    value ? [{ id, head: { name, disk: UNKNOWN, effect: plain(`${value}, says the Node`) }, rows: [] }] : [];
  return [
    ...group('containerd', 'Runtime', reported?.runtimeVersion),
    ...group('kubelet', 'kubelet', reported?.kubeletVersion),
    ...group('pod-network', 'Pod network', reported?.podRange),
  ];
}

function fitted(all: readonly DrawnGroup[], focus: NodeFocus): Pick<SetupScene, 'groups' | 'folded' | 'omitted'> {
  if (focus.details.includes(EVERYTHING) || heightOf(all) <= focus.height)
    return { groups: all, folded: [], omitted: 0 };
  const isBeside = ({ id, head, rows }: DrawnGroup): boolean =>
    rows.length === 0 &&
    !hasTrouble(head) &&
    !head.was &&
    head.effect !== UNKNOWN &&
    head.disk !== UNKNOWN &&
    !head.isAbsent &&
    !focus.details.includes(id);
  let groups = all;
  const fits = (): boolean => heightOf(groups) + HEIGHT.head <= focus.height;
  const kubeletLast = all.filter(isBeside).sort((a, b) => Number(a.id === 'kubelet') - Number(b.id === 'kubelet'));
  for (const group of kubeletLast) if (!fits()) groups = groups.filter((one) => one !== group);
  const folded = all.filter((group) => !groups.includes(group)).map(({ id, head }) => ({ id, name: head.name }));

  const rows = groups.flatMap((group) => group.rows);
  const worthOf = (row: SetupRow): number =>
    4 * Number(focus.details.includes(row.name) || rows.some(({ parent }) => parent === row.name)) +
    2 * Number(hasTrouble(row)) +
    Number(row.was !== undefined);
  let omitted = 0;
  for (const least of rows.toReversed().sort((a, b) => worthOf(a) - worthOf(b))) {
    if (fits()) break;
    groups = groups.map((group) => ({ ...group, rows: group.rows.filter((row) => row !== least) }));
    omitted++;
  }
  return { groups, omitted, folded };
}

function heightOf(groups: readonly SetupGroup[]): number {
  const wraps = (now: string, was?: string): boolean => !!was && `${now} before: ${was}`.length > CHARACTERS_IN_A_CELL;
  const extraOf = ({ name, disk, effect, was, error }: SetupRow): number =>
    (name.length > CHARACTERS_IN_A_NAME || wraps(disk.text, was?.disk) || wraps(effect.text, was?.effect)
      ? HEIGHT.line
      : 0) + (error ? HEIGHT.error : 0);
  return groups
    .flatMap((group) => [HEIGHT.head + group.rows.length * HEIGHT.row, ...linesOf(group).map(extraOf)])
    .reduce((sum, height) => sum + height, HEIGHT.headings);
}

function sentenceOf(groups: readonly DrawnGroup[], details: readonly string[]): string | undefined {
  const asked = groups.filter(
    ({ id, rows }) => details.includes(id) || rows.some(({ name }) => details.includes(name)),
  );
  const rows = groups.flatMap(linesOf);
  const missing = groups.filter(({ id, head }) => id === head.name && head.isAbsent).map(({ id }) => id);
  const pointedAt = asked.flatMap((group) => group.rows).filter(({ name }) => details.includes(name));
  return (
    problemOf(asked.flatMap(linesOf)) ??
    (asked.length === 0 ? problemOf(rows) : undefined) ??
    changeOf(rows) ??
    [...pointedAt, ...asked.map(({ head }) => head)].find(({ about }) => about)?.about ??
    problemOf(rows) ??
    (missing.length > 0 ? `To run Pods, this machine still needs ${missing.join(' and ')}.` : undefined)
  );
}

function summaryOf(verdict: Verdict): string {
  if (verdict === 'agrees') return 'What runs on this node agrees with what is on its disk.';
  return verdict === 'not-known' ? 'What can be read of this node agrees with its disk.' : 'The marked rows differ.';
}

function problemOf(rows: readonly SetupRow[]): string | undefined {
  const problems = rows.filter(({ problem }) => problem);
  return (problems.find(({ disk, effect }) => disk.tone === 'failed' || effect.tone === 'failed') ?? problems[0])
    ?.problem;
}

function changeOf(rows: readonly SetupRow[]): string | undefined {
  if (rows.some((row) => row.problem ?? hasTrouble(row))) return undefined;
  const changed = rows.filter(({ was }) => was?.disk !== undefined).map(({ name }) => name);
  if (changed.length === 0)
    return rows.some(({ was }) => was) ? 'The marked rows have changed, and nothing differs any more.' : undefined;
  if (changed.length > MAX_NAMED_CHANGES) return `${changed.length} changes on disk are now in effect.`;
  return `Changed on disk, and now in effect: ${changed.join(' and ')}.`;
}
