import type { KubeObject, Stored } from '../../../contracts/k8s/index.ts';
import { isActive, isReady, podTemplateOf } from '../../objects/pods.ts';
import { scaledToZero } from '../causes/empty-selector.ts';
import { nodeSilent } from '../causes/node-down.ts';
import { podsOf, runsStandIn } from '../causes/simulator-limits.ts';
import { about, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';
import type { FluxObject } from './objects.ts';

/** Flux gives all its controllers the same rights, so only their names tell which one serves an API group. */
export function fluxControllerDown({ apiVersion }: FluxObject, context: Investigation): Finding | undefined {
  const name = `${apiVersion.split('.')[0]}-controller`;
  return context.once(`flux ${name}`, () => {
    const runsIt = (deployment: KubeObject): boolean | undefined =>
      deployment.metadata.name === name ||
      podTemplateOf(deployment)?.spec?.containers.some(({ image }) => image?.includes(`/${name}:`));
    const deployments = context.objects.list('Deployment').filter(runsIt);
    if (deployments.length === 0 && context.cluster.provider === 'sim')
      return context.missing({ kind: 'Deployment', namespace: 'flux-system', name });
    const findings = deployments.map((deployment) => notWorking(deployment, context));
    return findings.every(Boolean) ? findings[0] : undefined;
  });
}

function notWorking(deployment: Stored<KubeObject>, context: Investigation): Finding | undefined {
  const pods = podsOf(deployment, context).filter(
    (pod) => isActive(pod) && isReady(pod) && !nodeSilent(pod.spec?.nodeName, context),
  );
  if (pods.length === 0) return context.noteOnContext(scaledToZero(deployment)) ?? context.diagnose(deployment);
  if (!pods.every((pod) => runsStandIn(pod, context))) return undefined;
  const image = pods[0]?.spec?.containers[0]?.image;
  const summary = `${named(deployment)} runs a stand-in, because ${image} is not simulated. Versions 1.x from ghcr.io/fluxcd are.`;
  return about(deployment, summary, { isLimit: true });
}
