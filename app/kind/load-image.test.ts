import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import Docker from 'dockerode';
import { expect, it, onTestFinished } from 'vitest';
import { findKind } from './command.ts';
import { KindProvider } from './provider.ts';

const NODES = Object.entries({ 'lab-worker': 'running', 'lab-worker2': 'exited' }).map(([name, State]) => ({
  Names: [`/${name}`],
  Labels: { 'io.x-k8s.kind.cluster': 'lab' },
  State,
}));

it.skipIf(process.platform === 'win32')(
  'fetches kind on first use, and loads a single-platform archive onto the running nodes',
  async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'orrery-load-'));
    const engine = createServer(({ url = '' }, response) => {
      if (url.startsWith('/containers/json')) return void response.end(JSON.stringify(NODES));
      response.end(url.includes('/get?') ? decodeURIComponent(url) : '{"Os":"linux","Architecture":"arm64"}');
    }).listen(0, '127.0.0.1');
    onTestFinished(() => {
      engine.close();
      rmSync(folder, { recursive: true });
    });
    await once(engine, 'listening');
    const release = path.join(folder, 'release');
    writeFileSync(release, '#!/bin/sh\n{ echo "$1 $2 $4 $5 $6 $7"; /bin/cat "$3"; } > "$0.out"\n', { mode: 0o755 });
    const environment = { ORRERY_FETCH_KIND: JSON.stringify(['/bin/cp', release, path.join(folder, 'kind')]) };
    const provider = new KindProvider({
      docker: new Docker({ host: '127.0.0.1', port: (engine.address() as AddressInfo).port }),
      kind: findKind(folder, environment, 'linux')!,
      folder: path.join(folder, 'data'),
      environment,
    });
    await provider.load('lab', ['nginx:1.27'], { report() {} }, new AbortController().signal);
    expect(readFileSync(path.join(folder, 'kind.out'), 'utf8')).toBe(
      'load image-archive --name lab --nodes lab-worker\n/images/get?names=nginx:1.27&platform={"os":"linux","architecture":"arm64"}',
    );
    expect(readdirSync(path.join(folder, 'data'))).toEqual([]);

    const refusal = 'ERROR: unknown containerd config version: 4 (supported versions: 2 and 3)';
    writeFileSync(path.join(folder, 'kind'), `#!/bin/sh\necho '${refusal}' >&2\nexit 1\n`);
    const withOldKind = provider.load('lab', ['nginx:1.27'], { report() {} }, new AbortController().signal);
    await expect(withOldKind).rejects.toMatchObject({ code: 'old-kind' });
  },
);
