// What holds when a command line gets past the node's rules. Requests go straight to the terminal's side.
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { FileCopy, ProgramRequest } from '../../../base/real-programs/protocol.ts';
import { ProgramRunner, type RunnerOptions } from './program-runner.ts';

const HAS_SANDBOX =
  process.platform === 'darwin' ||
  spawnSync('unshare', ['--map-root-user', '--mount', '--root=/', 'true']).status === 0;
const MARKER = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: marker}\n';

/** Stands for the learner's files. */
let outside: string;
let server: Server;
let port: number;
let connections: number;

beforeEach(async () => {
  // In lower case, like the file names that kustomize makes.
  outside = path.join(tmpdir(), `orrery-outside-${randomUUID()}`);
  mkdirSync(outside);
  writeFileSync(path.join(outside, 'marker.yaml'), MARKER);
  writeFileSync(path.join(outside, 'kustomization.yaml'), 'resources: [marker.yaml]');
  connections = 0;
  server = createServer((_, response) => response.end('apiVersion: v1\n')).on('connection', () => connections++);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  port = (server.address() as AddressInfo).port;
});
afterEach(() => {
  server.close();
  rmSync(outside, { recursive: true });
});

const file = (nodePath: string, text: string): FileCopy => ({ path: nodePath, data: btoa(text) });

/** @returns all that the program printed */
async function run(
  line: string,
  more: Partial<ProgramRequest> = {},
  options: Partial<RunnerOptions> = {},
): Promise<string> {
  const [program, ...args] = line.split(' ') as [ProgramRequest['program'], ...string[]];
  const kubeconfig = `{current-context: a, contexts: [{name: a, context: {cluster: a}}],
    clusters: [{name: a, cluster: {server: 'http://127.0.0.1:${port}'}}]}`;
  const files = [{ ...file('/config', kubeconfig), isKubeconfig: true }, ...(more.files ?? [])];
  const request: ProgramRequest = {
    program,
    args,
    cwd: '/tmp',
    kubeconfigs: ['/config'],
    input: 'none',
    edits: false,
    ...more,
    files,
  };
  const tools = path.resolve('.cache/tools');
  const events = new EventEmitter();
  let output = '';
  const runner = new ProgramRunner({ tools, lendTerminal: undefined, ...options }, (_, event) => {
    events.emit(event.type);
    if (event.type !== 'stdout' && event.type !== 'stderr') return;
    output += atob(event.data);
    runner.take(1, { type: 'continue' });
  });
  runner.take(1, { type: 'start', request });
  await once(events, 'exit');
  runner.dispose();
  return output;
}

describe.skipIf(!HAS_SANDBOX)('in the sandbox', () => {
  it('a program cannot overwrite a file of the computer', async () => {
    const name = `x/${'../'.repeat(16)}${outside}/marker`;
    const files = [
      file('/tmp/kustomization.yaml', 'resources: [a.yaml]'),
      file('/tmp/a.yaml', MARKER.replace('marker', name)),
    ];
    const output = await run('kubectl kustomize . --output=.', { files });
    expect(readFileSync(path.join(outside, 'marker.yaml'), 'utf8')).toBe(MARKER);
    expect(output).toContain('marker.yaml');
  });

  // macOS hides only the users' folders.
  it.runIf(process.platform === 'linux').for([false, true])('nor read one (with an editor: %s)', async (edits) => {
    expect(await run(`kubectl kustomize ${outside}`, { edits })).toContain('no such file or directory');
  });
});

it.for(['/usr/bin/false', '/missing/sandbox', '/usr/bin/true'])(
  'runs without a sandbox that fails its probe: %s',
  async (command) => {
    const sandbox: RunnerOptions['sandbox'] = () => (argv) => [command, ...argv];
    expect(await run(`kubectl kustomize ${outside}`, {}, { sandbox })).toContain('name: marker');
  },
);

// In capitals, Go does not know the name as this computer's, and treats it as any other host.
it.for(['http', 'https'])('refuses another server over %s', async (scheme) => {
  const output = await run(`helm repo add other ${scheme}://LOCALHOST:${port}`);
  expect(connections).toBe(0);
  expect(output).toContain('Other servers are not simulated on a node');
});

it('starts no program with a kubeconfig that Orrery did not write', async () => {
  for (const kubeconfigs of [[], ['/missing'], ['/config', '/plain']])
    expect(await run('helm version', { kubeconfigs, files: [file('/plain', '{}')] })).toContain('was not checked');
});
