import { createInterface } from 'node:readline';
import { PassThrough, type Readable } from 'node:stream';
import { utilityProcess, type UtilityProcess } from 'electron';
import type { HostProcess } from '../../hosts/supervisor/supervisor.ts';
import { appLog } from '../log/app-log.ts';
import { copyToLog } from './host-log.ts';

/**
 * Starts a utility process, seen as the supervisor sees it.
 *
 * @param compiled where the process may keep what V8 compiled; absent: beside its program
 */
export function forkHost(
  file: string,
  serviceName: string,
  compiled: string | undefined,
  execArgv: string[] = [],
): HostProcess {
  const child = utilityProcess.fork(file, [], {
    serviceName,
    execArgv,
    // An app from the Start menu has no output to inherit, and Chromium aborts if it is asked to pass one on.
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, ...(compiled ? { ORRERY_COMPILED: compiled } : {}) },
  });
  if (child.stdout) createInterface(child.stdout).on('line', (line) => console.log(line));
  // Standard error also carries what a process cannot report itself, such as running out of memory.
  if (child.stderr) {
    const stderr = withLastWords(child, child.stderr);
    copyToLog(stderr, serviceName, appLog());
    createInterface(stderr).on('line', (line) => console.error(line));
  }
  child.on('exit', (code) => appLog()[code === 0 ? 'info' : 'error'](`${serviceName} ended with exit code ${code}`));
  return {
    postMessage: (message) => child.postMessage(message),
    onMessage: (listener) => void child.on('message', listener),
    onExit: (listener) => void child.on('exit', listener),
    kill: () => void child.kill(),
  };
}

/** At the exit, Electron removes every listener from a process's output, where the reason for a crash may still wait. */
function withLastWords(child: UtilityProcess, output: NodeJS.ReadableStream): Readable {
  const whole = new PassThrough();
  const copy = (chunk: Buffer): void => void whole.write(chunk);
  output.on('data', copy);
  // A microtask would run too early when another listener restarts the host.
  child.once('exit', () => process.nextTick(() => output.off('data', copy).on('data', copy)));
  return whole;
}
