// Who does the work. Every component has one wire, to the API server.
import { bottom, center, right, type Point } from '../../../diagram/geometry.ts';
import { kindOf, REPLICATED } from '../../../diagram/parts.ts';
import { STORE_TITLE } from '../../base/store.ts';
import { textBeside } from '../../figure.ts';
import { API_SERVER } from '../../identity.ts';
import { PLACES } from '../../item.ts';
import { AGENTS, arrangeAgent } from '../../layout/node-places.ts';
import type { PlacedNode } from '../../layout/nodes.ts';
import { API_WIDTH } from '../../layout/plane.ts';
import { callIn } from '../../replay/call.ts';
import { connectAgentsBesideInstances } from '../../replicated/wires.ts';
import { toApiServer } from '../../routes.ts';
import type { Sheet } from '../../sheet.ts';
import { quiet } from '../../typesetter.ts';
import type { Overlay } from '../overlay.ts';
import { drawSharedProgram, namedAgentsOf } from './as-read.ts';
import { apiServerItem, componentItem, etcdItem, stateOf } from './component.ts';
import { connect } from './connect.ts';
import { managersWith, PROGRAM, programOf } from './program.ts';
import { isPlainMap } from '../../input.ts';

const MANAGER_WIDTH = 180;
const MEMBER_WIDTHS = [104, 98, 50, 18];

export const components: Overlay = {
  id: 'components',
  label: 'Components',
  draw(sheet) {
    if (sheet.layout.isReplicated) drawManagers(sheet);
    else drawSinglePlane(sheet);
    for (const placed of sheet.layout.nodes.values()) {
      // The control plane's own kubelet has to run throughout, which would spoil the order of the switches.
      if (placed.node.isMissing || (isPlainMap(sheet.input) && placed.node.name === sheet.layout.host)) continue;
      drawAgents(placed, sheet);
      drawMember(placed.node.name, sheet);
      if (placed.instances) connectAgentsBesideInstances(placed, sheet);
      else connectAgents(placed, sheet);
    }
  },
};

/** A call needs its other end, taught or not. */
const isTaught = (id: string, { input }: Sheet): boolean =>
  id === PROGRAM || id === callIn(input)?.callee || (input.taught?.includes(kindOf(id)) ?? true);

function drawSinglePlane(sheet: Sheet): void {
  if (isTaught(API_SERVER, sheet)) sheet.add(apiServerItem(sheet));
  drawManagers(sheet);
  if (isTaught('etcd', sheet)) sheet.add(etcdItem(sheet));
  connectInPlane('etcd', { x: right(sheet.store), y: Math.round(center(sheet.store).y) }, sheet);
}

function connectInPlane(id: string, from: Point, sheet: Sheet): void {
  const { apiServer: bar, isReplicated } = sheet.layout;
  const floor = bottom(bar) + 6;
  const underMachines = [
    { x: from.x + 8, y: from.y },
    { x: from.x + 8, y: floor },
    { x: center(bar).x, y: floor },
    { x: center(bar).x, y: bottom(bar) },
  ];
  connect(id, API_SERVER, [from, ...(isReplicated ? underMachines : [{ x: bar.x, y: from.y }])], sheet);
}

/** The scheduler and the controller managers stand at the bottom, and etcd gets the room above them. */
function drawManagers(sheet: Sheet): void {
  const { planeBody: body } = sheet.layout;
  const { cluster, story } = sheet.input;
  const runsOnce = (id: string): boolean =>
    !sheet.contents.instances.some(({ kind }) => kind === id) &&
    // Every cluster has these, also if no copy is known.
    (REPLICATED.some((kind) => kind === id) || ['running', 'stopped', 'failing'].includes(stateOf(id, sheet).presence));
  const ids = managersWith(programOf(cluster, story), cluster).filter(
    (id) => isTaught(id, sheet) && (!sheet.layout.isReplicated || runsOnce(id)),
  );
  const isLarge = sheet.layout.apiServer.width === API_WIDTH.large;
  // In a large control plane, a hop's message stands beside them.
  const width = isLarge && story ? Math.min(body.width, MANAGER_WIDTH) : body.width;
  const usual = body.height >= 290 ? (isLarge ? 36 : 31) : body.height >= 200 ? 23 : 19;
  const pitch = Math.min(usual, Math.floor((body.height - STORE_TITLE - 3) / ids.length));
  const top = bottom(body) - ids.length * pitch;
  for (const [index, id] of ids.entries()) {
    const box = { x: right(body) - width, y: top + index * pitch + 1, width, height: pitch - 1 };
    sheet.add(componentItem(id, box, textBeside(box, isLarge ? 30 : 26, 'end'), PLACES.controlPlane, sheet));
    connectInPlane(id, { x: right(box) - 1, y: center(box).y }, sheet);
  }
  const height = top - body.y - 3;
  sheet.store = { ...body, height: height - drawSharedProgram(ids, height - STORE_TITLE, sheet) };
}

function drawAgents(placed: PlacedNode, sheet: Sheet): void {
  const { node, form } = placed;
  const { name } = node;
  const agents = namedAgentsOf(placed, sheet) ?? placed.agents;
  const place = PLACES.node(name);
  for (const agent of AGENTS) {
    const id = `${agent}/${name}`;
    const box = agents[agent];
    if (!isTaught(id, sheet)) continue;
    const isInLine = form !== 'row' && box.width > box.height;
    const arrangement = isInLine ? textBeside(box, form === 'tile' ? 8 : 14, 'end') : arrangeAgent(box);
    sheet.add(componentItem(id, box, arrangement, place, sheet));
    const { isOpen, captions } = stateOf(id, sheet);
    if (isOpen && form !== 'tile')
      sheet.tags.push({
        id: `open/${id}`,
        near: center(box),
        place,
        state: 'warning',
        lines: [quiet(captions[0]!, 'warn')],
      });
  }
}

function drawMember(node: string, sheet: Sheet): void {
  const id = `etcd/${node}`;
  if (sheet.items.has(id) || !isTaught(id, sheet) || !sheet.input.cluster.parts.some((part) => part.id === id)) return;
  const width = MEMBER_WIDTHS.find((one) => one <= sheet.roomInHeader(node));
  const box = width && sheet.takeFromHeader(node, width);
  if (box) sheet.add(componentItem(id, box, arrangeAgent(box), PLACES.node(node), sheet));
}

function connectAgents({ node: { name }, agents, form, box, wireY }: PlacedNode, sheet: Sheet): void {
  const { layout } = sheet;
  const [kubelet, runtime, proxy] = [`kubelet/${name}`, `container-runtime/${name}`, `kube-proxy/${name}`];
  const figureOf = (agent: (typeof AGENTS)[number]) => sheet.boxOf(`${agent}/${name}`)?.figure ?? agents[agent];
  const floor = bottom(box) - 3;
  if (form === 'row') {
    const { x } = center(figureOf('kubelet'));
    const start = { x: figureOf('kube-proxy').x, y: center(figureOf('kube-proxy')).y };
    const turn = agents['kube-proxy'].x - 2;
    const alongFloor = toApiServer(layout, { x: turn, y: floor }, wireY + 9);
    connect(kubelet, API_SERVER, toApiServer(layout, { x: figureOf('kubelet').x, y: wireY }), sheet);
    connect(proxy, API_SERVER, [start, { x: turn, y: start.y }, ...alongFloor], sheet);
    connect(
      kubelet,
      runtime,
      [bottom(agents.kubelet), figureOf('container-runtime').y].map((y) => ({ x, y })),
      sheet,
    );
    return;
  }
  const start = { x: form === 'tile' ? right(layout.lane) : right(agents.kubelet) - 1, y: wireY };
  const wire = name === layout.host ? [start, { x: layout.apiServer.x, y: wireY }] : toApiServer(layout, start);
  const { x, y } = center(figureOf('kube-proxy'));
  const underOthers = [
    { x, y },
    { x, y: floor },
    { x: start.x + 5, y: floor },
    { x: start.x + 5, y: wireY },
  ];
  connect(kubelet, API_SERVER, wire, sheet);
  connect(proxy, API_SERVER, form === 'tile' ? wire : [...underOthers, ...wire.slice(1)], sheet);
  connect(
    kubelet,
    runtime,
    [
      {
        x:
          (sheet.items.get(kubelet)?.box ?? agents.kubelet).x +
          Math.max(2, (sheet.items.get(kubelet)?.texts?.[0]?.x ?? 0) - 3),
        y,
      },
      { x: right(figureOf('container-runtime')), y },
    ],
    sheet,
  );
}
