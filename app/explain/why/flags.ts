// The objects that are shown amber or red.
import type { DiagnosisNote, Flag } from '../../contracts/explain/diagnosis.ts';
import type { KubeObject, Stored } from '../../contracts/k8s/index.ts';
import { isAlarming, isWarning, toneOf } from '../../shared/diagnosis-tone.ts';
import { isShown } from '../graph/visibility.ts';
import { refOf } from '../objects/object-source.ts';
import { faultBehind } from './causes/backend-faults.ts';
import { rootOf, type Finding } from './finding.ts';
import type { Investigation } from './investigation.ts';
import { notesOn } from './notes.ts';
import { counted, plainText, toldAsOne } from './words.ts';

/** Of the cluster's own objects, only these are worth the time of every poll. */
const SYSTEM_KINDS = ['Pod', 'ReplicaSet', 'Deployment', 'DaemonSet', 'StatefulSet', 'Service'];

/** What Why answers about an object: its own failure, or that of a Pod that it sends requests to. */
export function faultOf(object: Stored<KubeObject>, context: Investigation): Finding | undefined {
  const finding = context.diagnose(object) ?? faultBehind(object, context);
  return finding?.isNote ? undefined : finding;
}

export const verdictOf = (finding: Finding): 'broken' | 'waiting' | 'unknown' => rootOf(finding).state ?? 'broken';

export function warningFlag(object: KubeObject, warnings: readonly DiagnosisNote[]): Flag {
  const brief = warnings[0]?.caption ?? counted(warnings.length, 'warning');
  return { object: refOf(object), tone: 'warning', brief, summary: toldAsOne(warnings) };
}

/** @param isWanted whether to flag an object for this fault */
export function listFlags(context: Investigation, isWanted: (fault: Finding) => boolean = () => true): Flag[] {
  const shown = context.objects.all().filter((one) => isShown(one, { showSystem: SYSTEM_KINDS.includes(one.kind) }));
  return shown.flatMap((object): Flag[] => {
    const fault = faultOf(object, context);
    const notes = fault ? [] : notesOn(object, context);
    const tone = toneOf({ verdict: fault ? verdictOf(fault) : 'healthy', notes });
    if (!isAlarming(tone)) return [];
    if (!fault) return [warningFlag(object, notes.filter(isWarning))];
    return isWanted(fault)
      ? [{ object: refOf(object), tone, brief: 'has a fault', summary: plainText(fault.summary) }]
      : [];
  });
}
