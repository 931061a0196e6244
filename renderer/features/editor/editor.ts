import { createContext } from 'svelte';
import type { EditOutcome, EditRequest } from '../../../app/contracts/ipc/editor.ts';
import type { TerminalPlace } from '../../../app/contracts/ipc/terminals.ts';
import { reasonOf } from '../../../app/shared/defect.ts';
import { bridge } from '../../bridge/bridge.ts';
import { commands } from '../../state/commands.svelte.ts';
import { notices, RECEIPT_MS } from '../../state/notices.svelte.ts';
import type { StageState } from '../../state/stage.svelte.ts';
import { confirm } from '../../ui/confirm.svelte.ts';
import type { TerminalEditor } from '../terminal/terminal-editor.ts';
import type { TerminalsState } from '../terminal/terminals.svelte.ts';
import { EditorWorkspace } from './editor-workspace.svelte.ts';
import type { OpenFile } from './open-file.svelte.ts';
import { baseName, isAbsolute, kubectlCommand, relativeTo } from './paths.ts';
import { unsavedFileOf } from './unsaved-file.ts';

const CONFLICT_NOTICE = 'file-conflict';

const answer = (id: number, outcome: EditOutcome, message?: string) =>
  bridge.request('terminal:editor:answer', { id, outcome, message });

/** Connects the editor with the terminals: `kubectl edit` and `lab edit` come in, Diff and Apply go out. */
export class Editor implements TerminalEditor {
  readonly #terminals: TerminalsState;
  readonly #stage: () => StageState;
  #loaded: { where: TerminalPlace; workspace: Promise<EditorWorkspace> } | undefined;
  #requests: readonly EditRequest[] = [];

  constructor(terminals: TerminalsState, stage: () => StageState) {
    this.#terminals = terminals;
    this.#stage = stage;
  }

  /** The files of the workspace that the terminals are in. */
  async workspace(): Promise<EditorWorkspace> {
    const { where } = this.#terminals;
    if (!where) throw new Error('No workspace is open.');
    if (this.#loaded?.where !== where) {
      const workspace = EditorWorkspace.load({ workspace: where.workspace, folder: where.folder });
      this.#loaded = { where, workspace };
      workspace.catch(() => (this.#loaded = undefined));
    }
    return this.#loaded.workspace;
  }

  /** Serves `lab edit` until the returned function is called. */
  listen(): () => void {
    const take = (requests: readonly EditRequest[]) => notices.attempt(() => this.#onRequests(requests));
    // A command may be waiting from before the window was reloaded.
    void notices.attempt(async () => take(await bridge.request('terminal:editor:requests')));
    return bridge.on('terminal:editor:requests', (requests) => void take(requests));
  }

  /** Shows a file in the editor. `path` is absolute, or relative to the workspace. */
  async open(path: string, line?: number): Promise<OpenFile> {
    const workspace = await this.workspace();
    const file = await workspace.open(relativeTo(workspace.listing.root, path));
    commands.run('pane.restore');
    this.#stage().room.report({ type: 'file-opened' });
    workspace.wantedLine = line;
    workspace.wantsFocus = true;
    return file;
  }

  /** Puts the cursor into the open file. */
  async focus(): Promise<void> {
    if (this.#terminals.where) (await this.workspace()).wantsFocus = true;
  }

  /** Puts the text that came with the chapter into the editor, where it can be saved or undone. */
  async restoreOriginal(path: string): Promise<OpenFile> {
    const original = (await bridge.request('lab:original-files')).find((one) => one.path === path);
    if (!original) throw new Error(`${path} did not come with this chapter.`);
    const file = await this.open(path);
    file.text = original.text;
    return file;
  }

  /** Saves, and lets a waiting command go on. */
  async save(file: OpenFile, options?: { overwrite: boolean }): Promise<boolean> {
    const workspace = await this.workspace();
    if (!(await file.save(options))) {
      notices.show({
        id: CONFLICT_NOTICE,
        severity: 'warning',
        title: 'The file was not saved',
        message: 'It changed on disk. Choose "Load from disk" or "Save my version" first.',
        timeoutMs: RECEIPT_MS,
      });
      return false;
    }
    notices.dismiss(CONFLICT_NOTICE);
    workspace.storeDrafts();
    if (file.waitingRequest !== undefined) await this.close(file, 'edit-saved');
    return true;
  }

  async saveIfOpen(path: string | undefined): Promise<boolean> {
    const file = (await this.workspace()).find(path);
    return !file || this.save(file);
  }

  /** A file that a command such as `kubectl edit` waits for is left out. @returns whether all were saved */
  async saveAll(): Promise<boolean> {
    const { files } = await this.workspace();
    const unsaved = files.filter(({ isDirty, waitingRequest }) => isDirty && waitingRequest === undefined);
    for (const file of unsaved) if (!(await this.save(file))) return false;
    return true;
  }

  async unsavedFileOf(commandLine: string, cwd: string | undefined): Promise<string | undefined> {
    const { files, listing } = await this.workspace();
    const unsaved = files.filter(({ isDirty }) => isDirty).map(({ ref }) => ref.path);
    return unsavedFileOf(commandLine, cwd ?? listing.root, listing.root, unsaved);
  }

  async close(file: OpenFile, how: 'editor-closed' | 'edit-saved' = 'editor-closed'): Promise<void> {
    const message = `Your changes to ${baseName(file.ref.path)} are not saved.`;
    if (file.isDirty && !(await confirm({ title: 'Discard your changes?', message, action: 'Discard', danger: true })))
      return;
    const workspace = await this.workspace();
    workspace.close(file);
    if (file.waitingRequest === undefined && workspace.files.length > 0) return;
    this.#stage().room.report({ type: how });
    this.#terminals.focus();
    if (file.waitingRequest !== undefined) await answer(file.waitingRequest, 'done');
  }

  async delete(file: OpenFile): Promise<void> {
    const workspace = await this.workspace();
    const name = baseName(file.ref.path);
    const message = `${file.isDirty ? 'It has unsaved changes. ' : ''}Objects that you applied from it stay in the cluster.`;
    if (!(await confirm({ title: `Delete ${name}?`, message, action: 'Delete file', danger: true }))) return;
    await workspace.delete(file);
    const undo = async (): Promise<void> => {
      // After leaving and returning, another instance holds the drafts of this workspace.
      const isOpen =
        this.#terminals.where?.workspace === file.ref.workspace && this.#terminals.where.folder === file.ref.folder;
      if (isOpen) await (await this.workspace()).restore(file);
      else await bridge.request('terminal:files:restore', file.ref);
    };
    notices.show({
      id: 'file-deleted',
      severity: 'info',
      title: 'File deleted',
      message: file.ref.path,
      actions: [{ label: 'Undo', run: () => notices.attempt(undo, 'The file was not restored') }],
    });
  }

  async runKubectl(verb: 'diff' | 'apply', file: OpenFile): Promise<void> {
    if (!(await this.save(file))) return;
    if (this.#terminals.all.some(({ status }) => status.otherContext)) {
      throw new Error('kubectl is switched to another cluster. Choose "Use the lab cluster" in the terminal first.');
    }
    const { root } = (await this.workspace()).listing;
    const path = isAbsolute(file.ref.path) ? file.ref.path : `${root}/${file.ref.path}`;
    commands.run('pane.restore');
    this.#terminals.run(({ shell, status }) => kubectlCommand(verb, path, status.cwd ?? root, shell));
  }

  async #onRequests(requests: readonly EditRequest[]): Promise<void> {
    const added = requests.filter(({ id }) => !this.#isWaiting(id));
    this.#requests = requests;
    for (const request of added)
      await this.#serve(request).catch((error: Error) => answer(request.id, 'failed', reasonOf(error)));
    const workspace = await this.#loaded?.workspace;
    for (const file of workspace?.files ?? []) {
      if (file.waitingRequest === undefined || this.#isWaiting(file.waitingRequest)) continue;
      if (!file.hasUnsavedWork) this.#stage().room.report({ type: 'editor-closed' });
      workspace?.abandon(file);
    }
  }

  #isWaiting(id: number): boolean {
    return this.#requests.some((request) => request.id === id);
  }

  async #serve({ id, file, wait }: EditRequest): Promise<void> {
    const { editor = 'builtin' } = await bridge.request('settings:get');
    if (editor !== 'builtin') return answer(id, editor);
    const opened = await this.open(file);
    if (!wait) return answer(id, 'done');
    opened.waitingRequest = id;
    (await this.workspace()).storeDrafts();
  }
}

export const [useEditor, provideEditor] = createContext<Editor>();
