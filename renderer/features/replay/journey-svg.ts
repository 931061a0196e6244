// A journey as one animated SVG file, drawn from the same scenes as the diagram. It needs no script and no other file.
import { toHtml } from 'hast-util-to-html';
import type { ClusterSnapshot } from '../../../app/contracts/ipc/map.ts';
import { buildScene } from '../cluster-map/scene.ts';
import type { StoryFrame } from '../../diagram/story.ts';
import { stageLabel, STAGES } from '../journey/stages.ts';
import type { MeasureText } from '../../diagram/geometry.ts';
import type { OwnerColors } from '../../diagram/workloads.ts';
import { drawScene, hueOf, INK } from './scene-svg.ts';
import { element, rectangle, textIn, textNode } from '../../diagram/svg-elements.ts';

const SIZE = { width: 960, height: 400 };
const HEADER = 34;
const FOOTER = 62;
const SECONDS_PER_FRAME = 2.5;

/** A frame, and the cluster as it was then. */
export interface Still {
  readonly frame: StoryFrame;
  readonly cluster: ClusterSnapshot;
}

/** The program, its first plain words and a file name. Flags and values are left out, because they can be secrets. */
export function commandWithoutValues(command: string): string {
  const start = /(?:^|[\s|;&])((?:kubectl|k|helm|lab)(?: [a-z][\w./-]*(?=\s|$)){0,3}(?: -f [\w./-]+(?=\s|$))?)(?=\s|$)/;
  const shown = start.exec(command)?.[1];
  if (!shown) return 'What happened';
  return shown === command.trim() ? shown : `${shown} …`;
}

export function journeySvg(
  command: string,
  stills: readonly Still[],
  colors: OwnerColors,
  measure: MeasureText,
): string {
  const frames = stills.map(({ frame }) => frame);
  const scenes = stills.map(({ cluster }, index) =>
    buildScene({ cluster, story: { frames, index }, scope: { showSystem: false }, size: SIZE, measure }),
  );
  const width = Math.max(...scenes.map(({ layout }) => layout.width));
  const footerY = HEADER + Math.max(...scenes.map(({ layout }) => layout.height));
  const height = footerY + FOOTER;
  const pitch = (width - 24) / frames.length;
  const line = { x: 4, width: width - 8, height: 22 };
  const heading = commandWithoutValues(command);

  const groups = scenes.map((scene, index) => {
    const { summary, stage, ghost, inferred } = frames[index]!;
    const hue = hueOf(STAGES[stage].part);
    const label = [stageLabel(stage), ghost && 'not yet', inferred && 'inferred'].filter(Boolean).join(' · ');
    return element(
      'g',
      { className: 'hop', style: `animation-delay:${index * SECONDS_PER_FRAME}s` },
      element('g', { transform: `translate(0 ${HEADER})` }, ...drawScene(scene, colors, measure)),
      ...textIn({ ...line, y: footerY }, [{ text: summary, style: 'title', fill: INK.text }], 'start', measure),
      rectangle({ x: 12, y: footerY + 27, width: pitch * (index + 1), height: 4 }, { fill: hue }, 2),
      ...textIn({ ...line, y: footerY + 34 }, [{ text: label, style: 'title', fill: hue }], 'start', measure),
    );
  });
  const animation =
    `.hop{visibility:hidden;animation:hop ${frames.length * SECONDS_PER_FRAME}s step-end infinite}` +
    `@keyframes hop{0%{visibility:visible}${100 / frames.length}%,100%{visibility:hidden}}` +
    'svg:active .hop{animation-play-state:paused}';
  const svg = element(
    'svg',
    {
      xmlns: 'http://www.w3.org/2000/svg',
      viewBox: `0 0 ${width} ${height}`,
      role: 'img',
      fontFamily: 'Inter, Arial, sans-serif',
    },
    element('title', {}, textNode(heading)),
    element('desc', {}, textNode(frames.map(({ summary }) => summary).join(' '))),
    element('style', {}, textNode(animation)),
    rectangle({ x: 0, y: 0, width, height }, { fill: INK.paper }, 0),
    ...textIn({ ...line, y: 6 }, [{ text: `$ ${heading}`, style: 'title', fill: INK.text }], 'start', measure),
    rectangle({ x: 12, y: footerY + 27, width: width - 24, height: 4 }, { fill: INK.line }, 2),
    ...groups,
  );
  return `${toHtml(svg, { space: 'svg' })}\n`;
}
