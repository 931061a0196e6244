import type { Service } from '../../../contracts/k8s/index.ts';
import { lastWriteOf } from '../../objects/last-write.ts';
import { isReady } from '../../objects/pods.ts';
import { endpointsProblem } from '../causes/backends.ts';
import { serviceRefOf } from '../../objects/routes.ts';
import { addressAsAlias } from '../causes/dns.ts';
import { unlessIdle } from '../causes/idle-service.ts';
import { ownCut } from '../causes/machines.ts';
import { policyBlocksEveryone } from '../causes/network-policies.ts';
import { lossyLink } from '../causes/node-down.ts';
import { standInPort } from '../causes/ports.ts';
import { wasRequested } from '../causes/service-use.ts';
import { asNote, captioned, failureFirst, firstFinding, resultOf, type Analyzer } from '../finding.ts';
import { named } from '../words.ts';

/** Selectors, ports, and the policies and links between clients and the Pods. */
export const serviceAnalyzer: Analyzer<Service> = {
  kinds: ['Service'],
  analyze(service, context) {
    const { externalName } = service.spec ?? {};
    const address = captioned('alias is an address', addressAsAlias(service));
    if (address) return asNote(address, wasRequested(service, lastWriteOf(service), context));
    if (externalName?.includes('.svc')) {
      const target = context.follow(serviceRefOf(externalName));
      const hasFailed = !target?.isNote && wasRequested(service, lastWriteOf(service), context);
      const summary = `${named(service)} is an alias for ${externalName}, which does not work.`;
      return asNote(captioned('alias does not work', resultOf(target, service, summary)), hasFailed);
    }
    const denial = context.noteOnContext(policyBlocksEveryone(service, context));
    const link = firstFinding(
      context.podsBehind(service),
      (pod) =>
        lossyLink(pod.spec?.nodeName, context) ?? (isReady(pod) ? ownCut(pod.spec?.nodeName, context) : undefined),
    );
    return failureFirst(
      unlessIdle(endpointsProblem(service, context), service, context),
      captioned('blocked by a policy', resultOf(denial, service, `No Pod can connect to ${named(service)}.`)),
      resultOf(link, service, `Some connections to ${named(service)} fail.`),
      standInPort(service, context),
    );
  },
};
