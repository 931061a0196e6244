import type { Pod, Stored, Volume } from '../../../contracts/k8s/index.ts';
import { containersOf, isActive } from '../../objects/pods.ts';
import { about, type Analyzer } from '../finding.ts';
import { named } from '../words.ts';

/** A claim that a Pod lists and no container mounts. The warning ends with the Pod. */
export const unmountedClaimAnalyzer: Analyzer<Pod> = {
  kinds: ['Pod'],
  analyze: () => undefined,
  notes(pod) {
    if (!isActive(pod)) return [];
    return (pod.spec?.volumes ?? []).map((volume) => {
      const claim = volume.persistentVolumeClaim?.claimName;
      if (!claim || isUsed(volume, pod)) return undefined;
      const summary = `${named(pod)} lists PersistentVolumeClaim ${claim} as volume ${volume.name}, but no container mounts it, so nothing is stored there. Add it to a container's volumeMounts.`;
      return about(pod, summary, { caption: 'claim not mounted' });
    });
  },
};

function isUsed({ name }: Volume, { spec }: Stored<Pod>): boolean {
  return [...containersOf(spec), ...(spec?.ephemeralContainers ?? [])].some(
    ({ volumeMounts = [], volumeDevices = [] }) => [...volumeMounts, ...volumeDevices].some((use) => use.name === name),
  );
}
