import { OrreryError } from '../../base/errors/index.ts';
import { Emitter } from '../../base/lifecycle/index.ts';
import type { PartId } from '../../contracts/trace/index.ts';
import type { LoopReport } from './control-loop.ts';
import type { Component, Inspection } from '../machinery/component.ts';

/** What a switch asks its manager. */
export interface LoopHost {
  readonly id: PartId;
  readonly running: boolean;
  setLoop(name: string, on: boolean): void;
  isOn(name: string): boolean;
  /** Why the manager does not start this loop, whatever its switch says. */
  leftOut(name: string): string | undefined;
  report(name: string): LoopReport | undefined;
}

/** One loop of a manager as a part of its own: `kube-controller-manager/deployment`. */
export class LoopSwitch implements Component {
  readonly id: PartId;
  readonly #name: string;
  readonly #host: LoopHost;
  readonly #onDidChange = new Emitter<boolean>();
  readonly onDidChange = this.#onDidChange.event;

  constructor(name: string, host: LoopHost) {
    this.id = `${host.id}/${name}` as PartId;
    this.#name = name;
    this.#host = host;
  }

  get running(): boolean {
    return this.#host.running && this.#host.isOn(this.#name) && this.#host.leftOut(this.#name) === undefined;
  }

  /** @throws OrreryError for a loop that its manager leaves out */
  start(): void {
    const reason = this.#host.leftOut(this.#name);
    if (reason !== undefined)
      throw new OrreryError('loop-left-out', `The loop ${this.#name} ${reason}.`, {
        remedy: `Open "lab shell control-plane", and change that in /etc/kubernetes/manifests/${this.#host.id}.yaml.`,
      });
    this.#set(true);
  }

  stop(): void {
    this.#set(false);
  }

  inspect(): Inspection {
    const report = this.#host.report(this.#name);
    if (!report)
      return {
        now: this.#host.running
          ? (this.#host.leftOut(this.#name) ?? (this.running ? 'waits for the Lease' : 'switched off'))
          : 'stopped with its manager',
        facts: [],
      };
    return {
      now:
        report.depth > 0
          ? `${report.depth} queued`
          : report.retrying > 0
            ? `${report.retrying} waiting to retry`
            : 'idle',
      facts: [
        { name: 'Queued', value: report.depth },
        { name: 'Retrying', value: report.retrying },
        ...(report.lastKey === undefined ? [] : [{ name: 'Last key', value: report.lastKey }]),
        ...(report.lastError === undefined ? [] : [{ name: 'Last error', value: report.lastError }]),
      ],
      detail: { ...report },
    };
  }

  dispose(): void {
    this.#onDidChange.dispose();
  }

  #set(on: boolean): void {
    if (this.#host.isOn(this.#name) === on) return;
    this.#host.setLoop(this.#name, on);
    this.#onDidChange.fire(this.running);
  }
}
