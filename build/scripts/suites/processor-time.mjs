// The processor time of each suite, although suites run side by side. Only Linux reports it.
import { AsyncLocalStorage } from 'node:async_hooks';
import { subscribe } from 'node:diagnostics_channel';
import { existsSync, readFileSync } from 'node:fs';

const STAT = '/proc/self/stat';
const TICKS_PER_SECOND = 100;
const isMeasurable = existsSync(STAT);

/** @type {AsyncLocalStorage<{ seconds: number }>} */
const accounts = new AsyncLocalStorage();
let bookedSeconds = 0;

/** Of all child processes that have ended, with their descendants: `cutime` and `cstime` in proc(5). */
function endedSeconds() {
  const fields = readFileSync(STAT, 'utf8')
    .replace(/^.*\) /s, '')
    .split(' ');
  return (Number(fields[13]) + Number(fields[14])) / TICKS_PER_SECOND;
}

/** The sum grows when a child ends, so the difference is that child's. @param {unknown} message */
function bookAtExit(message) {
  const account = accounts.getStore();
  const { process: child } = /** @type {{ process: import('node:child_process').ChildProcess }} */ (message);
  child.once('exit', () => {
    const total = endedSeconds();
    if (account) account.seconds += total - bookedSeconds;
    bookedSeconds = total;
  });
}

if (isMeasurable) subscribe('child_process', bookAtExit);

/**
 * Adds up the programs that `work` starts.
 * @template T
 * @param {() => Promise<T>} work
 * @returns {Promise<{ result: T, processorSeconds: number | undefined }>}
 */
export async function withProcessorTime(work) {
  const account = { seconds: 0 };
  const result = await accounts.run(account, work);
  return { result, processorSeconds: isMeasurable ? Math.round(account.seconds) : undefined };
}
