import type { Capabilities } from '../cluster/cluster.ts';
import type { LabCommand, LabContext } from './command.ts';

/** Every timer on the way fires, so a longer skip would keep the learner waiting. */
const MAX_SKIP_SECONDS = 3_600;
const MINUTE_MS = 60_000;
/** A skip up to this long is over before anyone would want to interrupt it. */
const SHORT_SKIP_MS = 10 * MINUTE_MS;

export const clockCommand: LabCommand = {
  section: 'time',
  usage: [
    'lab clock [pause|resume|step|speed X]  Show or change the simulated clock',
    'lab clock skip TIME                    Let that much time pass at once',
  ],
  needs: 'time',
  assistance: 'power',
  async run([verb, argument], { cluster, caller }) {
    const amount = verb === 'skip' ? secondsOf(argument) : Number(argument);
    if (verb === 'skip' && !(amount > 0 && amount <= MAX_SKIP_SECONDS))
      throw new Error('usage: lab clock skip TIME, such as 90 (seconds) or 5m, up to 1h');
    const isKnown =
      verb === undefined ||
      ['pause', 'resume', 'step', 'skip'].includes(verb) ||
      (verb === 'speed' && amount > 0 && amount < Infinity);
    if (!isKnown) throw new Error('usage: lab clock pause, resume, step or speed X');
    const time = cluster.capability('time');
    // No failure: a chapter that goes on after a wait does so here too, only later.
    if (!time)
      return `${new Date().toISOString()}  1×  (the time of this cluster is real: it cannot be paused or sped up)`;
    if (verb === 'pause') time.pause();
    else if (verb === 'resume') time.resume();
    else if (verb === 'step') await time.step();
    else if (verb === 'speed') time.setSpeed(amount);
    else if (verb === 'skip') await skip(time, Math.round(amount * 1_000), caller);
    const { now, paused, speed: current } = time.state;
    return `${new Date(now).toISOString()}  ${paused ? 'paused' : `${current}×`}${apart(now - Date.now())}`;
  },
};

/** A long skip goes minute by minute, so that it shows its progress and ends at Ctrl+C. */
async function skip(time: Capabilities['time'], ms: number, caller: LabContext['caller']): Promise<void> {
  if (ms <= SHORT_SKIP_MS) return void (await time.advance(ms));
  for (let passed = 0; passed < ms && !caller?.signal.aborted; passed += MINUTE_MS) {
    caller?.showProgress(`Skipped ${passed / MINUTE_MS} of ${Math.ceil(ms / MINUTE_MS)} minutes`);
    await time.advance(Math.min(MINUTE_MS, ms - passed));
  }
}

/** Reads `90`, `90s`, `5m`, `1h` and `1m30s`. Anything else is NaN or 0. */
function secondsOf(text = ''): number {
  const [, hours = 0, minutes = 0, seconds] = /^(?:([\d.]+)h)?(?:([\d.]+)m)?(.*)$/.exec(text) ?? [];
  return Number(hours) * 3_600 + Number(minutes) * 60 + (seconds === 's' ? NaN : Number(seconds?.replace(/s$/, '')));
}

/** kubectl tells times by the caller's clock: whoever compares them with the cluster's should know by how much they differ. */
function apart(aheadMs: number): string {
  const seconds = Math.round(Math.abs(aheadMs) / 1_000);
  if (seconds < 2) return '';
  const parts = [
    [Math.floor(seconds / 3_600), 'h'],
    [Math.floor(seconds / 60) % 60, 'm'],
    [seconds % 60, 's'],
  ] as const;
  return `  (${parts
    .filter(([count]) => count > 0)
    .map(([count, unit]) => `${count}${unit}`)
    .join('')} ${aheadMs > 0 ? 'ahead of' : 'behind'} your own clock)`;
}
