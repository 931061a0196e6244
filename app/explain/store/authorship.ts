// Whether the command that last touched an object can be named beside that object's fault.
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import { isSame } from '../journey/beats/fact-list.ts';
import { isFailure, type FoldedFact } from '../journey/beats/fact.ts';
import type { Journey } from '../journey/journey.ts';

const METADATA = /metadata\.(labels|annotations)/;

const writesOf = ({ facts }: Journey): FoldedFact[] => facts.all.filter(({ type }) => type === 'asked');

/** Scaling, or deleting a Pod, only brings about more Pods from a template that another command wrote. */
function defines({ variant, fields, objects }: FoldedFact, object: ObjectRef): boolean {
  if (variant !== 'change') return variant === 'create' || objects.some((one) => isSame(one, object));
  return object.kind === 'Namespace' || !fields?.every((field) => METADATA.test(field));
}

/** False if the fault may be older than the command, or the work of a later one. @param all oldest first */
export function isAuthor(origin: Journey, object: ObjectRef, all: readonly Journey[]): boolean {
  const write = writesOf(origin).find((one) => defines(one, object));
  if (!write) return origin.facts.all.some(({ type }) => type === 'git');
  if (write.variant === 'delete') return true;
  const isOfSubject = ({ subject }: FoldedFact): boolean => isSame(subject, write.subject);
  const previous = all.findLast((one) => one.id < origin.id && writesOf(one).some(isOfSubject));
  if (write.variant === 'change' && previous?.facts.all.filter(isOfSubject).some(isFailure)) return false;
  const isRival = ({ variant, object: other }: FoldedFact): boolean =>
    variant !== 'create' && (other?.namespace ?? object.namespace) === object.namespace;
  return !all.some((one) => one.id > origin.id && writesOf(one).some(isRival));
}
