// The one rule that decides which file is named. An object is a reason to name its file if all three hold:
// 1. It is pending: the cluster lacks it, or has another version.
// 2. No other file speaks for it (`rivals.ts`).
// 3. It is within the reach of the file's role in the step (`role.ts`). The closer the role, the wider the reach.
import { subjectOf } from '../advice/subjects.ts';
import { lastApplied } from '../manifests/writers.ts';
import { byLikelihood, rankOf, type Candidate } from './candidates.ts';
import { agrees, checkOf, defines, isExport, type Inquiry } from './inquiry.ts';
import { speaksForObject } from './rivals.ts';
import { roleOf, type Role } from './role.ts';
import type { Standing } from './standing.ts';

type Reach = (standing: Standing, inquiry: Inquiry) => boolean;

function isPending(standing: Standing): boolean {
  const { file, live, appliedIn, isDelivered } = standing;
  // Finding the flag can be the exercise, and a check's own advice tells of an object that is only in another namespace.
  const isOnlyMisplaced = !live && appliedIn !== undefined && !file.sending?.isDeclared;
  return !agrees(standing) && !isDelivered && !isOnlyMisplaced;
}

/** A failing check cannot pass without this very object, and the cluster lacks it. */
const isMissed: Reach = (standing, { failing }) =>
  !standing.live && [...failing.keys()].some(([check]) => defines(standing, subjectOf(check)));

/** An export may be the backup of an object that was then deleted on purpose. */
const isWanted: Reach = (standing, inquiry) => !!standing.live || !isExport(standing) || isMissed(standing, inquiry);

const isConcerned: Reach = (standing, inquiry) =>
  isWanted(standing, inquiry) && checkOf(standing, inquiry) !== undefined;

/** The solution applies no other file first whose objects are missing. The order can matter, as for a PriorityClass. */
const isDue: Reach = ({ file: { sending } }, { uses: { sendings }, standings }) => {
  const before = sending ? sendings.slice(0, sendings.indexOf(sending)) : [];
  return !standings.some(({ file, live }) => !live && file.isOwn && before.includes(file.sending!));
};

const wasMadeWithoutFile = ({ live }: Standing): boolean => live !== undefined && !lastApplied(live);

const REACH: Readonly<Record<Role, Reach>> = {
  attempt: isWanted,
  edited: isConcerned,
  given: (one, inquiry) => isConcerned(one, inquiry) && isDue(one, inquiry) && !wasMadeWithoutFile(one),
  nearby: isMissed,
  foreign: () => false,
};

/** The file stands for this object in the step, whether or not it is in effect. */
export const standsFor: Reach = (standing, inquiry) =>
  speaksForObject(standing, inquiry) && REACH[roleOf(standing.file, inquiry)](standing, inquiry);

export const isReason: Reach = (standing, inquiry) => isPending(standing) && standsFor(standing, inquiry);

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
