import type { Service, Stored } from '../../../contracts/k8s/index.ts';
import { kubectl } from '../../../shared/kubectl.ts';
import { refOf } from '../../objects/object-source.ts';
import { cloudAccount, controllerDown } from '../causes/components.ts';
import { outdatedBalancer } from '../causes/outdated-balancer.ts';
import { provisioning } from '../causes/provisioning.ts';
import { portForwardTo } from '../causes/way-in.ts';
import { about, resultOf, type Analyzer, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { counted, named } from '../words.ts';

export const loadBalancerAnalyzer: Analyzer<Service> = {
  kinds: ['Service'],
  analyze(service, context) {
    if (service.spec?.type !== 'LoadBalancer') return undefined;
    if (service.status?.loadBalancer?.ingress?.length) return outdatedBalancer(service, context);
    return resultOf(notProvisioned(service, context), service, `The external IP of ${named(service)} is pending.`);
  },
};

function notProvisioned(service: Stored<Service>, context: Investigation): Finding {
  const reported = context.cluster.provider === 'context' && provisioning(service, context);
  if (reported) return reported;
  const className = service.spec?.loadBalancerClass;
  if (className) return about(service, `No controller has taken on its loadBalancerClass ${className}.`);
  const component = 'cloud-controller-manager';
  const stopped = controllerDown('service-lb-controller', context, component);
  if (stopped) return stopped;
  const account = cloudAccount(context);
  const error = context.warning(service, /LoadBalancerFailed/);
  const details = { component, evidence: [error], commands: ['lab cloud'] };
  if (account?.hasOutage) return { summary: 'The cloud provider has an outage and refuses every call.', ...details };
  if (account && account.loadBalancers.length >= account.quota && error)
    return {
      summary: `The cloud provider's quota of ${counted(account.quota, 'load balancer')} is used up.`,
      ...details,
    };
  const failure = about(service, `The last attempt to create the load balancer failed: ${error}.`);
  const was = /Quota|Unavailable/.exec(error ?? '')?.[0];
  const change = account && was && { subject: "the cloud provider's state", was, is: 'Available' };
  if (error) return (change && context.ifOutdated(failure, { ...change, has: 'changed' })) || failure;
  if (!account && context.events(service).length === 0)
    return about(
      service,
      `No load balancer controller has reacted. A cluster without a cloud provider has none.${otherWaysIn(service)}`,
      {
        commands: [kubectl('describe', refOf(service)), ...portForwardTo(service)],
      },
    );
  return context.inProgress(service, 'The cloud provider is creating the load balancer.');
}

function otherWaysIn({ spec }: Stored<Service>): string {
  const nodePort = spec?.ports?.[0]?.nodePort;
  return nodePort ? ` The Service also has port ${nodePort} on every node, which needs no load balancer.` : '';
}
