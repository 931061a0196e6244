// The latest request that the learner or the visitors sent to an object. Why sends none of its own.
import { humanDuration } from '../../../base/k8s/age.ts';
import type { DiagnosisNote } from '../../../contracts/explain/diagnosis.ts';
import type { KubeObject, Stored } from '../../../contracts/k8s/index.ts';
import { objectKey } from '../../../shared/diagram/object-key.ts';
import { lastWriteOf } from '../../objects/last-write.ts';
import { about, type Finding } from '../finding.ts';
import type { Investigation, SeenRequest } from '../investigation.ts';
import { info, noteOf } from '../note.ts';
import { named } from '../words.ts';

/** By uid. A later request replaces an earlier one, so a success ends a failure. */
function latestRequests(context: Investigation): Map<string, SeenRequest> {
  const requests = context.seenRequests?.(context) ?? [];
  return new Map(requests.flatMap((request) => [...request.uids].map((uid) => [uid, request] as const)));
}

const blamedBy = (cause: Finding | undefined): string | undefined =>
  cause && (cause.component ?? (cause.object && objectKey(cause.object)));

export function failedRequestNotes(object: Stored<KubeObject>, context: Investigation): DiagnosisNote[] {
  const request = context.index(latestRequests).get(object.metadata.uid);
  if (!request?.failure) return [];
  const { summary, isAnswer, cause, explain, quote } = request.failure;
  const failed = `The latest request to ${named(object)} failed, ${humanDuration(context.now - request.at)} ago. ${summary}`;
  const because = explain(context);
  const hasChanged = lastWriteOf(object) > request.at;
  const hasLostCause = cause ? blamedBy(because) !== blamedBy(cause) : hasChanged && !because;
  const again = 'Send another request to see whether it still fails.';
  if (hasLostCause && !isAnswer) return info(`${failed} Something has changed since. ${again}`);
  const quoted = because ? undefined : quote();
  const sentences = [
    failed,
    quoted && `The response says: "${quoted}".`,
    hasChanged && `${named(object)} has changed since. ${again}`,
  ];
  return [noteOf('warning', about(object, sentences.filter(Boolean).join(' '), { because }))];
}
