import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { ObjectChange } from '../../contracts/trace/object-change.ts';
import { changedFields } from '../changed-fields.ts';
import { describeChange } from '../object-change.ts';
import type { AuditEvent } from './audit-event.ts';

const REMEMBERED = 2_000;

type Scalable = KubeObject & { readonly spec?: { readonly replicas?: number } };

/** The log holds only the Scale. Without this, the controller's next status write would seem to have scaled the object. */
function withScale(object: Scalable, scale: Scalable): Scalable {
  const replicas = scale.spec?.replicas ?? 0;
  if (replicas === object.spec?.replicas) return object;
  const generation = (object.metadata.generation ?? 0) + 1;
  return { ...object, metadata: { ...object.metadata, generation }, spec: { ...object.spec, replicas } };
}

/** The log may have left out a status report since the last version. */
const withStatusOf = ({ status }: KubeObject & { readonly status?: unknown }, object: KubeObject): KubeObject =>
  Object.assign({}, object, { status });

/** Says what each audited write changed, as far as the log holds the objects. */
export class AuditedChanges {
  /** The last logged version of each object, oldest first. */
  readonly #objects = new Map<string, KubeObject>();

  of({ verb, objectRef = {}, requestObject, responseObject, user }: AuditEvent): ObjectChange {
    const { resource, namespace, subresource } = objectRef;
    const key = `${resource}/${namespace}/${objectRef.name || responseObject?.metadata?.name}`;
    const before = this.#objects.get(key);
    const known: ObjectChange = before ? describeChange(before, before) : { action: 'updated' };
    if (subresource === 'binding') return { ...known, bound: true, node: requestObject?.target?.name };
    if (verb.startsWith('delete') || subresource === 'eviction') {
      // A Pod on a node stays until its kubelet deletes it a second time.
      const isGraceful = resource === 'pods' && !user?.username?.startsWith('system:node:') && (!before || known.node);
      if (!isGraceful) this.#objects.delete(key);
      return { ...known, action: isGraceful ? 'terminating' : 'deleted' };
    }
    if (subresource === 'scale' && before && responseObject) {
      const scaled = withScale(before, responseObject as Scalable);
      this.#remember(key, scaled);
      return describeChange(before, scaled);
    }
    const isCreation = verb === 'create' && !subresource;
    const after = responseObject?.metadata?.uid && subresource !== 'scale' ? (responseObject as KubeObject) : undefined;
    if (after) this.#remember(key, after);
    if (isCreation) return after ? describeChange(undefined, after) : { action: 'created' };
    if (!before || !after) return { ...known, isOpaque: true };
    // The last logged version of a Pod lacks its binding, so it is not the one that was changed.
    const isComparable = resource !== 'pods' && !user?.username?.startsWith('system:');
    const fields = isComparable ? changedFields(before, subresource ? after : withStatusOf(before, after)) : undefined;
    // Binding and deletion were reported by their own requests, which do not log the object.
    return {
      ...describeChange(before, after),
      action: 'updated',
      bound: undefined,
      ...(fields?.length ? { fields } : {}),
    };
  }

  #remember(key: string, object: KubeObject): void {
    this.#objects.delete(key);
    this.#objects.set(key, object);
    if (this.#objects.size > REMEMBERED) this.#objects.delete(this.#objects.keys().next().value!);
  }
}
