import { image, tags, type Image } from './image.ts';
import { releases } from './releases.ts';
import { ALPINE_FILES, alpineFiles, BUSYBOX_FILES, SHARED_MODES } from './userlands.ts';
import { observed } from '../userland/tools/network/observed.ts';
import { oldNslookup } from '../userland/tools/network/old-nslookup.ts';

export const busybox = image({
  repository: 'docker.io/library/busybox',
  tags: {
    ...releases(
      {
        '1.28': [4, 727_869],
        '1.29': [3, 729_000],
        '1.30': [1, 755_901],
        '1.31': [1, 764_619],
        '1.32': [1, 770_000],
        '1.33': [1, 776_814],
        '1.34': [1, 783_846],
        '1.35': [0, 2_152_262],
        '1.36': [1, 2_157_781],
        '1.37': [0, 2_223_686],
      },
      { variants: { '-glibc': 2_223_686, '-musl': 870_000, '-uclibc': 770_000 } },
    ),
    ...tags('1.37.0', 2_223_686, ['latest', '1', 'stable', 'glibc', 'musl', 'uclibc', 'unstable']),
  },
  command: ['sh'],
  files: BUSYBOX_FILES,
  modes: SHARED_MODES,
  userland: 'busybox',
});

export const OLD_APPLETS = { '/bin/nslookup': observed(oldNslookup) };

/** The published image. Other images are built on `busybox`, whatever their own version is. */
export const officialBusybox: Image = {
  ...busybox,
  withVersion: (version) => (version.startsWith('1.28.') ? { programs: OLD_APPLETS } : {}),
};

/** What other images are built on: the newest Alpine. */
export const alpineSystem = image({
  ...busybox,
  repository: 'docker.io/library/alpine',
  tags: {
    ...releases({
      '3.9': [6, 2_770_000],
      '3.10': [9, 2_800_000],
      '3.11': [13, 2_810_000],
      '3.12': [12, 2_810_000],
      '3.13': [12, 2_820_000],
      '3.14': [10, 2_834_000],
      '3.15': [11, 2_820_000],
      '3.16': [9, 2_812_000],
      '3.17': [10, 3_384_000],
      '3.18': [12, 3_402_542],
      '3.19': [9, 3_419_706],
      '3.20': [8, 3_626_000],
      '3.21': [5, 3_644_000],
      '3.22': [2, 3_802_452],
    }),
    ...tags('3.22.2', 3_802_452, ['latest', '3']),
  },
  command: ['/bin/sh'],
  files: ALPINE_FILES,
});

export const alpine: Image = { ...alpineSystem, withVersion: (version) => ({ files: alpineFiles(version) }) };
