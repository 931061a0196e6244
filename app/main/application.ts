import path from 'node:path';
import { app, clipboard, nativeTheme, session, shell, type BrowserWindow } from 'electron';
import { RealClock } from '../base/clock/index.ts';
import { OrreryError } from '../base/errors/index.ts';
import { writeWhole } from '../base/files/index.ts';
import { DisposableStore } from '../base/lifecycle/index.ts';
import type {
  Answer,
  HostState,
  Notice,
  PushChannel,
  Pushes,
  RequestChannel,
  Requests,
  Settings,
} from '../contracts/ipc/index.ts';
import type { SelfTestRun } from '../contracts/ipc/self-test.ts';
import type { FromHost } from '../hosts/protocol/messages.ts';
import { Supervisor, type HostProcess } from '../hosts/supervisor/supervisor.ts';
import { UNCAUGHT_NOTICE } from '../shared/defect.ts';
import { forkHost } from './hosts/fork.ts';
import { hostConfigs } from './hosts/configs.ts';
import { pushTo, serveWindow } from './ipc/ipc.ts';
import { appLog, copyDiagnostics, systemName } from './log/app-log.ts';
import { confirmQuit } from './quit/confirm-quit.ts';
import { QuitGuard } from './quit/quit-guard.ts';
import { UnsavedWork } from './quit/unsaved-work.ts';
import { runSelfTest } from './self-test/from-help.ts';
import { beginSelfTest, reportSelfTest } from './self-test/tested-app.ts';
import { SettingsFile } from './settings/settings.ts';
import { askLoginShell, lacksLoginVariables } from './start/login-environment.ts';
import { FALLBACK_ELECTRON_NOTICE } from './start/runtime-notice.ts';
import { updatesOf } from './updates/wiring.ts';
import { choosePath } from './window/choose-path.ts';
import { copyPicture } from './window/copy-picture.ts';
import { printInLandscape } from './window/print.ts';
import { setMenu } from './window/menu.ts';
import { lockDown } from './window/lock-down.ts';
import { ORIGIN } from './window/pages.ts';
import { servePages } from './window/protocol.ts';
import { watchScreenReader } from './window/screen-reader.ts';
import { createWindow } from './window/window.ts';
import { zoom } from './window/zoom.ts';
import { KUBERNETES_MINOR } from '../contracts/kubernetes.ts';

type Own = {
  readonly [C in Extract<RequestChannel, `${'app' | 'settings' | 'hosts' | 'clipboard' | 'shell'}:${string}`>]: (
    payload: Requests[C][0],
  ) => Requests[C][1] | Promise<Requests[C][1]>;
};

/** What `npm run dev` adds. Its only implementation is in `dev/`, which no packaged app contains. */
export interface Development {
  execArgv(host: HostState['name']): string[];
  /** Called before the window opens. */
  attach(application: Application, hosts: readonly Supervisor[]): void;
}

/** Joins window, settings and utility processes. */
export class Application {
  readonly #root: string;
  readonly #development: Development | undefined;
  readonly #clock = new RealClock();
  readonly #life = new DisposableStore();
  #notices: Notice[] = [];
  readonly #settings: SettingsFile;
  readonly #cluster: Supervisor;
  readonly #terminal: Supervisor;
  readonly #own: Own;
  readonly #unsaved = new UnsavedWork((channel, payload) => this.#terminal.request(channel, payload));
  readonly quitGuard = new QuitGuard(this.#unsaved, (losses) => confirmQuit(this.#window, losses));
  #window: BrowserWindow | undefined;
  #selfTest: SelfTestRun | undefined;
  #openRequest: string | undefined;
  #fileToSave: string | undefined;
  #windowListens = false;
  #awaitsLoginShell = lacksLoginVariables(process.platform, process.env);
  stopped = false;

  constructor(root: string, development?: Development) {
    this.#development = development;
    this.#root = root;
    const data = app.getPath('userData');
    this.#settings = new SettingsFile(
      path.join(data, 'settings.json'),
      (notice) => this.#notify(notice),
      this.#clock.now(),
    );
    const configs = hostConfigs(root, data, app.isPackaged ? process.resourcesPath : undefined);
    const isDebugged = development !== undefined;
    const compiled = app.isPackaged ? path.join(data, 'compiled') : undefined;
    const fork = (name: HostState['name'], file: string, title: string) => (): HostProcess =>
      forkHost(path.join(root, 'out/hosts', file), title, compiled, development?.execArgv(name));
    this.#cluster = new Supervisor({
      name: 'cluster',
      title: 'The cluster',
      clock: this.#clock,
      isDebugged,
      config: { ...configs.cluster, watchesChapters: isDebugged },
      awaitsVariables: () => this.#awaitsLoginShell,
      fork: fork('cluster', 'cluster-host.cjs', 'Orrery cluster'),
      afterRestart: 'Your cluster, files and progress are kept.',
    });
    this.#terminal = new Supervisor({
      name: 'terminal',
      title: 'The terminal',
      clock: this.#clock,
      isDebugged,
      config: configs.terminal,
      fork: fork('terminal', 'pty-host.mjs', 'Orrery terminal'),
      afterRestart: 'New shells were started. Your cluster and files are unchanged.',
    });
    this.#own = this.#ownHandlers();
  }

  start(): void {
    process.on('unhandledRejection', () => this.#notify(UNCAUGHT_NOTICE));
    this.#selfTest = beginSelfTest(app);
    servePages(path.join(this.#root, 'out/renderer'));
    lockDown(app, session.defaultSession);
    const updates = updatesOf(this.#root, { window: () => this.#window, notify: (notice) => this.#notify(notice) });
    setMenu({
      window: () => this.#window,
      settings: () => this.#settings.value,
      change: (part) => void this.#change(part),
      run: (command) => this.#push('app:command', command),
      look: updates && (() => void updates.look()),
    });
    for (const supervisor of [this.#cluster, this.#terminal]) {
      this.#life.add(supervisor.onPush((message) => this.#forward(message)));
      this.#life.add(supervisor.onNotice((notice) => this.#notify(notice)));
      this.#life.add(
        supervisor.onDidChange(() => this.#push('hosts:changed', [this.#cluster.state, this.#terminal.state])),
      );
    }
    this.#life.add(this.#terminal.onDidChange(() => this.#unsaved.forgetTerminals()));
    this.#cluster.start();
    if (this.#awaitsLoginShell) this.#adoptLoginVariables();
    if (process.env['ORRERY_FALLBACK_ELECTRON']) this.#notify(FALLBACK_ELECTRON_NOTICE);
    watchScreenReader(app, (isOn) => this.#push('app:screen-reader', isOn));
    serveWindow(ORIGIN, (channel, payload) => this.#handle(channel, payload));
    this.#development?.attach(this, [this.#cluster, this.#terminal]);
    this.openWindow();
  }

  openWindow(): void {
    const window = (this.#window = createWindow(this.#root, this.#settings.value.theme));
    window.on('close', (event) => this.stopped || this.quitGuard.allows(event, () => app.quit()));
    window.on('closed', () => (this.#window = undefined));
    window.webContents.on('render-process-gone', (_event, { reason }) => {
      if (reason === 'clean-exit' || this.stopped) return;
      this.#notify({
        id: 'window-gone',
        severity: 'warning',
        title: 'The window was reloaded',
        message: `Its process ended (${reason}). The terminals and the cluster kept running.`,
      });
      window.webContents.reload();
    });
    // Everything waits for the cluster, and the shell comes last: its process starts when the first page stands.
    window.webContents.once('dom-ready', () => this.#terminal.state.state === 'starting' && this.#terminal.start());
  }

  /** Has the window open a workspace, now or once it has loaded. */
  requestOpen(id: string | undefined): void {
    if (id === undefined) return;
    if (this.#windowListens) this.#push('workspace:requested', { id });
    else this.#openRequest = id;
  }

  focus(): void {
    if (!this.#window) return this.openWindow();
    if (this.#window.isMinimized()) this.#window.restore();
    this.#window.show();
    this.#window.focus();
  }

  async stop(): Promise<void> {
    this.stopped = true;
    await Promise.all([this.#cluster.stop(), this.#terminal.stop()]);
    this.#life.dispose();
  }

  #adoptLoginVariables(): void {
    void askLoginShell(this.#clock, {
      onVariables: (variables) => {
        this.#awaitsLoginShell = false;
        // For a host that starts later.
        Object.assign(process.env, variables);
        for (const supervisor of [this.#cluster, this.#terminal]) supervisor.setVariables(variables);
      },
      onNotice: (notice) => this.#notify(notice),
      onWithdrawn: (id) => this.#forward({ type: 'push', channel: 'notice:withdrawn', value: id }),
    });
  }

  async #handle(channel: RequestChannel, payload: unknown): Promise<Answer<unknown>> {
    if (channel.startsWith('terminal:')) return this.#unsaved.request(channel, payload);
    const isWarmUp = channel === 'workspace:warm-up' || channel === 'workspace:prepare';
    if (isWarmUp && process.env['ORRERY_WARM_UP'] === 'off') return { ok: true, value: undefined };
    if (!Object.hasOwn(this.#own, channel)) return this.#cluster.request(channel, payload);
    const handler = this.#own[channel as keyof Own] as (payload: unknown) => unknown;
    return { ok: true, value: await handler(payload) };
  }

  #ownHandlers(): Own {
    return {
      'app:info': () => ({
        version: app.getVersion(),
        platform: process.platform,
        system: systemName(),
        selfTest: this.#selfTest,
        electron: process.versions['electron'] ?? '',
        kubernetes: `v${KUBERNETES_MINOR}`,
        screenReader: app.isAccessibilitySupportEnabled(),
      }),
      'app:notices': () => this.#notices,
      'app:take-open-request': () => {
        const id = this.#openRequest;
        this.#openRequest = undefined;
        this.#windowListens = true;
        return id;
      },
      'app:copy-diagnostics': copyDiagnostics,
      'app:self-test': () => {
        // A second development app would want the same debugging ports.
        if (this.#development)
          throw new OrreryError('no-self-test', 'The self-test needs the built app. Run it from npm start.');
        return runSelfTest(this.#root);
      },
      'app:self-test-event': async (event) => {
        if (!this.#selfTest || !this.#window) return;
        await reportSelfTest(app, event, this.#window);
        if (event.type === 'passed') this.#window.close();
        // After a failure, closing could ask about unfinished work.
        if (event.type === 'failed') void this.stop().finally(() => app.quit());
      },
      'app:choose-path': async (choice) => {
        const chosen = this.#window && (await choosePath(this.#window, choice));
        if (choice.mode === 'save') this.#fileToSave = chosen;
        return chosen;
      },
      'app:save-picture': ({ file, content }) => {
        if (file !== this.#fileToSave) throw new OrreryError('no-file-chosen', 'Choose the file again.');
        return writeWhole(file, content, { mode: 0o644 });
      },
      'app:print': () => this.#window && printInLandscape(this.#window.webContents),
      'app:zoom': ({ to }) => this.#window && zoom(this.#window.webContents, to),
      'hosts:restart': ({ name }) => (name === 'cluster' ? this.#cluster : this.#terminal).restart(),
      'settings:get': () => this.#settings.value,
      'settings:set': (part) => this.#change(part),
      'hosts:state': () => [this.#cluster.state, this.#terminal.state],
      'clipboard:write': ({ text }) => clipboard.writeText(text),
      'clipboard:write-picture': ({ png }) => copyPicture(png),
      'clipboard:read': () => clipboard.readText(),
      'shell:openExternal': ({ url }) => shell.openExternal(url),
    };
  }

  #change(part: Partial<Settings>): Settings {
    const settings = this.#settings.change(part);
    nativeTheme.themeSource = settings.theme;
    this.#push('settings:changed', settings);
    return settings;
  }

  #forward(message: Extract<FromHost, { type: 'push' }>): void {
    this.#unsaved.notePush(message.channel, message.value);
    if (message.channel === 'terminal:command') void this.#cluster.request('journey:mark', message.value);
    if (message.channel === 'notice:withdrawn') this.#notices = this.#notices.filter(({ id }) => id !== message.value);
    if (message.channel === 'notice') this.#notify(message.value);
    else this.#push(message.channel, message.value as never);
  }

  #notify(notice: Notice): void {
    if (notice.severity !== 'info') appLog().warn(`${notice.title}: ${notice.message}`);
    this.#notices.push(notice);
    if (this.#notices.length > 50) this.#notices.shift();
    this.#push('notice', notice);
  }

  #push<C extends PushChannel>(channel: C, value: Pushes[C]): void {
    pushTo(this.#window?.webContents, channel, value);
  }
}
