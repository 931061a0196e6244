// A check can fail only because the learner has saved a manifest, and not applied it.
import { posix } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { isKustomizationName } from '../../base/real-programs/kustomization.ts';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { Step } from '../../contracts/lab/index.ts';
import type { CheckContext } from '../checks/check.ts';
import { manifests } from '../checks/manifests.ts';
import { isManifestName, parseDocuments } from '../host-files.ts';
import { readLearnerFiles } from '../learner-files.ts';
import { liveObjects } from '../manifests/live-objects.ts';
import { code } from '../sightings/sighting.ts';

type Manifest = KubeObject & { readonly apiVersion: string; readonly kind: string };

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

function isManifest(document: unknown): document is Manifest {
  const { apiVersion, kind, metadata } = document as Partial<Manifest>;
  return [apiVersion, kind, metadata?.name].every((value) => typeof value === 'string');
}

/** kubectl adds a namespace and an empty map of annotations to its record. */
function comparable({ metadata: { labels = {}, annotations = {} }, ...rest }: KubeObject): unknown {
  return { ...rest, labels, annotations };
}

/** Whether the last apply sent just this. If so, any difference comes from a later command, and the file is no news. */
function wasApplied(manifest: Manifest, live: KubeObject | undefined): boolean {
  const [record] = parseDocuments(live?.metadata.annotations?.[LAST_APPLIED] ?? '').filter(isManifest);
  return record !== undefined && isDeepStrictEqual(comparable(record), comparable(manifest));
}

/** Markdown: the first manifest that has not been applied as it is now, and how it differs from the cluster. */
export async function unappliedFile(
  { path, namespace }: NonNullable<Step['applies']>,
  context: CheckContext,
): Promise<string | undefined> {
  const files = readLearnerFiles(context, path).filter(([file]) => [file, posix.dirname(file)].includes(path));
  // What Kustomize applies is in no single file.
  if (files.some(([file]) => isKustomizationName(posix.basename(file)))) return undefined;
  for (const [file, text] of files.filter(([name]) => isManifestName(name))) {
    for (const manifest of parseDocuments(text).filter(isManifest)) {
      const { apiVersion, kind, metadata } = manifest;
      const sameKind = await liveObjects({ apiVersion, kind, namespace }, context);
      const live = sameKind?.find((one) => one.metadata.name === metadata.name);
      if (!sameKind || (metadata.namespace ?? namespace) !== namespace || wasApplied(manifest, live)) continue;
      // Not every way of applying leaves a record, so only a difference that the API server confirms is told.
      const { passed, observed } = await manifests.run(
        { path, namespace, objects: [`${kind}/${metadata.name}`] },
        context,
      );
      if (!passed)
        return `**${code(file)} differs from the cluster, and saving a file does not apply it.** ${observed}`;
    }
  }
  return undefined;
}
