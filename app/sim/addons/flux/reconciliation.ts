import { dequal } from 'dequal';
import { rfc3339, type Clock } from '../../../base/clock/index.ts';
import { FluxError, type GitServer } from '../../../cluster/git.ts';
import type { NotSimulated } from '../../../contracts/explain/not-simulated.ts';
import type { GitStep } from '../../../contracts/trace/git-step.ts';
import type { Cause } from '../../../contracts/trace/index.ts';
import { apiVersionOf, type ApiClient, type ResourceType } from '../../client/api-client.ts';
import type { EventRecorder } from '../../client/event-recorder.ts';
import type { HardwareRecords } from '../../machinery/nodes/hardware-records.ts';
import type { Condition, FluxObject } from './types.ts';

export interface ControllerContext {
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly events: EventRecorder;
  readonly records: HardwareRecords;
  /** Aborts when the controller's container ends. */
  readonly signal: AbortSignal;
  /** Undefined in a copy of a cluster, which has no repositories and goes on with what it has stored. */
  readonly askGit: <T>(work: (git: GitServer) => Promise<T>) => Promise<T | undefined>;
  readonly log: (entry: object) => void;
  readonly report: (limit: NotSimulated) => void;
}

/** These come first, and the others by name. models fluxcd/pkg/runtime/conditions */
const FIRST_CONDITIONS = ['Stalled', 'Reconciling', 'Ready'];
const sortKey = ({ type }: Condition): string =>
  FIRST_CONDITIONS.includes(type) ? String(FIRST_CONDITIONS.indexOf(type)) : type;
const REMEDIES: Readonly<Record<string, { remedy: string }>> = {
  secretRef: { remedy: 'Remove it: a repository from lab git create needs no credentials.' },
};
const MAX_MESSAGE_LENGTH = 20_000;

/** One pass over one object, with the status that it is building. */
export class Reconciliation<T extends FluxObject> {
  readonly context: ControllerContext;
  readonly object: T;
  readonly status: T['status'];
  readonly startedAt: number;
  cause: Cause;
  readonly #type: ResourceType<T>;
  #saved: T['status'];

  constructor(context: ControllerContext, type: ResourceType<T>, object: T, cause: Cause) {
    this.context = context;
    this.#type = type;
    this.object = object;
    this.cause = cause;
    this.#saved = object.status;
    this.status = { ...object.status };
    this.startedAt = context.clock.now();
  }

  condition(type: string): Condition | undefined {
    return this.status.conditions?.find((condition) => condition.type === type);
  }

  mark(type: string, status: Condition['status'], reason: string, text: string): void {
    const message = text.slice(0, MAX_MESSAGE_LENGTH);
    const state = { type, status, reason, message, observedGeneration: this.object.metadata.generation };
    const same = this.#saved.conditions?.find((old) => dequal(old, { ...old, ...state }));
    this.clear(type);
    const condition = same ?? { ...state, lastTransitionTime: rfc3339(this.context.clock.now()) };
    this.status.conditions = [...this.status.conditions!, condition].sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1));
  }

  clear(...types: string[]): void {
    this.status.conditions = (this.status.conditions ?? []).filter(({ type }) => !types.includes(type));
  }

  succeed(reason: string, message: string): void {
    this.clear('Reconciling');
    this.mark('Ready', 'True', reason, message);
    this.status.observedGeneration = this.object.metadata.generation;
  }

  fail({ reason, message, limit }: FluxError): void {
    this.context.signal.throwIfAborted();
    this.mark('Ready', 'False', reason, message);
    const progress = this.condition('Reconciling');
    if (progress) this.mark('Reconciling', 'True', 'ProgressingWithRetry', progress.message);
    if (!limit) return;
    this.context.report(limit);
    // Otherwise the flux command would wait, and not show the message.
    this.clear('Reconciling');
    this.mark('Stalled', 'True', reason, message);
    this.status.observedGeneration = this.object.metadata.generation;
  }

  /** @throws if the spec uses one of them */
  refuseFields(names: readonly string[]): void {
    for (const [name, value] of Object.entries<unknown>(this.object.spec))
      if (names.includes(name) && value && !dequal(value, []))
        throw FluxError.notSimulated({
          kind: 'field',
          what: `spec.${name} of a ${this.#type.kind}`,
          ...REMEDIES[name],
        });
  }

  event(type: 'Normal' | 'Warning', message: string, reason = this.condition('Ready')?.reason ?? 'info'): void {
    const { metadata } = this.object;
    const { kind } = this.#type;
    const { events, log, clock } = this.context;
    events.event({ kind, apiVersion: apiVersionOf(this.#type), metadata }, type, reason, message, this.cause);
    const about = { controllerKind: kind, name: metadata.name, namespace: metadata.namespace };
    log({ level: type === 'Normal' ? 'info' : 'error', ts: rfc3339(clock.now()), msg: message, ...about });
  }

  /** Records a commit's progress for the replay, as the cause of what follows. */
  trace(step: GitStep['step'], revision: string): void {
    const git: GitStep = { step, commit: revision.split(':').at(-1)!.slice(0, 7) };
    const { namespace, name, uid } = this.object.metadata;
    const object = { resource: this.#type.resource, kind: this.#type.kind, namespace, name, uid };
    const decision = { label: `${step} ${git.commit}`, cause: this.cause, object, detail: { git } };
    this.cause = this.context.client.transport.decide?.(decision) ?? this.cause;
  }

  async save(): Promise<void> {
    this.context.signal.throwIfAborted();
    if (dequal(this.status, this.#saved)) return;
    const { namespace, name } = this.object.metadata;
    const status = structuredClone(this.status);
    await this.context.client.mergePatch(this.#type, namespace, name, { status }, this.cause, 'status');
    this.#saved = status;
  }
}

export const asFluxError = (error: unknown, reason: string, prefix = ''): FluxError =>
  error instanceof FluxError ? error : new FluxError(reason, prefix + (error as Error).message);
