import type { Job, KubeObject, Node, Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import { setupProblem } from '../../shared/inside-node/setup/setup-scene.ts';
import { refOf } from '../objects/object-source.ts';
import { isActive, isReady } from '../objects/pods.ts';
import { electionNote } from './analyzers/control-plane.ts';
import { ANALYZERS } from './analyzers/index.ts';
import { bindingsOf, formatPolicyRule, knowsAllGrants, rulesGrantedBy } from './causes/access.ts';
import { reusedTagNote } from './causes/builds.ts';
import { scaledToZero } from './causes/empty-selector.ts';
import { failedReleaseNote } from './causes/helm.ts';
import { policiesFor } from './causes/network-policies.ts';
import { olderTemplate } from './causes/older-template.ts';
import { listeningNote, unmappedPort } from './causes/ports.ts';
import { recordedFacts } from './causes/recorded-facts.ts';
import { pathNotServed, staleConfiguration } from './causes/reservations.ts';
import { undoneEditNote } from './causes/rival-writers.ts';
import { leaseNote } from './causes/schedulers.ts';
import { ignoredSettingsNote, podsServing, standInNote } from './causes/simulator-limits.ts';
import { slowCrashLoopNote } from './causes/slow-crash-loop.ts';
import { secondCopyNote, stoppedControllerNote } from './causes/unattended.ts';
import { unreconciledNote } from './causes/unreconciled.ts';
import { overlookedVolume } from './causes/volume-fit.ts';
import { chainOf, firstFinding, type Finding } from './finding.ts';
import { deliveryNote } from './flux/origin.ts';
import type { Investigation } from './investigation.ts';
import { counted, listed, named, plainText } from './words.ts';

const activePodsOf = (object: Stored<KubeObject>, context: Investigation): Stored<Pod>[] =>
  object.kind === 'Node' ? [] : podsServing(object, context).filter(isActive);

/** The note on an object, or on one of its Pods. */
const noteOn = (object: Stored<KubeObject>, context: Investigation): Finding | undefined =>
  [object, ...activePodsOf(object, context)].map(context.suspect).find((finding) => finding?.isNote);

/** What to say about an object in which no analyzer found a fault. It claims no more than was checked. */
export function healthySummary(object: Stored<KubeObject>, context: Investigation): string {
  const pods = activePodsOf(object, context);
  const older = firstFinding(pods, (pod) => olderTemplate(pod, context));
  const note = noteOn(object, context);
  const restarts = slowCrashLoopNote(pods, context);
  return [
    // What follows may well tell of a failure, so this claims only the verdict.
    context.suspect(object) || restarts ? `${named(object)} is not counted as unhealthy.` : stateOf(object, context),
    restarts,
    note && plainText(['Note:', ...chainOf(note).map(({ summary }) => summary)].join(' ')),
    listeningNote(pods, context),
    unreconciledNote(object, context),
    older && `But ${older.summary}`,
    electionNote(object, context),
    leaseNote(object, context),
    stoppedControllerNote(object, context),
    secondCopyNote(pods, context),
    standInNote(object, context),
    ignoredSettingsNote(object, context),
    reservationAbout(object, context),
    staleConfiguration(object, context),
    reusedTagNote(pods, context),
    failedReleaseNote(object, context),
    deliveryNote(object, context),
    undoneEditNote(object, context),
    ...recordedFacts(pods, context),
    pods.some(isReady) && 'This check sent no request, and being ready does not show that an app works.',
  ]
    .filter(Boolean)
    .join(' ');
}

/** What works, and is probably not what its author meant. */
function reservationAbout(object: Stored<KubeObject>, context: Investigation): string | undefined {
  switch (object.kind) {
    case 'PersistentVolumeClaim':
      return overlookedVolume(object, context)?.summary;
    case 'PersistentVolume':
      return context.objects
        .list('PersistentVolumeClaim')
        .map((claim) => overlookedVolume(claim, context))
        .find((found) => found?.volume === object)?.summary;
    case 'Service': {
      const unmapped = firstFinding((object as Service).spec?.ports, ({ port }) => unmappedPort(object, port, context));
      return unmapped && `But ${unmapped.summary}`;
    }
    case 'Node': {
      const setup = context.onNode('setup', object.metadata.name);
      return setup && setupProblem(setup, context.now);
    }
    case 'Ingress':
      return pathNotServed(object, context);
    default:
      return undefined;
  }
}

function stateOf(object: Stored<KubeObject>, context: Investigation): string {
  const name = named(object);
  const phase = (object as Pod).status?.phase;
  switch (object.kind) {
    case 'Pod':
      return `${name} ${phase === 'Succeeded' ? 'has completed' : 'is running and ready'}.`;
    case 'Deployment':
    case 'ReplicaSet':
    case 'ReplicationController':
    case 'StatefulSet':
    case 'DaemonSet':
      return scaledToZero(object)?.summary ?? `${name} is healthy: all its Pods are ready.`;
    case 'Job':
      return `${name} ${(object as Job).status?.active ? 'is running' : 'has completed'}.`;
    case 'Node':
      return `${name} is Ready${(object as Node).spec?.unschedulable ? ', but cordoned, so it takes no new Pods' : ''}.`;
    case 'Service':
      return serviceSummary(object, context);
    case 'PersistentVolumeClaim':
      return phase === 'Bound'
        ? `${name} is Bound.`
        : `${name} is Pending until a Pod uses it, which is normal with WaitForFirstConsumer.`;
    case 'PersistentVolume':
      return `${name} is ${phase}${phase === 'Released' ? ': its claim was deleted, and no other can bind while its claimRef is set' : ''}.`;
    case 'ServiceAccount': {
      if (!knowsAllGrants(context))
        return `${name} exists. You may not list all bindings, so Orrery cannot tell what it may do.`;
      const rules = bindingsOf(refOf(object), context).flatMap((binding) => rulesGrantedBy(binding, context));
      const more = rules.length > 4 ? '; and more' : '';
      return rules.length > 0
        ? `${name} may ${rules.slice(0, 4).map(formatPolicyRule).join('; ')}${more}.`
        : `${name} is bound to no role. That is fine unless its Pods call the Kubernetes API.`;
    }
    default: {
      const isAnalyzed = ANALYZERS.some(({ kinds }) => kinds?.includes(object.kind));
      return `No problem found with ${name}.${isAnalyzed ? '' : ' Orrery has only general checks for this kind.'}`;
    }
  }
}

function serviceSummary(service: Stored<Service>, context: Investigation): string {
  if (service.spec?.externalName) return `${named(service)} is a DNS alias for ${service.spec.externalName}.`;
  if (!context.objects.knows('EndpointSlice', service.metadata.namespace))
    return `${named(service)} exists. Orrery cannot list EndpointSlices, so it has not checked the Service's endpoints.`;
  const pods = context.podsBehind(service);
  if (!pods[0]) return endpointsSummary(service, context);
  const policies = policiesFor(pods[0], 'ingress', context).map(({ metadata }) => metadata.name);
  const restriction = policies.length > 0 ? ` Only some clients may connect (NetworkPolicy ${listed(policies)}).` : '';
  return `${named(service)} is healthy: ${pods.filter(isReady).length} of ${counted(pods.length, 'Pod')} ready.${restriction}`;
}

/** Without Pods behind a Service, nothing tells whether the addresses that it lists answer. */
function endpointsSummary(service: Stored<Service>, context: Investigation): string {
  const addresses = (service.spec?.ports ?? []).flatMap(({ name }) => context.endpoints(service, name));
  const state = addresses.length > 0 ? `leads to ${listed(addresses)}` : 'exists';
  return `${named(service)} ${state}. This check sent no request, so it does not show that its endpoints answer.`;
}
