import type { Service, Stored } from '../../../contracts/k8s/index.ts';
import { resultOf, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';
import { cloudAccount, controllerDown } from './components.ts';

/** A load balancer watches nothing. It keeps its listeners until the cloud's controller changes them. */
export function outdatedBalancer(service: Stored<Service>, context: Investigation): Finding | undefined {
  const stopped = controllerDown('service-lb-controller', context, 'cloud-controller-manager');
  const key = `${service.metadata.namespace}/${service.metadata.name}`;
  const listeners = stopped && cloudAccount(context)?.loadBalancers.find((one) => one.service === key)?.listeners;
  const unserved = service.spec?.ports?.find(
    ({ port, nodePort }) => nodePort && listeners?.every((one) => one.port !== port || one.nodePort !== nodePort),
  );
  const summary = `The load balancer of ${named(service)} does not forward port ${unserved?.port} to node port ${unserved?.nodePort}.`;
  return unserved && resultOf(stopped, service, summary);
}
