import type { Endpoints, EndpointSlice, Service } from '../../../contracts/k8s/index.ts';

/** Where the API server is reached from Pods: the control-plane node. */
export interface ServerAddress {
  readonly ip: string;
  readonly port: number;
}

/** What leads Pods to the API server; all three are called `kubernetes`, in the namespace default. models pkg/controlplane: kubernetesservice, reconcilers */
export function kubernetesService(
  { ip, port }: ServerAddress,
  servers: readonly string[] = [ip],
): {
  readonly service: Service;
  readonly endpoints: Endpoints;
  readonly slice: EndpointSlice;
} {
  const name = 'kubernetes';
  const ports = [{ name: 'https', port, protocol: 'TCP' }];
  return {
    service: {
      metadata: { name, labels: { component: 'apiserver', provider: 'kubernetes' } },
      spec: {
        clusterIP: '10.96.0.1',
        type: 'ClusterIP',
        ipFamilyPolicy: 'SingleStack',
        ports: [{ name: 'https', port: 443, protocol: 'TCP', targetPort: port }],
      },
    },
    endpoints: {
      metadata: { name, labels: { 'endpointslice.kubernetes.io/skip-mirror': 'true' } },
      subsets: [{ addresses: servers.map((server) => ({ ip: server })), ports }],
    },
    slice: {
      metadata: { name, labels: { 'kubernetes.io/service-name': name } },
      addressType: 'IPv4',
      endpoints: servers.map((server) => ({ addresses: [server], conditions: { ready: true } })),
      ports,
    },
  };
}
