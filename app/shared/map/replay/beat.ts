// A beat: arrows from its cause to its effects.
import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import { right, sum, type Box } from '../../diagram/geometry.ts';
import { kindOf, nodeOfAgent } from '../../diagram/parts.ts';
import { isSameObject } from '../../diagram/subject.ts';
import { itemIdOf } from '../identity.ts';
import type { MapState } from '../input.ts';
import { PLACES } from '../item.ts';
import { podGlyphs } from '../base/pod-face.ts';
import { CONTROLLER } from '../base/store.ts';
import { TextBlock } from '../figure.ts';
import { arrangeSeat } from '../layout/grid.ts';
import { TRAY_TITLE, WAITING_HEIGHT } from '../layout/layout.ts';
import { routeVia } from '../routes.ts';
import type { Sheet } from '../sheet.ts';
import { quiet, strong } from '../typesetter.ts';

/** More arrows than this hide what they point at. Every effect is ringed anyway. */
const MAX_ARROWS = 4;

type ToldBeat = NonNullable<MapState['beat']>;

export function drawBeat(sheet: Sheet): void {
  const { beat } = sheet.input;
  if (!beat) return;
  const { cause, failed } = beat;
  const { lane } = sheet.layout;
  const state = failed ? 'failed' : 'told';
  const hue = typeof cause === 'string' ? kindOf(cause) : 'kube-controller-manager';
  if (typeof cause === 'string') sheet.emphasis.set(sheet.actorId(cause), 'acting');
  // kubectl reaches nothing but the API server.
  if (cause === 'you')
    return sheet.link({
      id: 'told/you',
      from: cause,
      verb: 'sends a request to',
      to: sheet.apiServerId,
      points: sheet.upToPlane(sheet.layout.clientWire),
      state,
      hue,
      end: 'arrow',
    });
  const actor = actorOf(cause, sheet);
  const from =
    actor === sheet.apiServerId
      ? { ...sheet.layout.controlPlane, y: sheet.layout.tray.y - 16, height: 2 }
      : sheet.boxOf(actor);
  const effects = [...drawNewPods(beat, sheet), ...pointedAt(beat, sheet).map(itemIdOf)];
  if (!from) return;
  const isInPlane = ({ x }: Box): boolean => x < lane.x;
  for (const id of effects.slice(0, MAX_ARROWS)) {
    const to = sheet.boxOf(id);
    if (!to || isInPlane(from) === isInPlane(to)) continue;
    const x = Math.max(from.x, to.x) < right(lane) ? lane.x - 3 : right(lane) - 6;
    sheet.link({
      id: `told/${itemIdOf(cause)} ${id}`,
      from: actor,
      verb: 'acts on',
      to: id,
      points: routeVia(sheet, from, x, to),
      state,
      hue,
      end: 'arrow',
    });
  }
}

/** The control plane stands in for a component of its own that is not drawn. */
function actorOf(cause: ObjectRef | string, sheet: Sheet): string {
  const id = sheet.actorId(itemIdOf(cause));
  const isWorkload = sheet.contents.wanted.some(({ ref, replicas }) => replicas !== undefined && itemIdOf(ref) === id);
  if (sheet.items.has(CONTROLLER) && (isWorkload || id === 'kube-controller-manager')) return CONTROLLER;
  return sheet.items.has(id) || typeof cause !== 'string' || nodeOfAgent(cause) ? id : sheet.apiServerId;
}

/** An arrow from a Service reads as traffic, so it goes only to Pods that get some. */
function pointedAt({ cause, effects }: ToldBeat, { input: { cluster } }: Sheet): readonly ObjectRef[] {
  if (typeof cause === 'string' || cause.kind !== 'Service') return effects;
  const service = cluster.services.find(({ name, namespace }) => name === cause.name && namespace === cause.namespace);
  const served = cluster.pods.filter(({ uid }) => service?.podUids.includes(uid));
  return effects.filter((effect) => served.some(({ name }) => name === effect.name));
}

/** The Pods that the beat creates do not exist yet. Returns the id of their outline. */
function drawNewPods({ cause, effects }: ToldBeat, sheet: Sheet): string[] {
  const { contents, layout, type } = sheet;
  const card = typeof cause === 'string' ? undefined : contents.wanted.find(({ ref }) => isSameObject(ref, cause));
  const absent = effects.filter((effect) => effect.kind === 'Pod' && !layout.pods.has(itemIdOf(effect)));
  const count = Math.min(absent.length, sum(card?.rows.map(({ missing }) => missing) ?? []));
  const { x, y, width } = layout.tray;
  const box = { x: x + 1, y: y + TRAY_TITLE, width: width - 2, height: WAITING_HEIGHT };
  if (count === 0 || box.y + box.height > layout.height || !sheet.isFree(box)) return [];
  const title = count === 1 ? 'new Pod' : 'new Pods';
  const block = new TextBlock(arrangeSeat(box), type);
  block.line([[strong(title)]]);
  block.wrap([quiet('no node yet')]);
  const face = block.face({ kind: 'pod' });
  sheet.add({
    id: 'new-pods',
    name: `the ${title}`,
    shape: 'pod',
    box,
    label: `${title}, no node yet`,
    place: PLACES.waiting,
    state: 'waiting',
    version: card?.rows.at(-1)?.version,
    ...face,
    glyphs: podGlyphs(face.figure, 'waiting'),
  });
  return ['new-pods'];
}
