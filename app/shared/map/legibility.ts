// The rules that every scene keeps. The tests, the proofs of the course and the gallery all apply them.
import { bottom, grown, right, sharedArea, type Box } from '../diagram/geometry.ts';
import type { Item } from './item.ts';
import { POD_HEIGHT } from './layout/grid.ts';
import type { MapScene } from './scene.ts';
import { isSolid } from './sheet.ts';

const contains = (outer: Box, inner: Box): boolean =>
  inner.x >= outer.x && inner.y >= outer.y && right(inner) <= right(outer) && bottom(inner) <= bottom(outer);

/** What overlaps, is cut off, has lost its name or hides a failure. */
export function legibilityProblems({ items, links, width, height }: MapScene): string[] {
  const solids = items.filter(isSolid);
  const ids = new Set(items.map(({ id }) => id));
  return [
    ...solids.flatMap((item, index) =>
      solids
        .slice(index + 1)
        .filter(({ box }) => sharedArea(item.box, box) > 0)
        .map(({ id }) => `${item.id} overlaps ${id}`),
    ),
    ...items.filter(({ box }) => !contains({ x: 0, y: 0, width, height }, box)).map(({ id }) => `${id} leaves the map`),
    ...items.flatMap(textProblems),
    ...items.filter((item) => hidesFailure(item, items)).map(({ id }) => `${id} does not show that it fails`),
    ...links.filter(({ from, to }) => !ids.has(from) || !ids.has(to)).map(({ id }) => `the line ${id} has a loose end`),
  ];
}

function textProblems({ id, box, shape, figure, texts = [] }: Item): string[] {
  const needsName = shape === 'pod' || shape === 'card' || id.startsWith('node/');
  if (needsName && texts.length === 0) return [`${id} has no name`];
  return texts.flatMap((run, index) => {
    if (!contains(grown({ ...box, x: 0, y: 0 }, 0.5), run)) return `"${run.text}" leaves ${id}`;
    const others = [...texts.slice(index + 1), ...(figure ? [figure] : [])];
    return others.some((other) => sharedArea(run, other) > 0) ? `"${run.text}" is covered in ${id}` : [];
  });
}

/** A failure has a word or a mark. A Pod with room for two lines has both, and a cell changes its shape. */
function hidesFailure(item: Item, items: readonly Item[]): boolean {
  const { id, state, shape, box } = item;
  const speaker = id.startsWith('frame/node/') ? items.find((other) => id === `frame/${other.id}`)! : item;
  if (state !== 'failed' || shape === 'cell' || !isSolid(speaker)) return false;
  const hasWord = speaker.texts?.some(({ tone }) => tone === 'bad');
  const hasMark = speaker.glyphs?.some((glyph) => glyph.kind === 'health' && glyph.state === 'failed');
  return shape === 'pod' && box.height >= POD_HEIGHT.brief ? !(hasWord && hasMark) : !(hasWord || hasMark);
}
