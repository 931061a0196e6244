import type { Node, Pod, Service, Stored } from '../../../contracts/k8s/index.ts';
import { isReady, portNumber } from '../../objects/pods.ts';
import { firstFinding, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { backendProblem } from './backends.ts';
import { apiServerNode } from './machines.ts';
import { policyDenial } from './network-policies.ts';
import { staleRules } from './stale-rules.ts';

interface CalledService {
  readonly namespace?: string | undefined;
  readonly name: string;
  readonly port?: number | undefined;
}

export function readyPodsBehind({ namespace, name }: CalledService, context: Investigation): Stored<Pod>[] {
  const service = context.objects.get<Service>({ kind: 'Service', namespace, name });
  return service ? context.podsBehind(service).filter(isReady) : [];
}

/** Why the API server does not reach a webhook or an extension server. It calls from its node, as any client would. */
export function callFails(called: CalledService, context: Investigation): Finding | undefined {
  const { namespace, name, port = 443 } = called;
  const problem = backendProblem(namespace, name, called.port, context);
  const service = context.objects.get<Service>({ kind: 'Service', namespace, name });
  const caller = context.objects.get<Node>({ kind: 'Node', name: apiServerNode(context) ?? '' });
  if (problem || !service || !caller) return problem;
  const node = caller.metadata.name;
  const from = caller.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? '';
  const { targetPort = port } = service.spec?.ports?.find((one) => one.port === port) ?? {};
  // A node always reaches its own Pods.
  const remote = readyPodsBehind(called, context).filter(({ spec }) => spec?.nodeName !== node);
  const denial = firstFinding(remote, (to) => {
    const flow = { from, to, port: portNumber(to, targetPort) ?? port, protocol: 'TCP' };
    return policyDenial('ingress', flow, context, `the API server (${from})`);
  });
  return context.noteOnContext(denial) ?? unreachableByRule(service, port, node, context);
}

/** A rule that only lacks a new replica does no harm. */
function unreachableByRule(
  service: Stored<Service>,
  port: number,
  node: string,
  context: Investigation,
): Finding | undefined {
  const stale = staleRules(service, [node], context);
  const steps =
    stale && context.cluster.capability('network')?.explain(node, { address: service.spec!.clusterIP!, port });
  return steps && steps.at(-1)?.kind !== 'arrived' ? stale : undefined;
}
