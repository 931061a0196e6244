import { waited } from '../../../shared/elapsed.ts';
import { parseTime, rfc3339 } from '../../../base/clock/index.ts';
import type { Pod, Stored, Taint } from '../../../contracts/k8s/index.ts';
import type { Cause } from '../../../contracts/trace/index.ts';
import { ControlLoop, type Reconciled, type Reconciler } from '../../client/control-loop.ts';
import { nodes, pods } from '../../client/resource-types.ts';
import { deepEqual, keyOf, splitKey } from '../../machinery/objects.ts';
import { isNotFound } from '../../machinery/status.ts';
import { toleratesTaint } from '../../machinery/pods/tolerations.ts';
import type { Controller, ControllerContext } from '../context.ts';

/** Deletes Pods whose node has a NoExecute taint that they do not tolerate, or no longer. models pkg/controller/tainteviction */
export const taintEvictionController: Controller = {
  name: 'taint-eviction-controller',
  serviceAccount: 'node-controller',
  start(context) {
    const { informers } = context;
    const loop = new ControlLoop('taint-eviction-controller', context.clock, new Evictions(context), 4);
    informers.of(nodes).handle({
      onAdd: (node, cause) =>
        informers
          .of(pods)
          .by('node', node.metadata.name)
          .forEach((pod) => loop.queue.add(keyOf(pod), cause)),
      onUpdate(node, previous, cause) {
        if (deepEqual(node.spec?.taints, previous.spec?.taints)) return;
        informers
          .of(pods)
          .by('node', node.metadata.name)
          .forEach((pod) => loop.queue.add(keyOf(pod), cause));
      },
      // Its Pods are left to the garbage collector, so their countdowns end.
      onDelete(node, cause) {
        for (const pod of informers.of(pods).by('node', node.metadata.name)) loop.queue.add(keyOf(pod), cause);
      },
    });
    informers.of(pods).handle({
      onAdd: (pod, cause) => loop.queue.add(keyOf(pod), cause),
      onUpdate(pod, previous, cause) {
        if (
          pod.spec?.nodeName !== previous.spec?.nodeName ||
          // Its countdown ends.
          pod.metadata.deletionTimestamp !== previous.metadata.deletionTimestamp ||
          !deepEqual(pod.spec?.tolerations, previous.spec?.tolerations)
        )
          loop.queue.add(keyOf(pod), cause);
      },
      onDelete: (pod, cause) => loop.queue.add(keyOf(pod), cause),
    });
    return loop;
  },
};

class Evictions implements Reconciler {
  readonly #context: ControllerContext;
  /** Since when each Pod's time runs. In memory only, as upstream: after a restart it runs anew. */
  readonly #since = new Map<string, { readonly since: number; readonly isSinceRestart?: true }>();
  readonly #startedAt: number;

  constructor(context: ControllerContext) {
    this.#context = context;
    this.#startedAt = context.clock.now();
  }

  /** models processPodOnNode */
  async reconcile(key: string, cause: Cause): Promise<Reconciled | void> {
    const { clock, informers } = this.#context;
    const pod = informers.of(pods).get(key);
    const node = pod?.spec?.nodeName ? informers.of(nodes).get(pod.spec.nodeName) : undefined;
    if (pod && !node) return;
    const taints = (node?.spec?.taints ?? []).filter((taint) => taint.effect === 'NoExecute');
    const patienceMs = pod ? patience(pod, taints) : undefined;
    if (!pod || patienceMs === undefined) return this.#cancel(key, cause);
    // The node lifecycle controller renews `timeAdded` after a restart, so the node's condition counts too.
    const isOlder = (time = ''): boolean => parseTime(time) < this.#startedAt;
    const notReady = node?.status?.conditions?.find(({ type, status }) => type === 'Ready' && status !== 'True');
    const beginnings = [notReady?.lastTransitionTime, ...taints.map(({ timeAdded }) => timeAdded)];
    const wasWaiting = isOlder(pod.metadata.creationTimestamp) && beginnings.some((time) => isOlder(time));
    const start = this.#since.get(key) ?? { since: clock.now(), ...(wasWaiting && { isSinceRestart: true as const }) };
    this.#since.set(key, start);
    const dueAt = start.since + patienceMs;
    if (dueAt > clock.now()) {
      const countdown = { end: 'eviction', object: { kind: 'Pod', ...splitKey(key) }, ...start, dueAt } as const;
      return { requeueAfterMs: dueAt - clock.now(), countdowns: pod.metadata.deletionTimestamp ? [] : [countdown] };
    }
    this.#since.delete(key);
    if (pod.metadata.deletionTimestamp) return;
    const reason =
      patienceMs > 0
        ? `tolerates its node's NoExecute taint for only ${patienceMs / 1000} s`
        : "does not tolerate its node's NoExecute taint";
    const grounds = { plain: plainReason(node!.metadata.name, taints, patienceMs), waitedMs: patienceMs };
    await this.#evict(key, this.#context.client.because(reason, pods, pod, cause, grounds));
  }

  #cancel(key: string, cause: Cause): void {
    if (this.#since.delete(key)) this.#tell(key, 'Cancelling deletion of', cause);
  }

  /** Of a name, not of a certain Pod: `kubectl describe` does not show these events. models emitPodDeletionEvent */
  #tell(key: string, what: string, cause: Cause): void {
    const metadata = { ...splitKey(key), uid: '', resourceVersion: '', creationTimestamp: '' };
    this.#context.events.event(
      { kind: 'Pod', apiVersion: 'v1', metadata },
      'Normal',
      'TaintManagerEviction',
      `${what} Pod ${key}`,
      cause,
    );
  }

  async #evict(key: string, cause: Cause): Promise<void> {
    const { client, clock, informers } = this.#context;
    const { namespace, name } = splitKey(key);
    client.log.info('taint_eviction.go:111', 'Deleting pod', { controller: 'taint-eviction-controller', pod: key });
    this.#tell(key, 'Marking for deletion', cause);
    const condition = {
      type: 'DisruptionTarget',
      status: 'True',
      reason: 'DeletionByTaintManager',
      message: 'Taint manager: deleting due to NoExecute taint',
      observedGeneration: informers.of(pods).get(key)?.metadata.generation,
      lastTransitionTime: rfc3339(clock.now()),
    };
    await client.patch(pods, namespace, name, { status: { conditions: [condition] } }, cause, 'status').catch(() => {});
    await client.delete(pods, namespace, name, undefined, cause).catch((error: unknown) => {
      if (!isNotFound(error)) throw error;
    });
  }
}

/** How long the Pod may stay: the shortest of the tolerations that it needs; undefined: for ever. models GetMatchingTolerations, getMinTolerationTime */
function patience(pod: Stored<Pod>, taints: readonly Taint[]): number | undefined {
  let shortest: number | undefined;
  for (const taint of taints) {
    const used = (pod.spec?.tolerations ?? []).find((toleration) => toleratesTaint([toleration], taint));
    if (!used) return 0;
    if (used.tolerationSeconds !== undefined)
      shortest = Math.min(shortest ?? Infinity, Math.max(0, used.tolerationSeconds) * 1000);
  }
  return shortest;
}

function plainReason(node: string, taints: readonly { readonly key: string }[], waitedMs: number): string {
  const isLost = taints.some(({ key }) => /^node\.kubernetes\.io\/(unreachable|not-ready)$/.test(key));
  if (waitedMs > 0) return `${node} has ${isLost ? 'been NotReady' : 'had a NoExecute taint'} for ${waited(waitedMs)}`;
  return `${node} has a NoExecute taint that is not tolerated`;
}
