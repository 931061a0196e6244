// A call that the API server makes itself: an arrow to whom it calls, and a note on how the call stands.
import type { ShownCall } from '../../../contracts/trace/calls.ts';
import { OUTCOMES } from '../../call-outcomes.ts';
import { center, right, type Point } from '../../diagram/geometry.ts';
import { nodeOfAgent } from '../../diagram/parts.ts';
import { API_SERVER, itemIdOf } from '../identity.ts';
import type { MapState } from '../input.ts';
import { PLACES } from '../item.ts';
import { approach, toApiServer, wireBetween } from '../routes.ts';
import type { Sheet } from '../sheet.ts';
import { quiet, strong } from '../typesetter.ts';
import { otherMachines } from './other-machines.ts';

/** Above the first node's wire, the note would cover kubectl's. */
const NOTE_BELOW = 12;

/** The call of the hop that is shown, or in the present that of the latest command. */
export const callIn = ({ story, beat, call }: MapState): ShownCall | undefined =>
  story ? story.frames[story.index]?.call : beat ? undefined : call;

export function drawCall(sheet: Sheet): void {
  const call = callIn(sheet.input);
  if (!call || !sheet.items.has(API_SERVER)) return;
  const outcome = call.outcome && OUTCOMES[call.outcome];
  const points = drawArrow(call, sheet);
  sheet.tags.push({
    id: 'call',
    near: { x: center(sheet.layout.lane).x, y: (points?.[0] ?? center(sheet.layout.apiServer)).y + NOTE_BELOW },
    place: PLACES.message,
    keepsOff: [sheet.store, ...otherMachines([API_SERVER, call.callee], [call.server], sheet)],
    hue: API_SERVER,
    state: outcome?.isProblem ? 'failed' : undefined,
    lines: [strong(call.title), quiet(outcome?.badge ?? 'calling', outcome?.isProblem ? 'bad' : 'hue')],
  });
}

/** Returns the way from the API server. A Service without endpoints, or a host outside, is nowhere on the map. */
function drawArrow(call: ShownCall, sheet: Sheet): readonly Point[] | undefined {
  const callee = itemFor(call.callee, sheet);
  if (!callee) return undefined;
  const { server, outcome } = call;
  const caller = sheet.actorId(API_SERVER, { server });
  const way = wireBetween(sheet.wires, API_SERVER, callee, { server }) ?? wayTo(callee, sheet);
  const link = { id: 'told/call', from: caller, to: callee, points: way, hue: API_SERVER };
  const halfway = upTo(center(sheet.layout.lane).x, way);
  const isHop = sheet.input.story !== undefined;
  const isReply = isHop && outcome !== undefined && OUTCOMES[outcome].isAnswer;
  if (isHop) sheet.emphasis.set(caller, isReply ? 'involved' : 'acting').set(callee, isReply ? 'acting' : 'involved');
  if (isReply) {
    const back = { from: callee, to: caller, points: way.toReversed() };
    sheet.link({ ...link, ...back, verb: 'answers', state: 'told', end: 'arrow' });
  } else if (!outcome && isHop) sheet.link({ ...link, verb: 'calls', state: 'told', end: 'arrow' });
  else if (!outcome) sheet.link({ ...link, points: halfway, verb: 'waits for', state: 'ghost', end: 'arrow' });
  else if (OUTCOMES[outcome].isAnswer) sheet.link({ ...link, verb: 'called', state: 'told', end: 'arrow' });
  else {
    // A refusal comes from the other end. Of a call that is met with silence, nobody knows how far it got.
    const isLost = outcome === 'timeout' || outcome === 'unreachable';
    const points = isLost ? halfway : way;
    sheet.link({ ...link, points, verb: 'failed to call', state: 'failed', end: 'cross' });
  }
  return way;
}

/** Its node stands for a kubelet or a Pod that is not drawn. */
function itemFor(callee: string, { items, contents }: Sheet): string | undefined {
  const node = nodeOfAgent(callee) ?? contents.allPods.find(({ id }) => id === callee)?.node;
  return [itemIdOf(callee), `node/${node}`].find((id) => items.has(id));
}

function wayTo(id: string, sheet: Sheet): Point[] {
  const { lane, apiServer } = sheet.layout;
  // A line to a node's name would strike through what stands beside it.
  const box = sheet.boxOf(`frame/${id}`) ?? sheet.boxOf(id)!;
  const [turn, ...rest] = approach(sheet, box.x < lane.x ? lane.x + 8 : right(lane) - 6, box);
  const entryY = box.x < lane.x ? center(apiServer).y : turn!.y;
  return [...toApiServer(sheet.layout, turn!, entryY).toReversed(), ...rest];
}

/** The part of a way before it passes `x`. */
function upTo(x: number, way: readonly Point[]): readonly Point[] {
  const beyond = way.findIndex((point) => point.x > x);
  return beyond < 1 ? way : [...way.slice(0, beyond), { x, y: way[beyond]!.y }];
}
