import type { Clock } from '../../../base/clock/index.ts';
import { DisposableStore, type Disposable } from '../../../base/lifecycle/index.ts';
import type { ProbeView } from '../../../contracts/inspection/index.ts';
import type { Container, Probe } from '../../../contracts/k8s/index.ts';
import type { ContainerRuntime } from '../../container-runtime/cri.ts';
import type { NetworkNamespace } from '../../network/network.ts';
import { passesAllProbes, ProbeError, runProbe, type ProbeResult } from './probe.ts';

export type ProbeKind = ProbeView['kind'];

interface Turns {
  readonly probe: Probe;
  inARow: number;
  last: boolean | undefined;
  failure?: string | undefined;
  over: boolean;
  nextAt: number;
}

export interface ProbeFailure {
  /** `Readiness` */
  readonly type: string;
  /** Not of a command, which may print a Secret. */
  readonly output: string | undefined;
}

export interface ProberOptions {
  readonly clock: Clock;
  readonly runtime: ContainerRuntime;
  readonly network: NetworkNamespace;
  readonly container: Container;
  readonly containerId: string;
  readonly startedAt: number;
  /** Since when the Pod is probed: its probes keep this beat whatever becomes of their container. */
  readonly beatSince: number;
  podIP(): string;
  onResult(kind: ProbeKind, success: boolean): void;
  /** `Readiness probe failed: …` for the event. */
  onFailure(message: string, failure: ProbeFailure): void;
  onWarning(message: string): void;
}

/** How soon a container is asked whether it is ready, once its start is known. */
const TRIGGER_MS = 100;
/** For the diagram. The event has the whole output. */
const MAX_FAILURE_LENGTH = 200;

/**
 * Asks one container how it is, again and again, by each of its probes.
 *
 * ```
 *   Pod probed        container runs                          (periodSeconds: 4)
 *   ├── · ──── · ─────┼──── ✓startup ──── ✓liveness ──── ✓liveness     every probe on the beat of its Pod
 *                                └─▶ ✓readiness ──── ✓readiness        readiness at once, then by a beat of its own
 * ```
 *
 * While a container is known to pass all of its probes, the prober rests: it sends none, and has no timer.
 *
 * models pkg/kubelet/prober: worker, and manager.UpdatePodStatus for readiness
 */
export class Prober implements Disposable {
  readonly #options: ProberOptions;
  readonly #life = new DisposableStore();
  readonly #turns = new Map<ProbeKind, Turns>();
  /** When the startup probe succeeded. Others hear of it a moment later. */
  #startedAt: number | undefined;
  #isResting = false;

  constructor(options: ProberOptions) {
    this.#options = options;
    const health = options.runtime.knownHealth(options.containerId);
    if (health?.onDidChange) this.#life.add(health.onDidChange(() => this.#follow(passesAllProbes(options, health))));
    this.#isResting = health !== undefined && passesAllProbes(options, health);
    if (this.#isResting || !options.container.startupProbe) this.#startedAt = -Infinity;
    if (!this.#isResting) this.#beginAll();
  }

  get isResting(): boolean {
    return this.#isResting;
  }

  dispose(): void {
    this.#life.dispose();
  }

  /** Each probe, when it is asked next, and what it said. */
  report(): ProbeView[] {
    return [...this.#turns].map(([kind, { probe, inARow, last, failure, over, nextAt }]) => {
      const isDue = !over && (kind === 'startup') === (this.#startedAt === undefined);
      return {
        kind,
        inARow,
        failureThreshold: probe.failureThreshold ?? 3,
        ...(last === undefined ? {} : { last }),
        ...(failure === undefined ? {} : { failure }),
        ...(isDue && !this.#life.isDisposed ? { nextAt } : {}),
      };
    });
  }

  #follow(passes: boolean): void {
    if (passes === this.#isResting) return;
    this.#isResting = passes;
    if (!passes) return this.#beginAll();
    for (const run of this.#turns.values()) run.over = true;
    this.#turns.clear();
    if (this.#startedAt === undefined) this.#options.onResult('startup', true);
    this.#startedAt = -Infinity;
    this.#options.onResult('readiness', true);
  }

  #beginAll(): void {
    const { startupProbe, livenessProbe, readinessProbe } = this.#options.container;
    const isStarted = this.#startedAt !== undefined;
    if (startupProbe && !isStarted) this.#begin('startup', startupProbe);
    if (livenessProbe) this.#begin('liveness', livenessProbe);
    if (readinessProbe && isStarted) this.#begin('readiness', readinessProbe);
  }

  #begin(kind: ProbeKind, probe: Probe): void {
    const { clock, beatSince } = this.#options;
    const period = (probe.periodSeconds ?? 10) * 1000;
    const run: Turns = { probe, inARow: 0, last: undefined, over: false, nextAt: 0 };
    this.#turns.set(kind, run);
    const at = (time: number): void => {
      if (this.#life.isDisposed) return;
      run.nextAt = time;
      const timer = this.#life.add(
        clock.schedule(Math.max(0, time - clock.now()), () => {
          this.#life.release(timer);
          void this.#turn(kind, probe, run).then(() => {
            // A beat that came while it was still being asked is made up for at once, others are left out. models time.Ticker
            if (!run.over) at(Math.max(time + period, clock.now() - ((clock.now() - time) % period)));
          });
        }),
      );
    };
    at(
      kind === 'readiness'
        ? clock.now() + TRIGGER_MS
        : beatSince + (Math.floor((clock.now() - beatSince) / period) + 1) * period,
    );
  }

  async #turn(kind: ProbeKind, probe: Probe, run: Turns): Promise<void> {
    const { clock, container, startedAt, onFailure, onWarning, onResult } = this.#options;
    if (run.over) return;
    if (kind !== 'startup' && !(this.#startedAt! < clock.now())) return;
    if (Math.floor((clock.now() - startedAt) / 1000) < (probe.initialDelaySeconds ?? 0)) return;
    const result = await this.#ask(kind, probe);
    if (this.#life.isDisposed || !result || this.#turns.get(kind) !== run) return;
    const { success, output, isWarning } = result;
    run.inARow = success === run.last ? run.inARow + 1 : 1;
    run.last = success;
    // Drawings show this, and a command may print a Secret. The event has its output.
    run.failure = success || probe.exec ? undefined : output.slice(0, MAX_FAILURE_LENGTH);
    if (isWarning) onWarning(`${titleOf(kind)} probe warning: ${output}`);
    if (!success) onFailure(`${titleOf(kind)} probe failed: ${output}`, { type: titleOf(kind), output: run.failure });
    if (run.inARow < (success ? (probe.successThreshold ?? 1) : (probe.failureThreshold ?? 3))) return;
    if (kind === 'startup' && success) {
      this.#startedAt = clock.now();
      if (container.readinessProbe) this.#begin('readiness', container.readinessProbe);
    }
    // A failed liveness or startup probe ends its container; its successor is probed anew.
    run.over = (kind !== 'readiness' && !success) || (kind === 'startup' && success);
    onResult(kind, success);
  }

  /** Undefined when it could not be asked: then nothing is known, and nothing changes. models kubelet/prober: worker.doProbe */
  async #ask(kind: ProbeKind, probe: Probe): Promise<ProbeResult | undefined> {
    try {
      return await runProbe(this.#options, probe);
    } catch (error) {
      if (!(error instanceof ProbeError)) throw error;
      if (!this.#life.isDisposed)
        this.#options.onFailure(`${titleOf(kind)} probe errored and resulted in unknown state: ${error.message}`, {
          type: titleOf(kind),
          output: undefined,
        });
      return undefined;
    }
  }
}

const titleOf = (kind: ProbeKind): string => `${kind[0]!.toUpperCase()}${kind.slice(1)}`;
