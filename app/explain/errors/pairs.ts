import { replace, type Failure } from './failure.ts';
import { objectNamed, targetOf } from './targets.ts';

/** The line with `KEY VALUE`, `KEY: VALUE` or `KEY = VALUE` after its object written as `KEY=VALUE`. */
export function joinedPair(failure: Failure): string | undefined {
  const { args } = failure.call;
  const target = targetOf(failure);
  if (!target) return undefined;
  const words = args.slice(args.indexOf(target.nameWord) + 1);
  const [, key, value] =
    /^(\w[\w./-]*)(?: [:=] |[:=] | [:=]| )([\w./-]+)$/.exec(words.map(({ raw }) => raw).join(' ')) ?? [];
  // The words may be more objects, or have a flag between them.
  const isAdjacent = words.slice(1).every((word, index) => failure.argAfter(words[index]!) === word);
  if (!key || !isAdjacent || objectNamed(failure, key, [target.kind])) return undefined;
  return failure.edited(replace(words[0]!, `${key}=${value}`, words.at(-1)));
}
