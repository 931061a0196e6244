export const API_PORT = 6443;

/** Stands in front of the API servers of a cluster that has several. It is no node, and lies in no zone. */
export const API_LOAD_BALANCER = { name: 'api-load-balancer', address: '172.18.100.1' } as const;

/** How the programs of one machine find an API server. */
export interface ApiAccess {
  /** The host that kubeadm writes into admin.conf. */
  readonly endpoint: string;
  /** Each `host:port` that leads to an API server. */
  readonly addresses: readonly string[];
  /** Sends a component's requests to the server in its kubeconfig. False: no API server has that URL. */
  connect(component: string, url: string): boolean;
  /**
   * Where a real program on the learner's computer reaches one of the addresses. Undefined: the link is down.
   * @param publicUrl the server in the learner's own kubeconfig
   */
  realUrl(address: string, publicUrl: string): string | undefined;
}
