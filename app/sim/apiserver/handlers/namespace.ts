import { newBadRequest } from '../../machinery/errors.ts';
import type { RequestContext } from '../interfaces.ts';

/**
 * Gives an object the namespace of the request's path. A cluster-scoped one loses its own, which Kustomize adds to
 * kinds that it does not know. models rest.EnsureObjectNamespaceMatchesRequestNamespace
 */
export function takeRequestNamespace(meta: { namespace?: unknown }, { info }: RequestContext): void {
  if (info.namespace && info.resource !== 'namespaces') {
    if (meta.namespace && meta.namespace !== info.namespace)
      throw newBadRequest('the namespace of the provided object does not match the namespace sent on the request');
    meta.namespace = info.namespace;
  } else if (meta.namespace) delete meta.namespace;
}
