import { missingSighting } from '../sightings/object-sightings.ts';
import type { CheckContext, CheckResult } from './check.ts';
import { listObjects } from './objects.ts';

export function serviceAccountOf(user: string): { namespace: string; name: string } | undefined {
  const [, namespace, name] = /^system:serviceaccount:([^:]+):([^:]+)$/.exec(user) ?? [];
  return namespace && name ? { namespace, name } : undefined;
}

/** An account that does not exist may do nothing, which proves nothing. Users and groups are no objects. */
export async function missingSubject(user: string, context: CheckContext): Promise<CheckResult | undefined> {
  const account = serviceAccountOf(user);
  if (!account || context.isConstraint) return undefined;
  const { namespace, name } = account;
  const accounts = await listObjects({ kind: 'ServiceAccount', namespace }, context);
  if (accounts.some(({ metadata }) => metadata.name === name)) return undefined;
  const expected = `ServiceAccount ${name} in ${namespace}`;
  const seen = missingSighting({ kind: 'ServiceAccount', ...account });
  return { passed: false, seen, expected, observed: 'there is no such account', lacksWitness: true };
}
