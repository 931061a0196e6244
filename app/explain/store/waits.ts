import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { TraceEvent } from '../../contracts/trace/index.ts';
import type { ObjectChange } from '../../contracts/trace/object-change.ts';
import type { Wait, WaitStep } from '../journey/ghosts.ts';
import { API_SERVER } from '../journey/hop-draft.ts';
import type { Journey } from '../journey/journey.ts';
import { isProgram, keyOf, nodeOf } from '../journey/words.ts';
import { RecentMap } from './recent-map.ts';

const MANAGER = 'kube-controller-manager';
const WORKLOADS = new Set(['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job']);
const isNoExecute = (taint: string): boolean => /^node\.kubernetes\.io\/.*:NoExecute$/.test(taint);

/**
 * What each journey still waits for. Waits are shown as ghosts, and they let a journey continue when something else
 * unblocks it: a scheduler that is started again, a Service that selects its Pod, a restart of the app.
 */
export class Waits {
  readonly #waits = new RecentMap<string, Wait & { readonly journey: Journey }>(20_000);
  readonly #onDidChange: (journey: Journey) => void;

  constructor(onDidChange: (journey: Journey) => void) {
    this.#onDidChange = onDidChange;
  }

  of(journey: Journey): Wait[] {
    return this.#waits
      .entries()
      .filter(([, wait]) => wait.journey === journey)
      .map(([, { step, component, object }]) => ({ step, component, object }));
  }

  add(journey: Journey | undefined, step: WaitStep, component: string, object: ObjectRef): void {
    const key = step === 'route' ? `${keyOf(object)} ${component}` : keyOf(object);
    this.#remove(key);
    if (!journey) return;
    this.#waits.set(key, { journey, step, component, object });
    this.#onDidChange(journey);
  }

  /** The journeys that were waiting for this event. @param actor the component behind it */
  resumedBy(event: TraceEvent, object: ObjectRef, actor: string): Journey[] {
    const key = keyOf(object);
    if (actor.startsWith('kube-proxy/')) return this.#remove(`${key} ${actor}`);
    const { change } = event;
    const own = this.#waits.get(key);
    const journeys: Journey[] = [];
    // Any scheduler may place the Pod, also one that runs as a Pod itself.
    const isScheduled = own?.step === 'schedule' && change?.bound;
    const isAwaited = isScheduled || own?.component === actor.replace('container-runtime/', 'kubelet/');
    if (own && (isAwaited || (own.step === 'finalize' && change?.action === 'deleted'))) journeys.push(own.journey);
    if (!change?.owner || !actor.startsWith(MANAGER)) return journeys;
    const { namespace } = object;
    const owner = this.#waits.get(keyOf({ ...change.owner, namespace }));
    if (owner?.component === actor) journeys.push(owner.journey);
    if (object.kind !== 'EndpointSlice') return journeys;
    if (owner?.step === 'reconcile') this.#remove(keyOf(owner.object));
    for (const name of change.added ?? []) {
      const podKey = keyOf({ kind: 'Pod', namespace, name });
      if (this.#waits.get(podKey)?.step === 'select') journeys.push(...this.#remove(podKey));
    }
    return journeys;
  }

  /** Moves an object on to its next wait. @param journey the command behind the write, if there is one */
  afterWrite(object: ObjectRef, change: ObjectChange, actor: string, journey: Journey | undefined): void {
    const key = keyOf(object);
    const wait = this.#waits.get(key);
    if (isProgram(actor) && change.owner) this.#remove(keyOf({ ...change.owner, namespace: object.namespace }));
    const isNewSpec = change.action === 'created' || (change.newGeneration && object.kind !== 'Job');
    if (change.action === 'deleted' || change.isOpaque) this.#remove(key);
    else if (object.kind === 'Pod') this.#afterPodWrite(object, change, journey);
    else if (change.action === 'terminating') this.add(journey, 'finalize', API_SERVER, object);
    else if (object.kind === 'Node') {
      if (change.ready || change.removed?.some(isNoExecute)) this.#remove(key);
    } else if (change.hasSelector) this.add(journey, 'reconcile', `${MANAGER}/endpointslice`, object);
    else if (isNewSpec && WORKLOADS.has(object.kind))
      this.add(journey, 'reconcile', `${MANAGER}/${object.kind.toLowerCase()}`, object);
    else if (wait?.step === 'reconcile' && (actor.startsWith(MANAGER) || isProgram(actor))) this.#remove(key);
  }

  /** While the controllers are stopped, a deleted Pod leaves its owner with work to do. */
  afterUnnoticedWrite({ kind, namespace }: ObjectRef, { action, owner }: ObjectChange, journey?: Journey): void {
    if (kind !== 'Pod' || action === 'created' || action === 'updated' || !owner || !WORKLOADS.has(owner.kind)) return;
    this.add(journey, 'reconcile', `${MANAGER}/${owner.kind.toLowerCase()}`, { ...owner, namespace });
  }

  afterPower({ to, detail }: TraceEvent, journey: Journey | undefined): void {
    if (!to.startsWith('kubelet/')) return;
    const node = { kind: 'Node', name: nodeOf(to) };
    this.add(detail?.['running'] ? undefined : journey, 'heartbeat', `${MANAGER}/nodelifecycle`, node);
  }

  /** @param hasPods whether the node runs Pods that the taint will evict */
  afterTaint(node: ObjectRef, change: ObjectChange, journey: Journey | undefined, hasPods: () => boolean): void {
    if (journey && change.added?.some(isNoExecute) && hasPods())
      this.add(journey, 'evict', `${MANAGER}/taint-eviction-controller`, node);
  }

  #afterPodWrite(pod: ObjectRef, change: ObjectChange, cause: Journey | undefined): void {
    const { action, node, bound, ready, phase } = change;
    const wait = this.#waits.get(keyOf(pod));
    const kubelet = `kubelet/${node}`;
    if (action === 'terminating') {
      const nodeKey = keyOf({ kind: 'Node', name: node ?? '' });
      if (this.#waits.get(nodeKey)?.step === 'evict') this.#remove(nodeKey);
      return node ? this.add(cause, 'stop', kubelet, pod) : this.add(cause, 'finalize', API_SERVER, pod);
    }
    if (action === 'created')
      return node ? this.add(cause, 'start', kubelet, pod) : this.add(cause, 'schedule', 'kube-scheduler', pod);
    if (!wait || wait.step === 'finalize') return;
    const hasEnded = phase === 'Succeeded' || phase === 'Failed';
    if (wait.step === 'stop') {
      if (hasEnded && change.finalizers) this.add(wait.journey, 'finalize', API_SERVER, pod);
    } else if (hasEnded) this.#remove(keyOf(pod));
    else if (bound) this.add(wait.journey, 'start', kubelet, pod);
    else if (ready === 'True') {
      const isServer = change.owner?.kind !== 'Job';
      this.add(isServer ? wait.journey : undefined, 'select', `kube-proxy/${node}`, pod);
    } else if (ready || phase === 'Running') {
      // A Pod that something else made unready, long after it started, does not reopen the journey that created it.
      const isOwnTrouble = wait.step !== 'select' || cause === wait.journey;
      this.add(isOwnTrouble ? wait.journey : undefined, 'ready', kubelet, pod);
    }
  }

  #remove(key: string): Journey[] {
    const wait = this.#waits.get(key);
    if (!wait) return [];
    this.#waits.delete(key);
    this.#onDidChange(wait.journey);
    return [wait.journey];
  }
}
