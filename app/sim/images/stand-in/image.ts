import type { ProgramControls } from '../../linux/processes/controls.ts';
import { shells } from '../../userland/tools/sh.ts';
import { bitnamiLibraries } from '../bitnami-libraries.ts';
import { image, tags, type Image } from '../image.ts';
import { DEBIAN_LINKS, debianFiles, SHARED_MODES } from '../userlands.ts';
import { standInCopy } from './copy.ts';
import { isByAuthor, isKnownRepository } from './known.ts';
import { standInProgram } from './program.ts';

const SIZE_BYTES = 20_000_000;
/** Node agents and older samples, which write to root's directories. */
const RUNS_AS_ROOT = /\/(flannel(-io)?|calico|cilium)\/|\/(weave-\w+|fluentd[\w-]*|etcd|xtrabackup|nginxhttps)$/;
const VOLUMES: Readonly<Record<string, readonly string[]>> = {
  'docker.io/library/mongo': ['/data/db', '/data/configdb'],
};

/** A Debian system in which every missing program is the stand-in. */
export function standInImage(repository: string, tag: string): Image {
  const isOfficial = repository.startsWith('docker.io/library/');
  const isBitnami = /\/bitnami(legacy)?\//.test(repository);
  const name = repository.split('/').pop()!;
  return image({
    repository,
    tags: tags(tag, SIZE_BYTES, [tag]),
    standIn: {},
    missingProgram: standInProgram,
    programs: { '/usr/bin/cp': standInCopy, '/bin/ash': shells['ash']! },
    command: ['stand-in'],
    volumes: VOLUMES[repository] ?? [],
    // Manifests of published applications often set runAsNonRoot and rely on the image's user.
    user: isOfficial || RUNS_AS_ROOT.test(repository) ? '' : '1001',
    isUserGuessed: isByAuthor(repository) || !isKnownRepository(repository),
    files: { ...debianFiles([[name, isOfficial ? 1000 : 1001, '/tmp']]), ...(isBitnami ? bitnamiLibraries(name) : {}) },
    links: DEBIAN_LINKS,
    modes: SHARED_MODES,
    userland: 'debian',
    packages: ['bash', 'net', 'procps', 'vim', 'less', 'gettext', 'jq'],
  });
}

/** What an image volume shows of a stand-in: its Debian system would pass for the real image's files. */
export function standInVolume(standIn: Image, reference: string, controls: ProgramControls | undefined): Image {
  const remedy = 'Its volume holds a placeholder instead.';
  const text = controls?.notSimulated.report({ kind: 'image', what: `the content of the image ${reference}`, remedy });
  const { repository, layers = [] } = standIn;
  return image({ repository, tags: {}, layers, files: { '/stand-in.txt': `${text ?? remedy}\n` } });
}
