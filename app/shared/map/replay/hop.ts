// A hop: who acts, the message on its wire, and the object that it carries.
import { center, pointAlong, right, type Box, type Point } from '../../diagram/geometry.ts';
import { kindOf, nodeOfAgent } from '../../diagram/parts.ts';
import { isAbout, type StoryFrame } from '../../diagram/story.ts';
import type { DrawnPod } from '../../diagram/workloads.ts';
import { API_SERVER, itemIdOf } from '../identity.ts';
import { routeVia, wireBetween, wireOf } from '../routes.ts';
import type { Sheet } from '../sheet.ts';
import { segmentsOf } from '../tags.ts';
import { quiet, strong } from '../typesetter.ts';
import { PLACES } from '../item.ts';
import { otherMachines } from './other-machines.ts';

/** More lines than this to Pods say less than none. */
const MAX_LINES = 6;
/** From kube-proxy to the upright line that its rules share. */
const RULES_GAP = 7;
/** On its way to a node, a Pod has a figure already. A message under the Pod's name would look like a second one. */
const MESSAGES_ABOUT_A_POD: Partial<Record<StoryFrame['act'], string>> = {
  queue: 'Watch event',
  choose: 'Decision',
  bind: 'Binding',
  deliver: 'Watch event',
};

/** The lines of a Service's rules cross the workers' headers. This comes before anything is written there. */
export function clearRuleLines(sheet: Sheet): void {
  const { story } = sheet.input;
  const frame = story?.frames[story.index];
  if (frame?.act !== 'route' || frame.ghost || !sheet.layout.isWide) return;
  for (const { node, form, agents } of sheet.layout.nodes.values())
    if (form === 'row') sheet.clearHeaderFrom(node.name, agents['kube-proxy'].x - RULES_GAP);
}

export function drawHop(sheet: Sheet): void {
  const { story } = sheet.input;
  const frame = story?.frames[story.index];
  if (!frame || frame.call) return;
  const actor = frame.act === 'request' ? 'you' : frame.component;
  const hue = kindOf(actor);
  const idOf = (component: string): string => sheet.actorId(component, frame.instances);
  const ways = messagesOf(frame).flatMap(({ from, to }) => {
    for (const id of [from, to]) sheet.emphasis.set(idOf(id), 'involved');
    const points = wireBetween(sheet.wires, from, to, frame.instances);
    if (points)
      sheet.link({
        id: `told/${from} ${to}`,
        from: idOf(from),
        verb: frame.ghost ? 'has not reached' : 'sends a message to',
        to: idOf(to),
        points,
        hue,
        state: frame.ghost ? 'ghost' : 'told',
        end: 'arrow',
      });
    return points ? [points] : [];
  });
  for (const id of onEachNode(actor, frame)) sheet.emphasis.set(idOf(id), frame.ghost ? 'involved' : 'acting');
  if (frame.to === 'etcd') drawReplication(frame, sheet);
  const pods = sheet.contents.pods.filter((pod) => isAbout(frame, pod));
  if (frame.act === 'run' && !frame.ghost) drawToPods('container-runtime', pods, frame, sheet);
  if (frame.act === 'route' && !frame.ghost) drawToPods('kube-proxy', endpointsOf(frame, sheet), frame, sheet);

  const atPod = frame.act === 'run' && pods[0] && sheet.boxOf(pods[0].id);
  const atActor = sheet.boxOf(idOf(actor)) ?? sheet.layout.apiServer;
  const near = atPod
    ? { x: center(atPod).x, y: center(atPod).y - 12 }
    : ways[0]
      ? pointAlong(ways[0], 0.5)
      : center(atActor);
  tagObjects(frame, hue, near, ways[0]?.[0], sheet);
}

/** The leader sends each change to the other members. */
function drawReplication({ instances }: StoryFrame, sheet: Sheet): void {
  const members = (instances?.members ?? []).map((node) => `etcd/${node}`);
  const [from = '', ...followers] = members;
  for (const id of members) sheet.emphasis.set(id, 'acting');
  for (const to of followers) {
    const points = wireOf(sheet.wires, from, to);
    if (points)
      sheet.link({
        id: `told/${from} ${to}`,
        from,
        verb: 'replicates the change to',
        to,
        points,
        hue: 'etcd',
        state: 'told',
        end: 'arrow',
      });
  }
}

/** A frame names the first node's component and lists the nodes. */
function onEachNode(id: string, { nodes }: StoryFrame): string[] {
  return nodeOfAgent(id) && nodes.length > 0 ? nodes.map((node) => `${kindOf(id)}/${node}`) : [id];
}

function messagesOf(frame: StoryFrame): { from: string; to: string }[] {
  // kube-proxy writes its rules when a watch event reaches it.
  const senders = onEachNode(frame.act === 'route' ? API_SERVER : frame.from, frame);
  const receivers = onEachNode(frame.to, frame);
  return Array.from({ length: Math.max(senders.length, receivers.length) }, (_, index) => ({
    from: senders[index] ?? senders[0]!,
    to: receivers[index] ?? receivers[0]!,
  }));
}

function endpointsOf({ objects }: StoryFrame, { input, contents }: Sheet): DrawnPod[] {
  const services = input.cluster.services.filter((service) =>
    objects.some(({ name, namespace }) => name === service.name && namespace === service.namespace),
  );
  return contents.pods.filter(({ uid }) => services.some(({ podUids }) => podUids.includes(uid)));
}

/** A runtime reaches its own node's Pods. The rules of every node lead to all. */
function drawToPods(
  agent: 'container-runtime' | 'kube-proxy',
  pods: readonly DrawnPod[],
  frame: StoryFrame,
  sheet: Sheet,
): void {
  const isProxy = agent === 'kube-proxy';
  for (const pod of sheet.layout.isWide ? pods.slice(0, MAX_LINES) : []) {
    for (const name of isProxy ? frame.nodes : [pod.node ?? '']) {
      const node = sheet.layout.nodes.get(name);
      const to = sheet.boxOf(pod.id);
      if (node?.form !== 'row' || !to || !sheet.items.has(`${agent}/${name}`)) continue;
      const from = sheet.boxOf(`${agent}/${name}`)!;
      const points = routeVia(sheet, from, isProxy ? from.x - RULES_GAP : right(from) + 1, to);
      sheet.link({
        id: `told/${agent}/${name} ${pod.id}`,
        from: `${agent}/${name}`,
        verb: isProxy ? 'writes a rule for' : 'runs',
        to: pod.id,
        points,
        hue: agent,
        state: isProxy ? 'ghost' : 'told',
        end: 'arrow',
      });
    }
  }
}

function tagObjects(frame: StoryFrame, hue: string, near: Point, origin: Point | undefined, sheet: Sheet): void {
  const { objects, count, isProblem, ghost } = frame;
  const [first] = objects;
  if (!first) return;
  const many = objects.every(({ kind }) => kind === 'Pod') ? 'Pods' : 'objects';
  const hasFigure = count === 1 && first.kind === 'Pod' && sheet.layout.pods.has(itemIdOf(first));
  const named = count === 1 ? `${first.kind} ${first.name}` : `${count} ${many}`;
  const title = (hasFigure && MESSAGES_ABOUT_A_POD[frame.act]) || named;
  // A Pod shows its stored status, which follows the runtime's work a hop later.
  const lag = hue === 'container-runtime' && !ghost ? 'its status follows later' : '';
  sheet.tags.push({
    id: `carried/${sheet.input.story?.index}`,
    near,
    place: PLACES.message,
    origin,
    keepsOff: placesUntouchedBy(frame, sheet),
    avoids: waysNotTakenBy(frame, sheet),
    hue,
    state: isProblem ? 'failed' : ghost && 'missing',
    lines: [strong(title), quiet(badgeOf(frame), isProblem ? 'bad' : 'hue'), quiet(lag)],
  });
}

/** Among the cards, an object would look stored. */
function placesUntouchedBy(frame: StoryFrame, sheet: Sheet): Box[] {
  const parties = messagesOf(frame).flatMap(({ from, to }) => [from, to]);
  const others = otherMachines(parties, [frame.instances?.server, frame.instances?.client], sheet);
  return frame.to === 'etcd' && !frame.ghost ? others : [...others, sheet.store];
}

/** On another wire, a message would seem to travel there. So it would anywhere in the lane, if it stays in the control plane. */
function waysNotTakenBy(frame: StoryFrame, { wires, layout }: Sheet): Box[] {
  const messages = messagesOf(frame);
  const taken = messages.flatMap(({ from, to }) => wireBetween(wires, from, to, frame.instances) ?? []);
  const others = [...wires.values()].filter((points) => !points.every((point) => taken.includes(point)));
  const crossesLane = messages.some(({ from, to }) => [from, to].some((id) => id === 'you' || nodeOfAgent(id)));
  return [...others.flatMap((points) => segmentsOf({ points })), ...(crossesLane ? [] : [layout.lane])];
}

/** A frame's badge is that of its last Pod, and the others can have gone to other nodes. */
function badgeOf({ act, badge, nodes, objects, isProblem }: StoryFrame): string {
  if (act === 'choose' && !isProblem) return nodes.length === 1 ? `best node: ${nodes[0]}` : 'nodes chosen';
  if (act === 'deliver' && objects[0]?.kind === 'Pod' && nodes.length > 1) return 'each to its node';
  return act === 'bind' && !isProblem && nodes.length > 1 ? 'bound to nodes' : badge;
}
