import type { Diagnosis, DiagnosisNote } from '../../contracts/explain/diagnosis.ts';
import type { Job, KubeObject, Node, Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import { isWarning } from '../../shared/diagnosis-tone.ts';
import { refOf } from '../objects/object-source.ts';
import { isReady } from '../objects/pods.ts';
import { ANALYZERS } from './analyzers/index.ts';
import { effectivePart } from './analyzers/role.ts';
import { bindingsOf, formatPolicyRule, knowsAllGrants, rulesGrantedBy } from './causes/access.ts';
import { scaledToZero } from './causes/empty-selector.ts';
import { policiesFor } from './causes/network-policies.ts';
import type { Investigation } from './investigation.ts';
import { info, limit } from './note.ts';
import { notesOn } from './notes.ts';
import { counted, listed, named } from './words.ts';

/** A sentence, and the notes that qualify it. */
type State = readonly [string, ...DiagnosisNote[]];

/** The answer about an object in which no analyzer found a fault. It claims no more than was checked. */
export function healthyDiagnosis(object: Stored<KubeObject>, context: Investigation): Diagnosis {
  const found = notesOn(object, context);
  const warnings = found.filter(isWarning);
  // What follows may well tell of a failure, so this claims only the verdict.
  const [state, ...ofState]: State =
    warnings.length > 0 || context.suspect(object)
      ? [`${named(object)} is not counted as unhealthy.`]
      : stateOf(object, context);
  const notes = [...warnings, ...ofState, ...found.filter((note) => !isWarning(note))];
  return {
    healthy: true,
    verdict: 'healthy',
    headline: warnings.length > 0 ? `${named(object)} has ${counted(warnings.length, 'warning')}.` : state,
    summary: [state, ...notes.map((note) => (isWarning(note) ? `Note: ${note.summary}` : note.summary))].join(' '),
    notes,
    causes: [],
    commands: [],
  };
}

function stateOf(object: Stored<KubeObject>, context: Investigation): State {
  const name = named(object);
  const phase = (object as Pod).status?.phase;
  switch (object.kind) {
    case 'Pod':
      return [`${name} ${phase === 'Succeeded' ? 'has completed' : 'is running and ready'}.`];
    case 'Deployment':
    case 'ReplicaSet':
    case 'ReplicationController':
    case 'StatefulSet':
    case 'DaemonSet':
      return [scaledToZero(object)?.summary ?? `${name} is healthy: all its Pods are ready.`];
    case 'Job':
      return [`${name} ${(object as Job).status?.active ? 'is running' : 'has completed'}.`];
    case 'Node':
      return [
        `${name} is Ready${(object as Node).spec?.unschedulable ? ', but cordoned, so it takes no new Pods' : ''}.`,
      ];
    case 'Service':
      return serviceState(object, context);
    case 'PersistentVolumeClaim':
      return phase === 'Bound'
        ? [`${name} is Bound.`]
        : [`${name} is Pending until a Pod uses it, which is normal with WaitForFirstConsumer.`];
    case 'PersistentVolume':
      return [
        `${name} is ${phase}${phase === 'Released' ? ': its claim was deleted, and no other can bind while its claimRef is set' : ''}.`,
      ];
    case 'ServiceAccount': {
      if (!knowsAllGrants(context))
        return [`${name} exists.`, ...limit('You may not list all bindings, so Orrery cannot tell what it may do.')];
      const granted = bindingsOf(refOf(object), context).flatMap((binding) => rulesGrantedBy(binding, context));
      const rules = granted.flatMap((rule) => effectivePart(rule, context) ?? []);
      if (granted.length > 0 && rules.length === 0) return [`${name} is bound only to rules that have no effect.`];
      const more = rules.length > 4 ? '; and more' : '';
      return rules.length > 0
        ? [`${name} may ${rules.slice(0, 4).map(formatPolicyRule).join('; ')}${more}.`]
        : [`${name} is bound to no role. That is fine unless its Pods call the Kubernetes API.`];
    }
    default: {
      const isAnalyzed = ANALYZERS.some(({ kinds }) => kinds?.includes(object.kind));
      const general = isAnalyzed ? undefined : 'Orrery has only general checks for this kind.';
      return [`No problem found with ${name}.`, ...limit(general)];
    }
  }
}

function serviceState(service: Stored<Service>, context: Investigation): State {
  const name = named(service);
  if (service.spec?.externalName) return [`${name} is a DNS alias for ${service.spec.externalName}.`];
  if (!context.objects.knows('EndpointSlice', service.metadata.namespace))
    return [
      `${name} exists.`,
      ...limit("Orrery cannot list EndpointSlices, so it has not checked the Service's endpoints."),
    ];
  const pods = context.podsBehind(service);
  if (!pods[0]) return endpointsState(service, context);
  const policies = policiesFor(pods[0], 'ingress', context).map(({ metadata }) => metadata.name);
  const restriction = policies[0] && `Only some clients may connect (NetworkPolicy ${listed(policies)}).`;
  return [
    `${name} is healthy: ${pods.filter(isReady).length} of ${counted(pods.length, 'Pod')} ready.`,
    ...info(restriction),
  ];
}

/** Without Pods behind a Service, nothing tells whether the addresses that it lists answer. */
function endpointsState(service: Stored<Service>, context: Investigation): State {
  const addresses = (service.spec?.ports ?? []).flatMap(({ name }) => context.endpoints(service, name));
  const state = addresses.length > 0 ? `leads to ${listed(addresses)}` : 'exists';
  return [
    `${named(service)} ${state}.`,
    ...limit('This check sent no request, so it does not show that its endpoints answer.'),
  ];
}
