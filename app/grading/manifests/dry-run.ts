// Asks the API server what it would do with a manifest. Nothing is stored.
import { pathOf } from '../../cluster/kube-client/kube-client.ts';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { CheckContext } from '../checks/check.ts';
import { normalized } from '../checks/objects.ts';
import type { Definition } from './read-manifests.ts';

interface Request {
  readonly method: 'POST' | 'PUT' | 'PATCH';
  readonly body: Definition['object'];
  readonly namespace: string;
  readonly contentType?: string;
  readonly query?: string;
}

type Answer = { readonly stored: KubeObject } | { readonly code: number; readonly message: string };

/** The API server's answers to a manifest that is malformed or invalid. */
export const REFUSALS = [400, 422];

export async function dryRun(
  { method, body, namespace, contentType = 'application/json', query = '' }: Request,
  { cluster, signal }: CheckContext,
): Promise<Answer> {
  const { namespaced, ...ref } = await cluster.client.resolveKind(body.apiVersion, body.kind);
  const name = method === 'POST' ? undefined : body.metadata.name;
  const path = `${pathOf({ ...ref, ...(namespaced && { namespace }) }, name)}?dryRun=All&fieldValidation=Strict${query}`;
  const answer = await cluster.client.raw(method, path, { body, headers: { 'content-type': contentType }, signal });
  const parsed = JSON.parse(answer.body) as KubeObject & { message?: string };
  return answer.code < 300 ? { stored: normalized(parsed) } : { code: answer.code, message: parsed.message ?? '' };
}
