// Which Pods of a state a Service leads to, and on which ports.
import type { Deployment, Pod, Service } from '../../contracts/k8s/index.ts';
import { contains } from '../checks/contains.ts';
import { kindOf, namespaceOf } from './keys.ts';
import type { Entry, State } from './state.ts';

/** A Pod itself, or a workload's template. */
export const podOf = ({ fields }: Entry): Pod => (fields as Deployment).spec?.template ?? fields;

/** The keys of the Pods that a Service selects, and of the workloads whose Pods it selects. */
export function selectedBy(service: string, state: State): string[] {
  const selector = (state[service]?.fields as Service | undefined)?.spec?.selector ?? {};
  if (Object.keys(selector).length === 0) return [];
  return Object.keys(state).filter(
    (key) =>
      namespaceOf(key) === namespaceOf(service) &&
      podOf(state[key]!).spec?.containers !== undefined &&
      contains(podOf(state[key]!).metadata?.labels, selector),
  );
}

export interface ServedPort {
  readonly pod: string;
  readonly protocol: string;
  readonly port: number;
  readonly targetPort: number;
}

/** Each port of a Service, for each ready Pod behind it. */
export function servedPorts(service: string, state: State): ServedPort[] {
  const { ports = [] } = (state[service]?.fields as Service | undefined)?.spec ?? {};
  const pods = selectedBy(service, state).filter((key) => kindOf(key) === 'Pod' && state[key]!.health?.ready);
  return pods.flatMap((pod) => {
    const declared = podOf(state[pod]!).spec!.containers.flatMap((container) => container.ports ?? []);
    return ports.flatMap(({ protocol = 'TCP', port, targetPort: target = port }) => {
      const targetPort =
        typeof target === 'number' ? target : declared.find(({ name }) => name === target)?.containerPort;
      return targetPort === undefined ? [] : { pod, protocol, port, targetPort };
    });
  });
}
