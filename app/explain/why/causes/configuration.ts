import type { ConfigMap, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { configReferencesOf } from '../../objects/pods.ts';
import { existence, type Change } from '../evidence.ts';
import { about, firstFinding, resultOf, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { listed, named } from '../words.ts';
import { controllerDown } from './components.ts';

/** A ConfigMap, a Secret or a key of one that the Pod requires and that is not there. */
export function missingConfiguration(pod: Stored<Pod>, context: Investigation): Finding | undefined {
  return firstFinding(configReferencesOf(pod), ({ ref, keys, isOptional, usedFor }) => {
    if (isOptional) return undefined;
    if (ref.name === 'kube-root-ca.crt')
      return context.missing(ref) && controllerDown('root-ca-cert-publisher', context);
    const source = context.objects.get<ConfigMap>(ref);
    const cause = source ? missingKey(source, keys, pod) : context.missing(ref);
    return resultOf(cause, pod, `It needs ${ref.kind} ${ref.name} for ${usedFor}.`);
  });
}

/** Of the ConfigMaps and Secrets that the kubelet missed, or in which it missed a key. */
export const changedConfiguration = (pod: Stored<Pod>, message: string, context: Investigation): Change[] =>
  configReferencesOf(pod).flatMap(({ ref }) => [
    message.includes(`${ref.kind.toLowerCase()} "${ref.name}" not found`) && existence(ref, false, context),
    /find key|non-existent/.test(message) && context.objects.get(ref),
  ]);

function missingKey(source: Stored<ConfigMap>, keys: readonly string[], pod: Stored<Pod>): Finding | undefined {
  // A real cluster's Secrets are watched without their data, so only the kubelet knows their keys.
  if (source.kind === 'Secret' && !source.data && !source.binaryData) {
    const status = JSON.stringify(pod.status ?? {});
    const { namespace, name } = source.metadata;
    const key = keys.find((wanted) => status.includes(`couldn't find key ${wanted} in Secret ${namespace}/${name}`));
    return key ? about(source, `${named(source)} has no key ${key}.`) : undefined;
  }
  const present = Object.keys({ ...source.data, ...source.binaryData });
  const key = keys.find((wanted) => !present.includes(wanted));
  return key
    ? about(source, `${named(source)} has no key ${key}.`, { evidence: [`Its keys: ${listed(present)}`] })
    : undefined;
}
