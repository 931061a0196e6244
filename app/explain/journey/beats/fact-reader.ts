import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import type { Grounds } from '../../../contracts/trace/grounds.ts';
import type { TraceEvent } from '../../../contracts/trace/index.ts';
import type { ContainerChange, ObjectChange } from '../../../contracts/trace/object-change.ts';
import { nodeOfAgent } from '../../../shared/diagram/parts.ts';
import { RecentMap } from '../../store/recent-map.ts';
import { isRead, parseRequest } from '../client-hops.ts';
import { API_SERVER } from '../hop-draft.ts';
import { refusalOf } from '../refusal.ts';
import { componentOf, keyOf, nodeOf, refOf } from '../words.ts';
import { BOOKKEEPING, type Write } from '../write-hops.ts';
import type { Fact } from './fact.ts';

export interface StoredWrite extends Omit<Write, 'reason'> {
  /** The controller's `because`. */
  readonly decision: TraceEvent | undefined;
  /** The revision of etcd when the request arrived. */
  readonly before: number;
}

type Particulars = Pick<Fact, 'type'> & Partial<Fact>;

/** The status of the Pod, Node or Job says the same, and is true of a revision. */
const WARNINGS_IN_STATUS = new Set([
  ...['Failed', 'BackOff', 'InspectFailed', 'ErrImageNeverPull', 'FailedScheduling', 'NodeNotReady'],
  ...['BackoffLimitExceeded', 'DeadlineExceeded'],
]);
const FAILED_PULLS = new Set(['ErrImagePull', 'ImagePullBackOff']);
/** The kubelet's Event names the probe in its message only. */
const PROBE_MESSAGE = /^(Liveness|Readiness|Startup) probe [^:]*:\s*(.*)/s;

/** Reads the facts that beats are made of from trace events. */
export class FactReader {
  /** Pod or ReplicaSet → its top owner. An Event names neither. */
  readonly #workloads = new RecentMap<string, ObjectRef>(20_000);
  /** Pod → its last failed liveness or startup probe, and whether the kubelet has stopped a container since. */
  readonly #probes = new RecentMap<string, { readonly fact: Fact; isFatal: boolean }>(2_000);
  /** The nodes that were last reported as not ready. Kubernetes taints those. */
  readonly #unreadyNodes = new Set<string>();

  /** Call it for every write, also outside a journey: one can begin with the restart that a probe caused. */
  note(object: ObjectRef, change: ObjectChange, component: string): void {
    const { workload, warning, action, newGeneration } = change;
    if (workload && action !== 'deleted') this.#workloads.set(keyOf(object), within(object, workload));
    if (object.kind === 'Pod' && (newGeneration ?? action !== 'updated')) this.#probes.delete(keyOf(object));
    if (object.kind === 'Node') this.#noteNode(object.name, change);
    const [fact] = warning ? this.#ofWarning(warning, component) : [];
    if (fact?.type === 'probe' && fact.variant !== 'readiness')
      this.#probes.set(keyOf(warning!.object), { fact, isFatal: false });
  }

  #noteNode(name: string, { action, ready }: ObjectChange): void {
    if (action === 'deleted' || ready === 'True') this.#unreadyNodes.delete(name);
    else if (ready) this.#unreadyNodes.add(name);
  }

  noteCall(event: TraceEvent): void {
    const pod = event.label.startsWith('StopContainer ') ? refOf(event) : undefined;
    const probe = pod && this.#probes.get(keyOf(pod));
    if (probe) probe.isFatal = true;
  }

  ofOwnWrite(request: TraceEvent, object: ObjectRef, change: ObjectChange): Fact[] {
    const variant = verbOf(request, change);
    // An eviction first adds a condition to the Pod, then deletes it.
    if (variant === 'evict' && change.action === 'updated') return [];
    const subject = object.kind === 'Pod' ? subjectOf(object, change) : object;
    const tool = request.client?.program === 'kubeadm' ? 'kubeadm' : undefined;
    const details = {
      tool,
      fields: variant === 'change' ? change.fields : undefined,
      isMirror: isMirror(object, change),
    };
    return [
      { type: 'asked', component: 'you', variant, subject, object, ...details, ...change.scaled, ...change.template },
    ];
  }

  /** A request of the learner's that stored nothing. */
  ofAnswer(request: TraceEvent, response: TraceEvent): Fact[] {
    const { code = 200, detail } = response;
    const refusal = refusalOf(request, response);
    const answer = { component: API_SERVER, object: refOf(request) };
    const message = detail?.['message'] as string | undefined;
    if (code >= 400) return [{ ...answer, type: 'refused', variant: verbOf(request), code, message, refusal }];
    const variant = isRead(request) ? 'read' : request.detail?.['dryRun'] ? 'dry run' : 'same';
    return [{ ...answer, type: 'answered', variant }];
  }

  ofPower({ to, detail }: TraceEvent): Fact[] {
    if (to === 'etcd' && detail?.['role'] === 'alone') return [{ type: 'power', variant: 'no quorum', component: to }];
    return [
      { type: 'power', variant: detail?.['running'] ? 'started' : 'stopped', component: to, node: nodeOfAgent(to) },
    ];
  }

  ofWrite(write: StoredWrite): Fact[] {
    const { request, decision, object, change, before } = write;
    const component = componentOf(request);
    if (change.warning) return this.#ofWarning(change.warning, component);
    const common = { component, object, subject: subjectOf(object, change), node: change.node, before };
    const grounds = decision && groundsOf(decision);
    return this.#particularsOf(write).map((particulars) => ({ ...common, grounds, ...particulars }));
  }

  #particularsOf(write: StoredWrite): Particulars[] {
    const { object, change, request } = write;
    if (BOOKKEEPING.has(object.kind)) return [];
    if (object.kind === 'EndpointSlice') return sliceFacts(object, change);
    // A Deployment's ReplicaSets are how it works. Its Pods tell the story.
    if (object.kind === 'ReplicaSet' && change.workload)
      return change.action === 'created' ? [{ type: 'created', rollout: 'rolling' }] : [];
    if (change.action === 'created') return [{ type: 'created' }];
    if (change.action !== 'updated') {
      const wasDeletedBefore = change.action === 'deleted' && (write.isTerminating || isUpdate(request));
      const isConfirmation = change.action === 'deleted' && request.from.startsWith('kubelet/');
      return [{ type: wasDeletedBefore || isConfirmation ? 'gone' : 'deleted', isMirror: isMirror(object, change) }];
    }
    if (object.kind === 'Pod') return write.isTerminating ? [] : this.#podFacts(object, change);
    return object.kind === 'Node' ? nodeFacts(change) : statusFacts(object, change);
  }

  #podFacts(pod: ObjectRef, change: ObjectChange): Particulars[] {
    const { bound, nominated, unschedulable, container, phase, ready, owner } = change;
    if (bound) return [{ type: 'placed' }];
    if (nominated) return [{ type: 'unschedulable', variant: 'preempting' }];
    if (unschedulable) {
      const variant = this.#unreadyNodes.size > 0 ? 'unready nodes' : undefined;
      return [{ type: 'unschedulable', variant, message: unschedulable }];
    }
    const facts = container ? this.#containerFacts(pod, container) : [];
    if (phase === 'Succeeded') facts.push({ type: 'finished' });
    if (ready === 'True' && owner?.kind !== 'Job') facts.push({ type: 'ready' });
    if (ready === 'False' && !container && !phase) facts.push({ type: 'unready' });
    return facts;
  }

  #containerFacts(pod: ObjectRef, { name, image, exit, restarted, waiting }: ContainerChange): Particulars[] {
    const probe = this.#probes.get(keyOf(pod));
    const fatalProbe = probe?.isFatal ? probe.fact : undefined;
    const facts: Particulars[] = [];
    if (exit) facts.push(fatalProbe ?? { type: 'crashed', code: exit.code, variant: exit.reason });
    if (restarted) {
      facts.push({ type: 'restarted', variant: fatalProbe?.variant });
      // It is kept: the kubelet soon stops recording Events that repeat, and the probe goes on failing.
      if (probe) probe.isFatal = false;
    }
    if (waiting?.reason === 'CrashLoopBackOff') facts.push({ type: 'backoff' });
    else if (waiting && FAILED_PULLS.has(waiting.reason)) facts.push({ type: 'unpulled' });
    else if (waiting) facts.push({ type: 'unstartable', variant: waiting.reason, message: waiting.message });
    return facts.map((fact) => ({ ...fact, container: name, image }));
  }

  #ofWarning({ reason, message, object }: NonNullable<ObjectChange['warning']>, component: string): Fact[] {
    if (WARNINGS_IN_STATUS.has(reason)) return [];
    const subject = this.#workloads.get(keyOf(object)) ?? object;
    const common = {
      component,
      object,
      subject,
      node: component.startsWith('kubelet/') ? nodeOf(component) : undefined,
    };
    const [, probe, outcome] = (reason === 'Unhealthy' && PROBE_MESSAGE.exec(message)) || [];
    if (probe) return [{ ...common, type: 'probe', variant: probe.toLowerCase(), message: outcome }];
    return [{ ...common, type: 'warning', variant: reason, message }];
  }
}

const within = ({ namespace }: ObjectRef, { kind, name }: ObjectRef): ObjectRef => ({ kind, namespace, name });
const isMirror = ({ kind }: ObjectRef, { owner }: ObjectChange): true | undefined =>
  (kind === 'Pod' && owner?.kind === 'Node') || undefined;
const isUpdate = (request: TraceEvent): boolean => ['PUT', 'PATCH'].includes(parseRequest(request).method);

function subjectOf(object: ObjectRef, { workload }: ObjectChange): ObjectRef {
  return workload ? within(object, workload) : object;
}

function groundsOf(decision: TraceEvent): Fact['grounds'] {
  const object = refOf(decision);
  return object && { object, plain: decision.label, ...(decision.detail?.['grounds'] as Grounds | undefined) };
}

function verbOf(request: TraceEvent, change?: ObjectChange): string {
  const { method, subresource } = parseRequest(request);
  if (isRead(request)) return 'read';
  if (subresource === 'eviction') return 'evict';
  if (method === 'DELETE') return 'delete';
  if (change ? change.action === 'created' : method === 'POST') return 'create';
  if (change?.cordoned !== undefined) return change.cordoned ? 'cordon' : 'uncordon';
  return change?.scaled && !change.template ? 'scale' : 'change';
}

function sliceFacts(slice: ObjectRef, { action, owner, added = [], removed = [] }: ObjectChange): Particulars[] {
  if (!owner) return [];
  const subject = within(slice, owner);
  if (action === 'created' && added.length === 0) return [{ type: 'unmatched', subject, object: subject }];
  const about = (name: string) => ({ subject, object: within(slice, { kind: 'Pod', name }) });
  return [
    ...added.map((name): Particulars => ({ type: 'routed', ...about(name) })),
    ...removed.map((name): Particulars => ({ type: 'unrouted', ...about(name) })),
  ];
}

function nodeFacts({ ready }: ObjectChange): Particulars[] {
  if (ready === 'Unknown') return [{ type: 'silent' }, { type: 'notReady', variant: ready }];
  return ready ? [{ type: ready === 'True' ? 'nodeReady' : 'notReady' }] : [];
}

function statusFacts(object: ObjectRef, change: ObjectChange): Particulars[] {
  const { scaled, template, allReady, outcome, phase, address } = change;
  if (template) return [{ type: 'asked', variant: 'change', ...template }];
  if (scaled) return [{ type: 'scaled', ...scaled }];
  if (allReady) return [{ type: 'settled', to: allReady }];
  if (outcome === 'complete') return [{ type: 'complete' }];
  if (outcome === 'failed' || outcome === 'stalled') return [{ type: 'gaveUp', message: change.outcomeMessage }];
  if (phase === 'Bound' && object.kind === 'PersistentVolumeClaim') return [{ type: 'bound' }];
  return address ? [{ type: 'addressed', message: address }] : [];
}
