// A file for `kubectl patch --patch-file`, which holds only some fields of an object.
import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { CheckContext } from '../checks/check.ts';
import { parseDocuments } from '../host-files.ts';
import { differences, isMap } from '../manifests/field-differences.ts';
import { liveObjects } from '../manifests/live-objects.ts';
import type { Definition } from '../manifests/read-manifests.ts';
import type { Patching } from './file-uses.ts';
import { comparable, tryUpdate } from './unsent-changes.ts';

/** Whether the patch would still change its object. */
export async function isPatchPending(
  { path: file, kind, name, namespace }: Patching,
  text: string,
  context: CheckContext,
): Promise<boolean> {
  const [patch] = parseDocuments(text);
  const live = (await liveObjects({ kind, namespace }, context))?.find(({ metadata }) => metadata.name === name);
  if (!isMap(patch) || !live) return false;
  const { group, version } = await context.cluster.client.resolveKind(undefined, kind);
  const apiVersion = group ? `${group}/${version}` : version;
  const metadata = { ...(patch as Partial<KubeObject>).metadata, name };
  const object = { ...patch, apiVersion, kind, metadata } as Definition['object'];
  const found = differences(comparable(object), comparable({ ...live, kind }));
  const unsent = found.filter(({ inFile }) => inFile !== undefined && inFile !== null);
  return unsent.length > 0 && (await tryUpdate({ file, object }, live, unsent, context)).changes.length > 0;
}
