// An Ingress, route or Service is no healthier than what it leads to.
import type { KubeObject, Service, Stored } from '../../../contracts/k8s/index.ts';
import { isReady } from '../../objects/pods.ts';
import { asNote, captioned, faultOnly, firstFinding, involvesMachine, resultOf, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';
import { routedServices } from './simulator-limits.ts';

/**
 * A Pod that gets the object's requests and has a fault, although it is ready. This is no analyzer, because such a fault
 * does not explain why a client cannot connect, and the list of problems has it at the Pod's workload.
 */
export function faultBehind(object: Stored<KubeObject>, context: Investigation): Finding | undefined {
  const services = object.kind === 'Service' ? [object as Stored<Service>] : routedServices(object, context);
  const pods = services.flatMap((service) => context.podsBehind(service)).filter(isReady);
  const fault = firstFinding(pods, (pod) => faultOnly(context.diagnose(pod)));
  const finding = captioned(
    'a Pod has a fault',
    resultOf(fault, object, `${named(object)} sends requests to a Pod that has a fault.`),
  );
  // A container goes on serving while its kubelet is away.
  return finding && involvesMachine(finding) ? asNote(finding) : finding;
}

/** The faults behind an object that need not stop its requests. A route's controller sends straight to the Pods. */
export function failingBackends(
  object: Stored<KubeObject>,
  services: readonly Stored<Service>[],
  context: Investigation,
): Finding[] {
  const ofServices = services.map((service) =>
    resultOf(
      faultOnly(context.diagnose(service)),
      object,
      `${named(object)} leads to ${named(service)}, which has a fault.`,
    ),
  );
  return [...ofServices.map((one) => captioned('its Service has a fault', one)), faultBehind(object, context)].filter(
    (finding) => finding !== undefined,
  );
}
