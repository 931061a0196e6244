// The objects that a manifest or a stored object depends on.
import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { Subject } from '../advice/subjects.ts';

/** The kind of the object whose name stands in a field, or in its `name`. */
const KIND_OF_FIELD: ReadonlyMap<string, string> = new Map(
  Object.entries({
    Namespace: ['namespace'],
    ConfigMap: ['configMap', 'configMapRef', 'configMapKeyRef'],
    Secret: ['secret', 'secretName', 'secretRef', 'secretKeyRef', 'imagePullSecrets'],
    PersistentVolumeClaim: ['claimName'],
    StorageClass: ['storageClassName'],
    PriorityClass: ['priorityClassName'],
    ServiceAccount: ['serviceAccountName'],
    Service: ['service', 'serviceName', 'backendRefs'],
    Gateway: ['parentRefs'],
  }).flatMap(([kind, fields]) => fields.map((field) => [field, kind] as const)),
);

/** `db`, `db.shop:6379` or `http://db/orders` */
const ADDRESS = /^(?:\w+:\/\/)?([a-z][a-z\d-]*)(?:\.([a-z\d-]+))?[a-z\d.-]*(?:[:/]|$)/;

/** The Service that a text names, if it is an address. */
export function serviceAt(text: string, fromNamespace: string | undefined): Subject[] {
  const [, name, namespace = fromNamespace] = ADDRESS.exec(text) ?? [];
  return name ? [{ kind: 'Service', name, namespace }] : [];
}

/** @param followsCalls whether an address in a variable or a setting counts, as it does for a request */
export function linksOf(object: KubeObject, namespace: string | undefined, followsCalls: boolean): Subject[] {
  const linksIn = (value: unknown, field: string): Subject[] => {
    if (Array.isArray(value)) return value.flatMap((item) => linksIn(item, field));
    const kindOfField = KIND_OF_FIELD.get(field);
    if (typeof value === 'string') {
      if (kindOfField) return [{ kind: kindOfField, name: value, namespace }];
      return followsCalls && (field === 'value' || field === 'data') ? serviceAt(value, namespace) : [];
    }
    const { kind = kindOfField, name } = (value ?? {}) as Record<string, unknown>;
    if (typeof kind === 'string' && typeof name === 'string') return [{ kind, name, namespace }];
    return Object.entries(value ?? {}).flatMap(([key, inner]) => linksIn(inner, field === 'data' ? field : key));
  };
  return linksIn({ ...object, status: undefined }, '');
}
