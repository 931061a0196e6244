// What the NetworkPolicies that a task is not about do to the connections that its Pods could make at the start.
import { isDeepStrictEqual } from 'node:util';
import type { NetworkPolicy, Pod } from '../../contracts/k8s/index.ts';
import { allowsConnection } from '../network-policy/policy-faults.ts';
import { POD_ADDRESS, type Peer } from '../network-policy/probes.ts';
import { kindOf, namespaceOf, type KeyTest } from './keys.ts';
import { servedPorts } from './services.ts';
import type { State } from './state.ts';

export interface ChangedConnection {
  /** `from Pod shop/client to Service shop/web` */
  readonly route: string;
  readonly isAllowed: boolean;
}

const keysOf = (state: State, kind: string): string[] => Object.keys(state).filter((key) => kindOf(key) === kind);

function policiesOf(state: State, isIncluded: KeyTest): NetworkPolicy[] {
  return keysOf(state, 'NetworkPolicy')
    .filter(isIncluded)
    .map((key) => ({ ...state[key]!.fields, metadata: { namespace: namespaceOf(key)! } }));
}

export function changedConnections(start: State, now: State, isTarget: KeyTest): ChangedConnection[] {
  const isOther: KeyTest = (key) => !isTarget(key);
  if (isDeepStrictEqual(policiesOf(start, isOther), policiesOf(now, isOther))) return [];
  const before = policiesOf(start, () => true);
  const after = [...policiesOf(start, isTarget), ...policiesOf(now, isOther)];
  const labelsOf = (key: string): Record<string, string> =>
    (start[key]?.fields as Pod | undefined)?.metadata?.labels ?? {};
  const peerOf = (key: string): Required<Peer> => {
    const namespace = namespaceOf(key)!;
    const namespaceLabels = labelsOf(`Namespace ${namespace}`);
    return { address: POD_ADDRESS, pod: { namespace, namespaceLabels, labels: labelsOf(key) } };
  };
  // Policies do not apply to a Pod in its node's network.
  const hasOwnAddress: KeyTest = (key) => !(start[key]!.fields as Pod).spec?.hostNetwork;
  // The task's own Pods come first, because only the first few connections are shown.
  const isAddOn = (key: string): number => Number(namespaceOf(key) === 'kube-system');
  const clients = keysOf(start, 'Pod')
    .filter(hasOwnAddress)
    .sort((a, b) => isAddOn(a) - isAddOn(b));
  return keysOf(start, 'Service').flatMap((service) =>
    servedPorts(service, start)
      .filter(({ pod }) => hasOwnAddress(pod))
      .flatMap(({ pod, protocol, targetPort }) =>
        clients.flatMap((client) => {
          const port = { protocol, number: targetPort };
          const connection = { from: peerOf(client), to: peerOf(pod), port, server: start[pod]!.fields };
          const isAllowed = allowsConnection(after, connection);
          if (isAllowed === allowsConnection(before, connection)) return [];
          return { route: `from ${client} to ${service}`, isAllowed };
        }),
      ),
  );
}
