import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type Docker from 'dockerode';
import { expect, it, onTestFinished } from 'vitest';
import { KindProvider } from './provider.ts';

const NODE = {
  Names: ['/lab-control-plane'],
  Labels: { 'io.x-k8s.kind.cluster': 'lab', 'io.x-k8s.kind.role': 'control-plane' },
  State: 'running',
  Image: 'kindest/node',
};

it.skipIf(process.platform === 'win32')(
  'waits for all nodes before the audit log restarts the API server',
  async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'orrery-create-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const kind = path.join(folder, 'kind');
    writeFileSync(kind, '#!/bin/sh\n/bin/cat > /dev/null\n', { mode: 0o755 });
    const events: string[] = [];
    const exec = ({ Cmd }: { Cmd: string[] }): object => {
      events.push(Cmd.join(' '));
      return { start: () => [], inspect: () => (events.push('ended'), { ExitCode: 0 }) };
    };
    const listings = [[], [NODE]];
    const docker = {
      info: () => ({}),
      listContainers: () => Promise.resolve(listings.shift() ?? [NODE]),
      getContainer: () => ({ exec }),
    } as unknown as Docker;
    const provider = new KindProvider({ docker, kind, folder, environment: {} });
    await provider.create({ name: 'lab', workers: 0 }, { report() {} }, new AbortController().signal);
    expect(events.slice(0, 3)).toEqual([
      expect.stringContaining('wait nodes --all --for=condition=Ready'),
      'ended',
      expect.stringContaining('kube-apiserver.yaml'),
    ]);
  },
);

it.skipIf(process.platform === 'win32')('runs kind with the proxies that are meant for the nodes', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-create-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const kind = path.join(folder, 'kind');
  writeFileSync(kind, '#!/bin/sh\n/bin/cat > /dev/null\necho "[${HTTP_PROXY-none} $HTTPS_PROXY]"\n', { mode: 0o755 });
  const listings = [[], [NODE]];
  const docker = {
    info: () => ({}),
    listContainers: () => Promise.resolve(listings.shift() ?? [NODE]),
    getContainer: () => ({ exec: () => ({ start: () => [], inspect: () => ({ ExitCode: 0 }) }) }),
  } as unknown as Docker;
  const environment = { HTTP_PROXY: 'localhost:3128', HTTPS_PROXY: 'proxy.example:3128' };
  const provider = new KindProvider({ docker, kind, folder, environment, nodeProxies: { HTTP_PROXY: undefined } });
  await provider.create({ name: 'lab', workers: 0 }, { report() {} }, new AbortController().signal);
  expect(readFileSync(provider.logOf('lab'), 'utf8')).toContain('[none proxy.example:3128]');
});
