// Decides each object's tone. A view shows an object's own status, unless there is a flag for it.
import { describeObject } from '../../cluster/descriptions/index.ts';
import { Members } from '../../cluster/descriptions/members.ts';
import type { DiagnosisNote, Flag } from '../../contracts/explain/diagnosis.ts';
import type { KubeObject, Stored } from '../../contracts/k8s/index.ts';
import { isWarning } from '../../shared/diagnosis-tone.ts';
import { isShown } from '../graph/visibility.ts';
import { refOf } from '../objects/object-source.ts';
import { faultBehind } from './causes/backend-faults.ts';
import { awaitsNextTry, chainOf, rootOf, type Finding } from './finding.ts';
import type { Investigation } from './investigation.ts';
import { isEarlierFailedRun } from './lifetime/earlier-runs.ts';
import { notesOn } from './notes.ts';
import { plainText, toldAsOne } from './words.ts';

/** Of the cluster's own objects, only these are worth the time of every poll. */
const SYSTEM_KINDS = ['Pod', 'ReplicaSet', 'Deployment', 'DaemonSet', 'StatefulSet', 'Service'];

const EARLIER_RUN = 'This run failed, and a later one has succeeded.';

/** What Why answers about an object: its own failure, or that of a Pod that it sends requests to. */
export function faultOf(object: Stored<KubeObject>, context: Investigation): Finding | undefined {
  const finding = context.diagnose(object) ?? faultBehind(object, context);
  return finding?.isNote ? undefined : finding;
}

export const verdictOf = (finding: Finding): 'broken' | 'waiting' | 'unknown' => rootOf(finding).state ?? 'broken';

export function warningFlag(object: KubeObject, warnings: readonly DiagnosisNote[]): Flag {
  const first = warnings[0]?.caption ?? 'has a warning';
  const brief = warnings.length > 1 ? `${first} +${warnings.length - 1}` : first;
  return { object: refOf(object), tone: 'warning', brief, summary: toldAsOne(warnings) };
}

function faultFlag(object: KubeObject, fault: Finding): Flag {
  // The caption of a cause further down, such as another Service's, would seem to be about this object.
  const chain = chainOf(fault);
  const isOwn = ({ object: about }: Finding): boolean =>
    about?.kind === object.kind && about?.name === object.metadata.name;
  // A NetworkPolicy or a ConfigMap has no symptom of its own. Its fault is that another object fails.
  const victim = !isOwn(fault) && isOwn(rootOf(fault)) ? fault.object : undefined;
  const symptom = chain.find((one) => one.caption && (isOwn(one) || one.object?.kind === 'Pod'));
  const caption = victim ? `breaks ${victim.name}` : symptom?.caption;
  const isWaiting = verdictOf(fault) === 'waiting';
  return {
    object: refOf(object),
    tone: isWaiting ? 'waiting' : 'bad',
    brief: isWaiting ? 'waits for the next try' : (caption ?? 'has a fault'),
    summary: plainText(fault.summary),
  };
}

/** The flag of an object that the title bar counts. */
export const problemFlag = ([object, fault]: readonly [KubeObject, Finding]): Flag => ({
  ...faultFlag(object, fault),
  isCounted: true,
  cause: plainText(rootOf(fault).summary),
});

const membersOf = ({ objects }: Investigation): Members => new Members(objects);

/** Ordinary progress needs no flag: the status shows it, and sooner than a poll could. */
function contradictsStatus(object: Stored<KubeObject>, progress: Finding, context: Investigation): boolean {
  const { health } = describeObject(object, context.index(membersOf));
  return health === 'failed' || (health === 'ready' && awaitsNextTry(progress));
}

function flagOf(object: Stored<KubeObject>, context: Investigation): Flag | undefined {
  if (isEarlierFailedRun(object, context))
    return { object: refOf(object), tone: 'past', brief: 'failed earlier', summary: EARLIER_RUN };
  const fault = faultOf(object, context);
  if (!fault) {
    const warnings = notesOn(object, context).filter(isWarning);
    return warnings.length > 0 ? warningFlag(object, warnings) : undefined;
  }
  const isShownAlready = verdictOf(fault) === 'waiting' && !contradictsStatus(object, fault, context);
  return isShownAlready ? undefined : faultFlag(object, fault);
}

/** The objects that a view can draw. */
export const shownObjects = ({ objects }: Investigation): Stored<KubeObject>[] =>
  objects.all().filter((one) => isShown(one, { showSystem: SYSTEM_KINDS.includes(one.kind) }));

/** @param problems what the title bar counts, which is flagged also where no view would draw it otherwise */
export function listFlags(
  context: Investigation,
  problems: readonly (readonly [Stored<KubeObject>, Finding])[],
): Flag[] {
  const counted = new Set(problems.map(([{ metadata }]) => metadata.uid));
  const others = context.index(shownObjects).filter(({ metadata }) => !counted.has(metadata.uid));
  return [...problems.map(problemFlag), ...others.flatMap((object) => flagOf(object, context) ?? [])];
}
