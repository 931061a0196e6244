// The packages of a simulated image. A real image has many more, and their versions here are approximate.
import { imageFiles } from '../../container-runtime/engine/root-filesystem.ts';
import { imageFinder, splitReference } from '../../images/catalogue.ts';
import type { FileSystem } from '../../linux/filesystem/filesystem.ts';
import { baseOf } from '../../linux/filesystem/path.ts';
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';
import type { Process } from '../../linux/processes/process.ts';
import { ALPINE_PACKAGES, DEBIAN_PACKAGES } from '../../userland/tools/installable.ts';

export interface Package {
  readonly name: string;
  readonly version: string;
}

export interface Inventory {
  readonly image: string;
  /** `debian`, `12.12`. Absent in an image without a distribution. */
  readonly system?: Package | undefined;
  readonly packages: readonly Package[];
}

export const compareVersions = new Intl.Collator('en', { numeric: true }).compare;

/** By system, the packages of its releases from this one on. The newest comes first. */
const BASE_PACKAGES: Readonly<Record<string, readonly (readonly [since: string, packages: string])[]>> = {
  alpine: [
    [
      '3.22',
      'apk-tools@2.14.9-r3 busybox@1.37.0-r19 libcrypto3@3.5.4-r0 libssl3@3.5.4-r0 musl@1.2.5-r10 zlib@1.3.1-r2',
    ],
    ['3.21', 'apk-tools@2.14.6-r3 busybox@1.37.0-r13 libcrypto3@3.3.5-r0 libssl3@3.3.5-r0 musl@1.2.5-r9 zlib@1.3.1-r2'],
    ['3.20', 'apk-tools@2.14.4-r1 busybox@1.36.1-r30 libcrypto3@3.3.2-r0 libssl3@3.3.2-r0 musl@1.2.5-r1 zlib@1.3.1-r1'],
    ['3.19', 'apk-tools@2.14.4-r0 busybox@1.36.1-r20 libcrypto3@3.1.8-r1 libssl3@3.1.8-r1 musl@1.2.4-r5 zlib@1.3.1-r0'],
    ['3.18', 'apk-tools@2.14.4-r0 busybox@1.36.1-r7 libcrypto3@3.1.7-r0 libssl3@3.1.7-r0 musl@1.2.4-r3 zlib@1.2.13-r1'],
    [
      '3.17',
      'apk-tools@2.12.14-r0 busybox@1.35.0-r31 libcrypto3@3.0.15-r0 libssl3@3.0.15-r0 musl@1.2.3-r5 zlib@1.2.13-r0',
    ],
    [
      '0',
      'apk-tools@2.12.7-r0 busybox@1.33.1-r8 libcrypto1.1@1.1.1t-r2 libssl1.1@1.1.1t-r2 musl@1.2.2-r4 zlib@1.2.11-r3',
    ],
  ],
  debian: [
    [
      '13',
      'apt@3.0.3 bash@5.2.37-2 coreutils@9.7-3 dpkg@1.22.21 libc6@2.41-12 libssl3@3.5.1-1 perl-base@5.40.1-6 tar@1.35-3',
    ],
    [
      '12',
      'apt@2.6.1 bash@5.2.15-2 coreutils@9.1-1 dpkg@1.21.22 libc6@2.36-9 libssl3@3.0.17-1 perl-base@5.36.0-7 tar@1.34-1',
    ],
    [
      '0',
      'apt@2.2.4 bash@5.1-2 coreutils@8.32-4 dpkg@1.20.13 libc6@2.31-13 libssl1.1@1.1.1w-0 perl-base@5.32.1-4 tar@1.34-1',
    ],
  ],
  ubuntu: [
    [
      '24.04',
      'apt@2.8.3 bash@5.2.21-2 coreutils@9.4-3 dpkg@1.22.6 libc6@2.39-0 libssl3@3.0.17-0 perl-base@5.38.2-3 tar@1.35-3',
    ],
    [
      '22.04',
      'apt@2.4.14 bash@5.1-6 coreutils@8.32-4 dpkg@1.21.1 libc6@2.35-0 libssl3@3.0.2-0 perl-base@5.34.0-3 tar@1.34-1',
    ],
    [
      '0',
      'apt@2.0.10 bash@5.0-6 coreutils@8.30-3 dpkg@1.19.7 libc6@2.31-0 libssl1.1@1.1.1f-1 perl-base@5.30.0-9 tar@1.30-7',
    ],
  ],
};

function systemOf(files: FileSystem): Package | undefined {
  const read = (path: string): string => (files.isFile(path) ? files.readText(path).trim() : '');
  const field = (key: string): string =>
    new RegExp(`^${key}="?([^"\\n]*)`, 'm').exec(read('/etc/os-release'))?.[1] ?? '';
  const name = field('ID');
  if (!Object.hasOwn(BASE_PACKAGES, name)) return undefined;
  return { name, version: name === 'debian' ? read('/etc/debian_version') : field('VERSION_ID') };
}

function systemPackages({ name, version }: Package, files: FileSystem): Package[] {
  const [, base = ''] = BASE_PACKAGES[name]!.find(([since]) => compareVersions(version, since) >= 0) ?? [];
  const isAlpine = name === 'alpine';
  // Alpine's /bin holds BusyBox's applets, which are no packages of their own.
  const has = (program: string): boolean =>
    files.isFile(`/usr/bin/${program}`) || (program === 'curl' && files.isFile('/bin/curl'));
  const added = Object.entries(isAlpine ? ALPINE_PACKAGES : DEBIAN_PACKAGES).filter(([, { programs }]) =>
    Object.keys(programs).every(has),
  );
  return [
    ...base
      .split(' ')
      .filter(Boolean)
      .map((entry) => ({ name: entry.split('@')[0]!, version: entry.split('@')[1]! })),
    ...added.map(([added, { version: addedVersion }]) => ({ name: added, version: addedVersion })),
  ];
}

/** Undefined: no registry has the image. */
export function inventoryOf({ world }: Process, reference: string): Inventory | undefined {
  const own = world.machine.controls?.images;
  const findImage = imageFinder(world.machine.earlierRelease !== undefined);
  const found = own?.find(reference) ?? findImage(reference);
  if (!found) return undefined;
  const baseName = own?.source(reference)?.base ?? reference;
  const base = baseName === 'scratch' ? undefined : findImage(baseName)?.image;
  if (baseName !== 'scratch' && (!base || base.standIn))
    throw new NotSimulatedError(
      'image',
      `the package list of ${baseName}`,
      'Scan an image that has a model, such as nginx:1.27 or alpine:3.18.',
    );
  const files = imageFiles(found.image);
  const system = systemOf(files);
  const { repository, tag = '' } = splitReference(baseName);
  const tags = Object.keys(base?.tags ?? {});
  const known = tags.includes(tag)
    ? tag
    : tags.find((one) => findImage(`${repository}:${one}`)?.info.id === findImage(baseName)?.info.id);
  const program =
    known && baseOf(repository) !== system?.name
      ? [{ name: baseOf(repository), version: base!.tags[known]!.version }]
      : [];
  const packages = [...program, ...(system ? systemPackages(system, files) : [])];
  return { image: reference, system, packages: packages.sort((a, b) => (a.name < b.name ? -1 : 1)) };
}
