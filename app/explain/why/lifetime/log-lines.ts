// A log line that came with a request lasts as long as that request's failure.
import type { Pod, Stored } from '../../../contracts/k8s/index.ts';
import { refOf } from '../../objects/object-source.ts';
import { httpRules, plainPath } from '../../request/http-rules.ts';
import { isError, isWarning } from '../causes/log-lines.ts';
import type { Investigation } from '../investigation.ts';
import type { LogTail } from '../log-tail.ts';
import { standingOf, type FailedAnswer } from './seen-failure.ts';

/** nginx's error for a folder without an index page, with the path that was requested. */
export const NO_INDEX = /directory index of .*request: "\w+ ([^\s?]+)/;
const SERVED = /"GET ([^\s?]+)\S* HTTP\S+" [23]\d\d /;

const withoutSlash = (path: string): string => path.replace(/\/$/, '');

/** The paths at which a site is meant to answer. Any other is the client's choice. */
const publishedPaths = ({ objects }: Investigation): Set<string> =>
  new Set(['/', ...httpRules(objects).map(plainPath)].map(withoutSlash));

const answersAt = (at: number | undefined, answers: readonly FailedAnswer[]): FailedAnswer[] =>
  answers.filter((answer) => at !== undefined && answer.since <= at && at <= answer.at);

/** The simulator's logs stay the same objects until they grow, so each poll reads only those that have. */
const complaints = new WeakMap<LogTail, boolean>();

export function complains(lines: LogTail): boolean {
  const known = complaints.get(lines) ?? lines.some((line) => isError(line) || isWarning(line));
  complaints.set(lines, known);
  return known;
}

/**
 * A running container's log, without the lines of failures that have ended and of a client's own mistakes.
 * Empty if it has no error and no warning.
 */
export function standingLines(pod: Stored<Pod>, container: string, context: Investigation): LogTail {
  const lines = context.log({ pod: refOf(pod), container, previous: false });
  if (!complains(lines)) return [];
  const answers = context.seenFailures?.answersOf(pod) ?? [];
  const stands = (line: string, index: number): boolean => {
    const folder = NO_INDEX.exec(line)?.[1];
    if (folder && !context.index(publishedPaths).has(withoutSlash(folder))) return false;
    // On a real cluster, only the log shows a later success.
    if (folder && lines.slice(index).some((later) => SERVED.exec(later)?.[1] === folder)) return false;
    const own = answersAt(lines.times?.[index], answers);
    return own.length === 0 || own.some((answer) => standingOf(answer, context) === 'stands');
  };
  const isKept = lines.map(stands);
  if (isKept.every(Boolean)) return lines;
  const times = lines.times?.filter((_, index) => isKept[index]);
  return Object.assign(
    lines.filter((_, index) => isKept[index]),
    times && { times },
  );
}

/** Whether the Pod was working on a request at that time, and answered it with a status of 500 or more. */
export const cameWithServerError = (pod: Stored<Pod>, at: number, context: Investigation): boolean =>
  answersAt(at, context.seenFailures?.answersOf(pod) ?? []).some(({ code }) => code >= 500);
