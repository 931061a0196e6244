// The components of a context, of which only the API tells.
import type { Architecture, ComponentReading } from '../../../../contracts/explain/architecture.ts';
import { placeInBrief, readingOf, titleOfReading } from '../../../diagram/architecture.ts';
import { bottom, center, right } from '../../../diagram/geometry.ts';
import { nodeOfAgent, shortTitle } from '../../../diagram/parts.ts';
import { API_SERVER } from '../../identity.ts';
import { PLACES } from '../../item.ts';
import { AGENTS, agentsInLine } from '../../layout/node-places.ts';
import type { PlacedNode } from '../../layout/nodes.ts';
import type { Sheet } from '../../sheet.ts';
import { LINE, quiet, strong } from '../../typesetter.ts';
import type { ComponentState } from './captions.ts';

const NAMED_AGENT_WIDTH = 58;
const PROGRAM_TITLE = LINE + 4;

export function stateAsRead(
  id: string,
  reading: ComponentReading,
  architecture: Architecture | undefined,
  isReplicated: boolean,
): ComponentState {
  const { name, place, state, brief, program, nodes, isNormal } = reading;
  if (place === 'absent')
    return { presence: 'absent', spoken: 'none in this cluster', captions: ['none in this cluster', 'none'] };
  const container = place === 'node' && program ? `in ${program}` : undefined;
  const isApart = isDrawnApart(id, reading, architecture, isReplicated);
  const whereabouts = {
    pod: isApart ? placeInBrief(reading) : undefined,
    node: container,
    outside: 'outside your nodes',
    replaced: `replaced by ${program}`,
    unknown: name === 'etcd' ? 'or another database' : placeInBrief(reading),
  }[place];
  const spoken = [whereabouts, state === 'failing' && brief !== state && state, brief].filter(Boolean).join(', ');
  const common = { spoken, ...titlesOf(id, reading) };
  if (state === 'failing') return { ...common, presence: 'failing', captions: [brief, 'failing'] };
  const presence = state === 'working' ? 'running' : 'unseen';
  if (name === 'cloud-controller-manager' && place === 'unknown' && state === 'unknown')
    return { ...common, presence, captions: ['if there is one'] };
  // The frame around it says that the control plane is outside the nodes.
  if (nodes && readingOf(API_SERVER, architecture)?.place === 'outside')
    return { ...common, presence, captions: [place === 'pod' ? 'in a Pod on your nodes' : 'on your nodes'] };
  if (isApart)
    return {
      ...common,
      presence,
      isApart,
      captions: [placeInBrief(reading), nodes!.length > 1 ? 'in Pods' : 'in a Pod'],
    };
  if (isNormal && place === 'unknown') return { ...common, presence, captions: [`no status, ${brief}`, brief] };
  return { ...common, presence, captions: container ? [`${container}, ${brief}`, container] : [brief] };
}

/** A scheduler or controller manager in Pods is drawn once, beside the API server, wherever those Pods are. */
function isDrawnApart(
  id: string,
  { place, nodes = [] }: ComponentReading,
  architecture: Architecture | undefined,
  isReplicated: boolean,
): boolean {
  if (place !== 'pod' || nodes.length === 0 || !/(scheduler|manager)$/.test(id) || id.includes('/')) return false;
  const servers = readingOf(API_SERVER, architecture)?.nodes ?? [];
  return isReplicated || nodes.some((node) => !servers.includes(node));
}

function titlesOf(id: string, reading: ComponentReading): Pick<ComponentState, 'title' | 'shortTitle'> {
  const { name, place, program } = reading;
  const title = titleOfReading(reading);
  if (place === 'replaced' || name === 'etcd') return { title, shortTitle: title.split(' ').at(-1)! };
  // Every node has a kubelet and a runtime, but it may have no kube-proxy.
  if (name === 'kube-proxy' && place === 'unknown') return { title: `${title}?`, shortTitle: `${shortTitle(id)}?` };
  return program && nodeOfAgent(id) ? { title: `${program} ${shortTitle(id)}` } : {};
}

/**
 * One frame, joined to the API server's bar, around the components that are in one program with it.
 * @returns the height that its title takes above them
 */
export function drawSharedProgram(managers: readonly string[], room: number, sheet: Sheet): number {
  const { layout, type, input } = sheet;
  const programOf = (id: string): string | undefined => readingOf(id, input.cluster.architecture)?.program;
  const program = programOf(API_SERVER);
  const end = managers.findIndex((id) => programOf(id) !== program);
  const boxes = managers.slice(0, end < 0 ? undefined : end).flatMap((id) => sheet.items.get(id)?.box ?? []);
  if (!program || !boxes[0] || room < PROGRAM_TITLE) return 0;
  const { x, width } = layout.planeBody;
  const y = boxes[0].y - PROGRAM_TITLE;
  const box = { x, y, width: center(layout.apiServer).x - x, height: bottom(boxes.at(-1)!) + 2 - y };
  sheet.add({ id: 'frame/shared-program', shape: 'frame', box, hue: API_SERVER });
  sheet.add({
    id: 'shared-program',
    shape: 'label',
    box: { x, y, width, height: PROGRAM_TITLE },
    label: `${program}, one program that contains these components`,
    place: PLACES.controlPlane,
    texts: type.line([[strong(program), quiet('is one program')], [strong(program)]], { x: 9, y: 3, width: width - 9 }),
  });
  return PROGRAM_TITLE;
}

/** On a tile they are dots, which would not show a replacement. A wide header has room for their names. */
export function namedAgentsOf({ node, form, agents }: PlacedNode, sheet: Sheet): PlacedNode['agents'] | undefined {
  const { cluster, overlays } = sheet.input;
  if (form !== 'tile' || !cluster.architecture || overlays.includes('resources')) return undefined;
  const x = right(agents.kubelet) - AGENTS.length * (NAMED_AGENT_WIDTH + 2);
  const taken = sheet.takeFromHeader(node.name, right(sheet.headerOf(node.name)) - x);
  return taken && agentsInLine({ ...taken, width: NAMED_AGENT_WIDTH }, 2);
}
