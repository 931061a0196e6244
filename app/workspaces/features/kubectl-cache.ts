import { mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { plainReason } from '../../base/errors/index.ts';
import { stderrLog } from '../../base/log/index.ts';
import type { DiscoveryCapability } from '../../cluster/cluster.ts';
import { unavailableComponent } from '../../shared/diagram/nodes.ts';
import type { FeatureFactory } from './feature.ts';

const GROUPS_FILE = 'servergroups.json';
/** kubectl ignores a cache that is older. */
const LIFETIME_MS = 6 * 3_600_000;

/**
 * Without a discovery cache, kubectl logs five long errors before it says that it cannot connect. On a cluster that
 * was used before, it has one. A simulated cluster gets a new port at each opening, so Orrery lends kubectl a cache
 * for as long as the API server is down.
 */
export const kubectlCacheFeature: FeatureFactory = ({ cluster, folders, clock }) => {
  const discovery = cluster.capability('discovery');
  const components = cluster.capability('components');
  if (!discovery || !components) return {};
  const host = new URL(discovery.server()).host.replaceAll(/[^\w.]/g, '_');
  const folder = path.join(folders.data, 'kube-cache', 'discovery', host);
  let wasDown = false;
  let isLent = false;

  function setDown(isDown: boolean): void {
    if (isDown === wasDown) return;
    wasDown = isDown;
    try {
      // It lacks what only a running server knows, such as the metrics API.
      if (isLent) rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
      const cachedAt = statSync(path.join(folder, GROUPS_FILE), { throwIfNoEntry: false })?.mtimeMs ?? -Infinity;
      isLent = isDown && clock.now() - cachedAt > LIFETIME_MS;
      if (isLent) writeCache(folder, discovery!);
    } catch (error) {
      stderrLog.warn(`kubectl's cache could not be changed: ${plainReason(error)}.`);
    }
  }

  function follow(): void {
    const parts = components!.list();
    const down = unavailableComponent(parts);
    // Nobody has used a cluster that is yet to be set up.
    setDown(parts.some(({ id, absence }) => id === down && !absence));
  }

  follow();
  const changes = components.onDidChange(follow);
  return {
    dispose() {
      changes.dispose();
      setDown(false);
    },
  };
};

/** models client-go/discovery/cached/disk */
function writeCache(folder: string, discovery: DiscoveryCapability): void {
  const lists = discovery.resourceLists();
  for (const list of lists) {
    mkdirSync(path.join(folder, list.groupVersion), { recursive: true });
    const text = JSON.stringify({ apiVersion: 'v1', ...list });
    writeFileSync(path.join(folder, list.groupVersion, 'serverresources.json'), text);
  }
  const all = lists.map(({ groupVersion }) => ({ groupVersion, version: groupVersion.split('/').at(-1) }));
  const groupOf = ({ groupVersion }: { groupVersion: string }): string => groupVersion.replace(/\/?[^/]+$/, '');
  const groups = [...new Set(all.map(groupOf))].map((name) => {
    const versions = all.filter((one) => groupOf(one) === name);
    return { name, versions, preferredVersion: versions[0] };
  });
  writeFileSync(path.join(folder, GROUPS_FILE), JSON.stringify({ kind: 'APIGroupList', apiVersion: 'v1', groups }));
}
