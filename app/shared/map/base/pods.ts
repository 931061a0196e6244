import { center, right } from '../../diagram/geometry.ts';
import { groupBy } from '../../diagram/group-by.ts';
import { objectKey } from '../../diagram/object-key.ts';
import { podRef } from '../../diagram/subject.ts';
import { briefOf, shownHealth } from '../../flagged.ts';
import { PLACES, textToneOf } from '../item.ts';
import { arrangeSeat, isNamed } from '../layout/grid.ts';
import type { Sheet } from '../sheet.ts';
import { label, quiet, type Caption } from '../typesetter.ts';
import { podFace, splitName } from './pod-face.ts';
import { podNotes, type PodNotes } from './pod-notes.ts';
import type { TruePod } from '../true-pods.ts';

/** For a Pod that has no room for kubectl's word. */
const SHORT_STATUS: readonly (readonly [RegExp, string])[] = [
  [/CrashLoop/, 'crashing'],
  [/Image/, 'no image'],
  [/Config/, 'config error'],
  [/CreateContainer|RunContainer/, 'cannot start'],
  [/Creating|Initializing/, 'starting'],
  [/Terminating/, 'deleting'],
  [/not ready/, 'not ready'],
  [/powered off/, 'no power'],
];

export function drawPods(sheet: Sheet): void {
  const { contents, layout, input, type } = sheet;
  const notes = podNotes(contents.pods);
  const byName = groupBy(contents.pods, ({ name }) => name);
  const standIns = new Set(input.standIns);
  if (layout.tray.count > 0) drawTray(sheet);
  noteWhatKubectlSays(sheet);
  for (const pod of contents.pods) {
    const box = layout.pods.get(pod.id);
    if (!box) continue;
    const [, kind = '', name = ''] = pod.workload.split('/');
    const card = sheet.items.get(objectKey({ kind, namespace: pod.namespace, name }));
    const isStandIn = standIns.has(`${pod.namespace}/${pod.name}`);
    const wait = pod.isUnlisted ? undefined : contents.waits.get(objectKey(podRef(pod)));
    const mark = pod.isUnlisted ? undefined : contents.marks.get(objectKey(podRef(pod)));
    // Where no kubelet can report, the figure shows what runs on the machine, and not the stored object.
    const isStored = !pod.isUnlisted && !pod.kubectlSays && !contents.knownToRun.has(pod.uid);
    const flag = isStored ? contents.flags.get(objectKey(podRef(pod))) : undefined;
    const health = shownHealth(pod.health, flag);
    const state = wait && health === 'ready' ? 'waiting' : health;
    const told = input.podNotes?.[pod.name];
    const own = told ? { ...notes.get(pod.id)!, first: [told], usual: [] } : notes.get(pod.id)!;
    const plain = captionsOf(pod, { wait, mark }, isStandIn ? { ...own, usual: ['stand-in'] } : own, sheet);
    const tone = textToneOf(state);
    // Terminating is otherwise written quietly, and always comes first.
    const isStatus = (one: Caption, index: number): boolean =>
      isOfStatus(one) || (index === 0 && pod.health === 'terminating');
    const usual = flag ? plain.map((one, index) => (isStatus(one, index) ? inTone(one, tone) : one)) : plain;
    const brief = mark ? undefined : briefOf(pod.health, flag);
    // What an overlay or a step says of the Pod comes before a warning.
    const place = state !== 'failed' && (sheet.captions.has(pod.id) || told) ? 1 : 0;
    const wordings = [brief ?? '', state === 'failed' ? 'fault' : state];
    const captions = brief ? usual.toSpliced(place, 0, { wordings, tone, isBrief: true }) : usual;
    const drawn = flag ? { ...pod, health } : pod;
    const hasNamesake = byName.get(pod.name)!.some(({ namespace }) => namespace !== pod.namespace);
    const spoken = captions.filter(({ wordings }) => wordings !== own.namespace).map(({ wordings }) => wordings[0]);
    const status = `${isStandIn ? 'Stand-in · ' : ''}${pod.status}`;
    const isAside = contents.featured.size > 0 && !contents.featured.has(pod.uid) && !sheet.captions.has(pod.id);
    sheet.add({
      id: pod.id,
      shape: isNamed(box) ? 'pod' : 'cell',
      box,
      label: [
        ...new Set([
          `Pod ${pod.name}`,
          `namespace ${pod.namespace}`,
          status,
          pod.kubectlSays && `kubectl says ${pod.kubectlSays}`,
          ...spoken,
          wait?.[0],
          flag?.summary,
        ]),
      ]
        .filter(Boolean)
        .join(', '),
      place: pod.node ? PLACES.node(pod.node) : PLACES.waiting,
      name: `Pod ${pod.name}`,
      // Its name would lead to another Pod, or to none.
      target: pod.isUnlisted ? undefined : { apiVersion: 'v1', ...podRef(pod) },
      aliases: [`${kind}/${name}`, pod.owner ?? []].flat(),
      state,
      version: pod.version,
      isStandIn,
      emphasis: isAside && ['ready', 'done'].includes(state) && !wait && !pod.kubectlSays ? 'receded' : undefined,
      origin: card && center(card.box),
      ...(isNamed(box) && podFace(drawn, { captions, hasNamesake, isWalled: sheet.walled.has(pod.id) }, box, type)),
    });
  }
}

/** A failure always has a word that fits. */
const inTone = (caption: Caption, tone: Caption['tone']): Caption => ({
  ...caption,
  wordings: tone === 'bad' ? [...caption.wordings, 'fails'] : caption.wordings,
  tone,
});

const isOfStatus = ({ tone }: Caption): boolean => tone === 'pending' || tone === 'bad';

/** The wordings of a Pod's countdown, and of a fault that its status does not show. */
type Alerts = Readonly<Record<'wait' | 'mark', readonly string[] | undefined>>;

/** Trouble comes before what an overlay says. */
function captionsOf(pod: TruePod, alerts: Alerts, notes: PodNotes, { captions }: Sheet): Caption[] {
  const said = captions.get(pod.id);
  const muted = (wordings: readonly string[]): Caption => ({ wordings, tone: 'muted', isBrief: true });
  const troubles = troublesOf(pod, alerts, said);
  const overlaid = said?.wordings.length
    ? [said, muted(notes.namespace)]
    : [muted(notes.usual), muted(notes.namespace)];
  const healthy = said && said.tone !== 'muted' ? overlaid : [muted(notes.first), ...overlaid];
  const all = troubles.length > 0 ? [...troubles, muted(notes.first), muted(notes.namespace)] : healthy;
  return all.filter(({ wordings }) => wordings.length > 0);
}

function troublesOf(pod: TruePod, { wait, mark }: Alerts, said: Caption | undefined): Caption[] {
  const { health, kubectlSays } = pod;
  const short = SHORT_STATUS.find(([pattern]) => pattern.test(pod.status))?.[1];
  const status = [pod.status, short ?? health, ...(health === 'failed' ? ['fails'] : [])];
  const countdown: Caption[] = wait ? [{ wordings: wait, tone: 'pending', isBrief: true }] : [];
  const cause: Caption[] = mark ? [{ wordings: mark, tone: 'pending', isBrief: true }] : [];
  if (kubectlSays || pod.stillRuns) {
    const truth: Caption =
      health === 'failed' ? { wordings: status, tone: 'bad' } : { wordings: [pod.status], tone: 'good' };
    return [truth, ...(pod.deleting ? [] : countdown)];
  }
  if (health === 'failed')
    return [
      { wordings: status, tone: 'bad' },
      ...cause.map((one): Caption => ({ ...one, tone: 'bad' })),
      ...countdown.map((one): Caption => ({ ...one, tone: 'muted' })),
    ];
  if (said?.tone === 'bad') return [{ ...said, wordings: [...said.wordings, 'request fails', 'fails'] }];
  if (health === 'terminating' || health === 'done') return [{ wordings: status, tone: 'muted' }];
  if (wait) return countdown;
  if (mark) return cause;
  return health === 'ready' ? [] : [{ wordings: status, tone: 'pending' }];
}

function drawTray(sheet: Sheet): void {
  const { count, ...box } = sheet.layout.tray;
  const { story } = sheet.input;
  const isBound = story?.frames[story.index]?.act === 'bind';
  const waiting = count > 3 ? [`${count} have no node`, `${count} wait`] : ['No node yet', 'No node'];
  const titles = isBound ? ['Assigned'] : waiting;
  const texts = sheet.type.line(
    titles.map((title) => [quiet(title, 'hue')]),
    { x: 2, y: 3, width: box.width - 4 },
    'middle',
  );
  sheet.add({ id: 'tray', shape: 'wall', box, hue: 'kube-scheduler', state: 'waiting', texts });
}

/** One note for the Pods of a node about which kubectl is wrong in the same way. */
function noteWhatKubectlSays({ contents, layout, tags }: Sheet): void {
  const differing = contents.pods.filter(
    ({ kubectlSays, node = '' }) => kubectlSays && layout.nodes.get(node)?.form === 'row',
  );
  for (const [key, pods] of groupBy(differing, ({ node, kubectlSays }) => `${node} ${kubectlSays}`)) {
    const pod = pods.at(-1)!;
    const box = layout.pods.get(pod.id)!;
    const apps = new Set(pods.map((one) => splitName(one).app));
    // A low seat has no line left for its countdown.
    const wait =
      arrangeSeat(box).lines < 3 && !pod.isUnlisted && !pod.deleting
        ? contents.waits.get(objectKey(podRef(pod)))
        : undefined;
    const whom = apps.size > 2 ? `${pods.length} Pods` : [...apps].join(' and ');
    tags.push({
      id: `stored/${key}`,
      near: { x: right(box) + 70, y: box.y + box.height / 3 },
      place: PLACES.node(pod.node!),
      keepsOff: [...layout.nodes.values()].filter(({ node }) => node.name !== pod.node).map((other) => other.box),
      lines: [label(`kubectl says ${pod.kubectlSays}`), quiet(`about ${whom}`), quiet(wait?.[0] ?? '', 'pending')],
    });
  }
}
