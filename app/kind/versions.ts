import { OrreryError } from '../base/errors/index.ts';
import { KIND_NODE_IMAGE, KUBECTL_RELEASE, minorNumberOf } from '../contracts/kubernetes.ts';

/** Of the bundled kubectl, which supports one minor version either way. */
const KUBECTL_MINOR = minorNumberOf(KUBECTL_RELEASE);

/** @param version of a cluster, such as `v1.32.2` @returns a warning, if the terminal's kubectl does not support it */
export function skewWarning(version: string): string | undefined {
  const minor = Number(/^v1\.(\d+)/.exec(version)?.[1] ?? KUBECTL_MINOR);
  if (Math.abs(minor - KUBECTL_MINOR) <= 1) return undefined;
  return `Orrery’s kubectl 1.${KUBECTL_MINOR} supports Kubernetes 1.${KUBECTL_MINOR - 1} to 1.${KUBECTL_MINOR + 1}, not 1.${minor}. Some commands and chapters may fail.`;
}

/** Before this minor version, `kind load` cannot read the containerd configuration of the pinned node image. */
const OLDEST_KIND_MINOR = 32;

const withoutDigest = (image: string): string => image.replace(/@.*/, '');

/** @param versionOutput what `kind version` printed. Nothing is known about other images than the pinned one. */
export function isTooOldFor(nodeImage: string, versionOutput: string): boolean {
  const minor = Number(/^kind v0\.(\d+)/m.exec(versionOutput)?.[1] ?? OLDEST_KIND_MINOR);
  return minor < OLDEST_KIND_MINOR && withoutDigest(nodeImage) === withoutDigest(KIND_NODE_IMAGE);
}

export const kindTooOld = (program: string): OrreryError =>
  new OrreryError('old-kind', 'This version of kind is too old to load images onto the cluster’s nodes.', {
    remedy: `Replace ${program} with a newer kind, 0.${OLDEST_KIND_MINOR} or later.`,
  });
