import { API_LOAD_BALANCER } from '../../machinery/network/api-endpoint.ts';
import { ApiClient } from '../../client/api-client.ts';
import { endpointSlices, leases } from '../../client/resource-types.ts';
import { MachinesBench } from '../machines/testing.ts';

export const CONTROL_PLANES = ['control-plane', 'control-plane-2', 'control-plane-3'] as const;
const ADMIN = { part: 'you', user: { name: 'admin', groups: ['system:masters'] }, userAgent: 'test/1' } as const;
const ADMIN_PEM = `for data in $(awk '/client-.*-data/ {print $2}' /etc/kubernetes/admin.conf); do echo $data | base64 -d; echo; done`;

export class ControlPlanesBench extends MachinesBench {
  /** A client of one node's API server, or of the load balancer. */
  clientOf(host: string = API_LOAD_BALANCER.name): ApiClient {
    const { controlPlane, machines } = this.cluster;
    const server = controlPlane.nodes.find(({ name }) => name === host)?.apiServer.component;
    return new ApiClient((server ?? machines).transport(ADMIN));
  }

  /** As the administrator, with a limit of 15 seconds. */
  curl(node: string, url: string, options = '', seconds = 1): Promise<string> {
    const identity = `-E <(${ADMIN_PEM})`;
    return this.type(node, `curl -sSk -m 15 ${identity} ${options} '${url}'`, seconds);
  }

  async holder(lease = 'kube-scheduler'): Promise<string | undefined> {
    const read = this.client.get(leases, 'kube-system', lease);
    return this.outcome(read.then(({ spec }) => spec?.holderIdentity?.split('_')[0]));
  }

  /** The addresses behind the Service `kubernetes`. */
  async servers(): Promise<string[]> {
    const { endpoints } = await this.client.get(endpointSlices, 'default', 'kubernetes');
    return endpoints?.flatMap(({ addresses }) => addresses) ?? [];
  }

  get stopped(): string[] {
    return this.cluster.components.filter(({ running }) => !running).map(({ id }) => id);
  }
}
