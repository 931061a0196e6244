import type { Namespace, NetworkPolicy, Pod } from '../../contracts/k8s/index.ts';
import { policyFault } from '../network-policy/policy-faults.ts';
import type { CheckType } from './check.ts';
import { listObjects } from './objects.ts';

/** The NetworkPolicies of a namespace would allow what the task says, whichever Pods come to exist. */
export const networkPolicy: CheckType<'networkPolicy'> = {
  kind: 'networkPolicy',
  async run(spec, context) {
    const { namespace } = spec;
    const policies = (await listObjects({ kind: 'NetworkPolicy', namespace }, context)) as readonly NetworkPolicy[];
    const network = {
      namespaces: (await listObjects({ kind: 'Namespace' }, context)) as readonly Namespace[],
      pods: (await listObjects({ kind: 'Pod' }, context)) as readonly Pod[],
    };
    const named = policies.filter(({ metadata }) => metadata?.name === spec.name);
    const faultAlone = (): string | undefined =>
      policyFault(spec, { ...network, policies: named })?.concat(` by NetworkPolicy ${spec.name} alone`);
    const fault = policyFault(spec, { ...network, policies }) ?? (spec.name ? faultAlone() : undefined);
    return { passed: fault === undefined, expected: 'the connections of the task', observed: fault ?? 'those' };
  },
};
