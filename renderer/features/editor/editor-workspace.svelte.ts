import type { EditorSession, FileListing } from '../../../app/contracts/ipc/editor.ts';
import type { WorkspaceFolder } from '../../../app/contracts/ipc/terminals.ts';
import { bridge } from '../../bridge/bridge.ts';
import { notices } from '../../state/notices.svelte.ts';
import { OpenFile } from './open-file.svelte.ts';
import { baseName, draftPath, isAbsolute } from './paths.ts';
import { SchemaCache } from './schema-cache.ts';

/** Git and `lab edit --wait` can wait for a file too. */
const isForKubectlEdit = ({ waitingRequest, ref }: OpenFile): boolean =>
  waitingRequest !== undefined && baseName(ref.path).startsWith('kubectl-edit-');

/** The files of one workspace. Every change to unsaved text is stored as a draft, so it survives leaving and quitting. */
export class EditorWorkspace {
  readonly schemas = new SchemaCache((isAvailable) => (this.hasSchemas = isAvailable));
  hasSchemas = $state(true);
  listing = $state.raw<FileListing>({ root: '', paths: [], isTruncated: false });
  files = $state.raw<readonly OpenFile[]>([]);
  active = $state.raw<OpenFile>();
  /** Set to move the keyboard focus into the text; cleared when it has moved. */
  wantsFocus = $state(false);
  /** The line to put the cursor on when the focus moves. */
  wantedLine: number | undefined;
  readonly #where: WorkspaceFolder;
  #isStoring = false;
  #hasNewDrafts = false;

  private constructor(where: WorkspaceFolder) {
    this.#where = where;
  }

  static async load(where: WorkspaceFolder): Promise<EditorWorkspace> {
    const loaded = new EditorWorkspace(where);
    const session = await bridge.request('terminal:editor:session', { workspace: where.workspace });
    loaded.listing = await bridge.request('terminal:files:list', where);
    const foreign: { path: string; text: string }[] = [];
    for (const { path, draft } of session?.files ?? []) {
      const ref = { ...where, path };
      // The draft must open even if its file no longer does; the next refresh shows why.
      const disk = await bridge.request('terminal:files:read', ref).catch(() => ({ text: '', version: undefined }));
      // A draft from another folder must not pass for a change to its namesake in this one.
      const isForeign = session?.folder !== where.folder && disk.version && disk.version !== draft?.version;
      if (draft && isForeign) foreign.push({ path, text: draft.text });
      else if (draft || disk.version) loaded.files = [...loaded.files, new OpenFile(ref, disk, draft)];
    }
    for (const { path, text } of foreign) loaded.#keepAsDraft(path, text);
    loaded.active = loaded.find(session?.active) ?? loaded.files[0];
    if (session?.folder !== where.folder) loaded.#announceMovedDrafts(session?.folder);
    return loaded;
  }

  find(path: string | undefined): OpenFile | undefined {
    return this.files.find(({ ref }) => ref.path === path);
  }

  /** A file that does not exist opens empty and is created by the first save. */
  async open(path: string): Promise<OpenFile> {
    const ref = { ...this.#where, path };
    if (!this.find(path)) {
      const disk = await bridge.request('terminal:files:read', ref);
      if (!this.find(path)) this.files = [...this.files, new OpenFile(ref, disk)];
    }
    const file = this.find(path)!;
    await file.refresh();
    this.active = file;
    this.storeDrafts();
    return file;
  }

  close(file: OpenFile): void {
    this.files = this.files.filter((other) => other !== file);
    if (this.active === file) this.active = this.files.at(-1);
    this.storeDrafts();
  }

  async create(path: string): Promise<void> {
    this.#expectUnused(path);
    await (await this.open(path)).save();
  }

  /** Unsaved text moves along and stays unsaved. */
  async rename(file: OpenFile, to: string): Promise<void> {
    if (to === file.ref.path) return;
    this.#expectUnused(to);
    if (file.exists) await bridge.request('terminal:files:rename', { ...file.ref, to });
    const ref = { ...file.ref, path: to };
    const disk = await bridge.request('terminal:files:read', ref);
    this.close(file);
    await this.#show(new OpenFile(ref, disk, { text: file.text, version: file.baseVersion }));
  }

  async delete(file: OpenFile): Promise<void> {
    await bridge.request('terminal:files:delete', file.ref);
    this.close(file);
    await this.refresh();
  }

  /** Undoes the last `delete`, unsaved text included. */
  async restore(file: OpenFile): Promise<void> {
    this.#expectUnused(file.ref.path);
    await bridge.request('terminal:files:restore', file.ref);
    await this.#show(file);
  }

  #expectUnused(path: string): void {
    if (this.listing.paths.includes(path) || this.find(path)?.isDirty) throw new Error(`${path} already exists.`);
  }

  async #show(file: OpenFile): Promise<void> {
    this.files = [...this.files.filter(({ ref }) => ref.path !== file.ref.path), file];
    this.active = file;
    this.storeDrafts();
    await this.refresh();
  }

  /** The command that waited for this file has ended without it. */
  abandon(file: OpenFile): void {
    file.waitingRequest = undefined;
    if (!isAbsolute(file.ref.path)) return;
    if (file.hasUnsavedWork) this.#keepAsDraft(file.ref.path, file.text);
    this.close(file);
  }

  #announceMovedDrafts(from = 'the playground’s own folder'): void {
    const paths = this.files.filter(({ isDirty }) => isDirty).map(({ ref }) => ref.path);
    if (paths.length === 0) return;
    notices.show({
      id: 'drafts-moved',
      severity: 'info',
      title: 'Your unsaved changes were kept',
      message: `You made them in ${from}. They are in the Editor as ${paths.join(', ')}.`,
    });
    this.storeDrafts();
  }

  #keepAsDraft(path: string, text: string): void {
    const ref = { ...this.#where, path: draftPath(path, this.#pathsInUse()) };
    this.files = [...this.files, new OpenFile(ref, { text: '' }, { text })];
  }

  async refresh(): Promise<void> {
    await this.active?.refresh();
    const listing = await bridge.request('terminal:files:list', this.#where);
    if (JSON.stringify(listing) !== JSON.stringify(this.listing)) this.listing = listing;
  }

  storeDrafts(): void {
    this.#hasNewDrafts = true;
    if (!this.#isStoring) void notices.attempt(() => this.#store(), 'Unsaved text could not be backed up');
  }

  async #store(): Promise<void> {
    this.#isStoring = true;
    try {
      while (this.#hasNewDrafts) {
        this.#hasNewDrafts = false;
        await bridge.request('terminal:editor:saveSession', {
          workspace: this.#where.workspace,
          session: this.#session(),
        });
      }
    } finally {
      this.#isStoring = false;
    }
  }

  #pathsInUse(): string[] {
    return [...this.listing.paths, ...this.files.map(({ ref }) => ref.path)];
  }

  #session(): EditorSession {
    const kept = this.files.filter((file) => file.hasUnsavedWork || file === this.active);
    const taken = this.#pathsInUse();
    const files = kept.map(({ ref, hasUnsavedWork, text, baseVersion }) => {
      const path = isAbsolute(ref.path) ? draftPath(ref.path, taken) : ref.path;
      taken.push(path);
      return { path, draft: hasUnsavedWork ? { text, version: baseVersion } : undefined };
    });
    const isEditWaiting = this.files.some(isForKubectlEdit) || undefined;
    return {
      files,
      isEditWaiting,
      folder: this.#where.folder,
      active: this.active && files[kept.indexOf(this.active)]?.path,
    };
  }
}
