// The keys of ConfigMaps and Secrets that a container's spec turns into variables and files.
import path from 'node:path';
import type { PodSetting } from '../../../contracts/explain/pod-settings.ts';
import type { ConfigMap, Container, Volume } from '../../../contracts/k8s/index.ts';
import type { ObjectSource } from '../../objects/object-source.ts';
import type { ConfigSource } from '../../objects/pods.ts';

/** Its `value` may be a Secret's, so it must not leave the host. */
export interface Reference extends Omit<PodSetting, 'asked' | 'actual' | 'state'> {
  readonly name: string;
  readonly value?: string | undefined;
}

type Kind = 'ConfigMap' | 'Secret';
type Key = Omit<Reference, 'type'>;

/** Admission adds it, for the ServiceAccount's token. */
export const isTokenVolume = ({ name }: Volume): boolean => name.startsWith('kube-api-access-');

export class References {
  readonly #objects: ObjectSource;
  readonly #namespace: string | undefined;

  constructor(objects: ObjectSource, namespace: string | undefined) {
    this.#objects = objects;
    this.#namespace = namespace;
  }

  /** Of several with one name, only the one that wins. */
  variables({ env = [], envFrom = [] }: Container): Reference[] {
    const imported = envFrom.flatMap(({ prefix = '', configMapRef, secretRef }) => {
      const keys = [...this.#keys('ConfigMap', configMapRef), ...this.#keys('Secret', secretRef)];
      return keys.map((key) => ({ ...key, name: key.name && prefix + key.name }));
    });
    const named = env.flatMap(({ name, valueFrom }) => {
      const selector = valueFrom?.secretKeyRef ?? valueFrom?.configMapKeyRef;
      const kind = valueFrom?.secretKeyRef ? 'Secret' : 'ConfigMap';
      return this.#keys(kind, selector && { ...selector, items: [{ key: selector.key, path: name }] });
    });
    const all = [...imported, ...named];
    const isOverridden = (key: Key): boolean => {
      const last = env.findLast(({ name }) => name === key.name);
      if (last && !last.valueFrom?.secretKeyRef && !last.valueFrom?.configMapKeyRef) return true;
      return key.name !== '' && all.findLast(({ name }) => name === key.name) !== key;
    };
    return all.filter((key) => !isOverridden(key)).map((key) => ({ ...key, type: 'variable' }));
  }

  files({ volumeMounts = [] }: Container, volumes: readonly Volume[]): Reference[] {
    return volumeMounts.flatMap(({ name, mountPath, subPath = '', subPathExpr }) => {
      const volume = volumes.find((one) => one.name === name);
      if (!volume || isTokenVolume(volume) || subPathExpr) return [];
      return this.#keysIn(volume).flatMap((key): Reference[] => {
        const below = key.name && path.posix.relative(`/${subPath}`, `/${key.name}`);
        if (below.startsWith('..')) return [];
        return [{ ...key, type: 'file', name: path.posix.join(mountPath, below), follows: subPath === '' }];
      });
    });
  }

  #keysIn({ configMap, secret, projected }: Volume): Key[] {
    const sources = projected?.sources ?? [{ configMap, secret: secret && { ...secret, name: secret.secretName } }];
    return sources.flatMap((one) => [
      ...this.#keys('ConfigMap', one.configMap, true),
      ...this.#keys('Secret', one.secret),
    ]);
  }

  /** @param withBinary only a volume takes a ConfigMap's `binaryData` */
  #keys(kind: Kind, selector: ConfigSource | undefined, withBinary = false): Key[] {
    if (!selector) return [];
    const source = { kind, name: selector.name ?? '' };
    const object = this.#objects.get<ConfigMap>({ ...source, namespace: this.#namespace });
    const encoded = kind === 'Secret' ? object?.data : withBinary && object?.binaryData;
    const values = new Map(kind === 'Secret' ? [] : Object.entries(object?.data ?? {}));
    for (const [key, value] of Object.entries(encoded || {})) values.set(key, Buffer.from(value, 'base64').toString());
    // A real cluster's Secrets are watched without their data, but the server counts their keys.
    const isWithheld = object && !object.data && kind === 'Secret' && this.#objects.cells(object)['Data'] !== '0';
    const isKnown = this.#objects.knows(kind) && !isWithheld;
    const items = selector.items ?? (object && isKnown ? [...values.keys()] : ['']).map((key) => ({ key, path: key }));
    return items.map(({ key, path: name }) => ({
      source,
      key,
      name,
      value: values.get(key),
      isOptional: selector.optional,
      ...(!values.has(key) && isKnown && { missing: object ? 'key' : 'object' }),
    }));
  }
}
