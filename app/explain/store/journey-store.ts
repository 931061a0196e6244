import { Emitter, type Disposable } from '../../base/lifecycle/index.ts';
import { stderrLog } from '../../base/log/index.ts';
import type { Cluster, CommandOnNode, SnapshotsCapability, TraceCapability } from '../../cluster/cluster.ts';
import type { Frame, StoppedComponent } from '../../contracts/explain/frame.ts';
import type { CommandEffect, JourneySummary, JourneyView } from '../../contracts/explain/journey.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { ShownCall } from '../../contracts/trace/calls.ts';
import type { TraceEvent } from '../../contracts/trace/index.ts';
import { beatsOf } from '../journey/beats/beats.ts';
import { ghostsOf } from '../journey/ghosts.ts';
import type { Journey } from '../journey/journey.ts';
import { isProgram, keyOf } from '../journey/words.ts';
import { Archive } from './archive.ts';
import { isAuthor } from './authorship.ts';
import { MARK_LAG_MS, type TerminalCommand } from './commands.ts';
import { History } from './history.ts';
import { healthIn } from '../../shared/component-health.ts';

export type TracedCluster = Pick<Cluster, 'provider' | 'status' | 'onDidChangeStatus' | 'capability'>;

/** Real time between a change and its save. */
const SAVE_DELAY_MS = 1_000;
const LOGS_OUT = /^\s*(?:exit|logout)\s*$/;

const effectOf = ({ effect, isBookkeeping }: Journey): CommandEffect =>
  effect === 'changed' && !isBookkeeping ? 'change' : 'read';

interface Change {
  readonly command: string;
  readonly at: number;
  readonly frames: readonly Frame[];
}

function changesIn({ journeys }: History): Change[] {
  return journeys.all
    .filter(({ effect }) => effect === 'changed')
    .map(({ command, at, frames }) => ({ command, at, frames: frames.all }))
    .filter(({ frames }) => frames.length > 0);
}

/** As {@link JourneyStore.changes}, from the notes of another moment. */
export function savedChanges(notes: Pick<SnapshotsCapability, 'recall'>): Change[] {
  const history = new History(() => {}, { stopped: () => [], revision: () => 0 });
  new Archive({ recall: (name) => notes.recall(name), remember() {} }, history).load();
  return changesIn(history);
}

/** The learner's commands on one cluster, and what each of them brought about. */
export class JourneyStore implements Disposable {
  readonly #cluster: TracedCluster;
  readonly #onDidChange = new Emitter<void>();
  /** Fires for every hop: listeners throttle. */
  readonly onDidChange = this.#onDidChange.event;
  readonly #onEffect = new Emitter<CommandEffect>();
  /** Fires when a command first reads, changes something or sends a request. */
  readonly onEffect = this.#onEffect.event;
  readonly #toldEffects = new WeakMap<Journey, CommandEffect>();
  readonly #unsaved = new Set<Journey>();
  readonly #subscriptions: Disposable[] = [];
  #trace: TraceCapability | undefined;
  #loaded: { readonly history: History; readonly archive: Archive | undefined } | undefined;
  #stopped: readonly StoppedComponent[] | undefined;
  #saveTimer: NodeJS.Timeout | undefined;
  #nodeCommands = 0;
  #isStarting: boolean;
  /** The cluster is being reset or rewound: its notes are about to be replaced. */
  #isReplacing = false;

  constructor(cluster: TracedCluster) {
    this.#cluster = cluster;
    this.#isStarting = cluster.status.state === 'starting';
    this.#subscriptions.push(cluster.onDidChangeStatus(({ state }) => this.#statusChanged(state === 'starting')));
    this.#attach();
  }

  /** Newest first. */
  list(): JourneySummary[] {
    return this.#history.journeys.all.map(({ summary }) => summary).reverse();
  }

  /** As `list`, with what the window needs to draw the API server's gates for the two latest commands. */
  listWithPassages(): JourneySummary[] {
    const all = this.#history.journeys.all.toReversed();
    const latest = all.filter(({ effect }) => effect !== 'unprompted').slice(0, 2);
    return all.map((one) => (latest.includes(one) ? { ...one.summary, passage: one.passage } : one.summary));
  }

  get(id: number | undefined): JourneyView | undefined {
    const journey = this.#history.journeys.all.find((candidate) => candidate.id === id);
    if (!journey) return undefined;
    const program = this.#cluster.capability('programs')?.current;
    const isReplaced = (component: string): boolean => component === program?.replaces && this.#isStopped(component);
    const waits = this.#history.waits
      .of(journey)
      .filter(({ object }) => journey.concerns(object))
      .map((wait) => (isReplaced(wait.component) ? { ...wait, component: `program/${program?.name}` } : wait));
    const ghosts = ghostsOf(waits, {
      isStopped: (component) =>
        isProgram(component) ? !program?.running && !program?.isHeld : this.#isStopped(component),
      parts: this.#components(),
      isMissing: this.#missingKubelets(),
    });
    // A real cluster does not report every step, so only a stopped component is certain to hold one up.
    const certain = this.#cluster.provider === 'sim' ? ghosts : ghosts.filter(({ state }) => state === 'blocked');
    const isTruncated = journey.isTruncated || journey.frames.isTruncated;
    const frames = journey.frames.all;
    const beats = beatsOf(journey.facts.all, certain, frames);
    return { ...journey.summary, hops: journey.hops(), frames, beats, ghosts: certain, isTruncated };
  }

  /** The commands that changed something and can be replayed, oldest first. */
  changes(): Change[] {
    return changesIn(this.#history);
  }

  /** The journey of the last command that changed something. */
  lastChange(): JourneyView | undefined {
    return this.get(this.list().find(({ effect }) => effect === 'changed')?.id);
  }

  /** The command that made an object what it is, directly or through controllers. Undefined if that is in doubt. */
  commandFor(object: ObjectRef, owners: readonly ObjectRef[] = []): JourneySummary | undefined {
    const origin = this.#history.origins.get(keyOf(object));
    return origin && isAuthor(origin, [object, ...owners], this.#history.journeys.all) ? origin.summary : undefined;
  }

  /** The command that last stopped or started a component. */
  commandForComponent(id: string): JourneySummary | undefined {
    return this.#history.origins.get(id)?.summary;
  }

  /** Whether one of the learner's commands sent this recent request, which has been answered. */
  isOfCommand(request: TraceEvent): boolean {
    return this.#history.passages.isOfCommand(request);
  }

  /** The API server's latest call for a command. The next command or fault may have outdated it, and so ends it. */
  get latestCall(): ShownCall | undefined {
    return this.#history.latestCall?.call;
  }

  /** Takes the API server's latest call off the map. */
  forgetCall(): void {
    this.#forgetCallBefore(Infinity);
  }

  #forgetCallBefore(time: number): void {
    if ((this.#history.latestCall?.at ?? Infinity) >= time) return;
    this.#history.latestCall = undefined;
    this.#onDidChange.fire();
  }

  mark(command: TerminalCommand): void {
    this.#forgetCallBefore(command.startedAt - MARK_LAG_MS);
    for (const journey of this.#history.commands.mark(command)) this.#changed(journey);
  }

  /** Gives a journey to the components that `action` stops or starts before it returns. */
  during<T>(command: string, action: () => T, late?: readonly string[]): T {
    this.#forgetCallBefore(Infinity);
    const result = this.#history.commands.during(command, action, late);
    // A cut has no journey, and neither has a fault on a real cluster.
    this.#onEffect.fire('change');
    return result;
  }

  /** The id of the last journey before the latest command on a node. */
  get beforeNodeCommand(): number | undefined {
    return this.#history.beforeNodeCommand;
  }

  #markOnNode({ node, commandLine, ended }: CommandOnNode): void {
    if (LOGS_OUT.test(commandLine)) return;
    const history = this.#history;
    const mark = { terminal: `node/${++this.#nodeCommands}`, node, commandLine, startedAt: Date.now() };
    this.#noteNodeCommand();
    this.mark(mark);
    void ended.then(() => history.commands.mark({ ...mark, endedAt: Date.now() }));
  }

  #noteNodeCommand(): void {
    this.#history.beforeNodeCommand = this.#history.journeys.all.at(-1)?.id;
    this.#onDidChange.fire();
  }

  noteLogin(): void {
    this.#onEffect.fire('on-machine');
  }

  /** `lab http` runs on a node too, and passes none of the API server's gates. */
  noteRequest(): void {
    this.#noteNodeCommand();
    this.#onEffect.fire('request');
  }

  save(): void {
    clearTimeout(this.#saveTimer);
    this.#saveTimer = undefined;
    if (!this.#isReplacing) for (const journey of this.#unsaved) this.#loaded?.archive?.save(journey);
    this.#unsaved.clear();
  }

  /** Saves what is pending. Call it before the cluster is disposed. */
  dispose(): void {
    this.save();
    for (const subscription of this.#subscriptions.splice(0)) subscription.dispose();
  }

  get #history(): History {
    if (this.#loaded) return this.#loaded.history;
    const notes = this.#cluster.capability('snapshots');
    const history = new History((journey) => this.#changed(journey), {
      stopped: () => this.#stoppedComponents(),
      revision: () => notes?.span.last.revision ?? 0,
    });
    const archive = notes && new Archive(notes, history);
    archive?.load();
    for (const journey of history.journeys.all) this.#toldEffects.set(journey, effectOf(journey));
    this.#loaded = { history, archive };
    return history;
  }

  /** A kind cluster has its trace only once it has started. */
  #attach(): void {
    const trace = this.#cluster.capability('trace');
    if (!trace || trace === this.#trace) return;
    this.#trace = trace;
    this.#subscriptions.push(trace.onDidAppend((event) => this.#take(event)));
    const changes = this.#cluster.capability('components')?.onDidChange(() => this.#componentsChanged());
    if (changes) this.#subscriptions.push(changes);
    const programs = this.#cluster.capability('programs')?.onDidChange(() => this.#onDidChange.fire());
    if (programs) this.#subscriptions.push(programs);
    const onNodes = this.#cluster.capability('nodeShell')?.onWillRun?.((command) => this.#markOnNode(command));
    if (onNodes) this.#subscriptions.push(onNodes);
    // Workspaces take turns on a real cluster, so its earlier events are another workspace's, or from before a reset.
    if (this.#cluster.provider !== 'sim') return;
    if (this.list().length === 0) for (const event of trace.since(0)) this.#take(event);
  }

  #statusChanged(isStarting: boolean): void {
    if (isStarting && !this.#isStarting) {
      this.save();
      this.#isReplacing = true;
    }
    this.#isStarting = isStarting;
    this.#componentsChanged();
    if (!isStarting) this.#finishReplacing();
    this.#attach();
  }

  #componentsChanged(): void {
    this.#stopped = undefined;
    this.#onDidChange.fire();
  }

  #finishReplacing(): void {
    if (!this.#isReplacing) return;
    this.#isReplacing = false;
    this.#unsaved.clear();
    this.#loaded = undefined;
  }

  /** Only the simulator has a clock of its own. An audit log arrives late, with real timestamps. */
  readonly #realTime = (event: TraceEvent): number => (this.#cluster.provider === 'sim' ? Date.now() : event.at);

  #take(event: TraceEvent): void {
    this.#finishReplacing();
    if (event.kind === 'power') this.#stopped = undefined;
    try {
      this.#history.take(event, this.#realTime);
    } catch (error) {
      // This runs inside the cluster's own write, which must not fail because it could not be explained.
      stderrLog.error(`Could not add "${event.label}" to a journey`, error);
    }
  }

  #changed(journey: Journey): void {
    const effect = effectOf(journey);
    if (journey.effect !== 'unprompted' && this.#toldEffects.get(journey) !== effect) this.#onEffect.fire(effect);
    this.#toldEffects.set(journey, effect);
    this.#onDidChange.fire();
    if (!this.#loaded?.archive) return;
    this.#unsaved.add(journey);
    this.#saveTimer ??= setTimeout(() => this.save(), SAVE_DELAY_MS).unref();
  }

  readonly #components = () => this.#cluster.capability('components')?.list() ?? [];

  #stoppedComponents(): readonly StoppedComponent[] {
    if (this.#stopped) return this.#stopped;
    this.#stopped = this.#components()
      .filter(({ running }) => !running)
      .map(({ id, isNodeOff }) => (isNodeOff ? { id, isNodeOff } : { id }));
    return this.#stopped;
  }

  #missingKubelets(): (component: string) => boolean {
    const isKubelet = (id: string): boolean => id.startsWith('kubelet/');
    const ids = this.#components().map(({ id }) => id);
    const kubelets = new Set(ids.filter(isKubelet));
    // Without any, the components are not known.
    return (component) => kubelets.size > 0 && isKubelet(component) && !kubelets.has(component);
  }

  #isStopped(component: string): boolean {
    const [manager = '', controller] = component.split('/');
    if (!controller || !manager.endsWith('-manager'))
      return this.#stoppedComponents().some(({ id }) => id === component);
    const detail = this.#cluster.capability('components')?.inspect(manager)?.detail;
    const loops = (detail?.['loops'] ?? []) as readonly { name: string; running: boolean }[];
    const isLeading = healthIn(this.#components(), manager) === 'working';
    return isLeading && loops.some(({ name, running }) => name === controller && !running);
  }
}
