// One stored object: what it wants against what is there.
import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import { right } from '../../diagram/geometry.ts';
import { groupBy } from '../../diagram/group-by.ts';
import type { Glyph, Item, TextRun, Tone } from '../item.ts';
import { LINE, quiet, strong, type Caption, type Typesetter, type Words } from '../typesetter.ts';

export type Slot = Pick<Glyph, 'state' | 'version'>;

export interface Card extends Pick<Item, 'id' | 'state' | 'aliases' | 'emphasis'> {
  readonly ref: ObjectRef;
  readonly status: Caption;
  /** One for each version, with a slot for each Pod. */
  readonly rows?: readonly { readonly label: string; readonly slots: readonly Slot[]; readonly isKept?: boolean }[];
  readonly notes?: readonly string[];
  /** What only a screen reader is told. */
  readonly spoken?: string;
  /** Of the step's subject, or of an overlay. It gets room before the others. */
  readonly isFeatured?: boolean;
  /** It says no more than the Pod's own figure. */
  readonly isRepeat?: boolean;
}

export interface CardFace {
  readonly height: number;
  readonly texts: TextRun[];
  readonly glyphs: Glyph[];
}

export const FOLDED_HEIGHT = 22;
const PADDING = { x: 7, y: 4 };
/** The kind goes before a name is shortened below this. */
const LEAST_NAME_WIDTH = 100;
const SLOT = { size: 15, large: 24, gap: 2, least: 9 };
/** Above and below the text of a large card. */
const AIR = 4;
const SHORT_KINDS: Readonly<Record<string, string>> = {
  CertificateSigningRequest: 'CSR',
  ValidatingAdmissionPolicy: 'Policy',
  ValidatingAdmissionPolicyBinding: 'Policy binding',
  ClusterRoleBinding: 'Role binding',
  HorizontalPodAutoscaler: 'Autoscaler',
  PersistentVolumeClaim: 'Claim',
  PersistentVolume: 'Volume',
  PodDisruptionBudget: 'Budget',
};

/** For trouble whose words do not fit. */
const LAST_RESORTS: Partial<Record<Tone, string>> = { bad: 'fails', warn: 'warning', pending: 'waits' };

const kindOf = ({ kind }: ObjectRef): Words => quiet(SHORT_KINDS[kind] ?? kind);

/** The kind and the name, and the status behind them if one of these wordings fits. */
function firstLine(
  { ref }: Card,
  status: Caption,
  width: number,
  type: Typesetter,
): { title: TextRun[]; aside: TextRun[] } {
  const span = { ...PADDING, width: width - 2 * PADDING.x };
  const kind = kindOf(ref);
  const forName = Math.max(LEAST_NAME_WIDTH, span.width - type.width(kind) - 4);
  const title = type.line(
    [[kind, strong(type.shortened(ref.name, forName))], [strong(type.shortened(ref.name, span.width))]],
    span,
  );
  const x = Math.max(span.x, ...title.map(right)) + 6;
  return { title, aside: type.caption(status, { ...span, x, width: width - PADDING.x - x }, 'end') };
}

export function foldedFace(card: Card, width: number, type: Typesetter): CardFace {
  const { title, aside } = firstLine(card, card.status, width, type);
  const { wordings, tone } = card.status;
  const lastResort = LAST_RESORTS[tone];
  if (aside.length > 0 || !lastResort) return { height: FOLDED_HEIGHT, texts: [...title, ...aside], glyphs: [] };
  // Trouble matters more than the kind.
  const span = { ...PADDING, width: width - 2 * PADDING.x };
  const name = strong(type.shortened(card.ref.name, span.width / 2));
  const taken = type.width(name) + 4;
  const trouble = { wordings: [...wordings, lastResort], tone };
  const status = type.caption(trouble, { ...span, x: span.x + taken, width: span.width - taken }, 'end');
  return { height: FOLDED_HEIGHT, texts: [...type.line([[name]], span), ...status], glyphs: [] };
}

/** For when there are few cards. */
export function largeFace(card: Card, width: number, type: Typesetter): CardFace {
  const { height, texts, glyphs } = fullFace(card, width - AIR, type, SLOT.large);
  const inset = <T extends Glyph | TextRun>(part: T): T => ({ ...part, x: part.x + AIR / 2, y: part.y + AIR });
  return { height: height + 2 * AIR, texts: texts.map(inset), glyphs: glyphs.map(inset) };
}

export function fullFace(card: Card, width: number, type: Typesetter, slotSize = SLOT.size): CardFace {
  const { status, rows = [], notes = [] } = card;
  const { title, aside } = firstLine(card, { ...status, wordings: status.wordings.slice(0, 1) }, width, type);
  const span = { x: PADDING.x, width: width - 2 * PADDING.x };
  const texts = [...title, ...aside];
  const glyphs: Glyph[] = [];
  let y = PADDING.y + LINE;
  // Under the rows, it would seem to be about the last of them.
  const statusLine = quiet(aside.length > 0 ? '' : (status.wordings[0] ?? ''), status.tone);
  const statusSpan = { ...span, y: y + 1 };
  // A kind that did not fit before the name stands before the status.
  const lacksKind = title.length === 1 && aside.length === 0;
  const said = lacksKind ? [kindOf(card.ref), statusLine] : [statusLine];
  const inOneLine = type.line([said], statusSpan);
  const statusLines = inOneLine.length > 0 ? inOneLine : type.paragraph(said, statusSpan);
  texts.push(...statusLines);
  y += (inOneLine.length > 0 ? 1 : statusLines.length) * LINE;
  for (const { label, slots, isKept } of rows) {
    const size = slots.length > 0 ? slotSize : LINE;
    const middle = y + 3 + (size - LINE) / 2;
    const named = quiet(type.shortened(label, span.width * 0.6, 'caption'));
    // On a narrow card, Pods that can be counted say more than the name of their only version.
    const left = span.width - 6 - slots.length * SLOT.least;
    const words = rows.length === 1 && left >= 0 && left < type.width(named) ? quiet('') : named;
    texts.push(...type.line([[words]], { ...span, y: middle }, 'end'));
    const room = span.width - type.width(words) - 6;
    const wordings = isKept ? ['old ReplicaSet, 0 Pods', 'old, 0 Pods', 'old'] : ['0 Pods'];
    if (slots.length === 0)
      texts.push(...type.caption({ wordings, tone: 'muted' }, { ...span, y: middle, width: room }));
    glyphs.push(...slotGlyphs(slots, y + 3, room, size));
    y += size + 3;
  }
  const lines = type.paragraph(
    notes.map((note) => quiet(note)),
    { ...span, y: y + 1 },
  );
  return { height: y + lines.length * LINE + PADDING.y, texts: [...texts, ...lines], glyphs };
}

/** Too many slots become one bar, with a part for each state. */
function slotGlyphs(slots: readonly Slot[], y: number, room: number, size: number): Glyph[] {
  const pitch = Math.min(size + SLOT.gap, room / slots.length);
  const runs = pitch >= SLOT.least ? slots.map((slot) => [slot]) : [...groupBy(slots, ({ state }) => state).values()];
  let x = PADDING.x;
  return runs.map((run) => {
    const glyph: Glyph = {
      kind: pitch >= SLOT.least ? 'slot' : 'share',
      ...run[0],
      x,
      y,
      width: Math.max(2, run.length * pitch - SLOT.gap),
      height: size,
    };
    x += run.length * pitch;
    return glyph;
  });
}
