import path from 'node:path';
import { OrreryError, toErrorData } from '../base/errors/index.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { OwnImagesCapability, OwnImageView, ReadBuildContext } from '../cluster/own-images.ts';
import { namesRegistry, REGISTRY_HOST } from '../shared/registry.ts';
import { readBuildContext } from './build-context.ts';
import type { LabCommand } from './command.ts';
import { parseFlags } from './flags.ts';
import { login, push, pushedImages } from './registry-commands.ts';
import { watchTags } from './reused-tags.ts';
import { encodingWarnings } from './script-encodings.ts';

const USAGE =
  'usage: lab image build -t NAME FOLDER, list, tag SOURCE TARGET, remove NAME, add NAME, login REGISTRY or push NAME';
const BUILD_USAGE =
  'usage: lab image build -t NAME[:TAG] [-f FILE] [--build-arg KEY=VALUE] [--target STAGE] [-q] FOLDER';
const BUILD_FLAGS = {
  tag: { type: 'string', short: 't', multiple: true },
  file: { type: 'string', short: 'f' },
  'build-arg': { type: 'string', multiple: true },
  target: { type: 'string' },
  quiet: { type: 'boolean', short: 'q' },
  /** The caller's folder, added by the `lab` program. */
  cwd: { type: 'string' },
} as const;
const REFERENCE = /^([a-z0-9.-]+:\d+\/)?[a-z0-9]+(([./]|__?|-+)[a-z0-9]+)*(:\w[\w.-]{0,127})?(@sha256:[0-9a-f]{64})?$/;
const MAX_NAME_LENGTH = 255;
const MAX_TAG_LENGTH = 128;
const MAX_LOG_LENGTH = 64 * 1024;
const LATEST_NOTE =
  'Note: Pods always pull the tag "latest", which fails on a real cluster unless a registry has the image. Use a version tag.';

const USAGE_EVERYWHERE = [
  'lab image build -t NAME FOLDER     Build a Dockerfile and load it on every node',
  '  -f FILE                          Use another Dockerfile',
  '  --build-arg KEY=VALUE            Set the value of an ARG',
  '  --target STAGE                   Build this stage instead of the last',
  '  -q                               Print the steps only if the build fails',
  'lab image list                     List your images',
  'lab image tag SOURCE TARGET        Give an image another name',
  'lab image remove NAME              Remove one of your images',
];
const USAGE_ON_KIND = [
  ...USAGE_EVERYWHERE,
  'lab image add NAME                 Load an image from Docker on every node',
];

export const imageCommand: LabCommand = {
  section: 'images',
  usage: [
    ...USAGE_EVERYWHERE,
    'lab image add NAME                 Load an image on every node; an unknown one runs as a stand-in',
    '  --all                            Add every unknown image that Pods name',
    'lab image login REGISTRY           Log in to the simulated registry, with -u and -p',
    `lab image push NAME                Push an image to ${REGISTRY_HOST}`,
  ],
  usageOnRealCluster: USAGE_ON_KIND,
  needs: 'ownImages',
  assistance: 'tool',
  run: (args, { cluster }) => runImageCommand(args, cluster),
};

/** `lab image …` @param readOnNode takes the place of the computer's files */
export async function runImageCommand(
  [verb = 'list', ...args]: readonly string[],
  cluster: Cluster,
  readOnNode?: ReadBuildContext,
): Promise<string> {
  if (verb === 'help' || [verb, ...args].some((word) => ['--help', '-h'].includes(word)))
    return imageCommand.usage.join('\n');
  const images = cluster.capability('ownImages');
  if (!images)
    throw new Error('images can be loaded only into a simulated or kind cluster. For this one, push to a registry.');
  if (verb === 'build') return build(args, cluster, images, readOnNode);
  if (verb === 'login') return login(args, cluster);
  const [name = '', target = ''] = args;
  if (['list', 'ls'].includes(verb) && args.length === 0) return table(await images.list()) + pushedImages(cluster);
  if (verb === 'push' && args.length === 1) return push(checkedTag(name), cluster);
  if (verb === 'add' && args.length === 1)
    return name === '--all' ? addAll(cluster, images) : images.add(checked(name));
  if (verb === 'tag' && args.length === 2) {
    const notes = await watchTags(loadedTags([checkedTag(target)], cluster), cluster, images);
    await images.tag(checked(name), target);
    return [`Tagged ${name} as ${target}`, ...(await notes())].join('\n');
  }
  if (!['remove', 'rm'].includes(verb) || args.length !== 1) throw new Error(USAGE);
  await images.remove(checked(name));
  return `Removed ${name}. Running containers keep it.`;
}

async function addAll(cluster: Cluster, images: OwnImagesCapability): Promise<string> {
  const unknown = cluster.capability('standIns')?.unknownImages();
  if (!unknown) throw new Error('only the simulated cluster has stand-ins. Name the image to load: lab image add NAME');
  const lines: string[] = [];
  for (const name of unknown)
    lines.push(
      REFERENCE.test(name) ? await images.add(name) : `Skipped ${JSON.stringify(name)}, which is no valid image name.`,
    );
  return lines.join('\n') || 'No Pod names an unknown image. Apply your manifests first.';
}

function checked(name: string): string {
  if (name.length > MAX_NAME_LENGTH)
    throw new Error(`invalid image name: it has ${name.length} characters, and the limit is ${MAX_NAME_LENGTH}`);
  const tag = /:([^/:@]*)(@|$)/.exec(name)?.[1] ?? '';
  if (tag.length > MAX_TAG_LENGTH)
    throw new Error(`invalid image name: its tag has ${tag.length} characters, and the limit is ${MAX_TAG_LENGTH}`);
  if (REFERENCE.test(name)) return name;
  const hint = REFERENCE.test(name.toLowerCase()) ? 'the repository name must be lowercase' : 'write it like shop:v1';
  throw new Error(`invalid image name ${JSON.stringify(name)}: ${hint}`);
}

function checkedTag(name: string): string {
  if (name.includes('@')) throw new Error('a tag cannot contain a digest');
  return checked(name);
}

async function build(
  args: readonly string[],
  cluster: Cluster,
  images: OwnImagesCapability,
  readOnNode?: ReadBuildContext,
): Promise<string> {
  const { values, positionals } = parseFlags(args, BUILD_FLAGS, BUILD_USAGE);
  const tags = (values.tag ?? []).map(checkedTag);
  const [tag, ...otherTags] = tags;
  if (!tag) throw new OrreryError('bad-flag', 'name the image with -t', { remedy: BUILD_USAGE });
  if (positionals.length !== 1)
    throw new OrreryError('bad-flag', 'name one folder to build, such as "." for this one', { remedy: BUILD_USAGE });
  const { cwd = '', file, target } = values;
  const context = await (readOnNode ?? localReader(cwd))(positionals[0]!, file);
  const buildArgs = Object.fromEntries((values['build-arg'] ?? []).map(keyAndValue));
  const warnings = (await encodingWarnings(context.files)).map((line) => `${line}\n`).join('');
  const loaded = loadedTags(tags, cluster);
  const notes = await watchTags(loaded, cluster, images);
  let log = '';
  try {
    await images.build(
      { ...context, tag, target, args: buildArgs },
      (text) => (log = (log + text).slice(-MAX_LOG_LENGTH)),
    );
  } catch (error) {
    const { message, remedy: known } = toErrorData(error);
    const hasMetLimit = `${log}${message}`.includes('is not simulated');
    const remedy = known ?? (hasMetLimit ? `To run a stand-in without a build: lab image add ${tag}` : undefined);
    throw new OrreryError('build-failed', `the build failed\n${log}${warnings}ERROR: ${message}`, {
      remedy,
      cause: error,
    });
  }
  for (const other of otherTags) await images.tag(tag, other);
  const unpushed = tags.filter((name) => !loaded.includes(name));
  const isOnlyLatest = loaded.length > 0 && loaded.every((name) => !/:(?!latest$)[^/]+$/.test(name));
  const lines = [
    loaded.length > 0 && `Built ${loaded.join(', ')} and loaded it on every node.`,
    unpushed.length > 0 && `Built ${unpushed.join(', ')}. Nodes can pull it once you push it.`,
    isOnlyLatest && LATEST_NOTE,
    ...(await notes()),
  ];
  return `${values.quiet ? '' : log}${warnings}${lines.filter(Boolean).join('\n')}`;
}

/** Those that reach the nodes without a push. */
function loadedTags(tags: readonly string[], cluster: Cluster): string[] {
  return tags.filter((name) => !(cluster.capability('registry') && namesRegistry(name)));
}

function localReader(cwd: string): ReadBuildContext {
  return (typed, file) => {
    const folder = path.resolve(cwd, typed);
    return readBuildContext(folder, path.resolve(cwd, file ?? path.join(folder, 'Dockerfile')));
  };
}

function keyAndValue(text: string): [string, string] {
  const equals = text.indexOf('=');
  if (equals < 1) throw new Error(`--build-arg needs KEY=VALUE, not ${JSON.stringify(text)}`);
  return [text.slice(0, equals), text.slice(equals + 1)];
}

function table(images: readonly OwnImageView[]): string {
  if (images.length === 0) return 'You have no images. Build one with: lab image build -t NAME:TAG .';
  const width = Math.max(5, ...images.map(({ name }) => name.length));
  const rows = images.map(({ name, id, sizeBytes, isStandIn }) => {
    const shortId = id.replace('sha256:', '').slice(0, 12);
    return `${name.padEnd(width)}   ${shortId}   ${(sizeBytes / 1e6).toFixed(1)}MB${isStandIn ? ' (stand-in)' : ''}`;
  });
  return [`${'IMAGE'.padEnd(width)}   ${'ID'.padEnd(12)}   SIZE`, ...rows].join('\n');
}
