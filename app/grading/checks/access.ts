import type { Cluster } from '../../cluster/cluster.ts';
import { bindingsSighting } from '../sightings/bindings-sighting.ts';
import type { CheckType } from './check.ts';
import { missingSubject, serviceAccountOf } from './subject.ts';

const ANONYMOUS = 'system:anonymous';

/** The groups that the API server gives to an account by its name alone. */
export function groupsOf(user: string): string[] {
  if (user === ANONYMOUS) return ['system:unauthenticated'];
  const namespace = serviceAccountOf(user)?.namespace;
  return namespace === undefined
    ? ['system:authenticated']
    : ['system:serviceaccounts', `system:serviceaccounts:${namespace}`, 'system:authenticated'];
}

/** A review asks only the authorizers, and a request without credentials may never reach them. */
function letsAnonymousIn(cluster: Cluster): boolean {
  const settings = cluster.capability('diagnostics')?.componentSettings('now')['kube-apiserver'];
  return settings?.anonymousPaths.some((path) => path === '*' || path.startsWith('/api')) ?? true;
}

/** Somebody may do something, or may not: asked of the API server itself by a SubjectAccessReview. */
export const access: CheckType<'access'> = {
  kind: 'access',
  async run({ user, groups = [], verb, group = '', resource, subresource, name, namespace, allowed }, context) {
    const { cluster, signal } = context;
    const missing = allowed ? undefined : await missingSubject(user, context);
    if (missing) return missing;
    const resourceAttributes = {
      verb,
      group,
      resource,
      ...(subresource ? { subresource } : {}),
      ...(name ? { name } : {}),
      ...(namespace ? { namespace } : {}),
    };
    const review = {
      apiVersion: 'authorization.k8s.io/v1',
      kind: 'SubjectAccessReview',
      spec: { user, groups: [...groupsOf(user), ...groups], resourceAttributes },
    };
    const { status } = await cluster.client.create<{ status?: { allowed?: boolean; reason?: string } }>(
      { group: 'authorization.k8s.io', version: 'v1', resource: 'subjectaccessreviews' },
      review,
      signal,
    );
    const may = status?.allowed === true && (user !== ANONYMOUS || letsAnonymousIn(cluster));
    const what = `${verb} ${resource}${subresource ? `/${subresource}` : ''}${name ? ` ${name}` : ''}${namespace ? ` in ${namespace}` : ''}`;
    const say = (yes: boolean): string => `${user} ${yes ? 'may' : 'may not'} ${what}`;
    // The verb and the resource are what the learner has to work out.
    const symptom = `The API server ${may ? 'allows' : 'denies'} this request.`;
    const found =
      may === allowed ? undefined : await bindingsSighting({ user, groups, may, reason: status?.reason }, context);
    const seen = { symptom, ...(found && { detail: `${symptom} ${found}` }) };
    return { passed: may === allowed, seen, expected: say(allowed), observed: say(may) };
  },
};
