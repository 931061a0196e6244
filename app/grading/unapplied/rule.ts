// The one rule that decides which file may be named, for which of its objects, and beside which check.
import { posix } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { subjectOf, type Subject } from '../advice/subjects.ts';
import { keyOf } from '../manifests/read-manifests.ts';
import { lastApplied } from '../manifests/writers.ts';
import type { StepFiles } from '../scene.ts';
import { byLikelihood, rankOf, type Candidate } from './candidates.ts';
import { isSubject, type Failed } from './concerns.ts';
import { isWithin, type FileUses } from './file-uses.ts';
import type { Standing } from './standing.ts';

export interface Inquiry extends Omit<StepFiles, 'otherSteps'> {
  readonly uses: FileUses;
  readonly otherSteps: readonly FileUses[];
  /** The failing checks, each with the objects that it concerns. */
  readonly failing: ReadonlyMap<Failed, readonly Subject[]>;
  /** Of every object in every candidate. */
  readonly standings: readonly Standing[];
}

const defines = ({ definition, namespace }: Standing, subject: Subject | undefined): boolean =>
  subject !== undefined && isSubject(definition.object, subject, namespace ?? '');

const agrees = ({ live, unsent }: Standing): boolean => live !== undefined && unsent.length === 0;

/** It was saved from `kubectl get`. */
const isExport = ({ definition }: Standing): boolean => definition.object.metadata.uid !== undefined;

/** The first failing check that the object concerns. */
export const checkOf = (standing: Standing, { failing }: Inquiry): Failed | undefined =>
  [...failing].find(([, subjects]) => subjects.some((subject) => defines(standing, subject)))?.[0];

/** Of equal files, the one for the earlier check is named first, since later checks often depend on it. */
export function inOrderOfNaming(files: readonly Candidate[], inquiry: Inquiry): Candidate[] {
  const checks = [...inquiry.failing.keys()];
  const placeOf = (file: Candidate): number => {
    const concerned = inquiry.standings.filter((one) => one.file === file).map((one) => checkOf(one, inquiry));
    return Math.min(checks.length, ...concerned.flatMap((check) => (check ? checks.indexOf(check) : [])));
  };
  return files.toSorted(
    (one, other) =>
      Number(other.isEdited) - Number(one.isEdited) ||
      rankOf(other) - rankOf(one) ||
      placeOf(one) - placeOf(other) ||
      byLikelihood(one, other),
  );
}

/** Whether applying the file could be the learner's job in this step at all. */
export function mayBeNamed(file: Candidate, inquiry: Inquiry): boolean {
  const { uses, otherSteps, standings, faulted } = inquiry;
  const isAmong = (paths: readonly string[]): boolean => paths.some((path) => isWithin(file.path, path));
  const undoesFault = ({ definition, resource, namespace, live, overwritten }: Standing): boolean =>
    faulted.includes([resource, namespace, definition.object.metadata.name].join('/')) &&
    (!live || overwritten.length > 0);
  if (file.isInput || standings.some((one) => one.file === file && undoesFault(one))) return false;
  if (file.sending) return file.isEdited || !inquiry.hidesFault;
  // It is for another command, such as a pipeline, a deletion or a copy to a node.
  if (isAmong(uses.mentioned) && !isAmong(uses.checked)) return false;
  if (uses.releasesOtherwise || otherSteps.some(({ pushes }) => pushes)) return false;
  if (file.isEdited) return true;
  // A subfolder that no step applies holds examples or backups.
  const isLoose = posix.dirname(file.path) === '.' && !otherSteps.some(({ mentioned }) => isAmong(mentioned));
  return isLoose && !inquiry.hasFault && !inquiry.hidesFault && !isAmong(uses.checked);
}

/** Of several files for one object, only one speaks for it. */
function isSuperseded(standing: Standing, { standings }: Inquiry): boolean {
  const { file, definition, namespace } = standing;
  if (file.isOwn && file.isEdited) return false;
  const isCopyOf = (one: Standing): boolean => isDeepStrictEqual(one.definition.object, definition.object);
  const rivals = standings
    .filter((one) => one.file !== file && !file.reading.uses?.includes(one.file.path))
    // With an apiVersion that is not served, an object has no namespace.
    .filter((one) => one.namespace === namespace || !standing.resource || (!file.sending && isCopyOf(one)))
    .filter((one) => keyOf(one.definition.object) === keyOf(definition.object))
    // An export agrees with the cluster without having been applied.
    .filter((one) => !(isExport(one) && agrees(one)));
  return rivals.some((rival) => {
    // Copying a file is no edit.
    if (file.isEdited && !file.sending && !rival.file.isEdited && isCopyOf(rival)) return true;
    const order = byLikelihood(rival.file, file);
    // kubectl applies a folder in the order of the names.
    const overwrites = file.sending !== undefined && rival.file.sending === file.sending && rival.file.path > file.path;
    return order < 0 || (agrees(rival) && (order === 0 || overwrites || !file.isEdited));
  });
}

/** The step's own file has an object of this kind that no check is about. That is the attempt, perhaps with a wrong name. */
function isBesideAttempt({ file, definition }: Standing, inquiry: Inquiry): boolean {
  const isAttempt = (one: Standing): boolean =>
    one.file.isOwn && one.file.isEdited && one.definition.object.kind === definition.object.kind;
  return !file.sending && inquiry.standings.some((one) => isAttempt(one) && !checkOf(one, inquiry));
}

/** The solution first applies another file, whose objects are still missing. The order can matter, as for a PriorityClass. */
function comesLater({ sending }: Candidate, { uses: { sendings }, standings }: Inquiry): boolean {
  const before = sending ? sendings.slice(0, sendings.indexOf(sending)) : [];
  return standings.some(({ file, live }) => !live && file.isOwn && before.includes(file.sending!));
}

/** Whether the object is a reason to name its file: it is not applied, and a failing check or the step is about it. */
export function isReason(standing: Standing, inquiry: Inquiry): boolean {
  const { file, live, appliedIn } = standing;
  if (agrees(standing) || standing.isDelivered) return false;
  // Finding the flag can be the exercise, and a check's own advice tells of an object that is only in another namespace.
  if (!live && appliedIn && !file.sending?.isDeclared) return false;
  if (isSuperseded(standing, inquiry) || (!file.isEdited && comesLater(file, inquiry))) return false;
  if (isBesideAttempt(standing, inquiry)) return false;
  if (!live && [...inquiry.failing.keys()].some(([check]) => defines(standing, subjectOf(check)))) return true;
  // It may be the backup of an object that was then deleted on purpose.
  if (!live && isExport(standing)) return false;
  // A file that is only to be written, or that lies untouched beside the step, counts only for a missing object.
  const isOnlyWritten = inquiry.uses.checked.some((path) => isWithin(file.path, path));
  if (!file.sending && (isOnlyWritten || !file.isEdited)) return false;
  // An untouched file is no news for an object that was made in another way.
  if (!file.isEdited && live && !lastApplied(live)) return false;
  return (file.isOwn && file.isEdited) || checkOf(standing, inquiry) !== undefined;
}
