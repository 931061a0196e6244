// What the repositories that Orrery keeps really contain, beside what Flux's objects ask of them.
import { posix } from 'node:path';
import { about, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { isSimilar, listed, named } from '../words.ts';
import { commitOf, hashOf, type FluxObject } from './objects.ts';

const withoutSuffix = (url = ''): string => url.replace(/(\.git)?\/?$/, '');

function refsOf({ spec }: FluxObject, context: Investigation): Readonly<Record<string, string>> | undefined {
  const git = context.cluster.capability('git');
  const name = git?.names().find((one) => withoutSuffix(git.locate(one).url) === withoutSuffix(spec?.url));
  return git && name ? context.lookUp('git refs', () => git.refs())?.[name] : undefined;
}

export function missingRef(source: FluxObject, ref: string, context: Investigation): Finding | undefined {
  const refs = refsOf(source, context);
  if (!refs) return undefined;
  const [folder, word] = ref.startsWith('refs/tags/') ? ['refs/tags/', 'tag'] : ['refs/heads/', 'branch'];
  const wanted = `${word} ${ref.slice(folder.length)}`;
  const missing = { ...about(source, `The ${wanted} was missing.`), retriedBy: 'Flux' };
  const past = context.ifOutdated(missing, { subject: 'it', has: 'appeared', was: false, is: ref in refs });
  if (past) return past;
  const others = Object.keys(refs).flatMap((one) => (one.startsWith(folder) ? one.slice(folder.length) : []));
  const asks = source.spec?.ref ? `names the ${wanted} in spec.ref` : `has no spec.ref, so Flux asks for the ${wanted}`;
  return about(source, `${named(source)} ${asks}, which the repository lacks. It has: ${listed(others)}.`);
}

export function missingRepository(source: FluxObject, context: Investigation): Finding | undefined {
  const git = context.cluster.capability('git');
  const urls = git?.names().map((name) => git.locate(name).url);
  if (!urls || urls.map(withoutSuffix).includes(withoutSuffix(source.spec?.url))) return undefined;
  return about(source, `No repository has the URL ${source.spec?.url}. These exist: ${listed(urls)}.`, {
    commands: ['lab git list'],
  });
}

export function missingFolder(object: FluxObject, source: FluxObject, context: Investigation): Finding | undefined {
  const git = context.cluster.capability('git');
  const checkout = { url: source.spec?.url ?? '', commit: hashOf(source.status?.artifact?.revision) };
  const files = git && context.lookUp(`files ${checkout.commit}`, () => git.fileNames(checkout));
  if (!files) return undefined;
  const path = posix.resolve('/', object.spec?.path ?? '').slice(1);
  const folders = [...new Set(files.flatMap(foldersAbove))];
  if (folders.includes(path))
    return about(
      source,
      `The folder ${path} is in Git, but ${named(source)} ignores all its files. Check spec.ignore and .sourceignore.`,
    );
  const similar = folders.filter((folder) => isSimilar(path, folder) || folder.endsWith(`/${path}`));
  const choice = similar.length > 0 ? `Similar: ${listed(similar)}` : `Its folders: ${listed(folders)}`;
  return about(object, `spec.path names the folder ${path}, which ${commitOf(checkout.commit)} lacks. ${choice}.`);
}

function foldersAbove(file: string): string[] {
  const folder = posix.dirname(file);
  return folder === '.' ? [] : [...foldersAbove(folder), folder];
}

/** A source that works, and does not have the newest push. */
export function unfetchedNote(source: FluxObject, context: Investigation): string | undefined {
  const { ref = {}, interval } = source.spec ?? {};
  const pin = (['commit', 'name', 'semver', 'tag'] as const).find((field) => ref[field]);
  const branch = ref.branch ?? (pin ? 'main' : 'master');
  const head = refsOf(source, context)?.[`refs/heads/${branch}`];
  const fetched = hashOf(source.status?.artifact?.revision);
  if (!head || !fetched || head === fetched) return undefined;
  const reason = pin ? `Its spec.ref has ${pin}: ${ref[pin]}` : `Flux looks for a newer one every ${interval}`;
  return `${named(source)} has ${commitOf(fetched)}, and the branch ${branch} is at ${commitOf(head)}. ${reason}.`;
}
