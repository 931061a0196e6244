import type { Cause, TraceEntry } from '../../contracts/trace/index.ts';
import type { TraceLog } from '../trace-log.ts';
import type { AuditEvent, AuditedObject } from './audit-event.ts';
import { clientOf } from '../trace-client.ts';
import { AuditedChanges } from './audited-changes.ts';
import { gateStopOf } from './gate-stop.ts';
import { askerOf, type Asker } from './parts.ts';

const METHODS: Readonly<Record<string, string>> = {
  get: 'GET',
  list: 'GET',
  watch: 'WATCH',
  create: 'POST',
  update: 'PUT',
  patch: 'PATCH',
  delete: 'DELETE',
  deletecollection: 'DELETE',
};
const READS = new Set(['get', 'list', 'watch']);
/** Answered without a change of the store. */
const UNSTORED = new Set(['token', 'exec', 'attach', 'portforward', 'proxy', 'log']);
/** Of objects that nobody has spoken of for long. */
const REMEMBERED = 5_000;

/** Who owns an object, where a watch knows it: what is deleted says so no longer. */
export type OwnerOf = (object: {
  readonly resource: string;
  readonly namespace: string;
  readonly name: string;
}) => string | undefined;

/**
 * Turns a real API server's audit log into the trace that the diagram draws.
 *
 * The log says who asked for what, not why. Control loops answer to changes, so a part's write is taken as caused by the latest
 * change that another made of that object, of its owner, or of something that the owner owns. What people do has no cause.
 */
export class AuditTrace {
  readonly #log: TraceLog;
  readonly #objectChanges = new AuditedChanges();
  readonly #ownerOf: OwnerOf;
  /** Object or owner → who changed it → the latest such change, by its number in the trace. The oldest come first. */
  readonly #changes = new Map<string, Map<string, number>>();

  constructor(log: TraceLog, ownerOf: OwnerOf = () => undefined) {
    this.#log = log;
    this.#ownerOf = ownerOf;
  }

  /** @param server the node whose log has it, if there are several */
  take(event: AuditEvent, server?: string): void {
    const { stage, verb, objectRef, responseStatus } = event;
    const asker = askerOf(event);
    // A watch is told when it begins; everything else when it is done.
    const isTold = verb === 'watch' ? stage === 'ResponseStarted' : stage === 'ResponseComplete';
    if (!asker || !isTold || !objectRef?.resource || !METHODS[verb]) return;
    const isRead = READS.has(verb);
    // What parts read, they read all the time, and leases are renewed every few seconds.
    if (asker.part !== 'you' && (isRead || objectRef.resource === 'leases' || objectRef.resource === 'events')) return;
    const at = event.stageTimestamp === undefined ? undefined : Date.parse(event.stageTimestamp);
    const code = responseStatus?.code ?? 200;
    const about = concerned(event, this.#ownerOf);
    const append = (entry: TraceEntry): number =>
      this.#log.append(server ? { ...entry, instances: { server } } : entry, at);
    const asked = append(
      requestOf(event, asker, asker.part === 'you' || isRead ? [] : this.#causeOf(about, nameOfAsker(asker))),
    );
    if (!isRead && code < 300 && isStored(event)) {
      const stored = append({ ...storeOf(event, asked), change: this.#objectChanges.of(event) });
      for (const key of about) this.#remember(key, nameOfAsker(asker), stored);
    }
    const stop = gateStopOf(event);
    const reason = event.annotations?.['authorization.k8s.io/reason'];
    const message = responseStatus?.message;
    if (asker.part === 'you' || code >= 400)
      append({
        kind: 'response',
        from: 'kube-apiserver',
        to: asker.part,
        cause: [asked],
        code,
        label: String(code),
        ...(asker.loop ? { loop: asker.loop } : {}),
        detail: {
          ...(isRead ? { read: true } : { message }),
          ...(stop && { stop, message }),
          ...(reason && { grant: { reason } }),
        },
      });
  }

  #causeOf(about: readonly string[], asker: string): Cause {
    const latest = Math.max(
      0,
      ...about.flatMap((key) =>
        [...(this.#changes.get(key) ?? [])].flatMap(([who, seq]) => (who === asker ? [] : [seq])),
      ),
    );
    return latest > 0 ? [latest] : [];
  }

  #remember(key: string, who: string, seq: number): void {
    const known = this.#changes.get(key) ?? new Map<string, number>();
    this.#changes.delete(key);
    this.#changes.set(key, known.set(who, seq));
    if (this.#changes.size > REMEMBERED) this.#changes.delete(this.#changes.keys().next().value!);
  }
}

const nameOfAsker = ({ part, loop }: Asker): string => (loop ? `${part}/${loop}` : part);

function isStored({ objectRef, requestURI }: AuditEvent): boolean {
  const { resource = '', subresource = '' } = objectRef!;
  return !UNSTORED.has(subresource) && !resource.endsWith('reviews') && !requestURI.includes('dryRun=All');
}

/** Names of the object that a request is about and of its owner. */
function concerned({ objectRef, requestObject, responseObject }: AuditEvent, ownerOf: OwnerOf): string[] {
  const { resource = '', namespace = '' } = objectRef!;
  const name = nameOf(objectRef!.name, requestObject, responseObject);
  const uid = responseObject?.metadata?.uid ?? objectRef!.uid;
  const owner =
    controllerOf(requestObject) ??
    controllerOf(responseObject) ??
    (name ? ownerOf({ resource, namespace, name }) : undefined);
  return [...(name ? [`${resource}/${namespace}/${name}`] : []), ...(uid ? [uid] : []), ...(owner ? [owner] : [])];
}

const controllerOf = (object: AuditedObject | undefined): string | undefined =>
  object?.metadata?.ownerReferences?.find(({ controller }) => controller)?.uid;
const nameOf = (name: string | undefined, ...objects: readonly (AuditedObject | undefined)[]): string | undefined =>
  name || objects.map((object) => object?.metadata?.name).findLast((one) => one);

/** Worded as the simulator words it: chapters look for the same messages on both. */
function requestOf(event: AuditEvent, { part, loop }: Asker, cause: Cause): TraceEntry {
  const { verb, objectRef, requestObject } = event;
  const user = event.impersonatedUser ?? event.user;
  const { resource = '', subresource } = objectRef!;
  const sent = nameOf(objectRef!.name, requestObject);
  const shown = sent ?? (requestObject?.metadata?.generateName ? `${requestObject.metadata.generateName}…` : '');
  return {
    kind: 'request',
    from: part,
    to: 'kube-apiserver',
    cause,
    label: [METHODS[verb], resource + (subresource ? `/${subresource}` : ''), shown].filter(Boolean).join(' '),
    ...(part === 'you' ? { root: 'command', client: clientOf(event.userAgent ?? '') } : { inferred: true }),
    ...(loop ? { loop } : {}),
    ...objectOf(event),
    detail: { user: user?.username ?? '', ...(READS.has(verb) ? { read: true } : {}) },
  };
}

function storeOf(event: AuditEvent, asked: number): TraceEntry {
  const { verb, objectRef, requestObject, responseObject } = event;
  const { resource = '', namespace } = objectRef!;
  const revision = Number(responseObject?.metadata?.resourceVersion ?? 0);
  const key = ['/registry', resource, namespace, nameOf(objectRef!.name, requestObject, responseObject)]
    .filter(Boolean)
    .join('/');
  return {
    kind: 'store',
    from: 'kube-apiserver',
    to: 'etcd',
    cause: [asked],
    label: `${verb === 'delete' || verb === 'deletecollection' ? 'delete' : 'put'} ${key}`,
    ...objectOf(event),
    ...(revision > 0 ? { revision } : {}),
  };
}

function objectOf({ objectRef, requestObject, responseObject }: AuditEvent): Pick<TraceEntry, 'object'> {
  const { resource = '', namespace } = objectRef!;
  const name = nameOf(objectRef!.name, requestObject, responseObject);
  return name ? { object: { resource, ...(namespace ? { namespace } : {}), name } } : {};
}
