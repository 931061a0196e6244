import { VirtualClock } from '../../base/clock/index.ts';
import { DisposableStore, type Disposable } from '../../base/lifecycle/index.ts';
import { ClusterMap } from '../../cluster/map/cluster-map.ts';
import type { RecordedScene, RehearsalFrame } from '../../contracts/explain/rehearsal.ts';
import type { ChartMark, RequestChartData } from '../../contracts/explain/request-chart.ts';
import type { TraceEvent } from '../../contracts/trace/index.ts';
import { isSystemNamespace } from '../../shared/namespaces.ts';
import { choiceOf } from '../traffic/entry.ts';
import { eventLabel } from '../traffic/request-history.ts';
import { mapTraffic } from '../traffic/traffic-map.ts';
import { versionKey, versionsOf } from '../traffic/versions.ts';
import type { Sample } from './requests.ts';
import type { Trial } from './trial.ts';

/** Between two frames while nothing changes. */
const QUIET_GAP_MS = 30_000;
/** The least gap between frames doubles after each so many, which bounds a long or busy trial. */
const FRAMES_PER_DOUBLING = 15;
const FIRST_GAP_MS = 125;
/** Failures closer together than this are one incident, with one frame. */
const INCIDENT_GAP_MS = 2_000;
const SHOWN_VISITS = 8;

/** What Watch replays: the map whenever something changed in a trial, and its chart. */
export class Recording implements Disposable {
  readonly frames: RehearsalFrame[] = [];
  readonly #trial: Trial;
  readonly #life = new DisposableStore();
  readonly #map: ClusterMap;
  readonly #marks: ChartMark[] = [];
  /** What happened since the last frame. */
  #news: string[] = [];
  #lastFailure: { readonly at: number; readonly summary: string } | undefined;

  constructor(trial: Trial) {
    this.#trial = trial;
    // Snapshots are taken here, so the map's own timers never fire.
    const stillClock = new VirtualClock({ start: 0, paused: true });
    this.#map = this.#life.add(new ClusterMap(trial.copy.cluster, this.#life.add(stillClock)));
  }

  prepare(): Promise<void> {
    return this.#map.start();
  }

  start(): void {
    this.#life.add(this.#trial.copy.cluster.capability('trace')!.onDidAppend((event) => this.#noteEvent(event)));
    this.addFrame('This is a copy of your cluster. Every request is answered.');
  }

  noteAction(label: string, caption: string): void {
    this.#marks.push({ at: this.#trial.now, kind: 'command', label });
    this.addFrame(caption);
  }

  noteRequest({ failure }: Sample): void {
    if (!failure || this.frames.length === 0) return;
    const isNew = !this.#currentFailure;
    this.#lastFailure = { at: this.#trial.now, summary: failure.summary };
    if (isNew && this.#leastGapMs < INCIDENT_GAP_MS * 8) this.addFrame(`A request fails. ${failure.summary}`);
  }

  noteStep(): void {
    const last = this.frames.at(-1);
    if (!last) return;
    const failure = this.#currentFailure;
    const hasChanged = this.#news.length > 0 || last.hasFailure !== Boolean(failure);
    if (this.#trial.now - last.at < Math.max(this.#leastGapMs, hasChanged ? 0 : QUIET_GAP_MS)) return;
    const steady = failure
      ? `Requests fail. ${failure}`
      : `Visitors send ${Math.round(this.#trial.requests.rate)} requests a second, and all are answered.`;
    this.addFrame(this.#news.slice(0, 2).join(' ') || steady);
    this.#news = [];
  }

  addFrame(caption: string): void {
    this.frames.push({ at: this.#trial.now, caption, hasFailure: Boolean(this.#currentFailure), scene: this.#scene() });
  }

  chart(): RequestChartData | undefined {
    const [first] = this.frames;
    const samples = this.#trial.requests.samples.toSorted((a, b) => a.at - b.at);
    const requests = samples.map(({ at, pod, failure }) => ({
      at,
      version: pod && versionKey(pod),
      failed: Boolean(failure),
    }));
    return first && { from: first.at, to: this.#trial.now, requests, marks: this.#marks };
  }

  dispose(): void {
    this.#life.dispose();
  }

  get #leastGapMs(): number {
    return FIRST_GAP_MS * 2 ** (this.frames.length / FRAMES_PER_DOUBLING);
  }

  get #currentFailure(): string | undefined {
    const last = this.#lastFailure;
    return last && this.#trial.now - last.at < INCIDENT_GAP_MS ? last.summary : undefined;
  }

  #noteEvent(event: TraceEvent): void {
    const label = eventLabel(event);
    if (label) this.#marks.push({ at: event.at, kind: 'event', label });
    const sentence = sentenceOf(event);
    if (sentence) this.#news.push(sentence);
  }

  #scene(): RecordedScene {
    const { target, state, requests, copy, pages } = this.#trial;
    const { samples } = requests;
    const latest = samples.slice(-SHOWN_VISITS * pages.length);
    // The map draws the path of one page, preferably of one that fails.
    const shown = pages.length > 1 ? latest.findLast(({ failure }) => failure) : undefined;
    const recent = latest.filter(({ page }) => page === (shown?.page ?? pages[0]));
    const firstSeq = samples.length - recent.length + 1;
    const { map, pods } = mapTraffic(shown?.entry ?? state.entry, state.context, recent);
    const snapshot = this.#map.snapshot();
    return {
      // The components' captions are getters that read the copy.
      cluster: { ...snapshot, parts: structuredClone(snapshot.parts) },
      timers: copy.cluster.capability('timers')?.read(),
      traffic: {
        target,
        choices: [choiceOf(target.to)],
        state: 'on',
        map,
        versions: versionsOf([...recent.flatMap(({ pod }) => pod ?? []), ...pods], state.context.objects),
        visits: recent.map(({ path, pod, failure }, index) => ({
          seq: firstSeq + index,
          path,
          version: pod && versionKey(pod),
          failure,
        })),
        status: { sent: samples.length, failed: samples.filter(({ failure }) => failure).length, byPod: {} },
      },
    };
  }
}

function sentenceOf({ object, change }: TraceEvent): string | undefined {
  if (!object || !change || isSystemNamespace(object.namespace ?? '')) return undefined;
  const subject = `${object.kind} ${object.name}`;
  if (object.kind === 'Node') return change.ready && `${subject} is ${change.ready === 'True' ? 'Ready' : 'NotReady'}.`;
  if (object.kind !== 'Pod') return undefined;
  if (change.action !== 'updated') return `${subject} is ${change.action}.`;
  if (change.container?.restarted) return `A container of ${subject} restarts.`;
  return change.ready === 'True' ? `${subject} is ready.` : undefined;
}
