// What is said about an object in which no analyzer found a fault.
import type { DiagnosisNote } from '../../contracts/explain/diagnosis.ts';
import type { KubeObject, Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import { isWarning } from '../../shared/diagnosis-tone.ts';
import { setupProblem } from '../../shared/inside-node/setup/setup-scene.ts';
import { isSystemObject } from '../../shared/namespaces.ts';
import { isAutomatic } from '../graph/visibility.ts';
import { refOf } from '../objects/object-source.ts';
import { isActive, isReady } from '../objects/pods.ts';
import { electionNote } from './analyzers/control-plane.ts';
import { failingBackends } from './causes/backend-faults.ts';
import { reusedTagNote } from './causes/builds.ts';
import { failedRequestNotes } from './causes/failed-requests.ts';
import { failedReleaseNote } from './causes/helm.ts';
import { olderTemplate } from './causes/older-template.ts';
import { listeningNotes, unmappedPort } from './causes/ports.ts';
import { recordedFacts } from './causes/recorded-facts.ts';
import { recurringErrors } from './causes/recurring-errors.ts';
import { recurringWarnings } from './causes/recurring-warnings.ts';
import { pathNotServed, staleConfiguration } from './causes/reservations.ts';
import { undoneEditNote } from './causes/rival-writers.ts';
import { ROUTE_KINDS } from './causes/route-kinds.ts';
import { leaseNote } from './causes/schedulers.ts';
import { ignoredSettingsNote, podsServing, routedServices, standInNote } from './causes/simulator-limits.ts';
import { slowCrashLoopNote } from './causes/slow-crash-loop.ts';
import { secondCopyNote, stoppedControllerNote } from './causes/unattended.ts';
import { unchosenRules } from './causes/unchosen-rules.ts';
import { unreconciledNotes } from './causes/unreconciled.ts';
import { overlookedVolume } from './causes/volume-fit.ts';
import { chainOf } from './finding.ts';
import { deliveryNotes } from './flux/origin.ts';
import type { Investigation } from './investigation.ts';
import { info, limit, noteOf, onceForReplicas, warning } from './note.ts';

/** An object, and what it leads to. */
interface Subject {
  readonly object: Stored<KubeObject>;
  readonly services: readonly Stored<Service>[];
  readonly pods: readonly Stored<Pod>[];
}

type NoteSource = (subject: Subject, context: Investigation) => DiagnosisNote[];

const NO_REQUEST = 'This check sent no request, and being ready does not show that an app works.';

/** To add a note, list its source here. Notes of one level are told in this order. */
const SOURCES: readonly NoteSource[] = [
  ({ object }, context) => failedRequestNotes(object, context),
  ({ pods }, context) =>
    onceForReplicas(pods, (pod) => warning(pod, slowCrashLoopNote(pod, context), 'keeps restarting')),
  ({ object, services }, context) => [object, ...services].flatMap((one) => analyzerNotes(one, context)),
  ({ pods }, context) => onceForReplicas(pods, (pod) => analyzerNotes(pod, context)),
  ({ object, services, pods }, context) =>
    (pods[0] || services[0] ? failingBackends(object, services, context) : []).map((one) => noteOf('warning', one)),
  ({ object }, context) => unchosenRules(object, context).map((one) => noteOf('warning', one)),
  ({ object }, context) => unlessShipped(recurringWarnings(object, context), object, context),
  ({ pods }, context) =>
    onceForReplicas(pods.filter(isReady), (pod) => unlessShipped(recurringWarnings(pod, context), pod, context)),
  ({ pods }, context) => onceForReplicas(pods.filter(isReady), (pod) => recurringErrors(pod, context)),
  ({ pods }, context) => listeningNotes(pods, context),
  ({ object }, context) => unreconciledNotes(object, context),
  ({ pods }, context) =>
    onceForReplicas(pods, (pod) =>
      unlessOnContext(warning(pod, olderTemplate(pod, context)?.summary, 'older Pod template'), context),
    ),
  ({ object }, context) => info(electionNote(object, context)),
  ({ object, pods }, context) => warning(object, leaseNote(pods, context), 'waits for a Lease'),
  ({ object }, context) => warning(object, stoppedControllerNote(object, context), 'controller is down'),
  ({ object, pods }, context) => warning(object, secondCopyNote(pods, context), 'runs twice'),
  ({ object }, context) => limit(standInNote(object, context)),
  ({ object }, context) => limit(ignoredSettingsNote(object, context)),
  ({ object }, context) => reservationsAbout(object, context),
  ({ object }, context) => (object.kind === 'Service' ? unlessOnContext(unmappedPorts(object, context), context) : []),
  ({ pods }, context) =>
    onceForReplicas(pods, (pod) => warning(pod, staleConfiguration(pod, context), 'uses old settings')),
  ({ object, pods }, context) => warning(object, reusedTagNote(pods, context), 'runs an older build'),
  ({ object }, context) => warning(object, failedReleaseNote(object, context), 'Helm release failed'),
  ({ object }, context) => deliveryNotes(object, context),
  ({ object }, context) => warning(object, undoneEditNote(object, context), 'Flux undid an edit'),
  ({ pods }, context) => recordedFacts(pods, context),
  ({ pods }) => (pods.some(isReady) ? limit(NO_REQUEST) : []),
];

function notesAbout(subject: Subject, context: Investigation): DiagnosisNote[] {
  const all = SOURCES.flatMap((source) => source(subject, context));
  // A route's note may have told that of its Service already.
  const isNew = (note: DiagnosisNote, index: number): boolean =>
    !all.slice(0, index).some(({ summary }) => summary.includes(note.summary));
  return all.filter(isNew);
}

/** Those of the Services and Pods that the object leads to count as its own. */
export function notesOn(object: Stored<KubeObject>, context: Investigation): DiagnosisNote[] {
  const pods = object.kind === 'Node' ? [] : [...new Set(podsServing(object, context))].filter(isActive);
  return notesAbout({ object, services: routedServices(object, context), pods }, context);
}

/** For a list, in which a Pod's warning stands at its workload, and not again at each Service and route in front of it. */
export function ownWarningsOf(object: Stored<KubeObject>, context: Investigation): DiagnosisNote[] {
  const isInFront = ['Service', 'Ingress', ...ROUTE_KINDS].includes(object.kind);
  const notes = isInFront ? notesAbout({ object, services: [], pods: [] }, context) : notesOn(object, context);
  return notes.filter(isWarning);
}

function analyzerNotes(object: Stored<KubeObject>, context: Investigation): DiagnosisNote[] {
  const notes = context.notesOf(object).map((finding) => {
    const chain = chainOf(finding);
    if (chain.some(({ isLimit }) => isLimit)) return noteOf('limit', finding);
    return noteOf(chain.some(({ isUsual }) => isUsual) ? 'info' : 'warning', finding);
  });
  return unlessShipped(notes, object, context);
}

const asFact = (note: DiagnosisNote): DiagnosisNote => (isWarning(note) ? { ...note, level: 'info' } : note);

/** What comes with Kubernetes or with a real cluster has oddities and chronic events, and works as its makers meant. */
function unlessShipped(
  notes: DiagnosisNote[],
  object: Stored<KubeObject>,
  { cluster }: Investigation,
): DiagnosisNote[] {
  const isOfKubernetes =
    (object.kind === 'Service' && isAutomatic(object)) || object.metadata.name.startsWith('system:');
  const isOfCluster = cluster.provider !== 'sim' && (object.kind === 'Node' || isSystemObject(refOf(object)));
  return isOfKubernetes || isOfCluster ? notes.map(asFact) : notes;
}

/** A learner gets into this by mistake, but the charts and operators of a context choose it. */
const unlessOnContext = (notes: DiagnosisNote[], { cluster }: Investigation): DiagnosisNote[] =>
  cluster.provider === 'context' ? notes.map(asFact) : notes;

const unmappedPorts = (service: Stored<Service>, context: Investigation): DiagnosisNote[] =>
  (service.spec?.ports ?? []).flatMap(({ port }) =>
    warning(service, unmappedPort(service, port, context)?.summary, 'port is not mapped'),
  );

/** What works, and is probably not what its author meant. */
function reservationsAbout(object: Stored<KubeObject>, context: Investigation): DiagnosisNote[] {
  switch (object.kind) {
    case 'PersistentVolumeClaim':
      return warning(object, overlookedVolume(object, context)?.summary, 'got another volume');
    case 'PersistentVolume': {
      const claims = context.objects.list('PersistentVolumeClaim').map((claim) => overlookedVolume(claim, context));
      return warning(object, claims.find((found) => found?.volume === object)?.summary, 'was not chosen');
    }
    case 'Node': {
      const setup = context.onNode('setup', object.metadata.name);
      return warning(object, setup && setupProblem(setup, context.now), 'set-up problem');
    }
    case 'Ingress':
      return warning(object, pathNotServed(object, context), 'path answers 404');
    default:
      return [];
  }
}
