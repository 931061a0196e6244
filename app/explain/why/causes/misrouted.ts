import type { ObservedConnection } from '../../../cluster/visitors.ts';
import type { Service, Stored } from '../../../contracts/k8s/index.ts';
import { isReady } from '../../objects/pods.ts';
import { about, resultOf, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';
import { componentDown, controllerDown } from './components.ts';
import { cutFromApiServer } from './machines.ts';

/**
 * Why a connection went elsewhere although the Service has a ready Pod. Undefined if the rules were only late.
 * @param node whose rules it met
 */
export function misrouted(
  service: Stored<Service>,
  { address, dialled, outcome }: ObservedConnection,
  node: string | undefined,
  context: Investigation,
): Finding | undefined {
  const ready = context.podsBehind(service).filter(isReady);
  if (outcome === 'connected' || ready.length === 0) return undefined;
  if (ready.some(({ status }) => status?.podIP === address)) return undefined;
  const name = named(service);
  const { publishNotReadyAddresses, clusterIP } = service.spec ?? {};
  const proxyDown = node
    ? (componentDown(`kube-proxy/${node}`, context) ?? cutFromApiServer(node, context))
    : undefined;
  const outdated =
    resultOf(proxyDown, service, `The rules for ${name} on ${node} are out of date.`) ??
    resultOf(controllerDown('endpointslice', context), service, `The endpoints of ${name} are out of date.`);
  if (outdated) return outdated;
  if (publishNotReadyAddresses && address !== dialled)
    return about(service, `${name} has publishNotReadyAddresses, so Pods get requests while they are not ready.`, {
      remedy: { topic: 'readiness', advice: 'Remove publishNotReadyAddresses.' },
    });
  const policy = dialled === clusterIP ? 'internalTrafficPolicy' : 'externalTrafficPolicy';
  if (!node || service.spec?.[policy] !== 'Local' || ready.some(({ spec }) => spec?.nodeName === node))
    return undefined;
  return about(service, `${name} has ${policy}: Local, and requests reach a node without a ready Pod.`, {
    evidence: [`The rules on ${node} use no Pod of another node.`],
    remedy: { topic: 'spreading', advice: `Set ${policy}: Cluster.` },
  });
}
