import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { INITIAL_RELEASE } from '../kubernetes.mjs';
import { tools } from '../paths.mjs';
import { capture } from '../run.mjs';
import { announcement, namedCluster } from './target.mjs';

const folder = mkdtempSync(path.join(tmpdir(), 'orrery-target-'));
afterAll(() => rmSync(folder, { recursive: true }));

describe('naming the cluster', () => {
  it.each([[[]], [['--context', 'new']], [['--kubeconfig', 'file']], [['--kubeconfig', 'file', '--context', '']]])(
    'takes both flags, whatever the environment says: %j',
    async (flags) => {
      const out = path.join(folder, 'out');
      const { code, output } = await capture(
        process.execPath,
        ['build/scripts/record/cluster.mjs', out, '--yes', ...flags],
        {
          env: { ...process.env, KUBECONFIG: path.join(folder, 'none') },
        },
      );
      expect({ code, output }).toEqual({ code: 1, output: expect.stringContaining('Name the cluster with both') });
      expect(existsSync(out)).toBe(false);
    },
  );

  it('keeps only the named context, and never falls back on the current one', async () => {
    const kubectl = path.join(tools, process.platform === 'win32' ? 'kubectl.exe' : 'kubectl');
    const file = path.join(folder, 'kubeconfig');
    const names = ['work', 'new', 'token'];
    const certificate = { 'client-certificate-data': 'YQ==', 'client-key-data': 'YQ==' };
    const config = {
      'current-context': 'work',
      contexts: names.map((name) => ({ name, context: { cluster: name, user: name } })),
      clusters: names.map((name) => ({
        name,
        cluster: { server: `https://${name}.invalid`, 'certificate-authority-data': 'YQ==' },
      })),
      users: names.map((name) => ({ name, user: name === 'token' ? { token: 'a' } : certificate })),
    };
    writeFileSync(file, JSON.stringify(config));
    const single = await namedCluster(kubectl, file, 'new');
    expect(single['current-context']).toBe('new');
    expect(single.clusters.map(({ name }) => name)).toEqual(['new']);
    expect(single.contexts).toEqual([{ name: 'new', context: { cluster: 'new', user: 'admin' } }]);
    expect(single.users).toEqual([{ name: 'admin', user: certificate }]);
    await expect(namedCluster(kubectl, file, 'typo')).rejects.toThrow('typo');
    await expect(namedCluster(kubectl, file, 'token')).rejects.toThrow('client certificate');
    await expect(namedCluster(kubectl, `${file}-none`, 'new')).rejects.toThrow('does not exist');
  });
});

describe('the announcement', () => {
  const config = { 'current-context': 'new', clusters: [{ cluster: { server: 'https://new.invalid' } }] };
  const fresh = {
    version: 'v9.9.9',
    namespaces: ['default', 'kube-system'],
    workloads: [],
    storageClasses: [],
    nodes: ['a', 'b', 'c'],
  };

  it('names the cluster, and mentions the nodes only with transcripts', () => {
    expect(announcement(config, fresh, 0)).toContain('new (https://new.invalid, Kubernetes v9.9.9)');
    expect(announcement(config, fresh, 0)).not.toContain('taint');
    expect(announcement(config, fresh, 2)).toContain('taint');
  });

  it('warns if the transcripts would run on a kubectl that does not support the cluster', () => {
    expect(announcement(config, fresh, 2)).toContain('does not support');
    expect(announcement(config, fresh, 0)).not.toContain('does not support');
    expect(announcement(config, { ...fresh, version: INITIAL_RELEASE }, 2)).not.toContain('does not support');
  });

  it('refuses a cluster that is in use', () => {
    expect(() => announcement(config, { ...fresh, namespaces: ['default', 'shop'] }, 0)).toThrow('it has shop');
    expect(() => announcement(config, { ...fresh, workloads: ['web'] }, 0)).toThrow('it has web');
  });
});
