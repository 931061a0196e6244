import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type Docker from 'dockerode';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { KIND_NODE_IMAGE } from '../contracts/kubernetes.ts';
import { kindProgram } from './fetch-kind.ts';
import { KindProvider } from './provider.ts';
import { isTooOldFor } from './versions.ts';

const OFFLINE = { ORRERY_FETCH_KIND: JSON.stringify(['/bin/sh', '-c', 'echo no network; exit 1']) };
const versionLine = (version: string): string => `kind v${version} go1.24.6 linux/amd64`;

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'orrery-fetch-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

function install(name: string, version: string): string {
  const file = path.join(folder, name);
  writeFileSync(file, `#!/bin/sh\necho ${versionLine(version)}\n`, { mode: 0o755 });
  return file;
}

describe.skipIf(process.platform === 'win32')('the kind that runs', () => {
  it('is renewed before a creation, and only then', async () => {
    const kind = install('kind', '0.32.0');
    const environment = { ORRERY_FETCH_KIND: JSON.stringify(['/bin/cp', install('release', '0.33.0'), kind]) };
    expect(readFileSync(await kindProgram({ kind }, false, { environment }), 'utf8')).toContain('0.32.0');
    expect(readFileSync(await kindProgram({ kind }, true, { environment }), 'utf8')).toContain('0.33.0');
  });

  it('is the one from before if the download fails', async () => {
    const kind = path.join(folder, 'kind');
    await expect(kindProgram({ kind }, true, { environment: OFFLINE })).rejects.toThrow('no network');
    install('kind', '0.32.0');
    expect(await kindProgram({ kind, fallbackKind: 'own' }, true, { environment: OFFLINE })).toBe(kind);
  });

  it('is refused before any image is pulled, if it could not load images later', async () => {
    const fallbackKind = install('own', '0.30.0');
    const provider = new KindProvider({
      docker: { listContainers: () => Promise.resolve([]) } as unknown as Docker,
      kind: path.join(folder, 'kind'),
      fallbackKind,
      nodeImage: KIND_NODE_IMAGE,
      folder,
      environment: OFFLINE,
    });
    const creation = provider.create({ name: 'lab', workers: 0 }, { report() {} }, new AbortController().signal);
    await expect(creation).rejects.toMatchObject({
      code: 'old-kind',
      remedy: expect.stringContaining(fallbackKind) as string,
    });
  });
});

it.each([
  ['0.31.0', KIND_NODE_IMAGE.split('@')[0]!, true],
  ['0.32.0', KIND_NODE_IMAGE, false],
  ['1.0.0', KIND_NODE_IMAGE, false],
  ['0.30.0', 'own/node:older', false],
])('kind %s is too old for %s: %s', (version, image, isTooOld) => {
  expect(isTooOldFor(image, versionLine(version))).toBe(isTooOld);
});
