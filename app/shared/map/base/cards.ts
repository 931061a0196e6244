import { bottom, sum, type Box } from '../../diagram/geometry.ts';
import { isNamedBy } from '../identity.ts';
import { PLACES } from '../item.ts';
import type { Sheet } from '../sheet.ts';
import { LINE, quiet } from '../typesetter.ts';
import { askedFor } from './asked-for.ts';
import { FOLDED_HEIGHT, foldedFace, fullFace, largeFace, type Card, type CardFace } from './card.ts';
import { cardAreaIn, drawStore } from './store.ts';

const GAP = 4;
const RANK_OF_NAMED = 1;

/** Cards keep their order. Room goes to the most important; the others fold to one line, or are counted. */
export function drawCards(sheet: Sheet): void {
  const { type } = sheet;
  const cards = askedFor(sheet);
  const { width, height: room } = cardAreaIn(sheet.store);
  const canBeLarge = cards.length * FOLDED_HEIGHT <= room;
  const large = new Map(canBeLarge ? cards.map((card) => [card, largeFace(card, width, type)]) : []);
  const needed = canBeLarge ? sum([...large.values()].map(({ height }) => height + GAP)) - GAP : Infinity;
  const area = drawStore(needed, sheet);
  if (cards.length === 0) return drawHint(area, sheet);
  const faces = needed <= area.height ? large : crowdedFaces(cards, area, sheet);
  let { y } = area;
  for (const card of cards) {
    const face = faces.get(card);
    if (!face) continue;
    const { id, ref, state, aliases, emphasis } = card;
    const { height, texts, glyphs } = face;
    sheet.add({
      id,
      shape: 'card',
      box: { ...area, y, height },
      label: labelOf(card),
      place: PLACES.asked,
      target: ref,
      state,
      aliases,
      emphasis,
      texts,
      glyphs,
    });
    y += height + GAP;
  }
  if (faces.size === cards.length || y + LINE > bottom(area)) return;
  const hidden = cards.filter((card) => !faces.has(card));
  const failing = hidden.filter(({ state }) => state === 'failed').length;
  const label = `${hidden.length} more in Objects${failing > 0 ? `, ${failing} failing` : ''}`;
  const wordings = [label, failing > 0 ? `${failing} more failing` : `${hidden.length} more`];
  const texts = type.caption({ wordings, tone: failing > 0 ? 'bad' : 'muted' }, { x: 7, y: 0, width: area.width - 7 });
  sheet.add({
    id: 'more-cards',
    shape: 'label',
    box: { ...area, y, height: LINE },
    label,
    place: PLACES.asked,
    does: 'show-objects',
    texts,
  });
}

function labelOf({ ref, status, notes = [], spoken }: Card): string {
  const title = `${['Pod', 'Node'].includes(ref.kind) ? `Stored ${ref.kind}` : ref.kind} ${ref.name}`;
  return [title, ref.namespace && `namespace ${ref.namespace}`, status.wordings[0], ...notes, spoken]
    .filter(Boolean)
    .join(', ');
}

/** Cards that only repeat a Pod get the room that the others leave. */
function crowdedFaces(cards: readonly Card[], area: Box, sheet: Sheet): Map<Card, CardFace> {
  const repeats = cards.filter(({ isRepeat }) => isRepeat);
  const others = cards.filter(({ isRepeat }) => !isRepeat);
  if (repeats.length === 0 || others.length === 0) return facesOf(cards, area, sheet);
  // One line stays free, so that no card goes without being counted.
  const faces = facesOf(others, { ...area, height: area.height - LINE - GAP }, sheet);
  if (faces.size < others.length) return facesOf(others, area, sheet);
  const height = area.height - sum([...faces.values()].map((face) => face.height + GAP));
  if (height + GAP < Math.min(2, repeats.length) * (FOLDED_HEIGHT + GAP)) return faces;
  return new Map([...faces, ...facesOf(repeats, { ...area, height }, sheet)]);
}

function facesOf(
  cards: readonly Card[],
  cardArea: Box,

  { type, contents, input }: Sheet,
): Map<Card, CardFace> {
  const named = [...(input.subject ?? []), ...(input.pinned ?? [])];
  const rankOf = ({ id, ref, state, isFeatured, rows, notes, emphasis }: Card): number => {
    const isNamed = (ref.kind !== 'Pod' || Boolean(notes?.length)) && isNamedBy(named, { target: ref });
    const isInTrouble = state === 'waiting' || state === 'warning' || state === 'failed';
    // An overlay's cards must not crowd out the app itself.
    const isWorkload = Boolean(rows?.length) && emphasis !== 'receded';
    return [
      contents.told.has(id),
      isNamed,
      isInTrouble,
      isWorkload,
      isFeatured,
      ref.kind === 'Service',
      ref.kind !== 'Namespace',
      true,
    ].indexOf(true);
  };
  const ranks = new Map(cards.map((card) => [card, rankOf(card)]));
  const ranked = cards.toSorted((a, b) => ranks.get(a)! - ranks.get(b)!);
  const pitch = FOLDED_HEIGHT + GAP;
  const room = cardArea.height + GAP;
  // The first card, and a second that is in question, are worth more unfolded than a list of all the others.
  const leading = ranked.slice(0, ranked[1] && ranks.get(ranked[1])! <= RANK_OF_NAMED ? 2 : 1);
  const extras = leading.map((card) => fullFace(card, cardArea.width, type).height - FOLDED_HEIGHT);
  const reserved = [sum(extras), extras[0]!].find((extra) => extra + 3 * pitch <= room) ?? 0;
  const forCount = ranked.length * pitch + reserved <= room || room < 2 * pitch ? 0 : LINE + GAP;
  const shown = ranked.slice(0, Math.max(0, Math.floor((room - reserved - forCount) / pitch)));
  let free = room - forCount - shown.length * pitch;
  return new Map(
    shown.map((card) => {
      const full = fullFace(card, cardArea.width, type);
      const face = full.height - FOLDED_HEIGHT <= free ? full : foldedFace(card, cardArea.width, type);
      free -= face.height - FOLDED_HEIGHT;
      return [card, face];
    }),
  );
}

function drawHint(area: Box, sheet: Sheet): void {
  const { type, input } = sheet;
  if (area.height < 3 * LINE || input.cluster.nodes.length === 0 || input.story || !input.records) return;
  // The database of somebody's own cluster holds plenty that has no card.
  if (input.cluster.provider === 'context') return;
  const hint = quiet('What you ask for will be kept here');
  const texts = type.paragraph([hint], { x: 8, y: 0, width: area.width - 16 }, 'middle');
  const height = texts.length * LINE;
  sheet.add({
    id: 'no-cards',
    shape: 'label',
    box: { ...area, y: area.y + (area.height - height) / 2, height },
    texts,
  });
}
