// A packet from Pod to Pod shows the route that each of their nodes applies.
import { bottom, right } from '../../../diagram/geometry.ts';
import { showsDetail } from '../../details.ts';
import { PLACES } from '../../item.ts';
import type { Sheet } from '../../sheet.ts';
import { quiet, strong } from '../../typesetter.ts';
import { itemOfStation } from './stations.ts';
import type { Flow } from './travels.ts';

/** From the lower right corner of a node's seats, which Pods take last. */
const INSET = { x: 80, y: 22 };

export function drawRouteNotes({ isSingle, travels, map }: Flow, sheet: Sheet): void {
  const travel = travels.at(-1);
  if (!isSingle || travel?.path.length !== 2 || travel.failure || !showsDetail(sheet.input, 'routes')) return;
  const [sender, receiver] = travel.path.map((id) => {
    const station = map.stations.find((one) => one.id === id);
    return station && sheet.contents.pods.find((pod) => pod.id === itemOfStation(station, sheet));
  });
  const [from, to] = [sender, receiver].map((pod) => sheet.layout.nodes.get(pod?.node ?? ''));
  if (!from || !to?.node.podRange || from === to || receiver?.ip === to.node.address) return;
  const routes = [`${to.node.podRange} via ${to.node.address}`, `${receiver?.ip} into its veth`];
  for (const [index, { node, podArea }] of [from, to].entries())
    sheet.tags.push({
      id: `route/${node.name}`,
      near: { x: right(podArea) - INSET.x, y: bottom(podArea) - INSET.y },
      place: PLACES.node(node.name),
      hue: 'container-runtime',
      lines: [strong(`Hop ${index + 1}: this node's route`), quiet(routes[index]!)],
    });
}
