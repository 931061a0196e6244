import type { InsideCapability } from '../../cluster/cluster.ts';
import type { Pod } from '../../contracts/k8s/index.ts';
import { placeOf } from '../inside/place.ts';
import { requestFrom } from '../inside/request.ts';
import { Capture } from '../machinery/capture.ts';
import type { PodRequest } from '../machinery/pods/pod-request.ts';
import { INTERNET, type SimCluster } from '../assembly/sim-cluster.ts';

export function simInside(current: () => SimCluster, report: (request: PodRequest) => void): InsideCapability {
  return {
    get: async (url, options = {}) => {
      const sim = current();
      const rulesDueInMs = options.awaitsRules ? Math.max(...sim.nodes.map((node) => node.kubeProxy.rulesDueInMs)) : 0;
      if (rulesDueInMs > 0) await sim.clock.sleep(rulesDueInMs + 1);
      const { namespace, resolver } = await placeOf(sim, options);
      const capture = new Capture();
      const lookupCapture = new Capture();
      const response = requestFrom({
        capture,
        lookupCapture,
        namespace,
        resolver,
        url,
        headers: options.headers,
        timeoutMs: options.timeoutMs ?? 3_000,
        clock: sim.clock,
        // What comes from outside is seen where the load balancer hands it on.
        trace: options.silent || !resolver ? undefined : sim.trace,
        pods: () => sim.apiServer.cache.list('pods') as readonly Pod[],
      }).finally(() => options.onRecord?.({ lookup: lookupCapture.attempts[0], connections: capture.attempts }));
      if (!options.isLabHttp) return response;
      // The caller gets the error. The capture holds its reason.
      const answer = await response.catch(() => undefined);
      const { hostname, port, pathname: path } = new URL(url);
      // A route is chosen by the Host header, and not by the address that was dialled.
      const host = options.headers?.['Host']?.replace(/:\d+$/, '') ?? hostname;
      report({
        ...senderOf(options.pod, namespace.node),
        host,
        port: Number(port || 80),
        http: { host, path },
        code: answer?.code,
        connections: capture.attempts,
        isLabHttp: true,
        isOver: true,
      });
      return response;
    },
  };
}

function senderOf(pod: string | undefined, node: string): Pick<PodRequest, 'client' | 'node'> {
  if (pod === undefined) return node === INTERNET ? {} : { node };
  const [namespace = '', name = ''] = pod.split('/');
  return { client: { namespace, name } };
}
