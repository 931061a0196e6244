import { OrreryError } from '../../base/errors/index.ts';
import { Emitter, type Disposable } from '../../base/lifecycle/index.ts';
import type { OpenCopy } from '../../cluster/copies.ts';
import {
  SCENARIO_IDS,
  type RehearsalFrame,
  type RehearsalRow,
  type RehearsalView,
  type ScenarioId,
  type ScenarioResult,
} from '../../contracts/explain/rehearsal.ts';
import { VISITOR_RATE, type TrafficTarget } from '../../contracts/explain/traffic.ts';
import type { Explanations } from '../explanations.ts';
import { choiceOf, findEntry } from '../traffic/entry.ts';
import { pageKeysOf } from './pages.ts';
import { captureCluster, playScenario, type Played } from './play.ts';
import { SCENARIOS } from './scenarios/index.ts';

const USUAL_SCENARIOS = SCENARIO_IDS.filter((id) => !SCENARIOS[id].isOptional);

type Sources = Pick<Explanations, 'cluster' | 'why'>;

/** The learner's rehearsals of one cluster, from the window or the terminal. A new one cancels the one that runs. */
export class Rehearsals implements Disposable {
  readonly #sources: Sources;
  readonly #onDidChange = new Emitter<RehearsalView>();
  readonly onDidChange = this.#onDidChange.event;
  readonly #statusListener: Disposable;
  /** By target and scenario. */
  readonly #previous = new Map<string, RehearsalRow['previous']>();
  readonly #frames = new Map<ScenarioId, readonly RehearsalFrame[]>();
  /** By scenario and page, since the cluster was opened, reset or rewound. */
  readonly #latest = new Map<string, ScenarioResult>();
  #running: AbortController | undefined;
  #runs = 0;

  constructor(sources: Sources) {
    this.#sources = sources;
    this.#statusListener = sources.cluster.onDidChangeStatus(({ state }) => {
      if (state !== 'starting') return;
      this.cancel('the cluster was reset or rewound');
      this.#latest.clear();
    });
  }

  framesOf(id: ScenarioId): readonly RehearsalFrame[] {
    return this.#frames.get(id) ?? [];
  }

  /** The latest result that covers this target's path on every Service behind it. */
  async latestResult(id: ScenarioId, to: string): Promise<ScenarioResult | undefined> {
    if (this.#latest.size === 0) return undefined;
    const context = await this.#sources.why.investigation();
    const entry = findEntry({ to }, context);
    const keys = typeof entry === 'string' ? [] : pageKeysOf(entry, context);
    const results = keys.map((key) => this.#latest.get(`${id} ${key}`));
    if (results.includes(undefined)) return undefined;
    return results.find((result) => result?.verdict !== 'survived') ?? results[0];
  }

  /** @returns `finished`, which rejects with `cancelled` @throws what is wrong with the cluster or the target */
  async start(
    given: TrafficTarget,
    ids: readonly ScenarioId[] = USUAL_SCENARIOS,
    signal?: AbortSignal,
  ): Promise<{ readonly finished: Promise<RehearsalView> }> {
    const { cluster, why } = this.#sources;
    const openCopy = captureCluster(cluster);
    const { to, label } = choiceOf(given.to);
    // A client Pod or node could itself be a victim of the scenario.
    const target = { to, rate: given.rate ?? VISITOR_RATE.usual };
    const entry = findEntry(target, await why.investigation());
    if (typeof entry === 'string') throw new OrreryError('no-target', entry);
    if (!entry.service)
      throw new OrreryError(
        'no-target',
        `No Service, Ingress or HTTPRoute of this cluster has the address ${entry.url.host}.`,
        {
          remedy: 'Name one, as in: lab rehearse service/web -n default',
        },
      );
    this.cancel('another one was started, and only one runs at a time');
    this.#running = new AbortController();
    this.#frames.clear();
    const rows = ids.map((id) => ({ id, title: SCENARIOS[id].title, previous: this.#previous.get(keyOf(target, id)) }));
    const view = { run: ++this.#runs, target, label, rows, assumptions: [] };
    return {
      finished: this.#play(view, openCopy, AbortSignal.any([this.#running.signal, ...(signal ? [signal] : [])])),
    };
  }

  cancel(reason = 'you pressed Cancel in the window'): void {
    this.#running?.abort(new OrreryError('cancelled', `The rehearsal was cancelled, because ${reason}.`));
  }

  dispose(): void {
    this.cancel('its cluster was closed');
    this.#statusListener.dispose();
    this.#onDidChange.dispose();
  }

  async #play(first: RehearsalView, openCopy: OpenCopy, signal: AbortSignal): Promise<RehearsalView> {
    const { target, run } = first;
    let view = first;
    const update = (change: Partial<RehearsalView>): void => {
      view = { ...view, ...change };
      if (run === this.#runs) this.#onDidChange.fire(view);
    };
    try {
      for (const { id } of first.rows) {
        const onProgress = (simulatedMs: number): void => {
          const text = `playing minute ${Math.floor(simulatedMs / 60_000) + 1}`;
          if (view.progress?.id !== id || view.progress.text !== text) update({ progress: { id, text } });
        };
        onProgress(0);
        const played = await playScenario(id, { openCopy, target, signal, onProgress });
        const { result } = played;
        signal.throwIfAborted();
        this.#keep(target, played);
        update({
          rows: view.rows.map((row) => (row.id === id ? { ...row, result } : row)),
          assumptions: [...new Set([...view.assumptions, ...result.assumptions])],
        });
      }
    } finally {
      update({ progress: undefined });
    }
    return view;
  }

  #keep(target: TrafficTarget, { result, frames, pageKeys }: Played): void {
    const { id, verdict, headline } = result;
    this.#frames.set(id, frames);
    this.#previous.set(keyOf(target, id), { verdict, headline });
    for (const key of pageKeys) this.#latest.set(`${id} ${key}`, result);
  }
}

const keyOf = ({ to, rate }: TrafficTarget, id: ScenarioId): string => `${id} ${rate} ${to}`;
