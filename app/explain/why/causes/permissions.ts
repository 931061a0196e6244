import type { Container, PersistentVolume, PersistentVolumeClaim, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { containerStatusesOf } from '../../objects/pods.ts';
import { about, type Finding, type LogRule } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { listed } from '../words.ts';
import { mountAt, pathsIn, type MountedPath } from './mounts.ts';

const MODE_REFUSED = /(?:chmod|chang(?:e|ing) permissions).*not permitted/i;
const NOT_THE_OWNER =
  'Only the owner may change its mode, and fsGroup sets only the group. On a new volume, let the program create a directory of its own below the mount, as PGDATA does for PostgreSQL. For existing data, run as the user who wrote it.';
const ON_THE_NODE =
  'That is a hostPath, a folder on the node, so fsGroup has no effect. For existing data, run as the user who wrote it. A new hostPath belongs to root: change its owner in an init container with runAsUser: 0.';

const octal = (mode: number): string => mode.toString(8).padStart(4, '0');

/** Undefined: the cluster does not report the image's user. */
function userOf(pod: Stored<Pod>, { name, securityContext }: Container): number | undefined {
  const reported = containerStatusesOf(pod).find((status) => status.name === name)?.user?.linux?.uid;
  return securityContext?.runAsUser ?? pod.spec?.securityContext?.runAsUser ?? reported;
}

export function notExecutable({ path, source, files }: MountedPath, pod: Stored<Pod>): Finding | undefined {
  if (!files || (files.mode & 0o111) !== 0) return undefined;
  return about(
    pod,
    `${path} comes from ${source} with mode ${octal(files.mode)}, so it is not executable. Set defaultMode: 0755 on the volume, or run it with sh.`,
  );
}

/** Why a line of a log says "Permission denied" or "Operation not permitted". */
export const permissionDenied: LogRule = (pod, container, line, context) => {
  const user = userOf(pod, container);
  // The last path is the one that was refused; an earlier one is often the program's own.
  const path = pathsIn(line).at(-1);
  const mounted = path === undefined ? undefined : mountAt(path, pod, container, context);
  if (mounted?.files) return unreadable(mounted, user, pod) ?? notExecutable(mounted, pod);
  const runsAs = `Container ${container.name} runs as user ${user}`;
  if (!user) return droppedCapability(pod, container);
  if (/chown|changing ownership/.test(line)) {
    const cure = pod.spec?.initContainers?.includes(container) ? ' Set runAsUser: 0 on this init container.' : '';
    return about(pod, `${runsAs}, and only root may change a file's owner.${cure}`);
  }
  if (path === undefined) return undefined;
  if (!mounted)
    return about(pod, `${runsAs}, which has no permission for ${path} in its image.`, {
      evidence: ['To write there, mount an emptyDir, or use an image that is made for a non-root user.'],
    });
  const denied = `${runsAs}, which has no permission for ${path} in ${mounted.source}.`;
  if (MODE_REFUSED.test(line)) return about(pod, `${denied} ${NOT_THE_OWNER}`);
  if (isHostPath(mounted, pod, context)) return about(pod, `${denied} ${ON_THE_NODE}`);
  const needsGroup = pod.spec?.securityContext?.fsGroup === undefined && !mounted.volume.emptyDir;
  return about(
    pod,
    needsGroup ? `${denied} A new disk belongs to root unless the Pod sets securityContext.fsGroup.` : denied,
  );
};

function unreadable(
  { path, source, files }: MountedPath,
  user: number | undefined,
  pod: Stored<Pod>,
): Finding | undefined {
  if (!files || !user || (files.mode & 0o004) !== 0 || pod.spec?.securityContext?.fsGroup !== undefined)
    return undefined;
  return about(
    pod,
    `${path} comes from ${source}, belongs to root and has mode ${octal(files.mode)}, so user ${user} cannot read it. Set fsGroup, or a wider defaultMode.`,
  );
}

function isHostPath({ volume }: MountedPath, { metadata }: Stored<Pod>, { objects }: Investigation): boolean {
  const name = volume.persistentVolumeClaim?.claimName ?? '';
  const claim = objects.get<PersistentVolumeClaim>({
    kind: 'PersistentVolumeClaim',
    namespace: metadata.namespace,
    name,
  });
  const bound = objects.get<PersistentVolume>({ kind: 'PersistentVolume', name: claim?.spec?.volumeName ?? '' });
  return (volume.hostPath ?? bound?.spec?.hostPath) !== undefined;
}

/** Root is refused only what takes a capability that it lacks. */
function droppedCapability(pod: Stored<Pod>, { name, securityContext }: Container): Finding | undefined {
  const { drop = [], add = [] } = securityContext?.capabilities ?? {};
  if (drop.length === 0) return undefined;
  const kept = add.length > 0 ? ` except ${listed(add)}` : '';
  const dropped = drop.includes('ALL') ? `all capabilities${kept}` : listed(drop);
  return about(pod, `Container ${name} lacks a capability that its program needs. It drops ${dropped}.`);
}
