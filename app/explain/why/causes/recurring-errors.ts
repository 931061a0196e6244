// A ready container that keeps logging the same error has a failure, also if no known cause fits.
import { shortenMessage } from '../../../base/text/shorten.ts';
import type { DiagnosisNote } from '../../../contracts/explain/diagnosis.ts';
import type { Pod, Stored } from '../../../contracts/k8s/index.ts';
import { kubectlLogs } from '../../../shared/kubectl.ts';
import { refOf } from '../../objects/object-source.ts';
import { about } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { cameWithServerError, standingLines } from '../lifetime/log-lines.ts';
import type { LogTail } from '../log-tail.ts';
import { noteOf } from '../note.ts';
import { named } from '../words.ts';
import { isHarmless, isLabelledError, isWarning, QUOTE_LENGTH, shapeOf } from './log-lines.ts';
import { isFrequent, stillRecurs } from './recurrence.ts';

/** nginx logs a client's mistyped path as an error. */
const OF_CLIENT = /open\(\) ".*" failed \(2: /;

/** A shell gives its own name, or a script's name and line, and no level: `sh: curl: not found`. */
const OF_SHELL = /^(?:(?:\S*[/.])?(?:a|ba|da)?sh: |\S+: (?:line )?\d+: )(?:\w+: )?\S+: (?:command )?not found$/;

/** Stricter than for a crash, because a working program may print "0 errors". */
const announcesError = (line: string): boolean =>
  !isHarmless(line) &&
  !isWarning(line) &&
  !OF_CLIENT.test(line) &&
  (isLabelledError(line) || /\berror: /i.test(line) || OF_SHELL.test(line));

/**
 * The latest error, if it still recurs. A line of a new form after it shows that the program has got further.
 * @param waitsForRequest whether the line of that time came with a request, so that only another request can repeat it
 */
export function recurringError(
  lines: LogTail,
  now: number,
  waitsForRequest: (at: number) => boolean = () => false,
): string | undefined {
  const latest = lines.findLastIndex(announcesError);
  if (latest < 0 || !lines.times) return undefined;
  const shapes = lines.map(shapeOf);
  const times = lines.times.filter((_, index) => shapes[index] === shapes[latest]);
  const usual = shapes.slice(shapes.indexOf(shapes[latest]!), latest);
  const hasMovedOn = shapes.slice(latest + 1).some((shape) => !usual.includes(shape));
  const series = { count: times.length, first: times[0]!, last: times.at(-1)! };
  if (waitsForRequest(series.last)) return isFrequent(series) ? lines[latest] : undefined;
  return !hasMovedOn && stillRecurs(series, now) ? lines[latest] : undefined;
}

export function recurringErrors(pod: Stored<Pod>, context: Investigation): DiagnosisNote[] {
  const ref = refOf(pod);
  return (pod.spec?.containers ?? []).flatMap(({ name }) => {
    const error = recurringError(standingLines(pod, name, context), context.now, (at) =>
      cameWithServerError(pod, at, context),
    );
    if (!error) return [];
    const summary = `Container ${name} of ${named(pod)} keeps logging an error: ${shortenMessage(error.trim(), QUOTE_LENGTH)}`;
    return noteOf(
      'warning',
      about(pod, summary, { commands: [kubectlLogs(ref, name, false)], caption: 'logs errors' }),
    );
  });
}
