import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { cache, root } from '../paths.mjs';
import { stackMapper } from './stack-mapper.mjs';

/** @typedef {{ executable: string, switches: string[], env: NodeJS.ProcessEnv }} Command */
/** @typedef {'app' | 'cluster' | 'terminal'} Restartable */

const FOLDER = path.join(cache, 'dev/app');
const QUIT_LIMIT_MS = 10_000;
const INSPECTOR_GREETING = /^(Debugger listening|DevTools listening|For help, see|$)/;

/** app/main/dev/main.ts watches these files. @param {string} name */
const signal = (name) => writeFileSync(path.join(FOLDER, 'signals', name), String(Date.now()));

/** The app of `npm run dev`. It has its own folder, so that tests and packages never get its bundles. */
export class DevApp {
  out = path.join(FOLDER, 'out');
  #data = process.env['ORRERY_DATA'] ?? path.join(cache, 'dev/data');
  #command;
  #ports;
  #startsAgain = false;
  /** @type {import('node:child_process').ChildProcess | undefined} */
  #child;

  /** @param {Command} command @param {{ window: number, main: number }} ports */
  constructor(command, ports) {
    this.#command = command;
    this.#ports = ports;
    mkdirSync(path.join(FOLDER, 'signals'), { recursive: true });
    for (const name of ['cluster', 'terminal', 'quit']) signal(name);
    copyFileSync(path.join(root, 'package.json'), path.join(FOLDER, 'package.json'));
    mkdirSync(path.join(FOLDER, 'build'), { recursive: true });
    for (const linked of ['labs', 'build/resources']) {
      rmSync(path.join(FOLDER, linked), { recursive: true, force: true });
      symlinkSync(path.join(root, linked), path.join(FOLDER, linked), 'junction');
    }
  }

  /** @param {string | undefined} open @param {string | undefined} display @returns {Promise<number>} the exit code */
  async run(open, display) {
    const { executable, switches, env } = this.#command;
    const debuggers = [`--inspect=127.0.0.1:${this.#ports.main}`, `--remote-debugging-port=${this.#ports.window}`];
    const child = spawn(executable, [...debuggers, FOLDER, ...switches, ...(open ? ['--open', open] : [])], {
      stdio: ['ignore', 'inherit', 'pipe'],
      env: { ...env, DISPLAY: display, ORRERY_DATA: this.#data, ORRERY_DEV_PORTS: JSON.stringify(this.#ports) },
    });
    this.#child = child;
    this.#startsAgain = false;
    const mapStack = stackMapper(this.out);
    createInterface(child.stderr).on('line', (line) => {
      if (!INSPECTOR_GREETING.test(line)) console.error(mapStack(line));
    });
    const [code] = await once(child, 'exit');
    return this.#startsAgain ? this.run(this.#lastWorkspace(), display) : (code ?? 1);
  }

  /** @param {Restartable} name */
  restart(name) {
    if (name !== 'app') return signal(name);
    this.quit();
    this.#startsAgain = true;
  }

  quit() {
    const child = this.#child;
    this.#startsAgain = false;
    signal('quit');
    // It may rest at a breakpoint, or have failed before it watched for signals.
    setTimeout(() => child?.kill('SIGKILL'), QUIT_LIMIT_MS);
  }

  /** @returns {string | undefined} */
  #lastWorkspace() {
    const file = path.join(this.#data, 'settings.json');
    return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')).chapter : undefined;
  }
}
