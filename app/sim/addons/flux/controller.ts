// What both of Flux's controllers share: when they reconcile, their finalizer, and suspending.
import { DisposableStore } from '../../../base/lifecycle/index.ts';
import type { Cause } from '../../../contracts/trace/index.ts';
import type { ResourceType } from '../../client/api-client.ts';
import { ControlLoop } from '../../client/control-loop.ts';
import { EventRecorder } from '../../client/event-recorder.ts';
import { Informer } from '../../client/informer.ts';
import type { HostedProgram } from '../../linux/processes/hosted.ts';
import { keyOf } from '../../machinery/objects.ts';
import { unlessNotFound } from '../../machinery/status.ts';
import type { AddonDoors } from '../addon.ts';
import { serviceAccountClient } from '../service-account.ts';
import { Reconciliation, type ControllerContext } from './reconciliation.ts';
import { startUp } from './start-up.ts';
import { gitRepositories, recordKey, REQUESTED_AT, type FluxObject, type GitRepository } from './types.ts';

const FINALIZER = 'finalizers.fluxcd.io';
const WORKERS = 4;
const BACKOFF = { firstMs: 750, lastMs: 900_000 };
/** A pass takes no virtual time, so a shorter interval would keep the clock from moving. */
const SHORTEST_INTERVAL_MS = 1_000;

export interface FluxController<T extends FluxObject> {
  readonly name: string;
  readonly type: ResourceType<T>;
  /** @returns the milliseconds until the next pass; zero for none */
  reconcile(pass: Reconciliation<T>): Promise<number | 'backoff'>;
  finalize?(pass: Reconciliation<T>): Promise<void>;
  /** The key of the GitRepository whose new revisions start a pass. */
  readonly sourceOf?: (object: T) => string;
}

/** Stored, because reopening or rewinding a cluster starts its programs again, which must not move the next pass. */
interface Schedule {
  /** Everything that starts a pass at once when it changes. */
  readonly trigger: string;
  readonly dueAt: number;
  readonly failures: number;
}

export function controllerProgram<T extends FluxObject>(
  controller: FluxController<T>,
  doors: AddonDoors,
): HostedProgram {
  return async (process, pod) => {
    const { clock, machine } = process.world;
    const client = serviceAccountClient(doors.transport, pod, controller.name, `${controller.name}/v0.0.0`);
    const ports = startUp(process, controller.name);
    const ended = new AbortController();
    const loop = new FluxLoop(controller, pod.name, {
      client,
      clock,
      events: new EventRecorder(client, clock, controller.name),
      records: doors.records,
      signal: ended.signal,
      async askGit(work) {
        const git = machine.controls?.git;
        return git && doors.outside(() => work(git));
      },
      log: (entry) => process.log(JSON.stringify(entry)),
      report: (limit) => void machine.controls?.notSimulated.report(limit),
    });
    process.onSignal('SIGTERM', () => process.end(0));
    try {
      await process.exited;
    } finally {
      ended.abort();
      loop.dispose();
      ports.dispose();
    }
    return 0;
  };
}

class FluxLoop<T extends FluxObject> {
  readonly #life = new DisposableStore();
  readonly #controller: FluxController<T>;
  readonly #pod: string;
  readonly #context: ControllerContext;
  readonly #loop: ControlLoop;
  readonly #sources: Informer<GitRepository> | undefined;

  constructor(controller: FluxController<T>, pod: string, context: ControllerContext) {
    this.#controller = controller;
    this.#pod = pod;
    this.#context = context;
    const { client, clock } = context;
    const { queue } = (this.#loop = this.#life.add(new ControlLoop(controller.name, clock, this, WORKERS, BACKOFF)));
    const objects = this.#life.add(new Informer(client, clock, controller.type));
    objects.handle({
      onAdd: (object, cause) => queue.add(keyOf(object), cause),
      onUpdate: (object, previous, cause) => {
        if (this.#triggerOf(object as unknown as T) !== this.#triggerOf(previous as unknown as T))
          queue.add(keyOf(object), cause);
      },
    });
    const { sourceOf } = controller;
    if (!sourceOf) {
      objects.start();
      return;
    }
    this.#sources = this.#life.add(new Informer(client, clock, gitRepositories));
    this.#sources.handle({
      onUpdate(source, previous, cause) {
        if (source.status?.artifact?.revision === previous.status?.artifact?.revision) return;
        for (const object of objects.list())
          if (sourceOf(object as unknown as T) === keyOf(source)) queue.add(keyOf(object), cause);
      },
    });
    this.#sources.whenSynced(() => objects.start());
    this.#sources.start();
  }

  async reconcile(key: string, cause: Cause): Promise<void> {
    const { client, clock, records } = this.#context;
    const { type } = this.#controller;
    const [namespace, name = ''] = key.split('/');
    const object = (await client.get(type, namespace, name, cause).catch(unlessNotFound)) as T | undefined;
    if (!object?.spec) return;
    const pass = new Reconciliation(this.#context, type, object, cause);
    const { deletionTimestamp, finalizers = [], resourceVersion } = object.metadata;
    const setFinalizers = (list: readonly string[]): Promise<unknown> =>
      client.mergePatch(type, namespace, name, { metadata: { resourceVersion, finalizers: list } }, cause);
    if (deletionTimestamp) {
      await this.#controller.finalize?.(pass);
      await setFinalizers(finalizers.filter((finalizer) => finalizer !== FINALIZER));
      for (const what of ['schedule', 'artifact', 'build'] as const) records.delete(recordKey(what, object));
      return;
    }
    if (!finalizers.includes(FINALIZER)) await setFinalizers([...finalizers, FINALIZER]);
    const known = records.get<Schedule>(recordKey('schedule', object));
    const isEarly = known?.trigger === this.#triggerOf(object) && known.dueAt > clock.now();
    const { dueAt } = isEarly ? known : await this.#run(pass, known?.failures ?? 0);
    // Without a cause: what a later pass finds is not this command's doing.
    if (dueAt > 0) this.#loop.queue.addAfter(key, dueAt - clock.now());
  }

  dispose(): void {
    this.#life.dispose();
  }

  async #run(pass: Reconciliation<T>, failures: number): Promise<Schedule> {
    const { object, status } = pass;
    const trigger = this.#triggerOf(object);
    if (!object.spec.suspend) pass.clear('Stalled');
    else if (pass.condition('Ready')?.status === 'True') status.observedGeneration = object.metadata.generation;
    const next = object.spec.suspend ? 0 : await this.#controller.reconcile(pass);
    const request = object.metadata.annotations?.[REQUESTED_AT];
    if (request) status.lastHandledReconcileAt = request;
    await pass.save();
    const delayMs = next === 'backoff' ? Math.min(BACKOFF.firstMs * 2 ** failures, BACKOFF.lastMs) : next;
    const dueAt = delayMs && this.#context.clock.now() + Math.max(delayMs, SHORTEST_INTERVAL_MS);
    const schedule = { trigger, dueAt, failures: next === 'backoff' ? failures + 1 : 0 };
    this.#context.records.put(recordKey('schedule', object), schedule);
    return schedule;
  }

  #triggerOf(object: T): string {
    const { generation, annotations, deletionTimestamp } = object.metadata;
    const source = this.#sources?.get(this.#controller.sourceOf!(object));
    return [
      this.#pod,
      generation,
      annotations?.[REQUESTED_AT],
      deletionTimestamp,
      source?.status?.artifact?.revision,
    ].join(' ');
  }
}
