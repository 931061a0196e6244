import type { DiagnosisNote } from '../../contracts/explain/diagnosis.ts';
import type { KubeObject, Pod, Stored } from '../../contracts/k8s/index.ts';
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

/** Replicas share their mistakes, so the first that has notes speaks for those of its owner. */
export function onceForReplicas(
  pods: readonly Stored<Pod>[],
  notesOfPod: (pod: Stored<Pod>) => DiagnosisNote[],
): DiagnosisNote[] {
  const families = groupBy(pods, ({ metadata }) => metadata.ownerReferences?.[0]?.uid ?? metadata.uid);
  return [...families.values()].flatMap((replicas) => {
    for (const pod of replicas) {
      const notes = notesOfPod(pod);
      if (notes.length > 0) return notes;
    }
    return [];
  });
}
