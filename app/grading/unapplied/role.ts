// What one of the learner's files is to the open step.
import { posix } from 'node:path';
import type { Candidate } from './candidates.ts';
import { isWithin } from './file-uses.ts';
import type { Inquiry } from './inquiry.ts';
import type { Standing } from './standing.ts';

export type Role =
  /** The very file that the step asks to apply, and the learner has edited it. */
  | 'attempt'
  /** Another file that the learner has edited in this step. */
  | 'edited'
  /** The step applies it, and it is as it was when the step began. */
  | 'given'
  /** The step does not apply it: it lies untouched in the learner's folder, or is only to be written. */
  | 'nearby'
  /** Applying it is not the learner's job in this step. */
  | 'foreign';

const isAmong = ({ path }: Candidate, paths: readonly string[]): boolean => paths.some((one) => isWithin(path, one));

/** Applying it would take back a fault that the chapter still needs. */
function undoesFault(file: Candidate, { standings, faulted }: Inquiry): boolean {
  const isFaulted = ({ definition, resource, namespace }: Standing): boolean =>
    faulted.includes([resource, namespace, definition.object.metadata.name].join('/'));
  return standings.some((one) => one.file === file && isFaulted(one) && (!one.live || one.overwritten.length > 0));
}

/** It reaches the cluster by Helm or Git, or is for another command, such as a pipeline or a copy to a node. */
function goesAnotherWay(file: Candidate, { uses, otherSteps }: Inquiry): boolean {
  const isForCommand = isAmong(file, uses.mentioned) && !isAmong(file, uses.checked);
  return isForCommand || uses.releasesOtherwise || otherSteps.some(({ pushes }) => pushes);
}

function roleOfSent({ isEdited, isOwn }: Candidate, { hidesFault }: Inquiry): Role {
  if (isEdited) return isOwn ? 'attempt' : 'edited';
  // A given file that repairs a hidden fault would be the solution.
  return hidesFault ? 'foreign' : 'given';
}

function roleOfUnsent(file: Candidate, { uses, otherSteps, hasFault, hidesFault }: Inquiry): Role {
  const isToBeWritten = isAmong(file, uses.checked);
  if (file.isEdited) return isToBeWritten ? 'nearby' : 'edited';
  // A subfolder that no step applies holds examples or backups.
  const isLoose = posix.dirname(file.path) === '.' && !otherSteps.some(({ mentioned }) => isAmong(file, mentioned));
  return isLoose && !isToBeWritten && !hasFault && !hidesFault ? 'nearby' : 'foreign';
}

export function roleOf(file: Candidate, inquiry: Inquiry): Role {
  if (file.isInput || undoesFault(file, inquiry)) return 'foreign';
  if (file.sending) return roleOfSent(file, inquiry);
  return goesAnotherWay(file, inquiry) ? 'foreign' : roleOfUnsent(file, inquiry);
}
