// Whether the command that last touched an object can be named beside that object's fault.
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import { isSame } from '../journey/beats/fact-list.ts';
import { isFailure, type FoldedFact } from '../journey/beats/fact.ts';
import type { Journey } from '../journey/journey.ts';

const writesOf = ({ facts }: Journey): FoldedFact[] => facts.all.filter(({ type }) => type === 'asked');
const isTrouble = (fact: FoldedFact): boolean => isFailure(fact) || /^(unmatched|unrouted)$/.test(fact.type);
const isRecovery = ({ type }: FoldedFact): boolean => /^(ready|settled|routed|bound|nodeReady)$/.test(type);

/** False if the fault may be older than the command, or the work of a later one. @param all oldest first */
export function isAuthor(origin: Journey, family: readonly ObjectRef[], all: readonly Journey[]): boolean {
  const [object] = family;
  const write = writesOf(origin).find(({ objects }) => objects.some((one) => family.some((own) => isSame(one, own))));
  if (!write) return origin.facts.all.some(({ type }) => type === 'git');
  const story = ({ facts }: Journey): FoldedFact[] => facts.all.filter(({ subject }) => isSame(subject, write.subject));
  const earlier = all.filter(({ id }) => id < origin.id).flatMap(story);
  if (write.variant !== 'create') {
    if (earlier.findLastIndex(isTrouble) > earlier.findLastIndex(isRecovery)) return false;
    // An edit may be about any other part of the object. Scaling only repeats a template that another command wrote.
    const isDirect = write.objects.some((one) => isSame(one, object));
    if (!(write.variant === 'change' ? story(origin).some(isTrouble) : isDirect)) return false;
    if (write.variant === 'delete') return true;
  }
  const isRival = ({ variant, object: other }: FoldedFact): boolean =>
    variant !== 'create' && (other?.namespace ?? object?.namespace) === object?.namespace;
  return !all.some((one) => one.id > origin.id && writesOf(one).some(isRival));
}
