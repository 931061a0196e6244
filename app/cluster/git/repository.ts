// Reads and writes a bare repository with a library, so no hook, filter or setting in it can start a program.
import fs from 'node:fs';
import path from 'node:path';
import git from 'isomorphic-git';
import semver from 'semver';
import { FluxError, type Checkout, type FetchedCommit, type GitReference } from '../git.ts';
import { blobSize } from './object-size.ts';
import { addMissingSettings, REMOTE_SETTINGS } from './settings.ts';
import { ignoredBy } from './source-ignore.ts';

const MIB = 1024 * 1024;
const MAX_ENTRIES = 2_000;
const MAX_COMMIT_BYTES = 8 * MIB;
const MAX_PACKED_BYTES = 32 * MIB;
const SUBJECT_LENGTH = 50;
/** Git's own locks and peeled tags, and hidden files such as Finder's .DS_Store. */
const NOT_A_REF = /\/\.|(\.lock|\^\{\})$/;

/** models fluxcd/pkg/sourceignore */
const ALWAYS_IGNORED = ['.git/', '.gitignore', '.gitmodules', '.gitattributes'];
const IGNORED_BY_DEFAULT = (
  '*.jpg *.jpeg *.gif *.png *.wmv *.flv *.tar.gz *.zip .github/ .circleci/ .travis.yml .gitlab-ci.yml appveyor.yml ' +
  '.drone.yml cloudbuild.yaml codeship-services.yml codeship-steps.yml .goreleaser.yml .sops.yaml .flux.yaml'
).split(' ');

/** Also repairs a repository that came back from a backup, which may have dropped its empty folders. */
export async function initialize(gitdir: string, { bare }: { bare: boolean }): Promise<void> {
  await git.init({ fs, gitdir, dir: bare ? gitdir : path.dirname(gitdir), bare, defaultBranch: 'main' });
  for (const folder of ['objects/pack', 'refs/heads']) fs.mkdirSync(path.join(gitdir, folder), { recursive: true });
  if (bare) await addMissingSettings(gitdir, REMOTE_SETTINGS);
}

/** A fetch between two folders. */
export function copyObjects(from: string, to: string): void {
  fs.cpSync(path.join(from, 'objects'), path.join(to, 'objects'), { recursive: true, force: false });
}

export async function readRefs(gitdir: string): Promise<Record<string, string>> {
  const refs: Record<string, string> = {};
  for (const name of await git.listRefs({ fs, gitdir, filepath: 'refs' })) {
    const ref = `refs/${name}`;
    if (!NOT_A_REF.test(ref)) refs[ref] = await git.resolveRef({ fs, gitdir, ref });
  }
  return refs;
}

export async function writeRefs(gitdir: string, refs: Readonly<Record<string, string>>): Promise<void> {
  for (const ref of Object.keys(await readRefs(gitdir))) if (!refs[ref]) await git.deleteRef({ fs, gitdir, ref });
  for (const [ref, value] of Object.entries(refs)) await git.writeRef({ fs, gitdir, ref, value, force: true });
}

/** An annotated tag leads to its commit. */
export async function describeCommit(gitdir: string, oid: string): Promise<Omit<FetchedCommit, 'revision'>> {
  refuseHugePacks(gitdir);
  // A tag can name a file.
  if (blobSize(gitdir, oid) > MAX_COMMIT_BYTES) throw new Error(`${oid} is not a commit`);
  const found = await git.readCommit({ fs, gitdir, oid });
  const line = found.commit.message.split('\n')[0]!.replace(/\p{Cc}/gu, ' ');
  return { commit: found.oid, subject: line.length > SUBJECT_LENGTH ? `${line.slice(0, SUBJECT_LENGTH)}...` : line };
}

/** models fluxcd/pkg/git/gogit: Clone */
export async function resolve(gitdir: string, url: string, ref: GitReference): Promise<FetchedCommit> {
  const refs = await readRefs(gitdir);
  if (Object.keys(refs).length === 0) throw new FluxError('EmptyGitRepository', 'git repository is empty');
  const at = async (name: string | undefined, oid: string): Promise<FetchedCommit> => {
    const found = await describeCommit(gitdir, oid);
    return { ...found, revision: `${name ? `${name}@` : ''}sha1:${found.commit}` };
  };
  const oidOf = (name: string, missing = `unable to clone '${url}': couldn't find remote ref "${name}"`): string => {
    if (!Object.hasOwn(refs, name)) throw new Error(missing);
    return refs[name]!;
  };
  if (ref.commit) {
    if (ref.branch) oidOf(`refs/heads/${ref.branch}`);
    const missing = new Error(`unable to resolve commit object for '${ref.commit}': object not found`);
    if (!/^[\da-f]{40}$/.test(ref.commit)) throw missing;
    return at(ref.branch, ref.commit).catch((error: unknown) => {
      throw error instanceof FluxError ? error : missing;
    });
  }
  if (ref.name) return at(ref.name, oidOf(ref.name, `unable to resolve ref '${ref.name}' to a specific commit`));
  const tag = ref.semver ? newestTag(Object.keys(refs), ref.semver) : ref.tag;
  if (tag) return at(tag, oidOf(`refs/tags/${tag}`));
  const branch = ref.branch || 'master';
  return at(branch, oidOf(`refs/heads/${branch}`));
}

function newestTag(refs: readonly string[], range: string): string {
  const tags = refs.flatMap((ref) => /^refs\/tags\/(.+)/.exec(ref)?.[1] ?? []);
  const newest = semver.maxSatisfying(tags, range.replaceAll(',', ' '));
  if (!newest) throw new Error(`no match found for semver: ${range}`);
  return newest;
}

/** The files of Flux's artifact, by path. As there, symbolic links and submodules are left out. */
export async function readFiles(gitdir: string, checkout: Checkout): Promise<Map<string, Buffer>> {
  refuseHugePacks(gitdir);
  const store = { fs, gitdir, cache: {} };
  const blobs: [file: string, oid: string][] = [];
  const used = { entries: 0, bytes: 0 };
  const walk = async (tree: string, folder: string): Promise<void> => {
    for (const { type, mode, oid, path: name } of (await git.readTree({ ...store, oid: tree })).tree) {
      if (++used.entries > MAX_ENTRIES) throw tooLarge(`a commit with more than ${MAX_ENTRIES} files and folders`);
      if (type === 'tree') await walk(oid, `${folder}${name}/`);
      else if (mode.startsWith('100')) blobs.push([folder + name, oid]);
    }
  };
  const read = async (oid: string): Promise<Buffer> => {
    used.bytes += blobSize(gitdir, oid);
    if (used.bytes > MAX_COMMIT_BYTES) throw tooLarge(`a commit with more than ${MAX_COMMIT_BYTES / MIB} MiB of files`);
    return Buffer.from((await git.readBlob({ ...store, oid })).blob);
  };
  await walk(checkout.commit, '');
  const patterns: string[] = [];
  for (const [file, oid] of blobs)
    if (path.posix.basename(file) === '.sourceignore')
      patterns.push(...patternsOf(String(await read(oid)), path.posix.dirname(file)));
  patterns.push(...patternsOf(checkout.ignore ?? '', '.'));
  const isIgnored = ignoredBy([...ALWAYS_IGNORED, ...(patterns.length > 0 ? patterns : IGNORED_BY_DEFAULT)]);
  const files = new Map<string, Buffer>();
  for (const [file, oid] of blobs) if (!isIgnored(file)) files.set(file, await read(oid));
  return files;
}

export function fileNames(gitdir: string, commit: string): Promise<string[]> {
  refuseHugePacks(gitdir);
  return git.listFiles({ fs, gitdir, ref: commit });
}

/** The lines of an ignore file, as they would be written at the top of the repository. */
function patternsOf(text: string, folder: string): string[] {
  const lines = text.split(/\r?\n/).filter((line) => line.trim() && !line.startsWith('#'));
  if (folder === '.') return lines;
  return lines.map((line) =>
    line.replace(/^(!?)\/?/, (_, not: string) => `${not}/${folder}/${/\/./.test(line) ? '' : '**/'}`),
  );
}

/** The library reads a whole pack into memory. A push leaves none, but git gc does, and so did earlier versions. */
function refuseHugePacks(gitdir: string): void {
  const packs = path.join(gitdir, 'objects/pack');
  let bytes = 0;
  for (const file of fs.existsSync(packs) ? fs.readdirSync(packs) : [])
    bytes += fs.statSync(path.join(packs, file), { throwIfNoEntry: false })?.size ?? 0;
  if (bytes <= MAX_PACKED_BYTES) return;
  throw tooLarge(
    `a repository with more than ${MAX_PACKED_BYTES / MIB} MiB of packed history`,
    'force-push a history without the large files, then run git gc --prune=now in the remote that lab git list shows',
  );
}

function tooLarge(
  what: string,
  cure = 'remove all but the manifests with git rm --cached, commit and push',
): FluxError {
  return FluxError.notSimulated({ kind: 'limit', what, remedy: `It is too large: ${cure}.` });
}
