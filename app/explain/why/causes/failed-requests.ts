// The failed requests of the learner and the visitors to an object. Why sends none of its own.
import { humanDuration } from '../../../base/k8s/age.ts';
import type { DiagnosisNote } from '../../../contracts/explain/diagnosis.ts';
import type { KubeObject, Stored } from '../../../contracts/k8s/index.ts';
import { lastWriteOf } from '../../objects/last-write.ts';
import { about } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { standingOf, type FailedRequest, type Standing } from '../lifetime/seen-failure.ts';
import { info, noteOf } from '../note.ts';
import { named } from '../words.ts';

const TRY_AGAIN = 'Send another request to see whether it still fails.';

interface Judged {
  readonly request: FailedRequest;
  readonly standing: Standing;
}

/** By uid: the latest failure that stands, or else the latest that is past. */
function failuresByObject(context: Investigation): Map<string, Judged> {
  const failures = new Map<string, Judged>();
  for (const request of context.seenFailures?.requests() ?? []) {
    const standing = standingOf(request, context);
    if (standing === 'succeeded') continue;
    for (const uid of request.uids)
      if (standing === 'stands' || failures.get(uid)?.standing !== 'stands') failures.set(uid, { request, standing });
  }
  return failures;
}

export function failedRequestNotes(object: Stored<KubeObject>, context: Investigation): DiagnosisNote[] {
  const judged = context.index(failuresByObject).get(object.metadata.uid);
  if (!judged) return [];
  const { at, path = '/', summary, explain, quote } = judged.request;
  const target = path === '/' ? named(object) : `${named(object)} for ${path}`;
  const failed = `The latest request to ${target} failed, ${humanDuration(context.now - at)} ago. ${summary}`;
  if (judged.standing !== 'stands') return info(`${failed} ${whatIsGone(judged)} ${TRY_AGAIN}`);
  const because = explain(context);
  const sentences = [
    failed,
    !because && quote && `The response says: "${quote}".`,
    lastWriteOf(object) > at && `${named(object)} has changed since. ${TRY_AGAIN}`,
  ];
  const finding = about(object, sentences.filter(Boolean).join(' '), { because, caption: 'request failed' });
  return [noteOf('warning', finding)];
}

function whatIsGone({ request: { pod, wasTriedSince }, standing }: Judged): string {
  const gone = standing === 'pod-gone' ? `Pod ${pod?.metadata.name} is gone or has restarted` : 'The cause is gone';
  return wasTriedSince ? `${gone}, but no request has succeeded since.` : `${gone}, and nothing has been tried since.`;
}
