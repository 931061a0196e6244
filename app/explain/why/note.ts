import type { DiagnosisNote } from '../../contracts/explain/diagnosis.ts';
import type { KubeObject, Pod, Stored } from '../../contracts/k8s/index.ts';
import { isWarning } from '../../shared/diagnosis-tone.ts';
import { groupBy } from '../../shared/diagram/group-by.ts';
import { about, captionOf, chainOf, type Finding } from './finding.ts';
import { plainText, toldAsOne } from './words.ts';

/** A finding and its causes as one note. */
export function noteOf(level: DiagnosisNote['level'], finding: Finding): DiagnosisNote {
  const chain = chainOf(finding);
  const evidence = chain.flatMap((one) => one.evidence ?? []).flatMap((line) => (line ? plainText(line) : []));
  const commands = chain.flatMap((one) => one.commands ?? []);
  return {
    level,
    summary: toldAsOne(chain),
    ...(level === 'warning' && { caption: captionOf(finding) }),
    object: finding.object,
    ...(evidence.length > 0 && { evidence: [...new Set(evidence)] }),
    ...(commands.length > 0 && { commands: [...new Set(commands)] }),
  };
}

export const warning = (object: KubeObject, summary: string | undefined, caption: string): DiagnosisNote[] =>
  summary ? [noteOf('warning', about(object, summary, { caption }))] : [];

export const limit = (summary: string | undefined): DiagnosisNote[] =>
  summary ? [{ level: 'limit', summary: plainText(summary) }] : [];

export const info = (summary: string | undefined): DiagnosisNote[] =>
  summary ? [{ level: 'info', summary: plainText(summary) }] : [];

/** Replicas share their mistakes, so one speaks for those of its owner: the first with a warning, or else with a note. */
export function onceForReplicas(
  pods: readonly Stored<Pod>[],
  notesOfPod: (pod: Stored<Pod>) => DiagnosisNote[],
): DiagnosisNote[] {
  if (pods.length === 1) return notesOfPod(pods[0]!);
  const families = groupBy(pods, ({ metadata }) => metadata.ownerReferences?.[0]?.uid ?? metadata.uid);
  return [...families.values()].flatMap((replicas) => {
    let harmless: DiagnosisNote[] = [];
    for (const pod of replicas) {
      const notes = notesOfPod(pod);
      if (notes.some(isWarning)) return notes;
      if (harmless.length === 0) harmless = notes;
    }
    return harmless;
  });
}
