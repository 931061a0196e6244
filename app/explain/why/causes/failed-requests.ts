// The failed requests of the learner and the visitors to an object. Why sends none of its own.
import { humanDuration } from '../../../base/k8s/age.ts';
import type { DiagnosisNote } from '../../../contracts/explain/diagnosis.ts';
import type { KubeObject, Stored } from '../../../contracts/k8s/index.ts';
import { lastWriteOf } from '../../objects/last-write.ts';
import { about } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import {
  isGone,
  standingOf,
  uidsWithOwners,
  type FailedRequest,
  type Heir,
  type Standing,
} from '../lifetime/seen-failure.ts';
import { info, noteOf } from '../note.ts';
import { named } from '../words.ts';

const TRY_AGAIN = 'Send another request to see whether it still fails.';

interface Judged {
  readonly request: FailedRequest;
  readonly standing: Standing;
  /** Present if the request's Pod is gone, and its fault is not. */
  readonly heir?: Heir | undefined;
}

/** The objects about which a failure says something, by uid. */
function concerned(request: FailedRequest, context: Investigation): [string, Judged][] {
  const standing = standingOf(request, context);
  if (standing === 'succeeded') return [];
  const { pod, way, app } = request;
  const heirs = standing === 'stands' && pod && isGone(pod, context) ? (request.heirs?.(context) ?? []) : [];
  const judgedFor = (uids: readonly string[], heir?: Heir): [string, Judged][] =>
    uids.map((uid) => [uid, { request, standing, heir }]);
  if (heirs.length === 0) return judgedFor([...way, ...app]);
  // The heirs of a client are not to blame.
  const ofHeirs = app.length > 0 ? heirs.flatMap((heir) => judgedFor(uidsWithOwners(heir.pod, context), heir)) : [];
  return [...judgedFor(way, heirs[0]), ...ofHeirs];
}

/** By uid: the latest failure that stands, or else the latest that is past. */
function failuresByObject(context: Investigation): Map<string, Judged> {
  const failures = new Map<string, Judged>();
  for (const request of context.seenFailures?.requests() ?? [])
    for (const [uid, judged] of concerned(request, context))
      if (judged.standing === 'stands' || failures.get(uid)?.standing !== 'stands') failures.set(uid, judged);
  return failures;
}

export function failedRequestNotes(object: Stored<KubeObject>, context: Investigation): DiagnosisNote[] {
  const judged = context.index(failuresByObject).get(object.metadata.uid);
  if (!judged) return [];
  const { request, heir } = judged;
  const failed = `${whichRequest(object, judged)} failed, ${humanDuration(context.now - request.at)} ago. ${request.summary}`;
  if (judged.standing !== 'stands') return info(`${failed} ${whatIsGone(judged)} ${TRY_AGAIN}`);
  const because = heir?.cause ?? request.explain(context);
  const sentences = [
    failed,
    !because && request.quote && `The response says: "${request.quote}".`,
    heir && `${podIsGone(request)}, but the cause is still there for ${named(heir.pod)}.`,
    !heir && request.hasOtherPodSucceeded && 'Since then, only other Pods have answered.',
    !heir && lastWriteOf(object) > request.at && `${named(object)} has changed since. ${TRY_AGAIN}`,
  ];
  const finding = about(object, sentences.filter(Boolean).join(' '), { because, caption: 'request failed' });
  return [noteOf('warning', finding)];
}

function whichRequest(object: Stored<KubeObject>, { request, heir }: Judged): string {
  const { path = '/', way, pod, hasOtherPodSucceeded } = request;
  const { uid } = object.metadata;
  const page = path === '/' ? '' : ` for ${path}`;
  // A new Pod has got no request yet.
  if (heir && !way.includes(uid)) return `A request${page}`;
  const isLatest = !hasOtherPodSucceeded || uid === pod?.metadata.uid;
  return `${isLatest ? 'The latest' : 'A'} request to ${named(object)}${page}`;
}

const podIsGone = ({ pod }: FailedRequest): string => `Pod ${pod?.metadata.name} is gone or has restarted`;

function whatIsGone({ request, standing }: Judged): string {
  const gone = standing === 'pod-gone' ? podIsGone(request) : 'The cause is gone';
  return request.wasTriedSince
    ? `${gone}, but no request has succeeded since.`
    : `${gone}, and nothing has been tried since.`;
}
