import type { Deployment, Service, Stored } from '../../../contracts/k8s/index.ts';
import { lastWriteOf } from '../../objects/last-write.ts';
import { asNote, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { hasDependant, wasRequested } from './service-use.ts';

/** Zero replicas are a choice, until something asks for their Service. */
export function unlessIdle(
  fault: Finding | undefined,
  service: Stored<Service>,
  context: Investigation,
): Finding | undefined {
  const workload = fault?.because?.object;
  if (!workload || context.objects.get<Deployment>(workload)?.spec?.replicas !== 0) return fault;
  const lostEndpointsAt = Math.max(0, ...context.slices(service).map((slice) => lastWriteOf(slice)));
  return asNote(fault, hasDependant(service, context) || wasRequested(service, lostEndpointsAt, context));
}
