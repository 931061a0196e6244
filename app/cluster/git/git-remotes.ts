import { createHash } from 'node:crypto';
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { OrreryError } from '../../base/errors/index.ts';
import { Turns } from '../../base/lifecycle/index.ts';
import type { Cause } from '../../contracts/trace/index.ts';
import { logDefect } from '../../shared/defect.ts';
import { defaultTools, FluxError } from '../git.ts';
import type {
  BuildOptions,
  Checkout,
  GitCapability,
  GitReference,
  GitRefs,
  GitRemote,
  GitServer,
  WorkingFiles,
} from '../git.ts';
import { Renderer } from './renderer.ts';

const HOST = 'git.orrery.internal';
const NAME = /^[a-z\d]([a-z\d-]{0,61}[a-z\d])?$/;
const PUSH_POLL_MS = 500;

// A cluster without a repository never loads the library.
const repository = () => import('./repository.ts');
const connection = () => import('./connect.ts');
const workingCopy = () => import('./working-copy.ts');

interface GitRemotesOptions {
  /** Absent: a temporary folder. */
  readonly folder: string | undefined;
  readonly tools: string | undefined;
  /** @returns the cause of all that the commit leads to */
  readonly onPush: (push: { commit: string; subject: string }) => Cause;
}

/** The bare repositories of one cluster. The learner's Git writes to their folders, so there is no port. */
export class GitRemotes implements GitCapability, GitServer {
  readonly #options: GitRemotesOptions;
  readonly #turns = new Turns();
  /** By commit. */
  readonly #pushes = new Map<string, Cause>();
  #folder: string | undefined;
  #renderer: Renderer | undefined;
  #seen: GitRefs | undefined;
  #poll: NodeJS.Timeout | undefined;

  constructor(options: GitRemotesOptions) {
    this.#options = options;
    this.#folder = options.folder;
    if (this.names().length > 0) this.#watch();
  }

  names(): string[] {
    const entries = this.#folder && existsSync(this.#folder) ? readdirSync(this.#folder) : [];
    return entries.flatMap((entry) => /^([^.]+)\.git$/.exec(entry)?.[1] ?? []).sort();
  }

  locate(name: string): GitRemote {
    this.#folder ??= mkdtempSync(path.join(tmpdir(), 'orrery-git-'));
    const remote = path.resolve(this.#folder, `${name}.git`).split(path.sep).join('/');
    return { remote, url: `https://${HOST}/${name}.git` };
  }

  async create(name: string): Promise<GitRemote> {
    if (!NAME.test(name))
      throw new OrreryError('bad-name', `${JSON.stringify(name)} cannot be the name of a repository.`, {
        remedy: 'Use up to 63 lower-case letters, digits and dashes.',
      });
    if (this.names().includes(name))
      throw new OrreryError('repository-exists', `The repository ${name} already exists.`, {
        remedy: 'lab git list shows its addresses.',
      });
    await (await repository()).initialize(this.locate(name).remote, { bare: true });
    await this.#noticePushes();
    this.#watch();
    return this.locate(name);
  }

  async connect(name: string, folder: string): Promise<void> {
    const { remote } = this.names().includes(name) ? this.locate(name) : await this.create(name);
    await (await repository()).initialize(remote, { bare: true });
    await (await connection()).connect(folder, name, remote);
  }

  async checkPushTarget(name: string, folder: string): Promise<void> {
    await (await connection()).checkPushTarget(folder, this.locate(name).remote);
  }

  async refs(): Promise<GitRefs> {
    const all: Record<string, GitRefs[string]> = {};
    for (const name of this.names()) all[name] = await (await repository()).readRefs(this.locate(name).remote);
    return all;
  }

  restore(refs: GitRefs, folder?: string): Promise<string[]> {
    return this.#turns.take(async () => {
      const saved: string[] = [];
      for (const name of this.names().filter((known) => Object.hasOwn(refs, known))) {
        const { remote } = this.locate(name);
        if (folder) saved.push(...(await (await workingCopy()).resetTo(folder, name, remote, refs[name]!)));
        await (await repository()).writeRefs(remote, refs[name]!);
      }
      this.#seen = await this.refs();
      return saved;
    });
  }

  async saveFiles(folder: string): Promise<WorkingFiles> {
    return (await workingCopy()).saveFiles(folder);
  }

  async restoreFiles(folder: string, files: WorkingFiles): Promise<void> {
    await (await workingCopy()).restoreFiles(folder, files);
  }

  async fetch(url: string, ref: GitReference): ReturnType<GitServer['fetch']> {
    const found = await (await repository()).resolve(this.#folderOf(url), url, ref);
    await this.#noticePushes();
    const push = this.#pushes.get(found.commit) ?? [];
    return { ...found, push };
  }

  async fileNames({ url, commit }: Checkout): Promise<string[]> {
    return (await repository()).fileNames(this.#folderOf(url), commit);
  }

  async measure(checkout: Checkout): ReturnType<GitServer['measure']> {
    const hash = createHash('sha256');
    let size = 0;
    for (const [file, bytes] of await this.#filesOf(checkout)) {
      hash.update(`${file}\0${bytes.length}\0`).update(bytes);
      size += bytes.length;
    }
    return { digest: `sha256:${hash.digest('hex')}`, size };
  }

  render(checkout: Checkout, options: BuildOptions): ReturnType<GitServer['render']> {
    return this.#turns.take(async () => {
      const files = await this.#filesOf(checkout);
      this.#renderer ??= new Renderer(this.#options.tools ?? defaultTools());
      return this.#renderer.render(files, options);
    });
  }

  /** Deletes all repositories. */
  async clear(): Promise<void> {
    await this.#stopWatching();
    for (const name of this.names()) rmSync(this.locate(name).remote, { recursive: true, force: true, maxRetries: 3 });
    this.#seen = undefined;
    this.#pushes.clear();
  }

  async close(): Promise<void> {
    await this.#stopWatching();
    this.#renderer?.dispose();
    if (this.#folder && !this.#options.folder) rmSync(this.#folder, { recursive: true, force: true, maxRetries: 3 });
  }

  async #filesOf(checkout: Checkout): Promise<Map<string, Buffer>> {
    return (await repository()).readFiles(this.#folderOf(checkout.url), checkout);
  }

  #folderOf(url: string): string {
    const prefix = `https://${HOST}/`;
    const remedy = 'Push to a repository from lab git create, and use the URL that it prints.';
    if (!url.startsWith(prefix))
      throw FluxError.notSimulated({ kind: 'field', what: `cloning ${url.replace(/\/\/[^/]*@/, '//')}`, remedy });
    const name = url.slice(prefix.length).replace(/(\.git)?\/?$/, '');
    if (!this.names().includes(name))
      throw new Error(`unable to clone: repository not found: git repository: '${url}'`);
    return this.locate(name).remote;
  }

  #watch(): void {
    this.#poll ??= setInterval(() => void this.#noticePushes(), PUSH_POLL_MS).unref();
  }

  async #stopWatching(): Promise<void> {
    clearInterval(this.#poll);
    this.#poll = undefined;
    await this.#turns.over;
  }

  #noticePushes(): Promise<void> {
    const compare = async (): Promise<void> => {
      const before = this.#seen;
      this.#seen = await this.refs();
      for (const [name, refs] of Object.entries(before ? this.#seen : {})) {
        const moved = Object.entries(refs).filter(([ref, oid]) => before?.[name]?.[ref] !== oid);
        for (const oid of new Set(moved.map(([, target]) => target))) {
          const push = await (await repository()).describeCommit(this.locate(name).remote, oid);
          this.#pushes.set(push.commit, this.#options.onPush(push));
        }
      }
    };
    // A repository that cannot be read only loses a replay here. Its GitRepository reports the error.
    return this.#turns.take(compare).catch(logDefect);
  }
}
