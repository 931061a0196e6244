// The instances are what several control plane nodes are about, so no overlay hides them.
import { readingOf } from '../../diagram/architecture.ts';
import { shortTitle, spokenName } from '../../diagram/parts.ts';
import { isCut, OUTSIDE } from '../../network-cuts.ts';
import { badgeOn, textBelow, TextBlock } from '../figure.ts';
import { API_SERVER } from '../identity.ts';
import { PLACES, type Item, type Tone } from '../item.ts';
import { etcdItem, textsOnBar } from '../overlays/components/component.ts';
import type { Sheet } from '../sheet.ts';
import { label, quiet, strong } from '../typesetter.ts';
import type { Instance, InstanceStatus } from './instances.ts';
import { takeoversIn } from './takeover.ts';
import { connectInstances } from './wires.ts';

const LOAD_BALANCER = 'api-load-balancer';

interface Look extends Pick<Item, 'state'> {
  readonly word: string;
  readonly tone: Tone;
}

const LOOKS: Readonly<Record<InstanceStatus, Look>> = {
  leader: { word: 'leader', tone: 'ink' },
  follower: { word: 'follower', tone: 'muted' },
  standby: { word: 'standby', tone: 'muted', state: 'idle' },
  ready: { word: 'ready', tone: 'muted' },
  running: { word: 'running', tone: 'muted' },
  embedded: { word: 'built in', tone: 'muted' },
  alone: { word: 'no leader', tone: 'warn', state: 'warning' },
  electing: { word: 'electing', tone: 'pending', state: 'waiting' },
  'not ready': { word: 'not ready', tone: 'warn', state: 'warning' },
  stopped: { word: 'stopped', tone: 'bad', state: 'stopped' },
  crashing: { word: 'crashing', tone: 'bad', state: 'stopped' },
  failing: { word: 'failing', tone: 'bad', state: 'stopped' },
  absent: { word: 'not set up', tone: 'muted', state: 'missing' },
  unknown: { word: 'unknown', tone: 'muted', state: 'missing' },
};

export function drawReplicatedPlane(sheet: Sheet): void {
  if (!sheet.layout.isReplicated) return;
  sheet.add(etcdItem(sheet));
  for (const instance of sheet.contents.instances) sheet.add(instanceItem(instance, sheet));
  sheet.add(balancerItem(sheet));
  connectInstances(sheet);
}

function instanceItem(instance: Instance, sheet: Sheet): Item {
  const { id, kind, node, target } = instance;
  const machine = sheet.layout.nodes.get(node)!;
  const box = machine.instances!.get(kind)!;
  const { word, tone, state } = lookOf(instance, sheet);
  const block = new TextBlock(textBelow(box, 2, 40), sheet.type);
  const titles = kind === API_SERVER ? ['API server', 'API'] : [shortTitle(id), 'manager'];
  block.line(titles.map((title) => [label(title, state === 'stopped' || state === 'missing' ? 'muted' : 'hue')]));
  const isSaidInHeader = instance.status === 'absent' && machine.node.isUnlisted;
  const styled = tone === 'ink' ? label : quiet;
  if (!isSaidInHeader) block.line([word, LOOKS[instance.status].word].map((text) => [styled(text, tone)]));
  const face = block.face({ kind: kind === 'etcd' ? 'disk' : 'sphere', state });
  const mark = state === 'stopped' ? 'failed' : (state === 'waiting' || state === 'warning') && state;
  return {
    id,
    shape: 'component',
    box,
    name: spokenName(id),
    label: `${spokenName(id)}, ${word}`,
    place: PLACES.node(node),
    target,
    aliases: [id],
    hue: kind,
    state,
    ...face,
    glyphs: mark ? [...face.glyphs, badgeOn(face.figure, mark)] : face.glyphs,
  };
}

/** In the hop that stores an object, each member says whether it has the change. */
function lookOf({ kind, node, status }: Instance, { input: { story, cluster } }: Sheet): Look {
  const reading = readingOf(kind, cluster.architecture);
  if (status === 'embedded')
    return {
      ...LOOKS.embedded,
      word: `in ${reading?.program}`,
      state: reading?.state === 'unknown' ? 'idle' : undefined,
    };
  const frame = story?.frames[story.index];
  const members = kind === 'etcd' && frame?.to === 'etcd' ? frame.instances?.members : undefined;
  if (members?.includes(node)) return { word: 'stored it', tone: 'ink' };
  if (members && LOOKS[status].state !== 'stopped' && status !== 'absent') return { ...LOOKS.alone, word: 'missed it' };
  const hasTakenOver = takeoversIn(cluster).some((takeover) => takeover.kind === kind && takeover.to === node);
  return status === 'leader' && hasTakenOver ? { ...LOOKS.leader, word: 'took over' } : LOOKS[status];
}

/** It keeps the id of the API server, for which it stands to every client. */
function balancerItem(sheet: Sheet): Item {
  const { parts, provider } = sheet.input.cluster;
  const part = parts.find(({ id }) => id === LOAD_BALANCER);
  // Nothing that is stored says how clients reach the servers of somebody else's cluster.
  const name = provider === 'context' ? 'API endpoint' : 'load balancer';
  const { word, tone, state } =
    part?.running === false ? LOOKS[part.absence ? 'absent' : 'stopped'] : serversLook(sheet);
  const title = strong(name, state ? 'muted' : 'hue');
  return {
    id: API_SERVER,
    shape: 'component',
    box: sheet.layout.apiServer,
    name: `the ${name}`,
    label: word ? `${name}, ${word}` : name,
    place: PLACES.controlPlane,
    target: part?.id,
    hue: API_SERVER,
    state,
    texts: textsOnBar([[title, quiet(word, tone)], [title]], sheet),
  };
}

function serversLook({ contents, input }: Sheet): Look {
  const { cuts = [] } = input.cluster;
  const reading = readingOf(API_SERVER, input.cluster.architecture);
  const servers = contents.instances.filter(({ kind, status }) => kind === API_SERVER && status !== 'absent');
  const reached = servers.filter(({ node }) => !isCut(cuts, node, OUTSIDE));
  // Of a context's endpoint, the answer to Orrery's own request is known even if its servers are not.
  if (servers.length === 0 || reached.some(({ status }) => ['running', 'embedded', 'unknown'].includes(status)))
    return { word: reading?.brief ?? '', tone: reading?.state === 'failing' ? 'bad' : 'muted' };
  const ready = reached.filter(({ status }) => status === 'ready').length;
  if (ready === 0) return { word: 'no API server is ready', tone: 'bad' };
  return {
    word: servers.length === 1 ? '1 API server ready' : `${ready} of ${servers.length} API servers ready`,
    tone: 'ink',
  };
}
