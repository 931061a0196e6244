import type { ObjectRef } from '../../../app/contracts/explain/object-ref.ts';
import type { Station, TrafficLink, TrafficMap, TrafficView } from '../../../app/contracts/explain/traffic.ts';
import type { Box, MeasureText, Size } from '../../diagram/geometry.ts';
import { arrowId, arrowOf, besideOpening, latestByLink, type Arrow, type Travel } from './arrows.ts';
import { counted } from './caption.ts';
import { COMPACT_BELOW, layOutTraffic } from './layout.ts';
import { wallsOf, type Wall, type WallLabel } from './walls.ts';

/** A failure marks a station other than a Pod for this many requests, so that the mark does not flicker. */
const MARKED_FOR_VISITS = 8;

export interface StationBox extends Station, Box {
  /** Not on the path of the request that is shown. */
  readonly isReceded: boolean;
  /** The view is narrow: only what matters is written. */
  readonly isBrief: boolean;
}

export interface TrafficScene extends Size {
  readonly controlPlane: Box;
  readonly nodes: readonly (Box & { readonly name: string; readonly trouble?: string | undefined })[];
  readonly band: Box & { readonly services: readonly { readonly ref: ObjectRef; readonly label: string }[] };
  readonly stations: readonly StationBox[];
  /** Those that are in use come last, and are drawn on top. */
  readonly arrows: readonly Arrow[];
  readonly walls: readonly Wall[];
  readonly wallLabels: readonly WallLabel[];
}

export interface SceneOptions extends Size {
  readonly measure: MeasureText;
  /** Draw this one request instead of the visitors'. */
  readonly request?: Travel | undefined;
}

/** A request's path by the stations that are drawn, where a group stands for its Pods. */
export function drawnPath(path: readonly string[], stations: readonly Station[]): string[] {
  return path.map((id) => stations.find(({ members }) => members?.includes(id))?.id ?? id);
}

/** The traffic layer as data: boxes, arrows and boundaries. */
export function trafficScene(view: TrafficView, map: TrafficMap, options: SceneOptions): TrafficScene {
  const { request } = options;
  const services = map.services.map(({ ref, note }) => ({
    ref,
    label: `Service ${ref.name}${note ? ` · ${note}` : ''}`,
  }));
  const layout = layOutTraffic(map, { ...options, bandLines: services.map(({ label }) => label) });
  // Results from before visitors were switched off say nothing about the present.
  const visits = view.state === 'off' ? [] : view.visits;
  const travels = (request ? [request] : visits).map((one) => ({ ...one, path: drawnPath(one.path, map.stations) }));

  const isPod = (id: string): boolean => map.stations.some((station) => station.id === id && station.role === 'pod');
  const latest = latestByLink(travels, isPod);
  const links = request ? withPath(map, travels[0]!) : map.links;
  const boxOf = (id: string): Box => layout.stations.get(id)!;
  const arrows = links
    .map((link) => arrowOf(link, latest, boxOf(link.from), boxOf(link.to)))
    .map((arrow, _, all) => besideOpening(arrow, all, boxOf(arrow.from), boxOf(arrow.to)))
    .sort((a, b) => Number(a.state !== 'idle') - Number(b.state !== 'idle'));

  const stations = map.stations.map((station): StationBox => {
    const failure = failureAt(station, travels, arrows);
    const detail = failure?.label ?? station.detail;
    return {
      ...station,
      ...layout.stations.get(station.id)!,
      health: failure ? 'failed' : station.health,
      detail: station.role === 'pod' ? podDetail(station, detail, view) : detail,
      isBrief: options.width < COMPACT_BELOW,
      isReceded: request !== undefined && !travels[0]!.path.includes(station.id),
    };
  });
  return {
    width: layout.width,
    height: layout.height,
    controlPlane: layout.controlPlane,
    nodes: map.nodes.map((node) => ({ ...node, ...layout.nodes.get(node.name)! })),
    band: { ...layout.band, services },
    stations,
    arrows,
    ...wallsOf(map.stations, arrows, layout),
  };
}

/** What one request did overrides what the objects predict for those links. */
function withPath({ links, stations }: TrafficMap, { path }: Travel): TrafficLink[] {
  const isDrawn = (id: string): boolean => stations.some((station) => station.id === id);
  const taken = path.slice(1).map((to, index) => ({ from: path[index]!, to }));
  const drawn = taken.filter(({ from, to }) => isDrawn(from) && isDrawn(to));
  return [...new Map([...links, ...drawn].map((link) => [arrowId(link.from, link.to), link])).values()];
}

/** A blocked request is the boundary's doing, and does not mark the station behind it. */
function failureAt({ id, role }: Station, travels: readonly Travel[], arrows: readonly Arrow[]): Travel['failure'] {
  const endedHere = ({ path }: Travel): boolean => path.at(-1) === id;
  if (role === 'pod' && !arrows.some(({ to }) => to === id)) return undefined;
  const travel =
    role === 'pod'
      ? travels.findLast(endedHere)
      : travels.slice(-MARKED_FOR_VISITS).findLast((one) => endedHere(one) && one.failure);
  return travel?.failure?.blocked ? undefined : travel?.failure;
}

function podDetail({ id, members = [id], version }: Station, trouble: string, view: TrafficView): string {
  const label = view.versions.find(({ key }) => key === version)?.label;
  const answered = members.reduce((total, member) => total + (view.status.byPod[member.split('/')[2]!] ?? 0), 0);
  return [label, trouble || (view.status.sent > 0 && counted(answered, 'request'))].filter(Boolean).join(' · ');
}
