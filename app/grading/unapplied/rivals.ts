// Learners keep copies and backups. Of several files for one object, only one speaks for it.
import { isDeepStrictEqual } from 'node:util';
import { keyOf } from '../manifests/read-manifests.ts';
import { byLikelihood, type Candidate } from './candidates.ts';
import { agrees, checkOf, isExport, type Inquiry } from './inquiry.ts';
import type { Standing } from './standing.ts';

const areAlike = (one: Standing, other: Standing): boolean =>
  isDeepStrictEqual(one.definition.object, other.definition.object);

/** kubectl applies a folder in the order of the names. */
const isAppliedAfter = (later: Candidate, file: Candidate): boolean =>
  file.sending !== undefined && later.sending === file.sending && later.path > file.path;

/** The other files' definitions of the same object. */
function rivalsOf(standing: Standing, { standings }: Inquiry): Standing[] {
  const { file, definition, namespace, resource } = standing;
  // With an apiVersion that is not served, an object has no namespace.
  const isInSamePlace = (one: Standing): boolean =>
    one.namespace === namespace || !resource || (!file.sending && areAlike(one, standing));
  return (
    standings
      .filter((one) => one.file !== file && !file.reading.uses?.includes(one.file.path))
      .filter((one) => keyOf(one.definition.object) === keyOf(definition.object) && isInSamePlace(one))
      // An export agrees with the cluster without having been applied.
      .filter((one) => !(isExport(one) && agrees(one)))
  );
}

/** The likelier file prevails. So does one that is in effect, except over a likelier edit that it would not overwrite. */
function prevails(rival: Standing, standing: Standing): boolean {
  const { file } = standing;
  const isMereCopy = file.isEdited && !file.sending && !rival.file.isEdited && areAlike(rival, standing);
  const order = byLikelihood(rival.file, file);
  const isNewerEdit = order > 0 && file.isEdited && !isAppliedAfter(rival.file, file);
  return isMereCopy || order < 0 || (agrees(rival) && !isNewerEdit);
}

/** The step's own file has an object of this kind that no check is about. That is the attempt, perhaps with a wrong name. */
function isBesideAttempt({ file, definition }: Standing, inquiry: Inquiry): boolean {
  const isAttempt = (one: Standing): boolean =>
    one.file.isOwn && one.file.isEdited && one.definition.object.kind === definition.object.kind;
  return !file.sending && inquiry.standings.some((one) => isAttempt(one) && !checkOf(one, inquiry));
}

export function speaksForObject(standing: Standing, inquiry: Inquiry): boolean {
  if (standing.file.isOwn && standing.file.isEdited) return true;
  return !isBesideAttempt(standing, inquiry) && !rivalsOf(standing, inquiry).some((one) => prevails(one, standing));
}

/** The copy whose version the cluster has, and which wins again whenever the folder is applied. */
export const overwriterOf = (standing: Standing, inquiry: Inquiry): Standing | undefined =>
  rivalsOf(standing, inquiry).findLast((one) => agrees(one) && isAppliedAfter(one.file, standing.file));
