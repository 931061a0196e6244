import type { StoppedComponent } from '../../contracts/explain/frame.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { CallOutcome, ShownCall } from '../../contracts/trace/calls.ts';
import type { Cause, TraceEvent } from '../../contracts/trace/index.ts';
import type { ObjectChange } from '../../contracts/trace/object-change.ts';
import { FactReader } from '../journey/beats/fact-reader.ts';
import type { Fact } from '../journey/beats/fact.ts';
import { callFact, callHop, detailOf, shownCall } from '../journey/call-hops.ts';
import { answeredHops, isRead, parseRequest, requestHop, storedHops } from '../journey/client-hops.ts';
import { componentHops, type PodFacts } from '../journey/component-hops.ts';
import type { HopDraft } from '../journey/hop-draft.ts';
import { gitStepOf, tellGitStep } from '../journey/git-steps.ts';
import { Journey } from '../journey/journey.ts';
import { refusalOf } from '../journey/refusal.ts';
import { componentOf, isHelmRecord, isInPod, isProgram, keyOf, nodeOf, refOf } from '../journey/words.ts';
import { refusedWriteHop, writeHops } from '../journey/write-hops.ts';
import { Commands } from './commands.ts';
import { JourneyList } from './journey-list.ts';
import { Passages } from './passages.ts';
import { ProgramLinks } from './program-links.ts';
import { RecentMap } from './recent-map.ts';
import { RecentRefusals } from './recent-refusals.ts';
import { isAutoscaling, UnpromptedJourneys } from './unprompted.ts';
import { Waits } from './waits.ts';

/** An event can serve several commands, as one EndpointSlice update does for Pods from two of them. */
const MAX_JOURNEYS_PER_EVENT = 8;
const NO_JOURNEYS: readonly Journey[] = [];
const NO_FACTS: PodFacts = {};

interface OpenRequest {
  readonly event: TraceEvent;
  /** The reason that a controller gave for it. */
  readonly decision: TraceEvent | undefined;
  /** What caused it, or caused the decision behind it. */
  readonly grounds: Cause;
  /** Of etcd, when the request arrived. Zero if unknown. */
  readonly revision: number;
  /** The command that the learner typed, also if this read is no part of its story. */
  readonly typed: Journey | undefined;
  isStored: boolean;
  /** Its first hop has been added already, because the API server made a call for it. */
  isShown?: boolean;
  /** What came of passing it on to a kubelet or an extension server. */
  relayed?: CallOutcome | undefined;
}

interface KnownPod extends PodFacts {
  readonly isEvictable: boolean;
  /** Its containers are meant to keep running. */
  readonly isServer: boolean;
}

/** What the history cannot read from the trace. */
export interface ClusterFacts {
  stopped(): readonly StoppedComponent[];
  /** Of etcd; asked only until a write has been traced. Zero if unknown. */
  revision(): number;
}

/**
 * Sorts trace events into journeys as they happen. It keeps hops, not events, so the trace's own ring can overflow
 * without loss, and events that no command caused take no room.
 */
export class History {
  readonly commands = new Commands();
  readonly journeys: JourneyList;
  readonly waits: Waits;
  readonly passages = new Passages();
  /** The API server's latest call for a command, and its time by the terminal's clock. */
  latestCall: { readonly call: ShownCall; readonly at: number } | undefined;
  beforeNodeCommand: number | undefined;
  /** Object key or component id → the command that last changed it. */
  readonly origins = new RecentMap<string, Journey>(20_000);
  /** Sequence number → the journeys that the event belongs to. */
  readonly #owners = new RecentMap<number, readonly Journey[]>(100_000);
  readonly #requests = new RecentMap<number, OpenRequest>(2_000);
  /** The decisions for which a controller gave a reason. */
  readonly #decisions = new RecentMap<number, TraceEvent>(1_000);
  /** Sequence number of a kubelet's watch event → its Pod. An image pull names no Pod, but its cause does. */
  readonly #delivered = new RecentMap<number, ObjectRef>(2_000);
  readonly #pods = new RecentMap<string, KnownPod>(20_000);
  readonly #unprompted = new UnpromptedJourneys();
  readonly #programLinks = new ProgramLinks();
  readonly #facts = new FactReader();
  readonly #refusals = new RecentRefusals();
  readonly #onDidChange: (journey: Journey) => void;
  readonly #cluster: ClusterFacts;
  #tracedRevision = 0;
  /** Of the event that is being taken, and of its request. */
  #instances: TraceEvent['instances'];

  constructor(onDidChange: (journey: Journey) => void, cluster: ClusterFacts) {
    this.#onDidChange = onDidChange;
    this.#cluster = cluster;
    this.journeys = new JourneyList(onDidChange);
    this.waits = new Waits(onDidChange);
  }

  /** @param realTime when it happened by the terminal's clock */
  take(event: TraceEvent, realTime: (event: TraceEvent) => number): void {
    if (event.kind === 'store' && event.revision) this.#tracedRevision = event.revision;
    if (event.detail?.['lease'] && event.from !== 'you' && !this.#requestOf(event)) return;
    const ofRequest = this.#requestOf(event)?.event.instances;
    this.#instances = ofRequest ? { ...ofRequest, ...event.instances } : event.instances;
    let journeys = this.#inherited(event);
    if (event.kind === 'response') return this.#response(event, journeys);
    if (event.kind === 'call') return this.#call(event, journeys, realTime(event));
    if (event.kind === 'request') {
      const command = event.from === 'you' ? this.commands.forRequest(event, realTime(event)) : undefined;
      if (command) journeys = this.#command(event, command.journey, command.isTyped);
      const typed = command?.isTyped ? command.journey : undefined;
      const decision = this.#decisions.get(event.cause[0] ?? 0);
      const grounds = (decision ?? event).cause;
      this.#requests.set(event.seq, { event, decision, grounds, typed, revision: this.#revision, isStored: false });
    } else if (event.kind === 'store') journeys = this.#store(event, journeys);
    else if (gitStepOf(event)) journeys = this.#gitStep(event, journeys);
    else if (event.kind === 'power') journeys = this.#power(event);
    else if (event.kind !== 'watch' || this.#isWorthAHop(event)) journeys = this.#work(event, journeys);
    if (journeys.length === 0) return;
    this.#owners.set(event.seq, journeys);
    const object = event.kind === 'watch' && event.to.startsWith('kubelet/') ? refOf(event) : undefined;
    if (object?.kind === 'Pod') this.#delivered.set(event.seq, object);
  }

  #isWorthAHop(watch: TraceEvent): boolean {
    return watch.to === 'program' ? this.#programLinks.isNews(watch) : watch.label.startsWith('ADDED pod ');
  }

  get #lastChange(): Journey | undefined {
    return this.journeys.all.findLast(({ effect }) => effect === 'changed' || effect === 'unprompted');
  }

  get #revision(): number {
    return this.#tracedRevision || this.#cluster.revision();
  }

  #inherited({ cause }: TraceEvent): readonly Journey[] {
    let journeys = NO_JOURNEYS;
    for (const seq of cause) journeys = union(journeys, this.#owners.get(seq) ?? NO_JOURNEYS);
    return journeys;
  }

  #requestOf({ cause }: TraceEvent): OpenRequest | undefined {
    return this.#requests.get(cause[0] ?? 0);
  }

  #command(request: TraceEvent, journey: Journey, isTyped: boolean): readonly Journey[] {
    if (storesNothing(request)) return isTyped && journey.effect === 'read' ? [journey] : NO_JOURNEYS;
    journey.beginWriting();
    return [journey];
  }

  #response(response: TraceEvent, causes: readonly Journey[]): void {
    const request = this.#requestOf(response);
    if (!request) return;
    this.#requests.delete(request.event.seq);
    const refusal = refusalOf(request.event, response);
    // The reads that follow a write are left out of its story, unless a gate stops them.
    const stopped = refusal && !request.event.detail?.['discovery'] ? request.typed : undefined;
    const journeys = stopped ? [stopped] : causes;
    for (const journey of this.passages.note(request.event, response, journeys)) this.#onDidChange(journey);
    if (refusal && response.to !== 'you') this.#refusals.note(String(response.detail?.['message'] ?? ''), refusal);
    if (response.to === 'program') return this.#programAnswer(request.event, response);
    if (response.to !== 'you' || request.isStored) return;
    if (request.event.detail?.['discovery'] && !refusal) return;
    const concerned =
      storesNothing(request.event) && !stopped ? journeys.filter(({ effect }) => effect === 'read') : journeys;
    const { relayed } = request;
    this.#add(concerned, unshown(request, answeredHops(request.event, response, relayed !== undefined)), response.at);
    // The beat of the failed call says it all.
    if (relayed && relayed !== 'answered') return;
    this.#tell(concerned, this.#facts.ofAnswer(request.event, response), response.at);
  }

  #programAnswer(request: TraceEvent, response: TraceEvent): void {
    const object = refOf(request);
    if (!object || storesNothing(request) || (response.code ?? 0) < 400) return;
    const journeys = this.#programLinks.causeOf(response, object, {});
    this.#add(journeys, [refusedWriteHop(request, response, object)], response.at, true);
  }

  #call(event: TraceEvent, journeys: readonly Journey[], now: number): void {
    const request = this.#requestOf(event);
    const own = request?.event.from === 'you' ? request : undefined;
    const { purpose, outcome } = detailOf(event);
    // An autoscaler asks for metrics for as long as it exists, which is no part of a command's story.
    if (journeys.length === 0 || (!own && purpose !== 'review')) return;
    if (own) this.latestCall = { call: shownCall(event), at: now };
    if (own && !own.isShown) {
      own.isShown = true;
      const isCreation = parseRequest(own.event).method === 'POST';
      this.#add(journeys, [requestHop(own.event, refOf(event) ?? refOf(own.event), isCreation)], event.at);
    }
    if (event.loop) this.#programLinks.noteReview(event, journeys);
    this.#add(journeys, [callHop(event)], event.at);
    if (!own || purpose === 'review') return;
    own.relayed = outcome;
    this.#tell(journeys, [callFact(event)], event.at);
  }

  #store(event: TraceEvent, causes: readonly Journey[]): readonly Journey[] {
    const object = refOf(event);
    if (!object) return causes;
    const change = event.change ?? { action: event.label.startsWith('delete') ? 'deleted' : 'updated' };
    const request = this.#requestOf(event);
    const actor = request ? componentOf(request.event) : '';
    if (object.kind === 'Event' && !change.warning && actor !== 'you') return NO_JOURNEYS;
    const isOfProgram = isProgram(actor);
    const resumed = this.waits.resumedBy(event, object, actor);
    const isOfOperator = isInPod(actor) && causes.length + resumed.length === 0;
    const followed = isOfOperator ? this.#programLinks.causeOfOperator(event, object, change) : resumed;
    const linked = union(causes, isOfProgram ? this.#programLinks.causeOf(event, object, change) : followed);
    // An autoscaler goes on deciding long after its command. Once others have followed, a decision is its own story.
    const known = isAutoscaling(change, actor) ? linked.filter((one) => one === this.#lastChange) : linked;
    const journeys =
      known.length > 0 ? known : this.#unprompted.forWrite(object, change, actor, event.at, request?.event.inferred);
    // What else follows from the same cause, such as a stopped kubelet, is part of the same story.
    if (journeys.length > known.length) for (const seq of request?.grounds ?? []) this.#owners.set(seq, journeys);
    const key = keyOf(object);
    const isTerminating = change.action === 'terminating' || this.#pods.get(key)?.isTerminating === true;
    this.#facts.note(object, change, actor);
    this.#programLinks.note(event, object, change, actor, journeys);
    if (request && actor === 'you') this.#ownWrite(request, event, object, change, causes);
    else if (request && journeys.length > 0) {
      const { decision } = request;
      const inferred = request.event.inferred ?? (isOfProgram || isOfOperator);
      const write = { request: request.event, object, change, isTerminating };
      const refusal = change.warning && this.#refusals.quotedIn(change.warning.message);
      const withRefusal = <T>(told: readonly T[]): readonly T[] =>
        refusal ? told.map((one) => ({ ...one, refusal })) : told;
      const hops = writeHops({ ...write, reason: decision && `${decision.label}.` });
      const facts = this.#facts.ofWrite({ ...write, decision, before: this.#revisionBefore(request) });
      this.#add(journeys, withRefusal(hops), event.at, inferred);
      this.#tell(journeys, withRefusal(facts), event.at, inferred);
    }
    if (object.kind === 'Event') return NO_JOURNEYS;
    // A status report is a consequence, not an origin. A write without a request is Orrery's own, such as a fault.
    if (!request || actor === 'you' || change.action !== 'updated' || change.scaled) this.#setOrigin(key, journeys[0]);
    if (object.kind === 'Pod') this.#notePod(key, change, isTerminating);
    this.#await(object, change, actor, journeys[0]);
    return journeys;
  }

  #ownWrite(
    request: OpenRequest,
    store: TraceEvent,
    object: ObjectRef,
    change: ObjectChange,
    journeys: readonly Journey[],
  ): void {
    // The API server also writes on the side, to a quota or an IPAddress, even if it then refuses the request.
    if (parseRequest(request.event).resource !== store.object?.resource) return;
    request.isStored = true;
    for (const journey of journeys) {
      journey.isBookkeeping = isHelmRecord(object) && (journey.effect !== 'changed' || journey.isBookkeeping);
      journey.effect = 'changed';
    }
    const before = this.#revisionBefore(request);
    for (const draft of unshown(request, storedHops(request.event, store, object))) {
      const isBefore = draft.act === 'request' || draft.act === 'check';
      this.#add(journeys, [draft], store.at, false, isBefore ? before : this.#revision);
    }
    this.#tell(journeys, this.#facts.ofOwnWrite(request.event, object, change), store.at);
  }

  #revisionBefore(request: OpenRequest): number {
    return request.revision || Math.max(0, this.#revision - 1);
  }

  #notePod(key: string, { action, owner, node }: ObjectChange, isTerminating: boolean): void {
    if (action === 'deleted') return this.#pods.delete(key);
    const isEvictable = !isTerminating && owner?.kind !== 'DaemonSet' && owner?.kind !== 'Node';
    const isServer = !isTerminating && owner?.kind !== 'Job' && owner?.kind !== 'Node';
    this.#pods.set(key, {
      owner: owner?.name,
      node,
      isTerminating,
      isEvictable,
      isServer,
      isStatic: owner?.kind === 'Node',
    });
  }

  #await(object: ObjectRef, change: ObjectChange, actor: string, journey: Journey | undefined): void {
    this.waits.afterWrite(object, change, actor, journey);
    if (actor === 'you' && this.#cluster.stopped().some(({ id }) => id === 'kube-controller-manager'))
      this.waits.afterUnnoticedWrite(object, change, journey);
    if (object.kind === 'Node') {
      const hasPods = (): boolean =>
        this.#pods.entries().some(([, pod]) => pod.isEvictable && pod.node === object.name);
      this.waits.afterTaint(object, change, journey, hasPods);
    }
    if (object.kind !== 'EndpointSlice' || !change.owner || !(change.added ?? change.removed)) return;
    const service = { ...change.owner, namespace: object.namespace };
    // A machine that is off sends no packets, so nobody misses its rules.
    for (const { id, isNodeOff } of this.#cluster.stopped())
      if (id.startsWith('kube-proxy/') && !isNodeOff) this.waits.add(journey, 'route', id, service);
  }

  #power(event: TraceEvent): readonly Journey[] {
    // An election ends by itself within seconds, and is no outage.
    if (event.detail?.['role'] === 'electing') return NO_JOURNEYS;
    const journey = this.commands.forPower(event);
    if (journey) {
      journey.beginWriting();
      journey.effect = 'changed';
      this.#add([journey], componentHops(event, undefined, NO_FACTS), event.at);
      this.#tell([journey], this.#facts.ofPower(event), event.at);
    }
    this.#setOrigin(event.to, journey);
    this.waits.afterPower(event, journey);
    return journey ? [journey] : NO_JOURNEYS;
  }

  #gitStep(event: TraceEvent, causes: readonly Journey[]): readonly Journey[] {
    const git = gitStepOf(event)!;
    let journeys = causes;
    if (git.step === 'pushed') {
      const push = new Journey(event.label, event.at);
      push.effect = 'changed';
      journeys = [push];
    } else if (git.step === 'correcting' && causes.length === 0) journeys = this.#unprompted.forDrift(event);
    const { hop, fact } = tellGitStep(event, git);
    this.#add(journeys, [hop], event.at);
    this.#tell(journeys, [fact], event.at);
    return journeys;
  }

  #work(event: TraceEvent, causes: readonly Journey[]): readonly Journey[] {
    const object = refOf(event);
    const known = object ? union(causes, this.waits.resumedBy(event, object, componentOf(event))) : causes;
    const journeys = known.length === 0 && object ? this.#unpromptedWork(event, object) : known;
    if (event.kind === 'decision' && event.detail?.['reason']) this.#decisions.set(event.seq, event);
    if (event.kind === 'cri') this.#facts.noteCall(event);
    if (journeys.length === 0) return journeys;
    const pod = (object && this.#pods.get(keyOf(object))) ?? NO_FACTS;
    const subject = object ?? (event.kind === 'cri' ? this.#delivered.get(event.cause[0] ?? 0) : undefined);
    this.#add(journeys, componentHops(event, subject, pod), event.at);
    return journeys;
  }

  #unpromptedWork(event: TraceEvent, object: ObjectRef): readonly Journey[] {
    if (event.kind !== 'container') return NO_JOURNEYS;
    const pod = this.#pods.get(keyOf(object));
    // The containers of a machine that lost its power are part of that story.
    const isNodeOff = this.#cluster.stopped().some((part) => part.isNodeOff && nodeOf(part.id) === nodeOf(event.from));
    return pod?.isServer === false || isNodeOff
      ? NO_JOURNEYS
      : this.#unprompted.forContainer(event, object, pod?.owner);
  }

  #setOrigin(key: string, journey: Journey | undefined): void {
    const previous = this.origins.get(key);
    if (previous && previous !== journey) this.#onDidChange(previous);
    if (journey && journey.effect !== 'unprompted') this.origins.set(key, journey);
    else this.origins.delete(key);
  }

  #tell(journeys: readonly Journey[], facts: readonly Fact[], at: number, inferred = false): void {
    if (facts.length === 0) return;
    const occurrence = { at, inferred, revision: this.#revision, stopped: this.#cluster.stopped() };
    for (const journey of journeys) {
      if (journey.isDropped || journey.id === 0) continue;
      for (const fact of facts) journey.tell(fact, occurrence);
      this.#onDidChange(journey);
    }
  }

  #add(
    journeys: readonly Journey[],
    drafts: readonly HopDraft[],
    at: number,
    inferred = false,
    revision = this.#revision,
  ): void {
    if (drafts.length === 0) return;
    const occurrence = { at, inferred, revision, stopped: this.#cluster.stopped(), instances: this.#instances };
    for (const journey of journeys) {
      if (journey.isDropped) continue;
      for (const draft of drafts) journey.add(draft, occurrence);
      this.journeys.keep(journey);
    }
  }
}

function unshown({ isShown }: OpenRequest, drafts: readonly HopDraft[]): readonly HopDraft[] {
  return isShown ? drafts.filter(({ act }) => act !== 'request') : drafts;
}

/** Such a request has a journey only if the learner typed it. */
function storesNothing(request: TraceEvent): boolean {
  return isRead(request) || Boolean(request.detail?.['discovery'] ?? request.detail?.['turnedAway']);
}

/** Reuses an array where it can, so that most events of a journey share one. */
function union(first: readonly Journey[], second: readonly Journey[]): readonly Journey[] {
  if (first === second || second.every((journey) => first.includes(journey))) return first;
  if (first.length === 0 && second.length === 1) return second;
  return [...new Set([...first, ...second])].sort((a, b) => b.id - a.id).slice(0, MAX_JOURNEYS_PER_EVENT);
}
