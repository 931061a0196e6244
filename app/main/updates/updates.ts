import { toErrorData } from '../../base/errors/index.ts';
import type { Notice } from '../../contracts/ipc/index.ts';

/** What of electron-updater is used. */
export interface Updater {
  autoDownload: boolean;
  autoInstallOnAppQuit: boolean;
  checkForUpdates(): Promise<{
    readonly isUpdateAvailable: boolean;
    readonly updateInfo: { readonly version: string };
  } | null>;
  downloadUpdate(): Promise<readonly string[]>;
  quitAndInstall(): void;
}

export interface UpdatesOptions {
  /** Loaded when it is first needed. */
  readonly updater: () => Promise<Updater>;
  readonly version: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** On macOS: the app may be in its disk image or in a read-only copy, which cannot be replaced. */
  readonly isOutsideApplications: boolean;
  /** True when the person agrees. */
  readonly ask: (question: {
    readonly message: string;
    readonly detail: string;
    readonly yes: string;
    readonly no: string;
  }) => Promise<boolean>;
  readonly notify: (notice: Notice) => void;
}

/**
 * Newer versions of the app.
 *
 * Invariant: nobody is asked over the network, nothing is fetched and nothing is installed before the person said so, each
 * time. Who gets a new version first is for its feed to say (`stagingPercentage`); a file that is not what the feed promised
 * is thrown away.
 */
export class Updates {
  readonly #options: UpdatesOptions;
  #running: Promise<void> | undefined;

  constructor(options: UpdatesOptions) {
    this.#options = options;
  }

  /** A second call while one is under way joins it. */
  look(): Promise<void> {
    return (this.#running ??= this.#look()
      .catch((error: unknown) =>
        this.#tell(
          'warning',
          'The update failed',
          toErrorData(error).message.split('\n')[0]!,
          'Check your network connection. The installed version still works.',
        ),
      )
      .finally(() => (this.#running = undefined)));
  }

  async #look(): Promise<void> {
    const { version, ask, environment } = this.#options;
    const updater = await this.#options.updater();
    updater.autoDownload = false;
    updater.autoInstallOnAppQuit = true;
    const found = await updater.checkForUpdates();
    if (!found)
      return this.#tell(
        'info',
        'This copy cannot update itself',
        `It was unpacked from an archive. You have version ${version}.`,
        'Download a newer version from where you got this one.',
      );
    if (!found.isUpdateAvailable) return this.#tell('info', 'Orrery is up to date', `You have version ${version}.`);
    const next = found.updateInfo.version;
    // The portable Windows build sets this. It shares the installer's feed, so updating would install a second copy.
    if (environment['PORTABLE_EXECUTABLE_FILE'])
      return this.#tell(
        'info',
        `Orrery ${next} is available`,
        `A portable copy cannot update itself. You have version ${version}.`,
        'Download the new portable file from where you got this one. Your progress and files stay.',
      );
    if (this.#options.isOutsideApplications)
      return this.#tell(
        'info',
        `Orrery ${next} is available`,
        `Orrery updates itself only in the Applications folder. You have version ${version}.`,
        'Quit Orrery, drag it into Applications, and check again from there.',
      );
    if (
      !(await ask({
        message: `Orrery ${next} is available.`,
        detail: `You have ${version}. Your progress and files stay.`,
        yes: 'Download',
        no: 'Not now',
      }))
    )
      return;
    this.#tell('info', `Downloading Orrery ${next}`, 'You can keep working.');
    await updater.downloadUpdate();
    if (
      await ask({
        message: `Orrery ${next} is ready.`,
        detail: 'Restarting stops the commands that are running in your terminals.',
        yes: 'Restart now',
        no: 'When I quit',
      })
    )
      updater.quitAndInstall();
  }

  #tell(severity: Notice['severity'], title: string, message: string, remedy?: string): void {
    this.#options.notify({ id: 'update', severity, title, message, ...(remedy ? { remedy } : {}) });
  }
}
