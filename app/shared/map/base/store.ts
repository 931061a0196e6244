// The place of the cards. Until the components are drawn, a plain store and one controller stand for them.
import { unavailableComponent } from '../../diagram/nodes.ts';
import { bottom, center, type Box } from '../../diagram/geometry.ts';
import { textBelow, textBeside, TextBlock, type Face } from '../figure.ts';
import { PLACES, type Item } from '../item.ts';
import type { Sheet } from '../sheet.ts';
import { heading, strong, type Words } from '../typesetter.ts';

export const STORE = 'frame/etcd';
export const CONTROLLER = 'controller';
export const STORE_TITLE = 28;
const PADDING = 5;
const CONTROLLER_SIZE = { height: 100, gap: 22 };

export function cardAreaIn({ x, y, width, height }: Box): Box {
  return { x: x + PADDING, y: y + STORE_TITLE, width: width - 2 * PADDING, height: height - STORE_TITLE - PADDING };
}

export function storeTitle(
  titles: readonly Words[][],
  state: Item['state'],
  { store, type }: Sheet,
): Face & { box: Box } {
  const box = { x: store.x + PADDING, y: store.y + 3, width: store.width - 2 * PADDING, height: STORE_TITLE - 6 };
  const block = new TextBlock(textBeside(box, 20), type);
  block.line(titles);
  return { box, ...block.face({ kind: 'disk', state }) };
}

/** Returns the room for the cards. The controller is drawn only if they can spare its room. */
export function drawStore(cardsHeight: number, sheet: Sheet): Box {
  const { store, items, contents, layout } = sheet;
  const above = { ...store, height: store.height - CONTROLLER_SIZE.height - CONTROLLER_SIZE.gap };
  const isPlain = store.width > layout.planeBody.width;
  const hasWorkload = contents.wanted.some(({ replicas }) => replicas !== undefined);
  const hasController = isPlain && hasWorkload && cardsHeight <= cardAreaIn(above).height;
  const box = hasController ? above : store;
  const state = items.get('etcd')?.state;
  sheet.add({ id: STORE, name: 'what you asked for', shape: 'frame', box, hue: 'etcd', state });
  if (!items.has('etcd')) {
    const titles = [[strong(PLACES.asked)], [strong('Asked for')]];
    sheet.add({ id: 'store', shape: 'label', hue: 'etcd', ...storeTitle(titles, undefined, sheet) });
  }
  if (hasController) drawController(above, sheet);
  return cardAreaIn(box);
}

function drawController(store: Box, sheet: Sheet): void {
  const hue = 'kube-controller-manager';
  const box = { ...store, y: bottom(store) + CONTROLLER_SIZE.gap, height: CONTROLLER_SIZE.height };
  const state = sheet.input.cluster.parts.some(({ id, running }) => id === hue && !running) ? 'stopped' : undefined;
  const block = new TextBlock(textBelow(box, 2, 56), sheet.type);
  const does =
    state ?? (unavailableComponent(sheet.input.cluster.parts) ? 'waits for the API' : 'compares and corrects');
  block.line([[heading('a controller', 'hue')]]);
  block.caption({ wordings: [does], tone: state ? 'bad' : 'muted' });
  const name = 'A controller';
  const face = block.face({ kind: 'planet', state });
  sheet.add({
    id: CONTROLLER,
    name,
    shape: 'label',
    box,
    label: `${name}, ${does}`,
    place: PLACES.controlPlane,
    hue,
    state,
    ...face,
  });
  const points = [box.y + 2, bottom(store)].map((y) => ({ x: center(box).x, y }));
  if (!state)
    sheet.link({
      id: `${CONTROLLER} ${STORE}`,
      from: CONTROLLER,
      verb: 'watches',
      to: STORE,
      points,
      state: 'ghost',
      hue,
    });
}
