// A node's components talk to its own API server. Only etcd's members talk to each other.
import { bottom, center, right, type Box, type Point } from '../../diagram/geometry.ts';
import { isCut, OUTSIDE } from '../../network-cuts.ts';
import { API_SERVER } from '../identity.ts';
import type { PlacedNode } from '../layout/nodes.ts';
import { connect } from '../overlays/components/connect.ts';
import type { Sheet } from '../sheet.ts';
import type { Instance } from './instances.ts';

const figureOf = (id: string, sheet: Sheet): Box | undefined => sheet.boxOf(id)?.figure;

export function connectInstances(sheet: Sheet): void {
  // A line would claim that there is a connection, or that there is none.
  const known = sheet.contents.instances.filter(({ status }) => status !== 'absent' && status !== 'unknown');
  for (const instance of known) {
    if (instance.kind === API_SERVER) connectToBalancer(instance, sheet);
    else connectToServer(instance, sheet);
  }
  const hasMember = (node: string): boolean => sheet.items.has(`etcd/${node}`);
  for (const server of sheet.contents.instances)
    if (server.kind === API_SERVER && !hasMember(server.node)) connectToStore(server, sheet);
  const members = known.filter(({ kind }) => kind === 'etcd');
  for (const [index, upper] of members.entries())
    for (const [between, lower] of members.slice(index + 1).entries())
      connectMembers(upper, lower, between === 0, sheet);
}

function connectToBalancer({ id, node, status }: Instance, sheet: Sheet): void {
  const figure = figureOf(id, sheet)!;
  const { y } = center(figure);
  const { x } = sheet.layout.apiServer;
  const link = connect(
    id,
    API_SERVER,
    [
      { x: right(figure), y },
      { x, y },
    ],
    sheet,
  )!;
  if (isCut(sheet.input.cluster.cuts ?? [], node, OUTSIDE))
    sheet.link({ ...link, verb: 'is cut off from', state: 'failed', cutAt: { x: x - 11, y } });
  else if (status === 'not ready') sheet.link({ ...link, verb: 'is not ready for', state: 'cut' });
}

function connectToServer({ id, kind, node, status }: Instance, sheet: Sheet): void {
  const server = `${API_SERVER}/${node}`;
  const from = figureOf(id, sheet)!;
  const to = figureOf(server, sheet);
  if (!to) return;
  // etcd's line keeps apart, because no other component reaches etcd.
  const isStore = kind === 'etcd';
  const y = levelAbove(from, node, isStore, sheet);
  const x = center(to).x + (isStore ? 3 : -3);
  const points = [
    { x: center(from).x, y: from.y + 1 },
    { x: center(from).x, y },
    { x, y },
    { x, y: to.y + 1 },
  ];
  connect(id, server, points, sheet);
  // A message that names no instance is the leader's.
  if (status === 'leader' && !isStore) sheet.wires.set(`${kind} ${API_SERVER}`, points);
}

function levelAbove(figure: Box, node: string, isStore: boolean, sheet: Sheet): number {
  const room = figure.y - bottom(sheet.layout.nodes.get(node)!.header);
  return figure.y - Math.round(Math.min(18, room) * (isStore ? 0.8 : 0.45));
}

/** An API server without a member on its node still uses the database, wherever that runs. */
function connectToStore({ id, node }: Instance, sheet: Sheet): void {
  const to = figureOf(id, sheet)!;
  const start = { x: right(sheet.store), y: center(sheet.items.get('etcd')!.box).y };
  // Between the store and the nodes, clear of the lines of members and managers.
  const trunk = start.x + 4;
  const y = levelAbove(to, node, true, sheet);
  const x = center(to).x + 3;
  const points = [start, { x: trunk, y: start.y }, { x: trunk, y }, { x, y }, { x, y: to.y + 1 }];
  const link = connect('etcd', id, points, sheet)!;
  // Of a copy whose state is not known, it is not known either that it has lost the database.
  if (sheet.items.get(id)!.state === 'missing') sheet.link({ ...link, verb: 'is used by', state: 'wire', hue: 'etcd' });
}

function connectMembers(upper: Instance, lower: Instance, areNeighbours: boolean, sheet: Sheet): void {
  const { box } = sheet.layout.nodes.get(upper.node)!;
  const x = box.x - (areNeighbours ? 8 : 15);
  const endAt = ({ id }: Instance, shift: number): Point => {
    const figure = figureOf(id, sheet)!;
    return { x: figure.x + 2, y: center(figure).y + (areNeighbours ? shift : -shift) };
  };
  const [start, end] = [endAt(upper, 3), endAt(lower, -3)];
  const link = connect(upper.id, lower.id, [start, { x, y: start.y }, { x, y: end.y }, end], sheet)!;
  if (!isCut(sheet.input.cluster.cuts ?? [], upper.node, lower.node)) return;
  // One mark beside a node that is cut off from everything stands for all of its lines.
  const isIsolated = [upper, lower].some(({ node }) => isCut(sheet.input.cluster.cuts ?? [], node, OUTSIDE));
  const cutAt = areNeighbours
    ? { x: x + 1, y: bottom(box) + 5 }
    : isIsolated
      ? undefined
      : { x, y: (start.y + end.y) / 2 };
  sheet.link({ ...link, verb: 'is cut off from', state: 'failed', cutAt });
}

/** kubeadm points a control plane node's kubelet at its own API server, and kube-proxy at the load balancer. */
export function connectAgentsBesideInstances(
  { node: { name, isUnlisted }, agents, box, wireY: y }: PlacedNode,
  sheet: Sheet,
): void {
  const kubelet = `kubelet/${name}`;
  const toRuntime = [agents.kubelet.x + 2, right(agents['container-runtime'])].map((x) => ({ x, y }));
  connect(kubelet, `container-runtime/${name}`, toRuntime, sheet);
  const server = figureOf(`${API_SERVER}/${name}`, sheet);
  if (!server || isUnlisted) return;
  const edge = right(box) - 3;
  const entry = { x: right(server) - 1, y: center(server).y + 5 };
  const toServer = [{ x: right(agents.kubelet), y }, { x: edge, y }, { x: edge, y: entry.y }, entry];
  connect(kubelet, `${API_SERVER}/${name}`, toServer, sheet);
  const { x } = center(agents['kube-proxy']);
  const floor = bottom(box) - 3;
  const toBalancer = [
    { x, y },
    { x, y: floor },
    { x: sheet.layout.apiServer.x + 4, y: floor },
  ];
  const link = connect(`kube-proxy/${name}`, API_SERVER, toBalancer, sheet);
  if (link && isCut(sheet.input.cluster.cuts ?? [], name, OUTSIDE))
    sheet.link({ ...link, verb: 'is cut off from', state: 'cut' });
}
