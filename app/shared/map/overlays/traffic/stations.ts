// What a request passes on its way to a Pod.
import type { Station } from '../../../../contracts/explain/traffic.ts';
import { bottom, center, clamp, type Box } from '../../../diagram/geometry.ts';
import { itemIdOf } from '../../identity.ts';
import { PLACES, type Glyph } from '../../item.ts';
import type { Sheet } from '../../sheet.ts';
import { arrange, badgeOn, TextBlock, type Face } from '../../figure.ts';
import { label, type Caption, type Typesetter } from '../../typesetter.ts';
import { counted } from '../../../counted.ts';
import { failureAt, type Flow } from './travels.ts';
import { proxyColumn } from './proxy-column.ts';
import { writerOfRules } from '../../../diagram/architecture.ts';

const LEAST_HEIGHT = 8;
const HEIGHT = { inNode: 78, visitors: 78, outside: 90 };
/** Between the nodes and what stands outside them. */
export const OUTER_GAP = 11;
/** Healthy requests are neutral, so that only failure is warm. */
export const TRAFFIC_HUE = 'container-runtime';
/** A lookup is not the request. */
export const DNS_HUE = 'dns';
const ORDER_IN_COLUMN: readonly Station['role'][] = ['rules', 'dns'];
const LOOKS: Readonly<Record<Station['role'], { short: string; icon: Glyph['kind'] }>> = {
  visitors: { short: 'Client', icon: 'people' },
  dns: { short: 'DNS', icon: 'names' },
  balancer: { short: 'LB', icon: 'balancer' },
  rules: { short: 'rules', icon: 'rules' },
  proxy: { short: 'proxy', icon: 'fork' },
  pod: { short: 'Pod', icon: 'pod' },
};

/** A Pod that sends or receives is the map's own Pod. */
export function itemOfStation({ id, role, subject }: Station, { layout }: Sheet): string {
  const pod = role === 'visitors' && subject ? itemIdOf(subject) : id;
  return layout.pods.has(pod) ? pod : id;
}

export function drawStations(flow: Flow, sheet: Sheet): void {
  for (const station of flow.map.stations) {
    const id = itemOfStation(station, sheet);
    const caption = captionOf(station, flow, sheet);
    if (sheet.layout.pods.has(id)) {
      sheet.say(id, caption);
      continue;
    }
    const box = boxOf(station, flow, sheet);
    if (!box) continue;
    const { title, node, role, subject, serves } = station;
    const name = node ? `${title} on ${node}` : title;
    const isAway = node && role !== 'visitors' && box.x > sheet.layout.outside.x && caption.tone === 'muted';
    const shown = isAway
      ? { ...caption, wordings: [`Pod on ${node}`, `on ${node}`].slice(Number(role === 'rules')) }
      : caption;
    const isPassed = flow.travels.some(({ path }) => path.includes(id));
    sheet.add({
      id,
      shape: role === 'visitors' ? 'label' : 'station',
      box,
      name,
      label: [name, caption.wordings[0]].filter(Boolean).join(', '),
      place: node ? PLACES.node(node) : PLACES.outside,
      target: subject,
      aliases: serves && [`${serves.kind}/${serves.name}`],
      hue: role === 'dns' ? DNS_HUE : TRAFFIC_HUE,
      state: caption.tone === 'bad' ? 'failed' : station.health,
      emphasis: flow.isSingle && !isPassed ? 'receded' : undefined,
      ...faceOf(station, shown, box, sheet.type),
    });
  }
}

function captionOf(station: Station, flow: Flow, { input }: Sheet): Caption {
  const { role, detail, health, title, node, subject } = station;
  const failure = failureAt(station, flow);
  if (failure) return { wordings: [failure.label, 'failing'], tone: 'bad' };
  if (role === 'visitors' && node && !subject) return { wordings: [`on ${node}`, detail], tone: 'muted' };
  const { sent, byPod } = flow.view.status;
  if (role === 'pod' && !detail)
    return {
      wordings: sent > 0 && byPod[title] ? [counted(byPod[title], 'request'), `${byPod[title]} req.`] : [],
      tone: 'muted',
      isBrief: true,
    };
  const tone = health === 'failed' ? 'bad' : health === 'waiting' || station.isLeftOut ? 'pending' : 'muted';
  if (role !== 'rules' || health !== 'none') return { wordings: [detail], tone };
  const writer = writerOfRules(input.cluster.architecture);
  return { wordings: writer ? [`by ${writer}`] : [], tone };
}

function boxOf(station: Station, flow: Flow, sheet: Sheet): Box | undefined {
  const { map } = flow;
  const { outside, nodes, pods } = sheet.layout;
  const { role } = station;
  const node = nodes.get(station.node ?? '');
  const isInColumn = (one: Station): boolean =>
    one.node === station.node && one.role !== 'visitors' && !pods.has(one.id);

  // What runs on a control plane machine stands at the right edge, so that no request seems to pass its components.
  if (station.node !== undefined && node?.form !== 'plane' && isInColumn(station)) {
    if (!node?.stations) return undefined;
    const ofProxies = proxyColumn(flow, sheet);
    const columnOf = (one: Station): typeof ofProxies => (one.role === 'proxy' ? ofProxies : undefined);
    const stacked = map.stations
      .filter((one) => isInColumn(one) && columnOf(one) === columnOf(station))
      .sort((a, b) => ORDER_IN_COLUMN.indexOf(a.role) - ORDER_IN_COLUMN.indexOf(b.role));
    const isProxyDrawn = sheet.input.overlays.includes('components');
    const lendsPlace = !isProxyDrawn && stacked.length > 1 && stacked.at(-1)?.role === 'dns';
    const room = lendsPlace ? bottom(node.agents['kube-proxy']) - node.stations.y : node.stations.height;
    const height = Math.min(HEIGHT.inNode, Math.floor(room / stacked.length));
    const y = node.stations.y + stacked.indexOf(station) * height;
    return height >= LEAST_HEIGHT ? { ...node.stations, ...columnOf(station), y, height } : undefined;
  }
  const height = Math.min(role === 'visitors' ? HEIGHT.visitors : HEIGHT.outside, Math.floor(outside.height / 3) - 8);
  const column = { x: outside.x + OUTER_GAP, width: outside.width - OUTER_GAP, height };
  const middle = center(outside).y - height / 2;
  const hasBalancer = map.stations.some((one) => one.role === 'balancer');
  const beside = node?.form === 'plane' ? undefined : (node?.stations ?? node?.box);
  const ofVisitors = beside?.y ?? middle - (hasBalancer ? height + 22 : 0);
  const wanted = role === 'visitors' ? ofVisitors : role === 'balancer' ? middle : bottom(outside);
  const best = Math.round(clamp(wanted, outside.y, bottom(outside) - height));
  for (let distance = 0; distance < outside.height; distance += 4) {
    const onMap = [best + distance, best - distance].filter((y) => y >= outside.y && y + height <= bottom(outside));
    const box = onMap.map((y) => ({ ...column, y })).find((place) => sheet.isFree(place));
    if (box) return box;
  }
  return undefined;
}

function faceOf({ role, title, app, health }: Station, caption: Caption, box: Box, type: Typesetter): Face {
  const { short, icon } = LOOKS[role];
  const fails = caption.tone === 'bad';
  const block = new TextBlock(arrange(box, 2, 30), type);
  block.wrap(
    [...(app ? [`Pod ${app}`, app] : [title]), short].map((text) => label(text)),
    Math.max(1, block.freeLines - 2),
  );
  block.caption(fails ? { ...caption, wordings: [...caption.wordings, 'fails'] } : caption, 3);
  const face = block.face({ kind: icon, state: role === 'balancer' && health === 'waiting' ? 'missing' : undefined });
  return fails ? { ...face, glyphs: [...face.glyphs, badgeOn(face.figure, 'failed')] } : face;
}
