import { createHash } from 'node:crypto';
import { remembered } from '../../base/collections/index.ts';
import type { ImageInfo } from '../container-runtime/cri.ts';
import { agnhost } from './agnhost.ts';
import { bitnamiImages } from './bitnami.ts';
import { alpine, officialBusybox } from './busybox.ts';
import { controlPlaneImages } from './control-plane.ts';
import { crash } from './crash.ts';
import { demoImages } from './demos.ts';
import { fluentd, goproxy, helloApp, nginxSlim, registryBusybox } from './documentation.ts';
import { guestbookImages } from './guestbook.ts';
import { hpaExample } from './hpa-example.ts';
import { httpdImage } from './httpd.ts';
import type { Image } from './image.ts';
import { memcached } from './memcached.ts';
import { mariadb, mysqlImage } from './mysql/image.ts';
import { nginx } from './nginx.ts';
import { isOnAlpine, onAlpine } from './on-alpine.ts';
import { nodeSamples } from './node-samples.ts';
import { pause } from './pause.ts';
import { podinfoImages } from './podinfo.ts';
import { earlierPostgres, postgres } from './postgres/image.ts';
import { privateWeb } from './private-web.ts';
import { pythonImage } from './python.ts';
import { redis } from './redis/image.ts';
import { bash, debian, ubuntu } from './systems.ts';
import { toolboxes } from './toolboxes.ts';
import { containousWhoami, echoServer, httpEcho, whoami } from './web-samples.ts';
import { webappColor } from './webapp-color.ts';
import { wordpress } from './wordpress.ts';
import { curlImage, leaker, perlImage, stressImage, vishStressImage } from './workloads.ts';
import { fluxImage } from './flux.ts';
import { standInImage } from './stand-in/image.ts';
import { OTHER_VERSIONS, STAND_IN_VERSIONS } from './stand-in/known-images.ts';
import {
  isByAuthor,
  isKnownRepository,
  isPlausibleDigest,
  isPlausibleTag,
  misspells,
  wellKnownRepositories,
  withoutVariant,
} from './stand-in/known.ts';

/** Every image that the simulated registries hold. */
export const IMAGES: readonly Image[] = [
  agnhost,
  alpine,
  bash,
  officialBusybox,
  containousWhoami,
  crash,
  curlImage,
  debian,
  echoServer,
  fluentd,
  goproxy,
  helloApp,
  hpaExample,
  httpdImage,
  httpEcho,
  leaker,
  mariadb,
  memcached,
  mysqlImage,
  nginx,
  nginxSlim,
  pause,
  perlImage,
  postgres,
  privateWeb,
  pythonImage,
  redis,
  registryBusybox,
  stressImage,
  ubuntu,
  vishStressImage,
  webappColor,
  whoami,
  wordpress,
  ...bitnamiImages,
  ...controlPlaneImages,
  ...demoImages,
  ...guestbookImages,
  ...nodeSamples,
  ...podinfoImages,
  ...toolboxes,
];

/** The same as releases up to 0.11.0 had them. The first model of a repository counts. */
const EARLIER_IMAGES: readonly Image[] = [earlierPostgres, ...IMAGES];

export interface FoundImage {
  readonly image: Image;
  readonly info: ImageInfo;
}

/** Each container asks for its image several times. */
const MOST_REMEMBERED = 1_000;

/** `nginx` → `docker.io/library/nginx:latest`. models distribution/reference: splitDockerDomain */
export const normalizeReference = remembered(MOST_REMEMBERED, (reference: string): string => {
  const [path = '', digest] = reference.split('@');
  const first = path.split('/')[0]!;
  const hasDomain = path.includes('/') && (first.includes('.') || first.includes(':') || first === 'localhost');
  const [domain, rest] = hasDomain
    ? [first === 'index.docker.io' ? 'docker.io' : first, path.slice(first.length + 1)]
    : ['docker.io', path];
  const full = `${domain}/${domain === 'docker.io' && !rest.includes('/') ? 'library/' : ''}${rest}`;
  if (digest) return `${full}@${digest}`;
  return /:[^/]+$/.test(full) ? full : `${full}:latest`;
});

/** Registries that serve what another one holds: old addresses of Kubernetes' own images, and copies of Docker Hub's. */
const MIRRORS: readonly (readonly [prefix: string, of: string])[] = [
  ['registry-1.docker.io/', 'docker.io/'],
  ['k8s.gcr.io/', 'registry.k8s.io/'],
  ['gcr.io/google-containers/', 'registry.k8s.io/'],
  ['gcr.io/google_containers/', 'registry.k8s.io/'],
  ['public.ecr.aws/docker/library/', 'docker.io/library/'],
  ['mirror.gcr.io/library/', 'docker.io/library/'],
  ['gcr.io/google_samples/gb-', 'us-docker.pkg.dev/google-samples/containers/gke/gb-'],
  ['gcr.io/google_samples/', 'gcr.io/google-samples/'],
];

function heldAs(repository: string): string {
  const mirror = MIRRORS.find(([prefix]) => repository.startsWith(prefix));
  return mirror ? mirror[1] + repository.slice(mirror[0].length) : repository;
}

/** Undefined: the registry does not know it. */
export const findImage = remembered(MOST_REMEMBERED, (reference: string) => lookUp(reference, IMAGES));

const findEarlierImage = remembered(MOST_REMEMBERED, (reference: string): FoundImage | undefined => {
  const [earlier, current] = [lookUp(reference, EARLIER_IMAGES), findImage(reference)];
  if (!earlier || earlier.info.id === current?.info.id) return current;
  return { ...earlier, image: { ...earlier.image, hasEarlierTag: true } };
});

export type ImageFinder = (reference: string) => FoundImage | undefined;

/** No tag moves in a saved cluster, because a database cannot read the files of another major version. */
export const imageFinder = (isFromEarlierRelease: boolean): ImageFinder =>
  isFromEarlierRelease ? findEarlierImage : findImage;

export function splitReference(reference: string): { repository: string; tag?: string; digest?: string } {
  const [name = '', digest] = normalizeReference(reference).split('@');
  const [repository = '', tag] = name.split(/:(?=[^/]*$)/);
  return { repository, tag, digest };
}

const modelOf = (repository: string, models = IMAGES): Image | undefined =>
  models.find((candidate) => candidate.repository === repository);

export function hasRepository(repository: string): boolean {
  const held = heldAs(repository);
  return modelOf(held) !== undefined || (isKnownRepository(held) && !intendedRepository(held));
}

/** The known repository of which this one is a misspelling. */
export function intendedRepository(repository: string): string | undefined {
  const held = heldAs(repository);
  const known = [...IMAGES.map((model) => model.repository), ...wellKnownRepositories()];
  // Numbered variants of a name, such as app2, are other images.
  const stem = (name: string): string => name.replace(/\d+$/, '');
  return known.includes(held) ? undefined : known.find((one) => stem(one) !== stem(held) && misspells(held, one));
}

function lookUp(reference: string, models: readonly Image[]): FoundImage | undefined {
  const { repository, tag, digest } = splitReference(reference);
  if (digest === undefined) return lookUpTag(repository, tag ?? 'latest', models);
  const model = modelOf(heldAs(repository), models);
  const tags = Object.keys(model?.tags ?? {}).sort((a, b) => Number(b === 'latest') - Number(a === 'latest'));
  const named = model && tags.find((one) => digestOf(model.repository, buildOf(model, one), 'manifest') === digest);
  if (named !== undefined) return lookUpTag(repository, named, models);
  // A digest from a real registry: only the tag beside it tells the version.
  const found = isPlausibleDigest(digest) ? lookUpTag(repository, tag ?? tags[0] ?? 'latest', models) : undefined;
  if (!found) return undefined;
  const image =
    model && !tag ? { ...found.image, standIn: { modelVersion: model.tags[tags[0]!]!.version } } : found.image;
  return { image, info: { ...found.info, repoDigests: [`${repository}@${digest}`] } };
}

function lookUpTag(repository: string, tag: string, models: readonly Image[]): FoundImage | undefined {
  const reference = `${repository}:${tag}`;
  const held = heldAs(repository);
  const model = modelOf(held, models);
  if (model && Object.hasOwn(model.tags, tag)) return describe(model, tag, reference);
  if (STAND_IN_VERSIONS[held]?.test(tag)) return describe(standInImage(held, tag), tag, reference);
  // Bitnami's charts, CSI drivers and books use many more tags than the models have.
  const hasManyTags = isByAuthor(held) || /\/(bitnami|bitnamilegacy|sig-storage)\//.test(held);
  if (model && !hasManyTags) return otherTagOf(model, tag, reference);
  if (!hasRepository(held) || !isPlausibleTag(held, tag)) return undefined;
  return describe(fluxImage(held, tag) ?? standInImage(held, tag), tag, reference);
}

/** A variant of a modelled version is that model. For another real version the closest model stands in. */
function otherTagOf(model: Image, tag: string, reference: string): FoundImage | undefined {
  const otherVersions = OTHER_VERSIONS[model.repository];
  const [first = ''] = tag.split('-');
  const plain = withoutVariant(tag);
  if (!otherVersions || plain === undefined) return undefined;
  const as = (known: string): FoundImage => describe({ ...model, tags: { [tag]: model.tags[known]! } }, tag, reference);
  if (Object.hasOwn(model.tags, first)) return as(first);
  if (!otherVersions.test(first) && plain !== 'latest') return undefined;
  const compare = new Intl.Collator('en', { numeric: true }).compare;
  const numbered = Object.keys(model.tags)
    .filter((known) => /^v?[\d.]+$/.test(known))
    .sort(compare);
  // Another major version may keep its data elsewhere, as PostgreSQL 18 does.
  const sameMajor = numbered.filter((known) => parseInt(known) === parseInt(first));
  const candidates = sameMajor.length > 0 ? sameMajor : numbered;
  const closest = candidates.find((known) => compare(known, first) > 0) ?? candidates.at(-1) ?? 'latest';
  const { image, info } = as(closest);
  return { image: { ...image, standIn: { modelVersion: model.tags[closest]!.version } }, info };
}

/** What a tag stands for: two that lead to the same build are the same image. */
function buildOf(image: Image, tag: string): string {
  const { version } = image.tags[tag]!;
  return isOnAlpine(image, tag) ? `${version}-alpine` : version;
}

function describe(image: Image, tag: string, reference: string): FoundImage {
  const { repository, user } = image;
  const { version, sizeBytes } = image.tags[tag]!;
  const build = buildOf(image, tag);
  return {
    image: built(image, build, version),
    info: {
      id: digestOf(repository, build, 'configuration'),
      repoTags: [reference],
      repoDigests: [`${repository}@${digestOf(repository, build, 'manifest')}`],
      sizeBytes,
      user,
    },
  };
}

function digestOf(repository: string, version: string, salt: string): string {
  return `sha256:${createHash('sha256').update(`${repository} ${version} ${salt}`).digest('hex')}`;
}

const versions = new Map<string, Image>();

/** With the files and variables that name the version, on the system that it was built on. */
function built(image: Image, build: string, version: string): Image {
  if (!image.withVersion && build === version) return image;
  const key = `${image.repository}@${build}`;
  let made = versions.get(key);
  if (!made) {
    const whole = { ...image, ...image.withVersion?.(version) };
    versions.set(key, (made = build === version ? whole : onAlpine(whole)));
  }
  return made;
}
