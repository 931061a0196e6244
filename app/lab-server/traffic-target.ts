import { OrreryError } from '../base/errors/index.ts';
import { VISITOR_RATE, type TrafficTarget } from '../contracts/explain/traffic.ts';
import { objectOfTarget, targetOfObject } from '../explain/traffic/entry.ts';
import type { LabContext } from './command.ts';
import { flaggedNamespace, NAMESPACE_FLAG, namespaceOf, type NamespaceFlag } from './target-namespace.ts';

export const TARGET_FLAGS = { ...NAMESPACE_FLAG, rate: { type: 'string' } } as const;

/** A URL whose host is one word, which can only be the name of a Service. */
const SHORT_HOST = /^(?:http:\/\/)?(?!localhost\b)[a-z][\w-]*(?=[:/?]|$)(?!:\/\/)/i;

/** Writes the namespace into a target, so that it keeps its meaning when the context changes. */
export async function withNamespace(typed: string, flags: NamespaceFlag, context: LabContext): Promise<string> {
  const object = objectOfTarget(typed);
  if (object) {
    const hasNamespace = typed.split('/').length > 2;
    return targetOfObject(hasNamespace ? object : { ...object, namespace: await namespaceOf(object, flags, context) });
  }
  const flagged = flaggedNamespace(flags);
  if (!flagged) return typed;
  if (SHORT_HOST.test(typed)) return typed.replace(SHORT_HOST, (host) => `${host}.${flagged}`);
  context.notify?.(`-n has no effect on the address ${typed}.`);
  return typed;
}

/** The target of `lab traffic start` or `lab rehearse`. */
export async function parseTarget(
  typed: string,
  { rate, ...flags }: NamespaceFlag & { rate?: string },
  context: LabContext,
): Promise<TrafficTarget> {
  const to = await withNamespace(typed, flags, context);
  if (rate === undefined) return { to };
  if (!/^[1-9]\d*$/.test(rate) || Number(rate) > VISITOR_RATE.most)
    throw new OrreryError(
      'bad-flag',
      `--rate takes a whole number of requests a second, from 1 to ${VISITOR_RATE.most}`,
    );
  return { to, rate: Number(rate) };
}
