import { fullImageName } from '../base/k8s/image-name.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { OwnImagesCapability } from '../cluster/own-images.ts';
import type { Pod } from '../contracts/k8s/index.ts';
import { logDefect } from '../shared/defect.ts';

const PODS = { group: '', version: 'v1', resource: 'pods' };
const LIST_LIMIT_MS = 2_000;

/**
 * Call it before images are loaded on the nodes under these tags.
 * @returns a function for afterwards, which gives a note for each tag that has moved away from running Pods
 */
export async function watchTags(
  tags: readonly string[],
  cluster: Cluster,
  images: OwnImagesCapability,
): Promise<() => Promise<string[]>> {
  const ids = async (): Promise<Map<string, string>> =>
    new Map((await images.list()).map(({ name, id }) => [fullImageName(name), id]));
  const before = await ids();
  const reused = tags.filter((tag) => before.has(fullImageName(tag)));
  return async () => {
    if (reused.length === 0) return [];
    const [after, running] = await Promise.all([ids(), runningImages(cluster)]);
    const isLeftBehind = (name: string): boolean => running.has(name) && after.get(name) !== before.get(name);
    return reused
      .filter((tag) => isLeftBehind(fullImageName(tag)))
      .map(
        (tag) =>
          `Note: running Pods keep the earlier ${tag}, while new Pods get this one. To roll it out, use a new tag and put that in the manifest.`,
      );
  };
}

async function runningImages({ client }: Cluster): Promise<Set<string>> {
  const options = { fieldSelector: 'status.phase=Running', signal: AbortSignal.timeout(LIST_LIMIT_MS) };
  // A build needs no API server.
  const list = await client.list<Pod>(PODS, options).catch(logDefect);
  const containers = list?.items.flatMap(({ spec }) => spec?.containers ?? []);
  return new Set(containers?.map(({ image = '' }) => fullImageName(image)));
}
