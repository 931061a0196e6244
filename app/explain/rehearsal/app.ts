import type { ClusterCopy } from '../../cluster/copies.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { KubeObject, Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import { isSystemNamespace } from '../../shared/namespaces.ts';
import { isActive } from '../objects/pods.ts';
import { isSame, isServing, podsOf, workloadOf } from '../objects/workloads.ts';
import type { Entry } from '../traffic/entry.ts';
import { DNS_SERVICE } from '../why/causes/dns.ts';
import { isWorker, nodesOf } from '../why/causes/placement.ts';
import type { Investigation } from '../why/investigation.ts';
import { servicesBehind } from './pages.ts';

/** What answers a target's requests. A Pod without an owner is its own workload. */
export interface App {
  readonly services: readonly Stored<Service>[];
  /** The workloads behind those Services. */
  readonly front: readonly ObjectRef[];
  /** Also those that they connect to, and so on. */
  readonly workloads: readonly ObjectRef[];
  readonly pods: readonly Stored<Pod>[];
  /** The DNS server and the proxy that it needs, if they run on workers. */
  readonly addOns: readonly ObjectRef[];
  /** The workers that run the Pods of all these. */
  readonly nodes: readonly string[];
}

/** It has the Pods that it wants, all ready, and no others. */
export function isSettled(workload: ObjectRef, context: Investigation): boolean {
  const object = context.objects.get<KubeObject & { spec?: { replicas?: number } }>(workload);
  const pods = podsOf(workload, context);
  return pods.every(isServing) && pods.length === (object?.spec?.replicas ?? pods.length);
}

/** @param answering the Pods that have answered visitors, whichever rule led there */
export function findApp(
  entries: readonly Entry[],
  answering: readonly Stored<Pod>[],
  copy: ClusterCopy,
  context: Investigation,
): App {
  const { objects } = context;
  const services = [...new Set(entries.flatMap((entry) => servicesBehind(entry, context)))];
  const workloads: ObjectRef[] = [];
  const add = (pod: Stored<Pod>): void => {
    const workload = workloadOf(pod, context);
    if (!workloads.some((known) => isSame(known, workload))) workloads.push(workload);
  };
  services.flatMap((service) => context.podsBehind(service)).forEach(add);
  answering.forEach(add);
  const front = [...workloads];

  const candidates = objects
    .list<Pod>('Pod')
    .filter((pod) => isActive(pod) && !pod.spec?.hostNetwork && !isSystemNamespace(pod.metadata.namespace ?? ''));
  // The list grows while it is walked.
  for (const workload of workloads) {
    const servers = podsOf(workload, context).flatMap(({ status }) => copy.serversOf(status?.podIP ?? ''));
    candidates.filter(({ status }) => servers.includes(status?.podIP ?? '')).forEach(add);
  }

  const pods = workloads.flatMap((workload) => podsOf(workload, context));
  const workers = nodesOf(context)
    .filter(isWorker)
    .map(({ metadata }) => metadata.name);
  const usesDns = workloads.length > front.length || entries.some(({ address }) => address === undefined);
  const proxies = entries.filter(({ hasProxy }) => hasProxy).map(({ service }) => service);
  const shared = [...proxies, usesDns ? objects.get<Service>(DNS_SERVICE) : undefined]
    .map((service) => (service ? context.podsBehind(service).filter(isServing) : []))
    .filter((group) => group.every(({ spec }) => workers.includes(spec?.nodeName ?? '')));
  const needed = [...pods.filter(isServing), ...shared.flat()];
  const nodes = workers.filter((name) => needed.some(({ spec }) => spec?.nodeName === name));
  const addOns = shared.flatMap(([pod]) => (pod ? workloadOf(pod, context) : []));
  return { services, front, workloads, pods, addOns, nodes: nodes.sort() };
}
