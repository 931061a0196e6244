import { randomBytes } from 'node:crypto';
import path from 'node:path';
import type { Clock } from '../base/clock/index.ts';
import { OrreryError } from '../base/errors/index.ts';
import { followDataFolder, toStoredPath } from '../base/files/moved-data.ts';
import type { Disposable } from '../base/lifecycle/index.ts';
import { accessTo } from '../cluster/access.ts';
import type { FinishedCommand, ShellDialect } from '../contracts/explain/command-help.ts';
import { shortenOutput } from '../shared/shorten-output.ts';
import type { CommandMark, ShellStatus, TerminalRequest, TerminalView } from '../contracts/ipc/index.ts';
import { terminalId } from '../shared/terminal-id.ts';
import { takeReportedCommands } from './command-reports.ts';
import { ContextWatch } from './context-watch.ts';
import { onBundledConpty } from './conpty.ts';
import { launchAt, launchShell, type Launch, type TerminalFolders } from './environment.ts';
import { MultiplexerFolder } from './multiplexers.ts';
import { installedNestingPrograms } from './nested-shells.ts';
import { otherClusterOf, type Lab } from './other-cluster.ts';
import { OtherClusterCommands } from './other-cluster-commands.ts';
import { SavedScreens } from './saved-screens.ts';
import { Screen, type ScreenListener } from './screen.ts';
import { TerminalSession, type Spawn, type TerminalOutput } from './session.ts';
import { shellFiles, writeShellFiles } from './shell-files.ts';
import { findShell, installedShells, type Environment, type Shell } from './shell.ts';
import { PromptWatch } from './unguarded/prompt-watch.ts';
import { isFolder, workspaceFolder } from './workspace-folder.ts';
import { BASE_HOST } from '../contracts/practice/exam-conditions.ts';

export interface SessionsOptions {
  readonly folders: TerminalFolders;
  /** One folder a workspace is made below this. */
  readonly workspaces: string;
  readonly environment: Environment;
  readonly platform: string;
  readonly clock: Clock;
  readonly spawn: Spawn;
  readonly editorSocket?: string;
  readonly onData: (id: string, output: TerminalOutput) => void;
  readonly onExit: (id: string, exitCode: number) => void;
  readonly onStatus?: (id: string, status: ShellStatus) => void;
  readonly onCommand?: (mark: CommandMark) => void;
  readonly onResult?: (id: string, result: FinishedCommand) => void;
  readonly onSaveError?: (error: unknown) => void;
}

interface OpenTerminal {
  readonly request: TerminalRequest;
  readonly shell: Shell;
  readonly session: TerminalSession;
  /** Undefined on a node or in a container. */
  readonly prompts: PromptWatch | undefined;
  readonly nonce: string;
  readonly otherCommands: OtherClusterCommands;
  saveTimer?: Disposable;
  hangTimer?: Disposable;
}

const RESTORED_LINE = '\x1b[0m\r\n\x1b[90m── Earlier output restored. This is a new shell. ──\x1b[0m\r\n';
/** A command on a node that prints nothing for this long may be waiting for something. */
const HANGING_MS = 4_000;
const DIALECTS: Readonly<Record<Shell['name'], ShellDialect>> = {
  bash: 'bash',
  sh: 'bash',
  zsh: 'zsh',
  fish: 'fish',
  pwsh: 'powershell',
  powershell: 'powershell',
};
/** The folder is saved this long after a command, so that a crash loses little. */
const SAVE_DELAY_MS = 5_000;

/**
 * All terminals.
 *
 * Invariants
 * 1. Only one workspace has running shells. Workspaces share a kubeconfig path, so a loop left running in one would
 *    change the next one's cluster.
 * 2. A shell's folder is saved when it ends, unless the learner closed it.
 * 3. What a terminal printed is never written to disk, because any of it may be a secret. It stays in memory.
 */
export class TerminalSessions implements Disposable {
  readonly #options: SessionsOptions;
  readonly #saved: SavedScreens;
  readonly #terminals = new Map<string, OpenTerminal>();
  readonly #exiting = new Set<Promise<void>>();
  readonly #contexts = new ContextWatch();
  #multiplexers: { readonly workspace: string; readonly folder: MultiplexerFolder } | undefined;
  #hasShellFiles = false;
  #commandCount = 0;

  constructor(options: SessionsOptions) {
    this.#options = options;
    this.#saved = new SavedScreens(options.folders.data);
  }

  /** Starts a terminal, or joins it if it runs. @throws when there is no shell, or no such cluster */
  open(request: TerminalRequest, columns: number, rows: number): TerminalView {
    const id = terminalId(request);
    for (const [otherId, other] of this.#terminals) {
      const isReplaced = otherId === id && other.session.ended;
      if (isReplaced || other.request.workspace !== request.workspace) this.#suspend(otherId);
    }
    const running = this.#terminals.get(id);
    running?.session.resize(columns, rows);
    const terminal = running ?? this.#start(id, request, columns, rows);
    const { session, shell } = terminal;
    return {
      id,
      shell: shell.name,
      replay: running ? session.rejoin() : '',
      sent: session.sent,
      marks: session.screen.gutterMarks(),
      status: this.#statusOf(terminal),
      remark: request.place === undefined && !request.examConditions ? shell.remark : undefined,
    };
  }

  get(id: string): TerminalSession {
    const terminal = this.#terminals.get(id);
    if (terminal) return terminal.session;
    throw new OrreryError('no-terminal', `There is no terminal ${id}.`, { remedy: 'Open it again.' });
  }

  /** Ends a terminal and forgets its scrollback. */
  close(id: string): void {
    const request = this.#terminals.get(id)?.request;
    this.#hangUp(id);
    if (request && request.place === undefined) this.#saved.remove(request.workspace, id);
  }

  /** Forgets the scrollback and folders of a workspace that was left. */
  forget(workspace: string): void {
    this.#saved.removeAll(workspace);
  }

  /** Saves and ends all shells, and waits until each is gone: node-pty must not be torn down under a living one. */
  async end(limitMs = 1_500): Promise<void> {
    this.dispose();
    const enough = new AbortController();
    await Promise.race([Promise.all(this.#exiting), this.#options.clock.sleep(limitMs, enough.signal).catch(() => {})]);
    enough.abort();
  }

  dispose(): void {
    for (const id of this.#terminals.keys()) this.#suspend(id);
    this.#endMultiplexers();
  }

  #multiplexerFolderFor(workspace: string): MultiplexerFolder | undefined {
    if (this.#options.platform === 'win32') return undefined;
    if (this.#multiplexers?.workspace !== workspace) this.#endMultiplexers();
    this.#multiplexers ??= { workspace, folder: new MultiplexerFolder(this.#options) };
    return this.#multiplexers.folder;
  }

  #endMultiplexers(): void {
    this.#multiplexers?.folder.dispose();
    this.#multiplexers = undefined;
  }

  #start(id: string, request: TerminalRequest, columns: number, rows: number): OpenTerminal {
    const { folders, platform, clock, workspaces, onData, onExit } = this.#options;
    const { workspace, place } = request;
    if (!this.#hasShellFiles)
      writeShellFiles(
        folders.data,
        shellFiles(folders, platform, installedShells(this.#options), installedNestingPrograms(this.#options)),
      );
    this.#hasShellFiles = true;
    const saved = place === undefined ? this.#saved.read(workspace, id) : undefined;
    const savedCwd = saved?.folder === request.folder ? saved?.cwd : undefined;
    const lastCwd = savedCwd && path.resolve(folders.data, followDataFolder(savedCwd, folders.data));
    const folder = this.#multiplexerFolderFor(workspace);
    const options = {
      ...this.#options,
      shell: findShell(this.#options, request.shell),
      access: accessTo(folders.data, platform, request.cluster),
      cwd: lastCwd && isFolder(lastCwd) ? lastCwd : workspaceFolder(workspaces, request),
      history: path.join(this.#saved.folderOf(workspace), 'history'),
      nonce: randomBytes(8).toString('hex'),
      multiplexerFolder: folder?.path,
      reportsFolder: folder?.reports,
      skipStartupFiles: request.skipStartupFiles,
    };
    // ConPTY takes the visible rows to be empty and the cursor at their top, so the restored text is pushed above them.
    const padding = platform === 'win32' ? `${'\r\n'.repeat(rows)}\x1b[H` : '';
    const remotePlace = place ?? (request.examConditions ? `node/${BASE_HOST}` : undefined);
    const isOwnShell = remotePlace === undefined;
    const pty = this.#spawn(
      isOwnShell ? launchShell(options) : launchAt(remotePlace, options),
      options.cwd,
      columns,
      rows,
    );
    const screen = new Screen({ columns, rows }, options.nonce, this.#listenerFor(id, request));
    const onLooked = (): void => this.#reportStatus();
    const prompts = isOwnShell
      ? new PromptWatch({ pid: pty.pid, screen, folder, platform, clock, onLooked })
      : undefined;
    const otherCommands = new OtherClusterCommands();
    const session = new TerminalSession({
      pty,
      screen,
      clock,
      restored: saved?.scrollback ? saved.scrollback + RESTORED_LINE + padding : '',
      onOutput: () => this.#readCommandReports(),
      onEnter: () => {
        if (otherCommands.noteEnter()) this.#reportStatus();
      },
      onData: (output) => {
        prompts?.noteOutput();
        onData(id, output);
      },
      onExit: (exitCode) => {
        prompts?.dispose();
        onExit(id, exitCode);
      },
    });
    const terminal = { request, shell: options.shell, session, prompts, nonce: options.nonce, otherCommands };
    this.#terminals.set(id, terminal);
    return terminal;
  }

  #listenerFor(id: string, { workspace, cluster = 'sim' }: TerminalRequest): ScreenListener {
    const { clock, onCommand, onResult } = this.#options;
    let mark: CommandMark | undefined;
    const report = (result: FinishedCommand): void => {
      this.#terminals.get(id)?.hangTimer?.dispose();
      onResult?.(id, {
        ...result,
        commandLine: shortenOutput(result.commandLine),
        output: shortenOutput(result.output),
      });
    };
    return {
      onStatus: () => this.#reportStatus(),
      onCommandStart: (commandLine) => {
        // Enter was pressed before the command's first request; its mark may arrive after it.
        const startedAt = this.#terminals.get(id)?.session.enteredAt ?? clock.now();
        const sequence = ++this.#commandCount;
        mark = {
          terminal: id,
          workspace,
          cluster,
          sequence,
          commandLine,
          startedAt: Math.max(startedAt, mark?.endedAt ?? 0),
        };
        onCommand?.(mark);
      },
      onCommandEnd: (exitCode, output) => {
        mark &&= { ...mark, endedAt: clock.now(), exitCode };
        if (mark) onCommand?.(mark);
        const terminal = this.#terminals.get(id);
        if (mark)
          report({ commandLine: mark.commandLine, exitCode, output, shell: terminal && DIALECTS[terminal.shell.name] });
        if (terminal) terminal.saveTimer ??= clock.schedule(SAVE_DELAY_MS, () => this.#saveFolder(id));
      },
      onNodeCommand: (command) => {
        const terminal = this.#terminals.get(id);
        terminal?.hangTimer?.dispose();
        if (!command.isRunning) report(command);
        else if (terminal) terminal.hangTimer = clock.schedule(HANGING_MS, () => report(command));
      },
    };
  }

  /** A wrapper reports before its command starts, so the notice comes no later than that command's output. */
  #readCommandReports(): void {
    const folder = this.#multiplexers?.folder.reports;
    for (const { nonce, pid, tool, destination } of folder ? takeReportedCommands(folder) : []) {
      for (const { request, session, otherCommands, nonce: own } of this.#terminals.values()) {
        // Any busy terminal may be attached to a pane.
        const mayShowIt = nonce === undefined ? session.screen.status.phase !== 'prompt' : nonce === own;
        const target = mayShowIt && otherClusterOf(destination, this.#labOf(request));
        if (!target) continue;
        otherCommands.add(pid, { tool, target });
        this.#reportStatus();
      }
    }
  }

  /** Of every terminal: they share a kubeconfig, so a command in one can change the context of all. */
  #reportStatus(): void {
    for (const [id, terminal] of this.#terminals) this.#options.onStatus?.(id, this.#statusOf(terminal));
  }

  #statusOf({ request, session, shell, prompts, otherCommands }: OpenTerminal): ShellStatus {
    const { status } = session.screen;
    return {
      ...status,
      // There, the guard runs only at the start.
      ...(status.isConstrained && { unguarded: { program: shell.name } }),
      ...prompts?.status,
      otherContext: this.#contexts.check(this.#kubeconfigOf(request)),
      otherCommand: otherCommands.latest,
    };
  }

  #labOf(request: TerminalRequest): Lab {
    const kubeconfig = this.#kubeconfigOf(request);
    const folder = request.folder ?? path.join(this.#options.workspaces, request.workspace);
    return { kubeconfig, server: this.#contexts.labServer(kubeconfig), folder };
  }

  #kubeconfigOf({ cluster }: TerminalRequest): string {
    return accessTo(this.#options.folders.data, this.#options.platform, cluster).kubeconfig;
  }

  #saveFolder(id: string): void {
    const terminal = this.#terminals.get(id);
    if (terminal?.session.enteredAt === undefined || terminal.request.place !== undefined) return;
    terminal.saveTimer?.dispose();
    terminal.saveTimer = undefined;
    const { cwd } = terminal.session.screen.status;
    try {
      this.#saved.writeFolder(terminal.request.workspace, id, {
        cwd: cwd && !terminal.request.folder ? toStoredPath(cwd, this.#options.folders.data) : cwd,
        folder: terminal.request.folder,
      });
    } catch (error) {
      this.#options.onSaveError?.(error);
    }
  }

  #suspend(id: string): void {
    const { request, session } = this.#terminals.get(id)!;
    const scrollback = session.enteredAt === undefined ? undefined : session.screen.scrollback();
    if (request.place === undefined) this.#saved.noteLeft(request.workspace, id, scrollback);
    this.#saveFolder(id);
    this.#hangUp(id);
  }

  #hangUp(id: string): void {
    const terminal = this.#terminals.get(id);
    if (!terminal) return;
    this.#terminals.delete(id);
    terminal.saveTimer?.dispose();
    terminal.hangTimer?.dispose();
    terminal.prompts?.dispose();
    terminal.session.dispose();
    const { exited } = terminal.session;
    this.#exiting.add(exited);
    void exited.then(() => this.#exiting.delete(exited));
  }

  #spawn(launch: Launch, cwd: string, columns: number, rows: number): ReturnType<Spawn> {
    const { platform, spawn } = this.#options;
    try {
      return (platform === 'win32' ? onBundledConpty(spawn) : spawn)(launch.file, [...launch.args], {
        name: 'xterm-256color',
        cols: columns,
        rows,
        cwd,
        env: { ...launch.environment },
      });
    } catch (error) {
      throw new OrreryError(
        'no-shell',
        `${launch.file} could not be started: ${error instanceof Error ? error.message : String(error)}`,
        { remedy: 'Choose another shell in Settings.', cause: error },
      );
    }
  }
}
