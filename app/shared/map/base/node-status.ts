// What a node's header says after its name.
import type { DrawnNode } from '../../diagram/nodes.ts';
import { objectKey } from '../../diagram/object-key.ts';
import { downWord, partInfo, shortTitle, stoppedInControlPlane } from '../../diagram/parts.ts';
import { isCut, OUTSIDE, peersCutFrom } from '../../network-cuts.ts';
import { shownHealth } from '../../flagged.ts';
import { showsDetail } from '../details.ts';
import { textToneOf } from '../item.ts';
import type { Sheet } from '../sheet.ts';
import type { Caption } from '../typesetter.ts';
import { readingOf, titleOfReading } from '../../diagram/architecture.ts';
import { AGENTS } from '../layout/node-places.ts';
import { healthOf } from '../../component-health.ts';

const ROLES = {
  worker: ['Node that runs Pods', 'Node'],
  'control-plane': ['Node that decides', 'Node'],
  etcd: ['Node'],
} as const;

export interface NodeStatus extends Caption {
  /** All that there is to say, whatever fits. */
  readonly facts: readonly string[];
  /** The part that tells what is wrong, without labels, taints and addresses. */
  readonly trouble: string;
}

export function statusOf(node: DrawnNode, sheet: Sheet): NodeStatus {
  const { input, contents } = sheet;
  const { name, status, marks = [] } = node;
  const fault = faultOf(name, sheet);
  const [cause, ...shorterCauses] = fault ?? stoppedOn(node, sheet);
  const conditions = status.split(',').filter((condition) => condition !== 'Ready');
  const reported = conditions.map((condition) => (condition === 'SchedulingDisabled' ? 'cordoned' : condition));
  const known = contents.waits.get(objectKey({ kind: 'Node', name }))?.[0] ?? reported.join(', ');
  const troubles = (fault ? [cause, known] : [known, cause ?? node.lack]).flatMap((text) => text || []);
  const addresses = showsDetail(input, 'routes') ? [node.address, node.podRange && `Pods ${node.podRange}`] : [];
  const saysReady = node.ready && troubles.length === 0 && showsDetail(input, 'readiness');
  const all = [...(saysReady ? ['Ready'] : troubles), ...marks, ...addresses.flatMap((text) => text ?? [])];
  // No one of several control plane nodes is the one that decides.
  const role = sheet.layout.nodes.get(name)?.instances ? ['Node'] : ROLES[node.role];
  if (all.length === 0) return { wordings: role, tone: 'muted', facts: [], trouble: '' };
  const joined = all.map((_, dropped) => all.slice(0, all.length - dropped).join(' · '));
  const wordings = [...joined, ...shorterCauses, ...reported];
  const said = { wordings, facts: all, trouble: troubles.join(' · ') };
  if (fault || (!node.ready && !node.isUnlisted)) return { ...said, tone: 'bad' };
  if (troubles.length === 0) return { ...said, tone: 'ink' };
  // A cordon is a choice. Anything else here is a stopped agent or a condition that the node reports.
  const isOnlyCordoned = said.trouble === 'cordoned' && reported.length === 1;
  const flag = contents.flags.get(objectKey({ kind: 'Node', name }));
  return { ...said, tone: textToneOf(shownHealth(isOnlyCordoned ? 'waiting' : 'warning', flag)) };
}

/** What is wrong with the machine itself, whether or not Kubernetes has noticed. */
function faultOf(name: string, { contents, input }: Sheet): string[] | undefined {
  if (contents.off.has(name)) return ['powered off', 'off'];
  const { cuts = [] } = input.cluster;
  if (isCut(cuts, name, OUTSIDE)) return ['cut off'];
  const peers = peersCutFrom(cuts, name);
  return peers.length > 0 ? [`cut off from ${peers.join(', ')}`, 'partly cut off'] : undefined;
}

function stoppedOn({ name, ready }: DrawnNode, { input, items, layout, contents }: Sheet): string[] {
  // The components say so themselves.
  if (input.switches && input.overlays.includes('components')) return [];
  const { parts, program, architecture } = input.cluster;
  const failing = AGENTS.filter((kind) => ready || kind !== 'kube-proxy')
    .map((kind) => readingOf(`${kind}/${name}`, architecture))
    .find((reading) => reading?.state === 'failing');
  if (failing) return [`${titleOfReading(failing)} is ${failing.name === 'kubelet' ? 'silent' : 'failing'}`];
  const isInstance = (id: string): boolean => contents.instances.some((one) => one.id === id);
  const agent = parts
    // Beside NotReady it would read as the cause, which it never is.
    .filter(({ id }) => ready || !id.startsWith('kube-proxy/'))
    .filter((part) => !part.running || healthOf(part) === 'refused')
    .find(({ id, absence }) => id.endsWith(`/${name}`) && !absence && !isInstance(id));
  const health = agent && healthOf(agent);
  if (agent && health === 'refused')
    return [`${partInfo(agent.id).title} is locked out`, `${shortTitle(agent.id)} locked out`];
  if (health === 'silent') return ['container runtime runs, but does not answer', 'runtime does not answer'];
  if (agent)
    return [`${partInfo(agent.id).title} is ${downWord(health)}`, `${shortTitle(agent.id)} ${downWord(health)}`];
  // A component that is drawn says so itself.
  const undrawn = parts.filter(({ id }) => !items.has(id) && !(program?.running && id === program.replaces));
  const stopped = name === layout.host ? stoppedInControlPlane(undrawn) : [];
  const word = undrawn.some((part) => healthOf(part) === 'crashing') ? 'down' : 'stopped';
  return stopped.length > 0 ? [`${word}: ${stopped.join(', ')}`, `${stopped.length} ${word}`] : [];
}
