// The bundled `lab run`, typed into a real shell, against a cluster without a window.
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { spawn, type IPty } from '@lydell/node-pty';
import { build } from 'esbuild';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { RealClock } from '../../base/clock/index.ts';
import { SimProvider } from '../../sim/provider/sim-provider.ts';
import type { LabContext } from '../command.ts';
import { listenForLab, standaloneContext } from '../lab-command.ts';
import { ProgramSlot } from './program-slot.ts';

const WAIT = { timeout: 60_000 };
const [CTRL_C, CTRL_Z, CTRL_BACKSLASH] = ['\x03', '\x1a', '\x1c'];
const IDLES = 'setInterval(() => {}, 1000)';
const HANGS = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)';

let folder: string;
let cluster: SimProvider;
let context: LabContext;
let slot: ProgramSlot;
let server: Awaited<ReturnType<typeof listenForLab>>;
let shell: IPty;
let screen: string;

/** Waits for something that the terminal shows, and forgets all before it. */
async function shown(pattern: RegExp): Promise<string[]> {
  const match = await vi.waitFor(
    () => pattern.exec(screen) ?? expect.fail(`no ${pattern} in ${screen.slice(-900)}`),
    WAIT,
  );
  screen = screen.slice(match.index + match[0].length);
  return match;
}

const save = (code: string): void =>
  writeFileSync(path.join(folder, 'mine.js'), `console.log('pid ' + process.pid + ' runs');\n${code}`);
const started = async (): Promise<string> => (await shown(/pid (\d+) runs/))[1]!;

function run(code: string): Promise<string> {
  save(code);
  shell.write('"$NODE" lab.mjs run mine.js\r');
  return started();
}

function isAlive(pid: string): boolean {
  try {
    return !readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z');
  } catch {
    return false;
  }
}

const ended = (pid: string): Promise<void> => expect.poll(() => isAlive(pid), WAIT).toBe(false);

describe.skipIf(process.platform !== 'linux')('lab run', () => {
  beforeAll(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'orrery-run-'));
    await build({
      entryPoints: { lab: 'app/cli/lab/main.ts', 'program-runtime': 'app/cli/program-runtime/main.ts' },
      ...{ outdir: folder, outExtension: { '.js': '.mjs' }, bundle: true, platform: 'node', format: 'esm' },
      banner: { js: "const require = (await import('node:module')).createRequire(import.meta.url);" },
    });
    // These programs do not import it.
    writeFileSync(path.join(folder, 'client-node.cjs'), 'exports.Watch = class {};');
  });
  afterAll(() => rmSync(folder, { recursive: true, maxRetries: 3 }));

  beforeEach(async () => {
    const socket = path.join(folder, 'socket');
    const kubeconfigPath = path.join(folder, 'kubeconfig');
    cluster = new SimProvider({ kubeconfigPath, workers: 1, seed: 1, clock: new RealClock(), setup: { addons: [] } });
    await cluster.start({ report() {} }, new AbortController().signal);
    context = standaloneContext(cluster);
    slot = new ProgramSlot(cluster);
    server = await listenForLab(socket, { ...context, programs: slot });
    const env = {
      NODE: process.execPath,
      ELECTRON_RUN_AS_NODE: '1',
      NO_COLOR: '1',
      ORRERY_SOCKET: socket,
      HISTFILE: '',
    };
    shell = spawn('/bin/bash', ['--norc'], { cwd: folder, cols: 200, env });
    screen = '';
    shell.onData((text) => (screen += text));
  });
  afterEach(async () => {
    shell.kill();
    await slot.close();
    await new Promise((resolve) => server.close(resolve));
    context.explanations.dispose();
    await cluster[Symbol.asyncDispose]();
  });

  test('a crash is named, and saving starts the program again', async () => {
    await run('null.name');
    await shown(/mine.js exited with code 1 \(TypeError: .* in line 2 of mine.js.*Save the file/);
    save('await (');
    await shown(/mine.js exited with code 1 \(SyntaxError: .* in line 2 of mine.js/);
    save(IDLES);
    expect(isAlive(await started())).toBe(true);
  });

  test('Ctrl+C, Ctrl+\\ and closing the terminal each end a program that hangs', async () => {
    for (const end of [() => shell.write(CTRL_C), () => shell.write(CTRL_BACKSLASH), () => shell.kill()]) {
      const pid = await run(HANGS);
      end();
      await ended(pid);
      await expect.poll(() => slot.runner, WAIT).toBeUndefined();
    }
  });

  test('a program and its files end when lab run is killed, in any language', async () => {
    save(`console.log('started', process.pid, process.ppid, process.env.KUBECONFIG); ${HANGS}`);
    for (const command of ['mine.js', `-- /bin/sh -c '/bin/sleep 600 & echo started $! $PPID $KUBECONFIG; wait'`]) {
      shell.write(`"$NODE" lab.mjs run ${command}\r`);
      const [, pid = '', lab, kubeconfig = ''] = await shown(/started (\d+) (\d+) (\S+)\s/);
      expect(existsSync(kubeconfig)).toBe(true);
      process.kill(Number(lab), 'SIGKILL');
      await ended(pid);
      await expect.poll(() => existsSync(path.dirname(kubeconfig)), WAIT).toBe(false);
    }
  });

  test('saving an imported file starts the program again', async () => {
    writeFileSync(path.join(folder, 'helper.js'), 'export const word = "first";');
    await run(`import { word } from './helper.js'; console.log(word); ${IDLES}`);
    writeFileSync(path.join(folder, 'helper.js'), 'export const word = "second";');
    expect((await shown(/Restarting mine.js[^]*runs\s+(\w+)\s/))[1]).toBe('second');
  });

  test('Ctrl+Z ends the program and frees its place, and fg starts it again', async () => {
    const pid = await run(IDLES);
    shell.write(CTRL_Z);
    await shown(/Ctrl\+Z stopped mine.js[^]*Stopped/);
    await ended(pid);
    await expect.poll(() => slot.runner, WAIT).toBeUndefined();
    shell.write('fg\r');
    expect(isAlive(await started())).toBe(true);
    expect(slot.runner?.name).toBe('mine.js');
  });

  test('a program that prints without end is cut, is found not to respond, and ends with the workspace', async () => {
    const pid = await run("while (true) console.log('more')");
    await shown(/some output is left out/);
    await shown(/mine.js does not respond/);
    await slot.close();
    await shown(/The workspace has closed, so mine.js was stopped/);
    await ended(pid);
  });

  test('is refused at a node’s prompt', async () => {
    shell.write(`"$NODE" lab.mjs shell worker-1 -c 'lab run mine.js'\r`);
    await shown(/you are still on worker-1. Type exit/);
    expect(slot.runner).toBeUndefined();
  });
});
