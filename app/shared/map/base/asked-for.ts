// The objects that get a card.

import type { ObjectDescription } from '../../../contracts/explain/health.ts';
import type { SlotRow } from '../../../contracts/explain/wanted.ts';
import { objectKey } from '../../diagram/object-key.ts';
import { podRef } from '../../diagram/subject.ts';
import { wantedStatus } from '../../diagram/wanted-status.ts';
import { drawnPods } from '../../diagram/workloads.ts';
import { briefOf, shownHealth } from '../../flagged.ts';
import { isInScope } from '../../namespaces.ts';
import type { Contents } from '../contents.ts';
import { showsDetail } from '../details.ts';
import { isNamedBy } from '../identity.ts';
import { textToneOf } from '../item.ts';
import type { Sheet } from '../sheet.ts';
import type { Caption } from '../typesetter.ts';
import type { Card, Slot } from './card.ts';
import { isPlainMap } from '../input.ts';

const SLOT_ORDER: readonly Slot['state'][] = ['done', 'ready', 'warning', 'waiting', 'failed', 'missing'];
const MAX_SLOTS = 10_000;

/** An overlay's card takes the place of the plain one for the same object. */
export function askedFor(sheet: Sheet): Card[] {
  const cards = new Map(
    [...wantedCards(sheet), ...nodeCards(sheet), ...podCards(sheet), ...sheet.cards].map((card) => [card.id, card]),
  );
  for (const record of recordCards(sheet).filter(({ id }) => !sheet.items.has(id))) {
    const drawn = cards.get(record.id);
    cards.set(record.id, drawn ? { notes: record.notes ?? [], ...drawn } : record);
  }
  const all = [...cards.values()].map((card) => withFlag(card, sheet.contents));
  const namespaces = new Set(all.flatMap(({ ref }) => ref.namespace ?? []));
  return namespaces.size > 1 ? all.map(withNamespace) : all;
}

function withFlag(card: Card, { flags, marks }: Contents): Card {
  const flag = flags.get(card.id);
  if (!flag) return card;
  const { status, notes = [] } = card;
  const state = shownHealth(card.state, flag);
  const shown = { ...card, state, spoken: flag.summary, emphasis: undefined };
  const tone = textToneOf(state);
  // A Service's mark is its status, and names the cause.
  const brief = marks.has(card.id) && card.ref.kind === 'Service' ? undefined : briefOf(card.state, flag);
  if (!brief) return { ...shown, status: { ...status, tone } };
  return { ...shown, status: { wordings: [brief], tone }, notes: [...status.wordings.slice(0, 1), ...notes] };
}

function withNamespace(card: Card): Card {
  const { namespace = 'default' } = card.ref;
  if (namespace === 'default') return card;
  const place = `in ${namespace}`;
  if (card.status.wordings.length === 0) return { ...card, status: { wordings: [place], tone: 'muted' } };
  return { ...card, notes: [...(card.notes ?? []), place] };
}

function captionOf({ health, status, briefStatus }: ObjectDescription, ...shorter: string[]): Caption {
  return {
    wordings: [status, briefStatus, ...shorter].flatMap((text) => text || []),
    tone: health === 'terminating' ? 'pending' : textToneOf(health),
  };
}

/** Nearly every Pod has requests, so they are said only beside the overlay that draws them. */
function rulesShown(
  { overlays }: Sheet['input'],
  rules: readonly string[] = [],
  resources: readonly string[] = [],
): readonly string[] {
  return overlays.includes('resources') ? [...rules, ...resources] : rules;
}

function wantedCards({ contents, input, captions }: Sheet): Card[] {
  const { wanted, featured, waits, marks, flags } = contents;
  // etcd knows nothing of power or cuts, only what was last reported.
  const pods = new Map(drawnPods({ pods: input.cluster.pods, parts: [] }).map((pod) => [pod.uid, pod]));
  const slotOf = (uid: string): Slot => {
    const pod = pods.get(uid);
    if (!pod) return { state: 'waiting', version: undefined };
    return { state: shownHealth(pod.health, flags.get(objectKey(podRef(pod)))), version: pod.version };
  };
  const services = new Map(input.cluster.services.map((service) => [service.uid, service]));

  // Otherwise a status is stale for a moment only.
  const areControllersStopped = input.cluster.parts.some(
    ({ id, running }) => id === 'kube-controller-manager' && !running,
  );
  return wanted.map((view): Card => {
    const { uid, ref, state, rows, note, details, resources, staleStatus, replicas } = view;
    const id = objectKey(ref);
    const { clusterIP: address, externalAddress } = services.get(uid) ?? {};
    const mark = marks.get(id);
    const said = mark ? { wordings: mark, tone: 'pending' as const } : captions.get(id);
    const ready = rows.flatMap(({ podUids }) => podUids).filter((one) => pods.get(one)?.health === 'ready').length;
    const counts = replicas !== undefined && rows.length > 0 && state !== 'met' ? [`${ready}/${replicas} ready`] : [];
    const own = wantedStatus(ref.kind, view);
    const isPlain = isPlainMap(input);
    const reachedAt = address === 'None' ? 'headless' : address;
    const ofService = reachedAt && (isPlain ? `address ${reachedAt}` : `${reachedAt} · ${view.wanted}`);
    const isFeatured = featured.has(uid) || said !== undefined;
    return {
      id,
      ref,
      state: own.health,
      status: said?.wordings.length ? said : captionOf(own, ...counts),
      rows: cardRows(rows, slotOf),
      notes: [
        ofService,
        externalAddress && `external address ${externalAddress}`,
        waits.get(id)?.[0] ?? note,
        featured.has(uid) && !isPlain && rulesShown(input, details, resources),
        areControllersStopped && staleStatus,
      ].flatMap((text) => text || []),
      aliases: ref.kind === 'Deployment' ? ['ReplicaSet'] : undefined,
      isFeatured,
      emphasis: featured.size > 0 && !isFeatured && state === 'met' ? 'receded' : undefined,
    };
  });
}

/** The newest version comes first. A long history takes one row. */
function cardRows(rows: readonly SlotRow[], slotOf: (uid: string) => Slot): Card['rows'] {
  const kept = rows.filter(({ isKept }) => isKept);
  const labels = kept.length > 2 ? [`${kept.length} revisions`] : kept.map(({ label }) => label);
  const active = rows.filter(({ isKept }) => !isKept).map((row) => ({ label: row.label, slots: slotsOf(row, slotOf) }));
  return [...labels.map((label) => ({ label, slots: [], isKept: true })), ...active].reverse();
}

function slotsOf({ podUids, missing, version }: SlotRow, slotOf: (uid: string) => Slot): Slot[] {
  const filled = podUids.map(slotOf);
  const empty = Array.from({ length: Math.min(missing, MAX_SLOTS) }, (): Slot => ({ state: 'missing', version }));
  return [...filled, ...empty].sort((a, b) => SLOT_ORDER.indexOf(a.state) - SLOT_ORDER.indexOf(b.state));
}

/** What Kubernetes believes about a machine that is off or cut off, and what a control plane's narrow header cannot say. */
function nodeCards({ contents, layout, input: { cluster } }: Sheet): Card[] {
  const cut = (cluster.cuts ?? []).flatMap(({ nodes, from = [] }) => [...nodes, ...from]);
  // A distribution labels all of its control plane nodes, whose cards would push out the learner's objects.
  const showsMarks = cluster.provider !== 'context' || !layout.isReplicated;
  const affected = cluster.nodes.filter(
    ({ name, role, lack, marks }) =>
      contents.off.has(name) || cut.includes(name) || (role === 'control-plane' && (lack ?? (showsMarks && marks))),
  );
  return affected.map(({ name, role, ready, lack = [], marks = [] }) => ({
    notes: role === 'control-plane' ? [lack, marks].flat() : [],
    id: objectKey({ kind: 'Node', name }),
    ref: { kind: 'Node', name },
    state: ready ? undefined : 'failed',
    status: ready ? { wordings: ['Ready'], tone: 'ink' } : { wordings: ['NotReady'], tone: 'bad' },
    isFeatured: true,
  }));
}

/** A Pod that nothing owns was asked for directly. */
function podCards({ contents, input, layout }: Sheet): Card[] {
  const bare = contents.allPods.filter(
    ({ owner, isStatic, namespace, isUnlisted }) =>
      (!owner || isStatic) && !isUnlisted && isInScope(namespace, input.scope),
  );
  return bare.map((pod) => {
    const rules = contents.featured.has(pod.uid) ? rulesShown(input, pod.rules, pod.resources) : [];
    const notes = pod.isStatic ? ['only a mirror of a file on its node'] : rules;
    return {
      id: objectKey(podRef(pod)),
      ref: podRef(pod),
      isRepeat: notes.length === 0 && layout.pods.has(pod.id) && !contents.told.has(pod.id),
      notes,
      status: { wordings: pod.node ? [`on ${pod.node}`, pod.node] : ['no node yet', 'no node'], tone: 'muted' },
    };
  });
}

function recordCards({ input, captions }: Sheet): Card[] {
  const { records = [], subject = [], happened = [] } = input;
  const written = new Set(happened.flatMap(({ act, objects }) => (act === 'store' ? objects.map(objectKey) : [])));
  const showsVersion = showsDetail(input, 'versions');
  return records.map((record): Card => {
    const { ref, resourceVersion, health, status, rules = [] } = record;
    const isFeatured = written.has(objectKey(ref)) || isNamedBy(subject, { target: ref });
    const said = captions.get(objectKey(ref)) ?? (status ? captionOf(record) : undefined);
    const state = health === 'none' ? undefined : health;
    return {
      id: objectKey(ref),
      ref,
      state: said?.tone === 'bad' ? 'failed' : state,
      status: said ?? { wordings: showsVersion ? [`resourceVersion ${resourceVersion}`] : [], tone: 'muted' },
      notes: isFeatured || showsVersion ? rules : [],
      isFeatured,
    };
  });
}
