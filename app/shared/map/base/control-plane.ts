import type { Architecture } from '../../../contracts/explain/architecture.ts';
import { isCut, OUTSIDE } from '../../network-cuts.ts';
import { API_SERVER } from '../identity.ts';
import { PLACES } from '../item.ts';
import type { Sheet } from '../sheet.ts';
import { heading, label, quiet } from '../typesetter.ts';
import { placeInBrief, readingOf } from '../../diagram/architecture.ts';

const MANAGERS = ['kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager'];

/** Where a context's control plane runs, from the longest wording to the shortest. */
function whereabouts(architecture: Architecture | undefined): string[] {
  const server = readingOf(API_SERVER, architecture);
  if (!server) return [];
  if (server.place !== 'outside') return [placeInBrief(server)];
  const isPartlyOnNodes = MANAGERS.some((name) => readingOf(name, architecture)?.nodes);
  return isPartlyOnNodes ? ['mostly outside your nodes', 'mostly outside'] : [placeInBrief(server), 'outside'];
}

/** kubectl, and a frame for a control plane that has no machine of its own on the map. */
export function drawControlPlane(sheet: Sheet): void {
  const { type, layout, input } = sheet;
  const { client, controlPlane, host } = layout;
  if (host === undefined && !layout.isReplicated) {
    const title = heading('Control plane');
    const notes = whereabouts(input.cluster.architecture);
    const choices = [...notes.map((note) => [title, quiet(note)]), [title]];
    const texts = type.line(choices, { x: 12, y: 7, width: controlPlane.width - 24 });
    sheet.add({ id: 'frame/control-plane', name: 'the control plane', shape: 'frame', box: controlPlane, texts });
  }
  sheet.add({
    id: 'you',
    shape: 'component',
    box: client,
    label: 'kubectl',
    place: PLACES.outside,
    target: 'you',
    hue: 'you',
    texts: type.line([[label('kubectl')]], { x: 0, y: 3, width: client.width }, 'middle'),
  });
  const wire = {
    id: `you ${API_SERVER}`,
    from: 'you',
    to: sheet.apiServerId,
    points: sheet.upToPlane(layout.clientWire),
  };
  if (host !== undefined && isCut(input.cluster.cuts ?? [], host, OUTSIDE))
    sheet.link({ ...wire, verb: 'is cut off from', state: 'failed', cutAt: wire.points[1] });
  else sheet.link({ ...wire, verb: 'connects to', state: 'wire' });
}
