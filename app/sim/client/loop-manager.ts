import { DisposableStore, Emitter } from '../../base/lifecycle/index.ts';
import type { ComponentTimers } from '../../contracts/explain/timers.ts';
import type { LoopView } from '../../contracts/inspection/index.ts';
import type { PartId } from '../../contracts/trace/index.ts';
import type { Component, Inspection } from '../machinery/component.ts';
import type { ControlLoop, LoopReport } from './control-loop.ts';
import type { Election } from './leader-election.ts';
import { Leadership, type Candidate } from './leadership.ts';
import { LoopSwitch, type LoopHost } from './loop-switch.ts';

/** Starts one loop; `life` ends when it is switched off. */
export type StartLoop<Loop> = (loop: Loop, life: DisposableStore) => ControlLoop;

interface Work<Loop> {
  readonly start: StartLoop<Loop>;
  readonly running: Map<string, { readonly loop: ControlLoop; readonly life: DisposableStore }>;
}

/**
 * Several loops in one process, each with a switch of its own. A loop runs when the manager leads, does not leave it out,
 * and its switch is on. Switches stay as they are when the manager restarts.
 *
 * models k8s.io/controller-manager
 */
export abstract class LoopManager<Loop extends { readonly name: string }> implements Component, LoopHost {
  readonly id: PartId;
  readonly #onDidChange = new Emitter<boolean>();
  readonly onDidChange = this.#onDidChange.event;
  protected readonly leadership: Leadership<Work<Loop>>;
  readonly #loops: readonly Loop[];
  readonly #switches: ReadonlyMap<string, LoopSwitch>;
  readonly #off = new Set<string>();

  constructor(id: PartId, loops: readonly Loop[], candidate: Candidate | undefined, election: Election | undefined) {
    this.id = id;
    this.#loops = loops;
    this.#switches = new Map(loops.map(({ name }) => [name, new LoopSwitch(name, this)]));
    this.leadership = new Leadership(candidate, election, (life) => {
      const work: Work<Loop> = { start: this.lead(life), running: new Map() };
      life.add({ dispose: () => work.running.forEach((one) => one.life.dispose()) });
      this.#follow(work);
      return work;
    });
  }

  /** It has come to lead: makes what its loops share, for as long as `life` lasts. */
  protected abstract lead(life: DisposableStore): StartLoop<Loop>;
  abstract leftOut(name: string): string | undefined;
  abstract inspect(): Inspection;

  get running(): boolean {
    return this.leadership.running;
  }

  get isLeading(): boolean {
    return this.leadership.work !== undefined;
  }

  get loopNames(): readonly string[] {
    return this.#loops.map(({ name }) => name);
  }

  /** The switches that are off. */
  get switchedOff(): readonly PartId[] {
    return [...this.#off].map((name) => this.#switches.get(name)!.id);
  }

  /** A loop as a part with a switch of its own. */
  loop(name: string): LoopSwitch | undefined {
    return this.#switches.get(name);
  }

  isOn(name: string): boolean {
    return !this.#off.has(name);
  }

  report(name: string): LoopReport | undefined {
    return this.leadership.work?.running.get(name)?.loop.report();
  }

  timers(): ComponentTimers {
    const loops = [...(this.leadership.work?.running.values() ?? [])];
    return { countdowns: loops.flatMap(({ loop }) => loop.countdowns), probes: [] };
  }

  /** All loops, those that do not run too. */
  protected get views(): readonly LoopView[] {
    return this.#loops.map(
      ({ name }) => this.report(name) ?? { name, running: false, depth: 0, retrying: 0, leftOut: this.leftOut(name) },
    );
  }

  start(): void {
    if (this.running) return;
    this.leadership.start();
    this.#onDidChange.fire(true);
  }

  forgetIdentity(): void {
    this.leadership.forgetIdentity();
  }

  exitOnLostLease(exit: () => void): void {
    this.leadership.exitOnLostLease(exit);
  }

  skipLeaseWait(): void {
    this.leadership.skipLeaseWait();
  }

  stop(): void {
    if (!this.running) return;
    this.leadership.stop();
    this.#onDidChange.fire(false);
  }

  /** @throws RangeError for a name that no loop has */
  setLoop(name: string, on: boolean): void {
    if (!this.#switches.has(name)) throw new RangeError(`there is no loop ${name}`);
    if (on) this.#off.delete(name);
    else this.#off.add(name);
    if (this.leadership.work) this.#follow(this.leadership.work);
    this.#onDidChange.fire(this.running);
  }

  dispose(): void {
    this.stop();
    this.#onDidChange.dispose();
  }

  #follow({ start, running }: Work<Loop>): void {
    for (const loop of this.#loops) {
      const { name } = loop;
      if (!this.isOn(name) || this.leftOut(name) !== undefined) {
        running.get(name)?.life.dispose();
        running.delete(name);
      } else if (!running.has(name)) {
        const life = new DisposableStore();
        running.set(name, { loop: life.add(start(loop, life)), life });
      }
    }
  }
}
