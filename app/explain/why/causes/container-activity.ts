// What the simulator saw a container do, which no status, event or log needs to tell.
import type { Container, Pod, Service, Stored } from '../../../contracts/k8s/index.ts';
import { kubectl } from '../../../shared/kubectl.ts';
import { refOf } from '../../objects/object-source.ts';
import { about, faultOnly, firstFinding, resultOf, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';
import { activityOf } from './activity-of.ts';
import { missingServicePort } from './backends.ts';
import { policyBlocksService } from './network-policies.ts';
import { unmappedPort } from './ports.ts';
import { serviceProblemFrom } from './stale-rules.ts';

/** The container's CPU limit has made it wait about as long as a caller allows, or longer. */
export function throttled(
  pod: Stored<Pod>,
  container: Container,
  timeoutMs: number,
  context: Investigation,
): Finding | undefined {
  const limit = container.resources?.limits?.['cpu'];
  const waitMs = Math.max(0, ...activityOf(pod, container, context).map(({ longestCpuWaitMs }) => longestCpuWaitMs));
  if (!limit || waitMs < timeoutMs / 2) return undefined;
  return about(
    pod,
    `Container ${container.name} is throttled: it needs more CPU than its limit of ${limit}. Raise the limit, or share the load among more Pods.`,
    {
      evidence: [`It has waited up to ${(waitMs / 1000).toFixed(1)} s for CPU time.`],
      commands: [kubectl('top', refOf(pod))],
    },
  );
}

/** Follows a Service that the container failed to reach at its last try. */
export function nextConnection(pod: Stored<Pod>, container: Container, context: Investigation): Finding | undefined {
  const failed = activityOf(pod, container, context).flatMap(({ failedConnections }) => failedConnections);
  return firstFinding(new Set(failed), (destination) => {
    const [address, port] = destination.split(':');
    const service = context.objects.list<Service>('Service').find(({ spec }) => spec?.clusterIP === address);
    return service && cannotConnect(pod, service, port, context);
  });
}

/** Undefined: nothing keeps the Pod from that Service now. */
export function cannotConnect(
  pod: Stored<Pod>,
  service: Stored<Service>,
  port: string | undefined,
  context: Investigation,
): Finding | undefined {
  const cause =
    (port ? missingServicePort(service, Number(port)) : undefined) ??
    unmappedPort(service, Number(port), context) ??
    faultOnly(serviceProblemFrom(pod.spec?.nodeName, service, context, Number(port) || undefined)) ??
    policyBlocksService(pod, service, context);
  return resultOf(cause, pod, `It cannot connect to ${named(service)}.`);
}
