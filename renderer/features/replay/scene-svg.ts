import type { Element } from 'hast';
import { arrowPaths, type Action } from '../cluster-map/action.ts';
import { TWO_LINES } from '../cluster-map/cards.ts';
import { controlPlaneOutline } from '../cluster-map/outline.ts';
import { kindOf, partInfo, shortTitle } from '../../diagram/parts.ts';
import { podNotes } from '../cluster-map/pod-notes.ts';
import type { Scene } from '../cluster-map/scene.ts';
import { roundedPath, type MeasureText } from '../../diagram/geometry.ts';
import type { OwnerColors } from '../../diagram/workloads.ts';
import { element, rectangle, textIn, type Line } from '../../diagram/svg-elements.ts';

/** The light theme, which suits slides and paper. */
export const INK = {
  paper: '#fbfaf7',
  panel: '#f2f0ea',
  raised: '#fff',
  line: '#d3d0c7',
  text: '#191c22',
  muted: '#5c626d',
};
const GOOD = { stroke: '#2c6e33', fill: '#e4f1e4' };
const BAD = { stroke: '#b3261e', fill: '#fbe4e2' };
const RECORD = { stroke: '#8a5a00', fill: '#f7ecd6' };
const OWNERS = ['#2f62e0', '#9445cf', '#08889b', '#c63f96', '#77791f', '#8a5a3c'];
const HUES: Readonly<Record<string, string>> = {
  etcd: '#8a5a00',
  'kube-apiserver': '#2557d6',
  'kube-scheduler': '#6f3fae',
  'kube-controller-manager': '#0f7068',
  'cloud-controller-manager': '#ab3465',
  kubelet: '#2c6e33',
  'kube-proxy': '#a3470c',
  'container-runtime': '#3a4256',
};
export const hueOf = (id: string): string => HUES[kindOf(id)] ?? INK.text;

const title = (text: string, fill: string = INK.text): Line => ({ text, style: 'title', fill });
const caption = (text: string, fill: string = INK.muted): Line => ({ text, style: 'caption', fill });

/** One scene as SVG elements. */
export function drawScene(scene: Scene, colors: OwnerColors, measure: MeasureText): Element[] {
  return [
    ...drawNodes(scene, measure),
    ...scene.layout.edges.map(({ points }) =>
      element('path', { d: roundedPath(points), stroke: INK.line, fill: 'none' }),
    ),
    ...drawComponents(scene, measure),
    ...drawPods(scene, colors, measure),
    ...(scene.action ? drawAction(scene.action, measure) : []),
  ];
}

function drawNodes({ layout }: Scene, measure: MeasureText): Element[] {
  const joined = layout.nodes.find(({ form }) => form === 'joined');
  const heading = joined ? `Control plane, on node ${joined.node.name}` : 'Control plane';
  return [
    element('path', { d: controlPlaneOutline(layout), fill: INK.panel, stroke: INK.line }),
    ...textIn({ ...layout.frame, height: 22 }, [title(heading)], 'start', measure),
    ...layout.nodes
      .filter((box) => box !== joined)
      .flatMap((box) => {
        const { name, ready } = box.node;
        const label = ready ? title(name) : title(`${name}: NotReady`, BAD.stroke);
        const frame = rectangle(box, ready ? { fill: INK.panel, stroke: INK.line } : BAD, 10);
        return [frame, ...textIn(box.header, [label], 'start', measure)];
      }),
  ];
}

function drawComponents({ layout, components, action }: Scene, measure: MeasureText): Element[] {
  return [...layout.components].flatMap(([id, box]) => {
    const { presence, captions } = components.get(id)!;
    const isStopped = presence === 'stopped';
    const isActor = !isStopped && !action?.isGhost && action?.actors.has(id);
    const color = isActor ? INK.raised : action?.partners.has(id) ? hueOf(id) : INK.muted;
    const full = partInfo(id).title;
    const name = measure(full, 'title') <= box.width - 8 ? full : shortTitle(id);
    const running = { fill: isActor ? hueOf(id) : INK.raised, stroke: color === INK.muted ? INK.line : hueOf(id) };
    const lines = isStopped
      ? [title(name, BAD.stroke), caption('stopped', BAD.stroke)]
      : [title(name, color), caption(captions[0] ?? '', color)];
    const shape = rectangle(box, isStopped ? { ...BAD, strokeDasharray: '4 3' } : running);
    return box.width < 24 ? [shape] : [shape, ...textIn(box, lines, 'middle', measure)];
  });
}

function drawPods({ layout, subjects, waitingLabel }: Scene, colors: OwnerColors, measure: MeasureText): Element[] {
  const notes = podNotes(layout.pods.map(({ pod }) => pod));
  const { waiting } = layout;
  const label = waiting.hasLabel
    ? textIn({ ...waiting, height: 18 }, [caption(waitingLabel, hueOf('kube-scheduler'))], 'start', measure)
    : [];
  const tiles = layout.pods.flatMap((box) => {
    const { id, name, health, status, workload } = box.pod;
    const stroke = OWNERS[colors.get(workload) ?? -1] ?? INK.muted;
    const solid = { stroke, fill: stroke, fillOpacity: box.form === 'cell' ? 0.7 : 0.15 };
    const hollow = { stroke: health === 'waiting' ? stroke : INK.muted, fill: INK.raised, strokeDasharray: '4 3' };
    const shape = rectangle(box, health === 'failed' ? BAD : health === 'ready' ? solid : hollow, 4);
    const detail = subjects.get(id) || [status, notes.get(id)].filter(Boolean).join(' · ');
    return box.form === 'cell' ? [shape] : [shape, ...textIn(box, [title(name), caption(detail)], 'start', measure)];
  });
  return [...label, ...tiles];
}

function drawAction(action: Action, measure: MeasureText): Element[] {
  const hue = hueOf(action.hue);
  const cardHue = action.isProblem ? BAD.stroke : hue;
  const dashes = { stroke: hue, fill: 'none', strokeDasharray: '4 3' };
  return [
    ...action.rules.map((d) => element('path', { d, ...dashes })),
    ...action.arrows
      .map(arrowPaths)
      .flatMap(({ line, head }) => [
        element('path', { d: line, ...dashes, strokeWidth: 2.5, ...(!action.isGhost && { strokeDasharray: 'none' }) }),
        element('path', { d: head, fill: hue }),
      ]),
    ...action.records.flatMap((record) => [
      rectangle(record, { fill: RECORD.fill }, 4),
      ...textIn(record, [caption(record.text, RECORD.stroke)], 'middle', measure),
    ]),
    ...action.cards.flatMap((card) => {
      const twoLines = [title(card.title), caption(card.badge, cardHue)];
      const lines = card.height >= TWO_LINES ? twoLines : [title(`${card.title}: ${card.badge}`)];
      return [
        rectangle(card, { fill: INK.raised, stroke: cardHue, strokeWidth: 1.5 }, 8),
        ...textIn(card, lines, 'start', measure),
      ];
    }),
    ...action.verdicts.flatMap((verdict) => {
      const paint = { chosen: GOOD, refused: BAD, fits: { stroke: INK.muted, fill: INK.raised } }[verdict.outcome];
      return [
        rectangle(verdict, paint, 11),
        ...textIn(verdict, [caption(verdict.text, paint.stroke)], 'middle', measure),
      ];
    }),
  ];
}
