// Only a change of what a container reads is a change. A label or an annotation is none, and nor is another key.
import { isDeepStrictEqual } from 'node:util';
import type { ConfigMap, Container, KubeObject, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { lastWriteOf } from '../../objects/last-write.ts';
import { configReferencesOf, type ConfigReference } from '../../objects/pods.ts';
import type { Investigation } from '../investigation.ts';

/** The ConfigMaps and Secrets that a container reads. With `isOnce`, only those that it gets once, at its start. */
export function configReadBy(pod: Stored<Pod>, container: Container, isOnce = false): ConfigReference[] {
  const mounts = container.volumeMounts?.filter(({ subPath }) => subPath || !isOnce) ?? [];
  const ofMounts = mounts.flatMap(({ name, subPath }) =>
    configReferencesOf({
      ...pod,
      spec: { containers: [], volumes: pod.spec?.volumes?.filter((one) => one.name === name) },
    }).map((read) => (subPath && read.keys.length === 0 ? { ...read, keys: [subPath] } : read)),
  );
  return [...configReferencesOf({ ...pod, spec: { containers: [container] } }), ...ofMounts];
}

/** When the keys got their present values, to the second. Undefined: they had them at `since` already. */
export function dataChangedAt(
  { ref, keys }: ConfigReference,
  since: number,
  context: Investigation,
): number | undefined {
  const source = context.objects.get(ref);
  if (!source || lastWriteOf(source) <= since) return undefined;
  const valuesOf = ({ data, binaryData }: ConfigMap): unknown => {
    const all = { ...data, ...binaryData };
    return keys.length > 0 ? keys.map((key) => all[key]) : all;
  };
  const isSame = ({ object }: { object: KubeObject }): boolean => isDeepStrictEqual(valuesOf(object), valuesOf(source));
  // A real cluster's Secrets are watched without their data, so only their managedFields tell.
  const versions = ref.kind === 'Secret' && context.cluster.provider !== 'sim' ? [] : context.versions(source);
  const then = versions.findLast(({ at }) => at <= since);
  if (then && isSame(then)) return undefined;
  const other = versions.findLastIndex((version) => !isSame(version));
  const writes = ['data', 'binaryData', 'stringData'].map((field) => lastWriteOf(versions[0]?.object ?? source, field));
  const at = other < 0 ? Math.max(...writes) : (versions[other + 1]?.at ?? context.now);
  const second = at - (at % 1_000);
  return second > since ? second : undefined;
}
