import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { NodeHttpExecutor } from 'builder-util';
import { configureRequestUrl, type DownloadOptions } from 'builder-util-runtime';
import { DebUpdater } from 'electron-updater';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Notice } from '../../contracts/ipc/index.ts';
import { Updates } from './updates.ts';

// electron-updater itself, against a feed on this machine. Only the installation is left out: it would replace packages here.
const PACKAGE = Buffer.from('a package');
/** As Electron's own does it, without Electron. */
class Executor extends NodeHttpExecutor {
  download(from: URL, destination: string, options: DownloadOptions): Promise<string> {
    const request = { headers: {} };
    configureRequestUrl(from, request);
    return options.cancellationToken.createPromise((resolve, reject, onCancel) => {
      this.doDownload(
        request,
        {
          destination,
          options,
          onCancel,
          callback: (error) => (error ? reject(error) : resolve(destination)),
          responseHandler: null,
        },
        0,
      );
    });
  }
}
let folder: string;
let server: Server;
let url: string;
let feed: { version: string; sha512: string; stagingPercentage?: number };
let asked: string[];
let told: Notice[];
let answers: boolean[];
let installed: string[];
let isPackaged: boolean;

beforeEach(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'orrery-updates-'));
  writeFileSync(path.join(folder, 'app-update.yml'), 'updaterCacheDirName: orrery\n');
  [asked, told, answers, installed] = [[], [], [], []];
  isPackaged = true;
  feed = { version: '0.2.0', sha512: createHash('sha512').update(PACKAGE).digest('base64') };
  server = createServer((request, response) => {
    asked.push(request.url!.split('?')[0]!);
    if (request.url!.startsWith('/latest-linux.yml'))
      return void response.end(
        JSON.stringify({
          ...feed,
          files: [{ url: 'orrery.deb', sha512: feed.sha512, size: PACKAGE.length }],
          path: 'orrery.deb',
        }),
      );
    response.setHeader('content-length', PACKAGE.length).end(PACKAGE);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterEach(() => {
  server.close();
  server.closeAllConnections();
  rmSync(folder, { recursive: true, force: true });
});

function look(environment = {}, isOutsideApplications = false): Promise<void> {
  const real = new DebUpdater(null, {
    version: '0.1.0',
    name: 'orrery',
    isPackaged,
    appUpdateConfigPath: path.join(folder, 'app-update.yml'),
    userDataPath: folder,
    baseCachePath: folder,
    whenReady: async () => {},
    relaunch() {},
    quit() {},
    onQuit() {},
  });
  const download = real.downloadUpdate.bind(real);
  const updater = Object.assign(real, {
    httpExecutor: new Executor(),
    logger: null,
    quitAndInstall: () => void installed.push('now'),
    async downloadUpdate() {
      const files = await download();
      installed.push(readFileSync(files[0]!, 'utf8'));
      return files;
    },
  });
  updater.setFeedURL({ provider: 'generic', url });
  return new Updates({
    updater: async () => updater,
    version: '0.1.0',
    environment,
    isOutsideApplications,
    ask: async () => answers.shift() ?? false,
    notify: (notice) => void told.push(notice),
  }).look();
}

it('fetches and installs a newer version when the person says so, twice', async () => {
  answers = [true, true];
  await look();
  expect(installed, JSON.stringify(told)).toEqual(['a package', 'now']);
  expect(asked).toEqual(['/latest-linux.yml', '/orrery.deb']);
});

it('fetches nothing without a yes, and installs at the end when that is wanted', async () => {
  answers = [false];
  await look();
  expect(asked).toEqual(['/latest-linux.yml']);
  answers = [true, false];
  await look();
  expect(installed).toEqual(['a package']);
});

it('only tells a portable copy of a newer version', async () => {
  answers = [true, true];
  await look({ PORTABLE_EXECUTABLE_FILE: 'D:\\orrery-portable.exe' });
  expect(asked).toEqual(['/latest-linux.yml']);
  expect(told).toMatchObject([{ title: 'Orrery 0.2.0 is available' }]);
});

it('asks to move a Mac app into Applications, and downloads nothing', async () => {
  answers = [true, true];
  await look({}, true);
  expect(asked).toEqual(['/latest-linux.yml']);
  expect(told[0]?.remedy).toContain('drag it into Applications');
});

it.each([
  ['the same version', () => (feed.version = '0.1.0'), 'Orrery is up to date'],
  ['a version that is not for this machine yet', () => (feed.stagingPercentage = 0), 'Orrery is up to date'],
  [
    'another file than the feed promised',
    () => (feed.sha512 = createHash('sha512').update('else').digest('base64')),
    'The update failed',
    /checksum/,
  ],
  ['a copy that nothing can replace', () => (isPackaged = false), 'This copy cannot update itself'],
  ['no answer', () => server.close(), 'The update failed'],
])('with %s it stays as it is', async (_, change, title, message = /./) => {
  answers = [true, true];
  change();
  await look();
  expect(told.at(-1), JSON.stringify(told)).toMatchObject({ title, message: expect.stringMatching(message) });
  expect(installed).toEqual([]);
});
