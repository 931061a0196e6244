// Stand-ins on loopback for what a context connects to.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { AddressInfo, Server, Socket } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { onTestFinished } from 'vitest';

export function temporaryFolder(): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-context-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Until the test ends. @returns the port */
export async function listen(server: Server, host = '127.0.0.1'): Promise<number> {
  const sockets = new Set<Socket>();
  server.on('connection', (socket) => sockets.add(socket.on('error', () => socket.destroy())));
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  await once(server.listen(0, host), 'listening');
  return (server.address() as AddressInfo).port;
}

/** With one context, `work`. */
export function writeKubeconfig(file: string, cluster: object, user: object): void {
  const name = 'work';
  const contexts = [{ name, context: { cluster: name, user: name } }];
  const config = { 'current-context': name, contexts, clusters: [{ name, cluster }], users: [{ name, user }] };
  writeFileSync(file, JSON.stringify(config));
}

export function writeScript(file: string, body: string): void {
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, `#!/bin/sh\n${body}\n`, { mode: 0o700 });
}

/** Runs the bundled kubectl with these variables alone, and its cache beside the kubeconfig. */
export function kubectl(
  variables: { readonly KUBECONFIG: string },
  ...args: string[]
): Promise<{ isOk: boolean; output: string }> {
  const env = { HOME: path.dirname(variables.KUBECONFIG), SystemRoot: process.env['SystemRoot'], ...variables };
  return new Promise((resolve) => {
    execFile(path.resolve('.cache/tools/kubectl'), args, { env }, (error, stdout, stderr) =>
      resolve({ isOk: !error, output: stdout + stderr }),
    );
  });
}
