import { Emitter } from '../../../base/lifecycle/index.ts';
import type { ContainerEvent } from '../../../cluster/node-history.ts';
import type { Arrival } from '../../../cluster/visitors.ts';
import { BROKEN_CONTAINER } from '../../../shared/rehearsal.ts';
import type { PodRequest } from '../../machinery/pods/pod-request.ts';
import { NotSimulatedLog } from '../../machinery/not-simulated.ts';
import type { Program } from './process.ts';
import type { OwnImages } from '../../images/own/own-images.ts';
import { StandInPods } from '../../machinery/pods/stand-in-pods.ts';
import type { GitServer } from '../../../cluster/git.ts';

export const HELD_MESSAGE = 'Orrery is holding this container: it runs no command until you release the containers.';

/** Of one Pod. A program can open and close ports without end. */
const KEPT_EVENTS = 300;

/** What the owner of a cluster shares with the programs on all of its nodes. */
export class ProgramControls {
  readonly notSimulated = new NotSimulatedLog();
  readonly standIns = new StandInPods();
  /** What the learner sends from Pods. */
  readonly requests = new Emitter<PodRequest>();
  readonly arrivals = new Emitter<Arrival>();
  /** The running instances of CoreDNS, by `namespace/name`. */
  readonly dnsServers = new Map<string, { readonly isReady: boolean }>();
  readonly images: OwnImages | undefined;
  /** Absent in a rehearsal, and while a cluster is only being prepared. */
  git: GitServer | undefined;
  /** The cluster is a copy for a rehearsal. */
  isRehearsal = false;
  /** By the Pod's UID. Only a copy keeps them. */
  readonly containerEvents = new Map<string, readonly ContainerEvent[]>();
  readonly #waiting = new Set<() => void>();
  #isHolding: boolean;

  constructor(holdContainers = false, images?: OwnImages) {
    this.images = images;
    this.#isHolding = holdContainers;
  }

  get isHolding(): boolean {
    return this.#isHolding;
  }

  /** Whether a rehearsal has made this container of a Pod one that starts and never serves. */
  isBroken(podAnnotations: Readonly<Record<string, string>> | undefined, container: string): boolean {
    return this.isRehearsal && podAnnotations?.[BROKEN_CONTAINER] === container;
  }

  record(podUid: string, event: ContainerEvent): void {
    if (!this.isRehearsal) return;
    const earlier = this.containerEvents.get(podUid) ?? [];
    this.containerEvents.set(podUid, [...earlier.slice(-KEPT_EVENTS), event]);
  }

  /** Starts the commands of all held containers. */
  release(): void {
    this.#isHolding = false;
    for (const start of this.#waiting) start();
    this.#waiting.clear();
  }

  /** The same program, started only after {@link release}. */
  held(program: Program): Program {
    return async (process) => {
      const stopSignals = ['SIGTERM', 'SIGQUIT', 'SIGINT'] as const;
      for (const signal of stopSignals) process.onSignal(signal, () => process.kill('SIGKILL'));
      // A repeated start drops what is printed in its first instant.
      await process.sleep(1);
      if (this.#isHolding) {
        // These are not the program's words.
        process.stderr.write(Buffer.from(`${HELD_MESSAGE}\n`));
        await new Promise<void>((start) => {
          this.#waiting.add(start);
          void process.exited.then(() => this.#waiting.delete(start));
        });
        // Each container starts in its own turn of the clock.
        await process.sleep(1);
      }
      for (const signal of stopSignals) process.clearSignal(signal);
      return program(process);
    };
  }
}
