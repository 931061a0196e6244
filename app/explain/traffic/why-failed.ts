import type { ObservedConnection } from '../../cluster/visitors.ts';
import type { Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import { OUTSIDE } from '../../shared/network-cuts.ts';
import { refOf } from '../objects/object-source.ts';
import { apiDown } from '../why/causes/api-servers.ts';
import { endpointsProblem } from '../why/causes/backends.ts';
import { instanceDown } from '../why/causes/components.ts';
import { DNS_SERVICE, nameUnresolved } from '../why/causes/dns.ts';
import { cutBetween } from '../why/causes/machines.ts';
import { misrouted } from '../why/causes/misrouted.ts';
import { policyDenial } from '../why/causes/network-policies.ts';
import { lossyLink, nodeDown } from '../why/causes/node-down.ts';
import { outdatedBalancer } from '../why/causes/outdated-balancer.ts';
import { listeningOn, loopbackOnNode } from '../why/causes/ports.ts';
import { cannotUpdate, serviceProblemFrom } from '../why/causes/stale-rules.ts';
import { about, faultOnly, firstFinding, type Finding } from '../why/finding.ts';
import type { Investigation } from '../why/investigation.ts';
import { recordedCause } from '../why/recorded/connection.ts';
import { selects, type Inquiry } from '../why/recorded/history.ts';
import { lookupFailed } from '../why/recorded/outage.ts';
import { named } from '../why/words.ts';
import { dialledService, type Outcome } from './outcome.ts';

const NOT_KNOWN: Finding = {
  summary: 'Orrery does not know why this request failed.',
  state: 'unknown',
};

/**
 * From what a visitor observed to its root cause.
 * @param recorded the history of a copy. Without it, only faults that still last are found.
 */
export function whyFailed(
  outcome: Outcome,
  context: Investigation,
  recorded?: Omit<Inquiry, 'context'>,
): Finding | undefined {
  const { failure, pod } = outcome;
  if (!failure) return undefined;
  const because = causeOf(outcome, context, recorded && { ...recorded, context });
  return { summary: failure.summary, object: pod && refOf(pod), because: because ?? NOT_KNOWN };
}

function causeOf(outcome: Outcome, context: Investigation, inquiry: Inquiry | undefined): Finding | undefined {
  const { entry, client, connections, ruleNode, code } = outcome;
  const { hostname } = entry.url;
  const last = connections.at(-1);
  const deleted = entry.service && context.missing(refOf(entry.service));
  if (deleted) return deleted;
  const dns = context.objects.get<Service>(DNS_SERVICE);
  if (!last)
    return (
      (outcome.strayLookup && dns && misrouted(dns, outcome.strayLookup, client.node, context)) ??
      (inquiry && lookupFailed(hostname, undefined, inquiry)) ??
      nameUnresolved(hostname, client.pod, context, client.node)
    );
  const pod = last.pod && context.objects.get<Pod>({ kind: 'Pod', ...last.pod.metadata });
  if (last.outcome === 'ingress-denied' || last.outcome === 'egress-denied') {
    const from = connections.at(-2)?.pod ?? client.pod ?? (client.isMachine ? 'this machine' : 'these visitors');
    const flow = { from, to: pod ?? last.address, port: last.port, protocol: 'TCP' };
    return policyDenial(last.outcome === 'ingress-denied' ? 'ingress' : 'egress', flow, context);
  }

  const services = servicesOf(outcome, last, context);
  // A proxy sends straight to a Pod, past the rules that the request met earlier.
  const node = last.ruleNode ?? (connections.length === 1 ? ruleNode : undefined);
  const cause =
    (entry.via === 'balancer' && entry.service && !last.ruleNode
      ? outdatedBalancer(entry.service, context)
      : undefined) ??
    firstFinding(services, (service) => misrouted(service, last, node, context)) ??
    (inquiry && recordedCause(last, code, services, inquiry));
  if (cause) return cause;
  if (last.outcome === 'lost') {
    const destination = pod?.spec?.nodeName ?? ruleNode;
    const source = connections.at(-2)?.pod?.spec?.nodeName ?? client.node ?? OUTSIDE;
    const through = last.ruleNode ?? source;
    return (
      cutBetween(source, through, context) ??
      cutBetween(through, destination, context) ??
      // A stopped kubelet drops no packets.
      firstFinding([through, destination], (name) => instanceDown(name, context) && nodeDown(name, context)) ??
      lossyLink(destination, context)
    );
  }
  // The path of a rehearsal worked before, so a fault that its history does not show is not the cause.
  if (inquiry) return undefined;
  return firstFinding([lastingFault(outcome, last, pod, context), deadEnd(outcome, last, context)], (one) => one);
}

/** Why a request was sent to where there is nothing, although the objects show no fault. */
function deadEnd({ entry }: Outcome, last: ObservedConnection, context: Investigation): Finding | undefined {
  const { outcome, ruleNode, pod, dialled } = last;
  if (outcome !== 'no-host' && outcome !== 'no-endpoints') return undefined;
  if (ruleNode) {
    const stale = `The rules on ${ruleNode} lead to no running Pod, and nothing can update them`;
    const outage = apiDown(context);
    if (outage) return { summary: `${stale} or start one.`, because: outage };
    const because = cannotUpdate(ruleNode, context);
    return nodeDown(pod?.spec?.nodeName, context) ?? (because && { summary: `${stale}.`, because });
  }
  if (pod || entry.via !== 'direct' || entry.service || !context.objects.knows('Service')) return undefined;
  return { summary: `No Service has the address ${dialled}, so no rule leads from it to a Pod.` };
}

/** The Services through which the last connection went, or to which a proxy should have passed it on. */
function servicesOf(outcome: Outcome, last: ObservedConnection, context: Investigation): Stored<Service>[] {
  const { entry, connections } = outcome;
  const { objects } = context;
  const { pod } = last;
  const dialled = dialledService(last, context);
  if (dialled) return [dialled];
  if (outcome.pod && outcome.pod !== pod)
    return objects.list<Service>('Service').filter((service) => pod && selects(service, pod));
  const hasReachedProxy = entry.hasProxy && connections.some((one) => one.pod && one.outcome === 'connected');
  if (!hasReachedProxy) return entry.service ? [entry.service] : [];
  return (entry.rule?.backends ?? [])
    .filter(({ weight }) => weight > 0)
    .flatMap(({ service }) => objects.get<Service>(service) ?? [])
    .filter((service) => !outcome.pod || selects(service, outcome.pod));
}

function lastingFault(
  outcome: Outcome,
  last: ObservedConnection,
  pod: Stored<Pod> | undefined,
  context: Investigation,
): Finding | undefined {
  const { entry } = outcome;
  const needed = outcome.pod && outcome.pod !== last.pod ? dialledService(last, context) : undefined;
  const service = needed ?? (entry.service && context.objects.get<Service>(refOf(entry.service)));
  const route = entry.rule && !needed ? context.follow(refOf(entry.rule.owner)) : undefined;
  if (last.outcome === 'connected') {
    if (!outcome.pod && entry.hasProxy) return entry.rule ? route : noRule(outcome);
    return pod && (faultOnly(context.diagnose(pod)) ?? appError(pod));
  }
  const port = needed ? undefined : entry.port?.port;
  const ofService = route ?? (service && endpointsProblem(service, context, port));
  if (last.outcome !== 'refused')
    return ofService ?? (service && serviceProblemFrom(last.ruleNode, service, context, port));
  if (!pod || pod.spec?.hostNetwork) return ofService ?? loopbackOnNode(last.address, last.port, context);
  const ports = listeningOn(pod, context);
  return faultOnly(context.diagnose(pod)) ?? ofService ?? (ports ? about(pod, ports) : undefined);
}

function noRule({ entry: { url } }: Outcome): Finding {
  return {
    summary: `No Ingress or HTTPRoute has a rule for ${url.host}${url.pathname}.`,
    commands: ['kubectl get ingress,httproute -A'],
  };
}

function appError(pod: Parameters<typeof about>[0]): Finding {
  const { namespace, name } = pod.metadata;
  return about(pod, `The request reached ${named(pod)}, and Orrery does not know why it failed there. Read its log.`, {
    state: 'unknown',
    commands: [`kubectl logs ${name}${namespace === 'default' ? '' : ` -n ${namespace}`}`],
  });
}
