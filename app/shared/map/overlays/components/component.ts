import type { Box } from '../../../diagram/geometry.ts';
import { kindOf, nodeOfAgent, partInfo, shortTitle, spokenName } from '../../../diagram/parts.ts';
import { isHungProxy } from '../../hung-proxy.ts';
import { API_SERVER, itemIdOf, SCHEDULER } from '../../identity.ts';
import { PLACES, type Item, type TextRun } from '../../item.ts';
import { API_WIDTH } from '../../layout/plane.ts';
import type { Sheet } from '../../sheet.ts';
import { awaitsEtcd, awaitsRuntime, isSwitchedOff } from '../../switched-off.ts';
import { label, LINE, quiet, strong, type Caption, type Words } from '../../typesetter.ts';
import { componentState, type ComponentState } from './captions.ts';
import { PROGRAM, programOf, programState } from './program.ts';
import { storeTitle } from '../../base/store.ts';
import { badgeOn, textBelow, TextBlock, type Arrangement } from '../../figure.ts';
import { readingOf } from '../../../diagram/architecture.ts';
import { stateAsRead } from './as-read.ts';

const API_FACE_HEIGHT = 92;
const STATES = {
  running: undefined,
  unknown: undefined,
  unseen: undefined,
  stopped: 'stopped',
  off: 'off',
  failing: 'failed',
  absent: 'missing',
} as const;

function identityOf(id: string, state: ComponentState, place: string): Omit<Item, 'box'> {
  return {
    id,
    shape: 'component',
    label: [spokenName(id), state.spoken].filter(Boolean).join(', '),
    place,
    target: id,
    hue: kindOf(id),
    state: state.isOpen ? 'warning' : state.presence === 'unseen' ? 'idle' : STATES[state.presence],
  };
}

/** A sphere with its name, and one current line where there is room. */
export function componentItem(id: string, box: Box, arrangement: Arrangement, place: string, sheet: Sheet): Item {
  const state = stateOf(id, sheet);
  const item = identityOf(id, state, place);
  const block = new TextBlock(arrangement, sheet.type);
  // An agent's name is all that its place is wide enough for.
  const isAgent = nodeOfAgent(id) !== undefined;
  block.line(titlesOf(id, isAgent || arrangement.lines > 1 ? { ...state, captions: [] } : state, label));
  if (!isAgent) block.caption(captionOf(state));
  const face = block.face({ kind: kindOf(id) === 'etcd' ? 'disk' : 'sphere', state: item.state });
  const isMarked = item.state === 'failed' || ((item.state === 'stopped' || state.isOpen) && face.figure.width >= 20);
  const badges = isMarked ? [badgeOn(face.figure, state.isOpen ? 'warning' : 'failed')] : [];
  return { ...item, box, ...face, glyphs: [...face.glyphs, ...badges] };
}

/** The title of the store. */
export function etcdItem(sheet: Sheet): Item {
  const state = stateOf('etcd', sheet);
  const item = identityOf('etcd', state, PLACES.controlPlane);
  const hasNews = item.state ?? sheet.input.cluster.parts.find(({ id }) => id === 'etcd')?.protection;
  const captions = hasNews ? state.captions : usualEtcdCaptions(sheet);
  return {
    ...item,
    shape: 'label',
    ...storeTitle(titlesOf('etcd', { ...state, captions }, strong), item.state, sheet),
  };
}

function usualEtcdCaptions({ contents }: Sheet): string[] {
  const members = contents.instances.filter(({ kind, status }) => kind === 'etcd' && status !== 'absent');
  const copies = members.filter(({ status }) => status === 'leader' || status === 'follower').length;
  if (copies === 0) return ['keeps what you asked for', 'what you asked for'];
  // A member that is down still counts towards the majority.
  const share = `on ${copies} of ${members.length}`;
  if (copies < members.length) return [`stored ${share} members`, `${share} members`, share];
  const where = copies === 1 ? 'on 1 member' : `on ${copies} members`;
  return [`stored ${where}`, where];
}

/** An upright bar, which every wire meets. */
export function apiServerItem(sheet: Sheet): Item {
  const state = stateOf(API_SERVER, sheet);
  const box = sheet.layout.apiServer;
  const item = { ...identityOf(API_SERVER, state, PLACES.controlPlane), box };
  if (box.width < API_WIDTH.large) return { ...item, texts: textsOnBar(titlesOf(API_SERVER, state, strong), sheet) };
  const height = Math.min(API_FACE_HEIGHT, box.height);
  const block = new TextBlock(textBelow({ ...box, height }, 3, 44), sheet.type);
  block.line(titlesOf(API_SERVER, { ...state, captions: [] }, strong));
  block.caption(captionOf(state));
  const { texts, glyphs } = block.face({ kind: 'sphere', state: item.state });
  const centred = <Part extends Box>(part: Part): Part => ({
    ...part,
    y: part.y + Math.floor((box.height - height) / 2),
  });
  return { ...item, texts: texts.map(centred), glyphs: glyphs.map(centred) };
}

export function textsOnBar(choices: readonly Words[][], sheet: Sheet): TextRun[] {
  const box = sheet.layout.apiServer;
  const span = { x: 6, y: (box.width - LINE) / 2, width: box.height - 12 };
  return sheet.type.line(choices, span, 'middle').map((run) => ({
    ...run,
    isUpright: true,
    x: run.y,
    y: box.height - run.x - run.width,
    width: LINE,
    height: run.width,
  }));
}

export function stateOf(id: string, { input, layout, contents }: Sheet): ComponentState {
  const { cluster, story } = input;
  const program = id === PROGRAM && programOf(cluster, story);
  if (program) return programState(program);
  const switched = input.switches ? cluster.parts.find((part) => part.id === id) : undefined;
  if (switched && isSwitchedOff(switched)) return { presence: 'off', spoken: 'off', captions: ['off'] };
  if (switched && awaitsRuntime(switched)) return { presence: 'off', spoken: 'has exited', captions: [] };
  if (switched && awaitsEtcd(switched, cluster.parts))
    return { presence: 'off', spoken: 'waits for etcd', captions: ['waits for etcd', 'waits'] };
  if (isHungProxy(id, cluster))
    return { presence: 'stopped', spoken: 'stopped, although its Pod is Running', captions: ['stopped'] };
  const reading = readingOf(id, cluster.architecture);
  const state = reading
    ? stateAsRead(id, reading, cluster.architecture, layout.isReplicated)
    : componentState(id, new Map(cluster.parts.map((part) => [part.id, part])), cluster.provider);
  // kind cannot ask the components of a machine without power.
  if (!STATES[state.presence] && nodeOfAgent(id) && contents.off.has(nodeOfAgent(id)))
    return { presence: 'stopped', spoken: 'stopped', captions: ['stopped'] };
  if (STATES[state.presence] || state.isOpen) return state;
  // What a component does now is told in terms that such a chapter has not taught.
  if (input.switches) return { ...state, captions: ['on'] };
  // Captions tell what a component does now, which need not be what it did at this hop.
  const frame = story?.frames[story.index];
  if (frame) {
    const isActing = id.endsWith('-manager') && itemIdOf(frame.component) === id && !frame.ghost;
    return { ...state, captions: [], ...(isActing && { title: frame.actor }) };
  }
  // It counts the load balancers of Services, which would be taken for that of the API servers.
  if (layout.isReplicated && !reading && id === 'cloud-controller-manager') return { ...state, captions: [] };
  return id === SCHEDULER && layout.tray.count > 0 ? { ...state, captions: [`${layout.tray.count} waiting`] } : state;
}

function captionOf({ presence, isOpen, captions }: ComponentState): Caption {
  return {
    wordings: captions,
    tone: presence === 'stopped' || presence === 'failing' ? 'bad' : isOpen ? 'warn' : 'muted',
  };
}

/** Its name and caption in one line. Only trouble or its place is worth a shorter name. */
function titlesOf(id: string, state: ComponentState, styled: typeof strong): Words[][] {
  const { wordings, tone } = captionOf(state);
  const full = styled(state.title ?? partInfo(id).title, STATES[state.presence] ? 'muted' : 'hue');
  const short = { ...full, text: state.shortTitle ?? shortTitle(id) };
  const titles = state.presence !== 'running' || state.isOpen || state.isApart ? [full, short] : [full];
  return [...titles.flatMap((title) => wordings.map((text) => [title, quiet(text, tone)])), [full], [short]];
}
