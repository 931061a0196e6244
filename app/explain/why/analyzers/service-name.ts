import type { Service } from '../../../contracts/k8s/index.ts';
import { isReady } from '../../objects/pods.ts';
import { clusterDnsProblem, DNS_SERVICE } from '../causes/dns.ts';
import { nodeSilent } from '../causes/node-down.ts';
import { captioned, resultOf, type Analyzer } from '../finding.ts';
import { named } from '../words.ts';

export const serviceNameAnalyzer: Analyzer<Service> = {
  kinds: ['Service'],
  analyze(service, context) {
    const because = clusterDnsProblem(context);
    const dns = because && context.objects.get<Service>(DNS_SERVICE);
    const servers = dns ? context.podsBehind(dns).filter(isReady) : [];
    // The other replicas answer until the lost node's is taken out.
    const isPartial = servers.some(({ spec }) => nodeSilent(spec?.nodeName, context));
    return captioned(
      'DNS fails',
      resultOf(because, service, `The DNS name of ${named(service)} ${isPartial ? 'may' : 'does'} not resolve.`),
    );
  },
};
