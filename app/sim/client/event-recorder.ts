import { rfc3339, rfc3339Micro, type Clock } from '../../base/clock/index.ts';
import type { CoreV1Event, KubeObject, ObjectReference } from '../../contracts/k8s/index.ts';
import type { Cause } from '../../contracts/trace/index.ts';
import { isAlreadyExists, isNotFound, StatusError } from '../machinery/status.ts';
import type { ApiClient } from './api-client.ts';
import { EventCorrelator, type Told } from './event-correlator.ts';
import { events, newEvents } from './resource-types.ts';

/** What an event is about; `kind` and `apiVersion` are given because objects from lists lack them. */
export interface EventSubject {
  readonly kind: string;
  readonly apiVersion: string;
  readonly metadata: KubeObject['metadata'];
  /** `spec.containers{web}` */
  readonly fieldPath?: string;
  /** Its events may tell why there is no API server, so they are sent again until there is one. */
  readonly isStaticPod?: boolean;
}

const MAX_REMEMBERED = 4_096;
/** models client-go/tools/record: defaultSleepDuration, maxQueuedEvents */
const RESEND_MS = 10_000;
const MAX_UNDELIVERED = 1_000;

const isOutage = (error: unknown): boolean => !(error instanceof StatusError) || error.code >= 500;

/**
 * Writes Events of the core API, counting repeated ones up instead of writing them again.
 * models client-go/tools/record: EventCorrelator. Fire and forget: a lost event is no failure of its writer.
 */
export class EventRecorder {
  readonly #client: ApiClient;
  readonly #clock: Clock;
  readonly #component: string;
  readonly #host: string | undefined;
  readonly #correlator: EventCorrelator;
  readonly #offset: bigint;
  /** Of an event that repeats, only the latest. */
  readonly #undelivered = new Map<Told, () => Promise<void>>();
  #isResending = false;
  #last = 0n;

  constructor(client: ApiClient, clock: Clock, component: string, host?: string) {
    this.#client = client;
    this.#clock = clock;
    this.#correlator = new EventCorrelator(clock);
    this.#component = component;
    this.#host = host;
    this.#offset = offsetOf(component + (host ?? ''));
  }

  event(subject: EventSubject, type: 'Normal' | 'Warning', reason: string, message: string, cause: Cause): void {
    void this.#write(subject, type, reason, message, cause).catch(() => {});
  }

  /** Its process has ended. */
  dropUndelivered(): void {
    this.#undelivered.clear();
  }

  async #write(subject: EventSubject, type: string, reason: string, said: string, cause: Cause): Promise<void> {
    const { metadata } = subject;
    const namespace = metadata.namespace ?? 'default';
    // Some are told of by name alone, as Pods that a taint sends away.
    const about = metadata.uid || `${subject.kind}/${namespace}/${metadata.name}`;
    const { told, message, isAllowed } = this.#correlator.correlate({
      // As recorded on kind: the warnings of a probe that fails every second do not use up the allowance of Killing.
      subject: subject.isStaticPod ? `${about}/${type}` : about,
      type,
      reason,
      fieldPath: subject.fieldPath ?? '',
      message: said,
    });
    const now = rfc3339(this.#clock.now());
    const { name } = told;
    if (name !== undefined) told.count++;
    if (!isAllowed) return;
    const send = async (): Promise<void> => {
      if (name !== undefined) {
        try {
          const repeat = { count: told.count, lastTimestamp: now, ...(message === said ? {} : { message }) };
          await this.#client.patch(events, namespace, name, repeat, cause);
          return;
        } catch (error) {
          if (!isNotFound(error)) throw error;
        }
      }
      await this.#create(subject, { type, reason, message, namespace, now, told }, cause);
    };
    try {
      await send();
    } catch (error) {
      if (!subject.isStaticPod || !isOutage(error) || this.#undelivered.size >= MAX_UNDELIVERED) return;
      this.#undelivered.set(told, send);
      if (!this.#isResending) await this.#resend();
    }
  }

  async #resend(): Promise<void> {
    this.#isResending = true;
    while (this.#undelivered.size > 0) {
      await this.#clock.sleep(RESEND_MS);
      for (const [told, send] of this.#undelivered) {
        if (await send().then(() => false, isOutage)) break;
        this.#undelivered.delete(told);
      }
    }
    this.#isResending = false;
  }

  /** Two parts may write of things of one name in the same moment: the later takes the next name. */
  async #create(
    subject: EventSubject,
    {
      type,
      reason,
      message,
      namespace,
      now,
      told,
    }: { type: string; reason: string; message: string; namespace: string; now: string; told: Told },
    cause: Cause,
    tries = 3,
  ): Promise<void> {
    const { metadata } = subject;
    const name = `${metadata.name}.${this.#suffix()}`;
    told.name = name;
    told.count = 1;
    const event: CoreV1Event = {
      metadata: { name, namespace },
      // In the order of the Go structs, here and below: what comes in order is read in one go.
      involvedObject: {
        kind: subject.kind,
        namespace: metadata.namespace,
        name: metadata.name,
        uid: metadata.uid,
        apiVersion: subject.apiVersion,
        resourceVersion: metadata.resourceVersion,
        fieldPath: subject.fieldPath,
      },
      reason,
      message,
      source: { component: this.#component, host: this.#host },
      firstTimestamp: now,
      lastTimestamp: now,
      count: 1,
      type,
      reportingComponent: this.#component,
      reportingInstance: this.#host ?? '',
    };
    try {
      await this.#client.create(events, namespace, event, cause);
    } catch (error) {
      if (!isAlreadyExists(error) || tries === 0) throw error;
      await this.#create(subject, { type, reason, message, namespace, now, told }, cause, tries - 1);
    }
  }

  /** Nanoseconds of now in hexadecimal, made unique: `18ea925cd93d7b27`. */
  #suffix(): string {
    const nanoseconds = BigInt(Math.round(this.#clock.now())) * 1_000_000n + this.#offset;
    this.#last = nanoseconds > this.#last ? nanoseconds : this.#last + 1n;
    return this.#last.toString(16);
  }
}

/**
 * Nanoseconds within the millisecond, of each recorder its own: time stands still while parts work, and two of them may write
 * about one object at once. Events of the same name would be lost.
 */
function offsetOf(name: string): bigint {
  let hash = 2_166_136_261;
  for (let i = 0; i < name.length; i++) hash = Math.imul(hash ^ name.charCodeAt(i), 16_777_619);
  return BigInt((hash >>> 0) % 900_000);
}

function referenceTo({
  kind,
  apiVersion,
  metadata: { name, namespace = 'default', uid, resourceVersion },
}: EventSubject): ObjectReference {
  return { kind, namespace, name, uid, apiVersion, resourceVersion };
}

interface Series {
  readonly name: string;
  readonly namespace: string;
  count: number;
  lastAt: number;
}

/** A series that was silent for so long begins anew. models client-go/tools/events: finishTime */
const SERIES_ENDS_MS = 6 * 60_000;
const SERIES_REFRESH_MS = 30 * 60_000;

/**
 * Writes events.k8s.io Events, as the scheduler does. The same about the same state of an object becomes a series: the
 * second time is written, later ones are only counted until the series is refreshed.
 *
 * models client-go/tools/events: eventBroadcasterImpl
 */
export class NewEventRecorder {
  readonly #client: ApiClient;
  readonly #clock: Clock;
  readonly #controller: string;
  readonly #instance: string;
  readonly #series = new Map<string, Series & { writtenAt: number }>();
  readonly #offset: bigint;
  #last = 0n;

  constructor(client: ApiClient, clock: Clock, controller: string, instance: string) {
    this.#client = client;
    this.#clock = clock;
    this.#controller = controller;
    this.#instance = instance;
    this.#offset = offsetOf(instance);
  }

  event(
    subject: EventSubject,
    type: 'Normal' | 'Warning',
    reason: string,
    action: string,
    note: string,
    cause: Cause,
  ): void {
    const { metadata } = subject;
    const key = [type, action, reason, metadata.uid, metadata.resourceVersion].join('\n');
    const now = this.#clock.now();
    const known = this.#series.get(key);
    if (known && now - known.lastAt < SERIES_ENDS_MS) return this.#repeat(known, now, cause);
    const namespace = metadata.namespace ?? 'default';
    const nanoseconds = BigInt(Math.round(now)) * 1_000_000n + this.#offset;
    this.#last = nanoseconds > this.#last ? nanoseconds : this.#last + 1n;
    const name = `${metadata.name}.${this.#last.toString(16)}`;
    if (this.#series.size >= MAX_REMEMBERED) this.#series.clear();
    this.#series.set(key, { name, namespace, count: 1, lastAt: now, writtenAt: now });
    const body = {
      metadata: { name, namespace },
      eventTime: rfc3339Micro(now),
      reportingController: this.#controller,
      reportingInstance: this.#instance,
      action,
      reason,
      regarding: referenceTo(subject),
      note,
      type,
    };
    void this.#client.create(newEvents, namespace, body, cause).catch(() => {});
  }

  #repeat(series: Series & { writtenAt: number }, now: number, cause: Cause): void {
    series.count++;
    series.lastAt = now;
    if (series.count > 2 && now - series.writtenAt < SERIES_REFRESH_MS) return;
    series.writtenAt = now;
    const patch = { series: { count: series.count, lastObservedTime: rfc3339Micro(now) } };
    void this.#client.patch(newEvents, series.namespace, series.name, patch, cause).catch(() => {});
  }
}
