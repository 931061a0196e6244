import type { Ingress, Service, Stored } from '../../../contracts/k8s/index.ts';
import { kubectl } from '../../../shared/kubectl.ts';
import { refOf } from '../../objects/object-source.ts';
import { balancerAddress, ingressBackends } from '../../objects/routes.ts';
import { isOutsideBalancer } from '../../request/outside-balancer.ts';
import { certificateProblems } from '../causes/ingress-certificate.ts';
import { operatorDown, operatorsOf } from '../causes/operators.ts';
import { provisioning } from '../causes/provisioning.ts';
import { routeBackendProblem } from '../causes/routes.ts';
import { portForwardTo } from '../causes/way-in.ts';
import { about, captioned, failureFirst, firstFinding, resultOf, type Analyzer, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';

const CONTROLLER_ACCESS = ['networking.k8s.io', 'ingresses/status'] as const;

export const ingressAnalyzer: Analyzer<Ingress> = {
  kinds: ['Ingress'],
  analyze(ingress, context) {
    const hasAddress = Boolean(ingress.status?.loadBalancer?.ingress?.length);
    // A real cluster's controller may need no IngressClass, and have no Pod.
    const isReal = context.cluster.provider !== 'sim';
    const underWay = isReal && !hasAddress ? provisioning(ingress, context) : undefined;
    const isTakenOn = isReal && (hasAddress || underWay !== undefined);
    const unserved =
      (isTakenOn ? undefined : classProblem(ingress, hasAddress, context)) ??
      (isOutsideBalancer(balancerAddress(ingress), context) || underWay?.state === 'waiting'
        ? undefined
        : operatorDown(...CONTROLLER_ACCESS, context));
    if (unserved)
      return about(ingress, `No Ingress controller serves ${named(ingress)}.`, {
        caption: 'no controller',
        because: unserved,
        isNote: unserved.isNote,
        commands: [kubectl('describe', refOf(ingress)), ...bypass(ingress, context)],
      });
    const proxies = operatorsOf(...CONTROLLER_ACCESS, context);
    const backend = firstFinding(ingressBackends(ingress), ({ service, port, host = '', path = '/' }) =>
      resultOf(
        routeBackendProblem(service, port, proxies, context),
        ingress,
        `${named(ingress)} cannot serve ${host}${path}.`,
      ),
    );
    const pending = hasAddress
      ? undefined
      : (underWay ?? context.inProgress(ingress, 'The Ingress controller has not published one yet.'));
    // Not every controller publishes an address.
    const unpublished = pending?.state === 'unknown' ? context.noteOnContext(pending) : pending;
    return failureFirst(
      captioned('cannot reach backend', backend),
      captioned('no address', resultOf(unpublished, ingress, `${named(ingress)} has no address.`)),
    );
  },
  notes: (ingress, context) =>
    certificateProblems(ingress, context).map((one) => captioned('certificate problem', one)),
};

/** On a cluster without any Ingress controller, how to reach the first backend anyway. */
function bypass(ingress: Stored<Ingress>, { objects }: Investigation): string[] {
  const [backend] = ingressBackends(ingress);
  if (!backend || objects.list('IngressClass').length > 0) return [];
  return portForwardTo(objects.get<Service>(backend.service));
}

function classProblem(ingress: Stored<Ingress>, hasAddress: boolean, context: Investigation): Finding | undefined {
  const name = ingress.spec?.ingressClassName;
  // The simulator's controller serves this class without an IngressClass.
  if (name === 'nginx' && hasAddress) return undefined;
  if (name) return context.missing({ kind: 'IngressClass', name });
  if (hasAddress) return undefined;
  const annotated = ingress.metadata.annotations?.['kubernetes.io/ingress.class'];
  if (annotated) return context.missing({ kind: 'IngressClass', name: annotated });
  const summary = 'It has no ingressClassName, and there was no default IngressClass when it was created.';
  return context.noteOnContext(about(ingress, summary, { commands: ['kubectl get ingressclass'] }));
}
