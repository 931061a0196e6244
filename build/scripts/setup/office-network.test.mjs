import 'reflect-metadata';
import { KeyObject } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer as createProxy } from 'node:http';
import { createServer } from 'node:https';
import { tmpdir } from 'node:os';
import path from 'node:path';
import tls from 'node:tls';
import { SubjectAlternativeNameExtension, X509CertificateGenerator } from '@peculiar/x509';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { download } from './download.mjs';
import { FALLBACK_DESCRIPTION, installerEnvironment } from './electron.mjs';
import { ensureProgram } from './programs.mjs';

let cert, server, url, folder;

beforeEach(async () => {
  const signingAlgorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
  const keys = await crypto.subtle.generateKey(signingAlgorithm, true, ['sign', 'verify']);
  const extensions = [new SubjectAlternativeNameExtension([{ type: 'dns', value: 'localhost' }])];
  const request = { name: 'CN=Office', keys, signingAlgorithm, extensions };
  cert = String(await X509CertificateGenerator.createSelfSigned(request, crypto));
  const key = KeyObject.from(keys.privateKey).export({ type: 'pkcs8', format: 'pem' });
  server = createServer({ key, cert }, (_, response) => response.end('kubectl'));
  await once(server.listen(0, 'localhost'), 'listening');
  url = `https://localhost:${server.address().port}/kubectl`;
  folder = mkdtempSync(path.join(tmpdir(), 'orrery-office-'));
  for (const name of Object.keys(process.env)) if (/proxy$|_CA|cafile/i.test(name)) vi.stubEnv(name, undefined);
});
afterEach(() => {
  server.close();
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

it('names the cure for an unknown certificate', async () => {
  const pin = { version: 'v1', release: url, 'linux-x64': 'sha256-0' };
  const options = { folder, pin, platform: 'linux', arch: 'x64' };
  await expect(ensureProgram('kubectl', options)).rejects.toThrow('set NODE_EXTRA_CA_CERTS');
});

it("trusts the system's certificates", async () => {
  const { getCACertificates } = tls;
  onTestFinished(() => void Object.assign(tls, { getCACertificates }));
  tls.getCACertificates = (store) => (store === 'system' ? [cert] : []);
  expect(String(await download(url, 'kubectl'))).toBe('kubectl');
});

it("uses npm's proxy and certificates, for Electron too", async () => {
  const tunnel = vi.fn((_, socket) => {
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    server.emit('connection', socket);
  });
  const proxy = createProxy().on('connect', tunnel);
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void proxy.close());
  const HTTPS_PROXY = `http://127.0.0.1:${proxy.address().port}`;
  const NODE_EXTRA_CA_CERTS = path.join(folder, 'office.pem');
  writeFileSync(NODE_EXTRA_CA_CERTS, cert);
  vi.stubEnv('npm_config_https_proxy', HTTPS_PROXY);
  vi.stubEnv('npm_config_cafile', NODE_EXTRA_CA_CERTS);
  expect(String(await download(url, 'kubectl'))).toBe('kubectl');
  vi.stubEnv('npm_config_noproxy', 'localhost');
  await download(url, 'kubectl');
  expect(tunnel).toHaveBeenCalledOnce();
  const wanted = { HTTPS_PROXY, NODE_EXTRA_CA_CERTS, NODE_USE_SYSTEM_CA: '1' };
  expect(installerEnvironment(process.env, 'x64')).toMatchObject(wanted);
});

it('says whose the fallback runtime is, in the terminal, the window and the manual', () => {
  const files = ['app/main/start/runtime-notice.ts', 'docs/install.md'].map((file) => readFileSync(file, 'utf8'));
  for (const text of [FALLBACK_DESCRIPTION, ...files]) expect(text).toContain("Electron 33 from a third party's");
});
