// What follows from kubernetes.json, the one file that names the version of Kubernetes.
import versions from './kubernetes.json' with { type: 'json' };

/** A minor version of Kubernetes, with the components that go with it. */
export interface MinorVersion {
  /** The release of a new cluster. */
  readonly initial: string;
  /** The newest release that apt offers. */
  readonly latest: string;
  readonly buildDate: string;
  readonly go: string;
  readonly etcd: string;
  readonly coreDns: string;
  readonly pause: string;
}

/** Newest first. An entry is never removed or changed, because saved clusters name its images. A correction is a new one. */
export const MINOR_VERSIONS: readonly MinorVersion[] = versions.minors;
export const CURRENT: MinorVersion = MINOR_VERSIONS[0]!;

/** `v1.30.2` → 30 */
export const minorNumberOf = (release: string): number => Number(release.split('.')[1]);
/** `v1.30.2` → `1.30` */
export const minorOf = (release: string): string => `1.${minorNumberOf(release)}`;

/** `v1.30.2` → 2 */
export const patchNumberOf = (release: string): number => Number(release.split('.')[2]);

/** The version of a new cluster, with its `v`. */
export const INITIAL_RELEASE: string = CURRENT.initial;
/** What the course upgrades to. */
export const LATEST_RELEASE: string = CURRENT.latest;
/** The version of a new cluster, without `v` and patch. */
export const KUBERNETES_MINOR: string = minorOf(INITIAL_RELEASE);

/** A neighbour of the initial release: `v1.30.2` and 1 → `v1.30.3` */
export const releaseAfter = (patches: number): string =>
  `v${KUBERNETES_MINOR}.${patchNumberOf(INITIAL_RELEASE) + patches}`;
/** A neighbour of the minor version: `1.30` and -1 → `1.29` */
export const minorAfter = (minors: number): string => `1.${minorNumberOf(INITIAL_RELEASE) + minors}`;

/** The first two numbers of etcd's version, which name its API and its storage format. */
export const ETCD_MINOR: string = CURRENT.etcd.split('.', 2).join('.');

/** Of the bundled kubectl. Its checksums are in build/resources/pinned.json. */
export const KUBECTL_RELEASE: string = versions.kubectl;
/** Built for the kind in build/resources/pinned.json, whose default image may be too new for the bundled kubectl. */
export const KIND_NODE_IMAGE: string = versions.kindNodeImage;
