// The processor time of each suite, although suites run side by side. Only Linux reports it.
import { AsyncLocalStorage } from 'node:async_hooks';
import { subscribe } from 'node:diagnostics_channel';
import { existsSync, readdirSync, readFileSync } from 'node:fs';

const TICKS_PER_SECOND = 100;
const SAMPLE_MS = 500;
/** Positions in proc(5)'s `stat`, after the name. The system time follows each. */
const USER_TIME = { own: 11, ofEndedChildren: 13 };
const isMeasurable = existsSync('/proc/self/stat');

/** @type {AsyncLocalStorage<{ seconds: number }>} */
const accounts = new AsyncLocalStorage();
let bookedSeconds = 0;

/** @param {string} pid @param {number} position */
function secondsOf(pid, position) {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
    .replace(/^.*\) /s, '')
    .split(' ');
  return (Number(fields[position]) + Number(fields[position + 1])) / TICKS_PER_SECOND;
}

/** @param {string} pid @param {Map<string, number>} samples seconds of each process that was seen */
function sampleTree(pid, samples) {
  try {
    samples.set(pid, Math.max(samples.get(pid) ?? 0, secondsOf(pid, USER_TIME.own)));
    for (const thread of readdirSync(`/proc/${pid}/task`)) {
      const children = readFileSync(`/proc/${pid}/task/${thread}/children`, 'utf8').match(/\d+/g) ?? [];
      for (const child of children) sampleTree(child, samples);
    }
  } catch {
    // It has just ended, and its last sample stands.
  }
}

/**
 * The kernel adds a child's time to ours when it ends, but misses descendants that nobody waited for, such as Chromium's.
 * Samples miss short-lived ones instead, so the larger figure counts.
 * @param {unknown} message
 */
function bookAtExit(message) {
  const account = accounts.getStore();
  const { process: child } = /** @type {{ process: import('node:child_process').ChildProcess }} */ (message);
  /** @type {Map<string, number>} */
  const samples = new Map();
  const sampler = account && setInterval(() => sampleTree(String(child.pid), samples), SAMPLE_MS).unref();
  child.once('exit', () => {
    clearInterval(sampler);
    const total = secondsOf('self', USER_TIME.ofEndedChildren);
    const sampled = [...samples.values()].reduce((sum, seconds) => sum + seconds, 0);
    if (account) account.seconds += Math.max(total - bookedSeconds, sampled);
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
