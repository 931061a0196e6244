import { kindWord } from '../../../contracts/explain/kubectl.ts';
import { findKind } from '../../objects/kinds.ts';
import { deletedBy, objectList, reported, type NamedObject } from '../deletions.ts';
import { remove, replace, type Failure, type Rule } from '../failure.ts';
import { namesOf, objectNamed, objectsHere } from '../targets.ts';
import { listOf } from '../wording.ts';

function wasDeleted(failure: Failure, kind: string, name: string): boolean {
  return deletedBy(failure).some((object) => object.kind === kind && object.name === name);
}

/** `kubectl delete pods a, b`. Commas join kinds and labels, but not names. */
export const namesWithCommas: Rule = {
  when: /" not found/,
  typed: /,/,
  program: 'kubectl',
  explain(failure) {
    const { command, args } = failure.call;
    const { kinds } = failure.around;
    const kind = findKind(kinds, args[0]?.text ?? '')?.kind;
    const usesSlashes = args.every(({ text }) => /^,$|\//.test(text));
    const words = usesSlashes ? args : args.slice(1);
    if (!/^(get|describe|delete)$/.test(command) || !(usesSlashes || kind)) return undefined;
    if (!words.some(({ text }) => text.includes(',')) || words.some(({ text }) => !/^[\w.,/-]+$/.test(text)))
      return undefined;
    const objects = words
      .flatMap(({ text }) => text.split(',').filter(Boolean))
      .map((text) => {
        const [type = '', name = text] = text.split('/');
        return { text, name, kind: kind ?? findKind(kinds, type)?.kind ?? type };
      });
    const exists = ({ kind, name }: (typeof objects)[number]): boolean => !!objectNamed(failure, name, [kind]);
    if (objects.some((one) => !exists(one) && findKind(kinds, one.name))) return undefined;
    const left = objects.filter((one) => !wasDeleted(failure, one.kind, one.name));
    const found = left.filter(exists).map(({ text }) => text);
    const missing = left.filter((one) => !exists(one));
    const absent = missing.length > 0 ? ` There is no ${objectList(missing, 'or')} here.` : '';
    return {
      explanation: `Separate names with spaces, not commas.${absent}`,
      fix:
        found.length > 0
          ? failure.edited(replace(words[0]!, found.join(' ')), ...words.slice(1).map((word) => remove(word)))
          : undefined,
    };
  },
};

/** No one of them is offered: the nearest name may be an object that has to stay. */
function remainingOfKind(failure: Failure, missing: readonly NamedObject[]): string {
  const [kind, ...others] = new Set(missing.map((one) => one.kind));
  const isSpelledRight = missing.every(({ name }) => deletedBy(failure).some((one) => one.name === name));
  if (!kind || others.length > 0 || isSpelledRight) return '';
  const gone = [...missing, ...deletedBy(failure)].filter((one) => one.kind === kind).map(({ name }) => name);
  const names = namesOf(objectsHere(failure, kind)).filter((name) => !gone.includes(name));
  return names.length > 0 ? ` The remaining ${names.length === 1 ? 'one is' : 'ones are'} ${listOf(names)}.` : '';
}

/** Some objects were deleted and others not found. The same line, corrected, would fail on the deleted ones. */
export const partialDelete: Rule = {
  when: /" not found/,
  program: 'kubectl',
  topic: 'not-found',
  explain(failure) {
    const { command, args } = failure.call;
    const { kinds } = failure.around;
    if (command !== 'delete' || deletedBy(failure).length === 0) return undefined;
    const missing = reported(failure, /([\w.]+) "([^"]+)" not found/g);
    const at = args.findIndex(({ text }) => missing.some(({ name }) => name === text) && findKind(kinds, text));
    const kind = at > 0 ? findKind(kinds, args[at]!.text) : undefined;
    if (!kind) {
      const scope = missing.every((one) => findKind(kinds, one.kind)?.namespaced)
        ? ` in namespace ${failure.namespace}`
        : '';
      const said = `It found no ${objectList(missing, 'or')}${failure.flag('filename') ? '' : scope}.`;
      return { explanation: said + (failure.flag('filename') ? '' : remainingOfKind(failure, missing)) };
    }
    const left = args
      .slice(at + 1)
      .map(({ text }) => text)
      .filter((name) => objectNamed(failure, name, [kind.kind]) && !wasDeleted(failure, kind.kind, name));
    const said = `It read "${args[at]!.text}" as a name`;
    if (left.length === 0) return { explanation: `${said}, not as a second kind.` };
    return {
      explanation: `${said}, so it did not delete ${objectList(left.map((name) => ({ kind: kind.kind, name })))}.`,
      fix: `kubectl delete ${kindWord(kind.kind)} ${left.join(' ')}${kind.namespaced ? failure.namespaceFlag() : ''}`,
    };
  },
};
