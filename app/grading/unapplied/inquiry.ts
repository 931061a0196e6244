// What is known when a file is chosen: the step, its failing checks, and how each file stands to the cluster.
import type { Subject } from '../advice/subjects.ts';
import type { StepFiles } from '../scene.ts';
import { isSubject, type Failed } from './concerns.ts';
import type { FileUses } from './file-uses.ts';
import type { Standing } from './standing.ts';

export interface Inquiry extends Omit<StepFiles, 'otherSteps'> {
  readonly uses: FileUses;
  readonly otherSteps: readonly FileUses[];
  /** The failing checks, each with the objects that it concerns. */
  readonly failing: ReadonlyMap<Failed, readonly Subject[]>;
  /** Of every object in every candidate. */
  readonly standings: readonly Standing[];
}

export const defines = ({ definition, namespace }: Standing, subject: Subject | undefined): boolean =>
  subject !== undefined && isSubject(definition.object, subject, namespace ?? '');

export const agrees = ({ live, unsent }: Standing): boolean => live !== undefined && unsent.length === 0;

/** It was saved from `kubectl get`. */
export const isExport = ({ definition }: Standing): boolean => definition.object.metadata.uid !== undefined;

/** The first failing check that the object concerns. */
export const checkOf = (standing: Standing, { failing }: Inquiry): Failed | undefined =>
  [...failing].find(([, subjects]) => subjects.some((subject) => defines(standing, subject)))?.[0];
