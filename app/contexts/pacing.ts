// Keeps Orrery from pestering somebody else's cluster. The terminal's own commands are never held back.
import { finished } from 'node:stream';
import type { Clock } from '../base/clock/index.ts';
import { OrreryError } from '../base/errors/index.ts';
import type { KubeClient } from '../cluster/cluster.ts';
import type { Channel } from '../cluster/kube-client/connection.ts';
import { HttpsKubeClient } from '../cluster/kube-client/kube-client.ts';
import { POLL_MS } from '../cluster/polling.ts';

/** Repeats its answer to a read for that long, also if that was an error. */
export class PollingClient extends HttpsKubeClient {
  readonly #clock: Clock;
  readonly #recent = new Map<string, { at: number; answer: ReturnType<KubeClient['raw']> }>();

  constructor(channel: Channel, clock: Clock) {
    super(channel, clock);
    this.#clock = clock;
  }

  override raw(...[method, path, options]: Parameters<KubeClient['raw']>): ReturnType<KubeClient['raw']> {
    if (method !== 'GET') return super.raw(method, path, options);
    const now = this.#clock.now();
    for (const [key, { at }] of this.#recent) if (now - at >= POLL_MS) this.#recent.delete(key);
    const key = `${path} ${options?.headers?.['accept']}`;
    const recent = this.#recent.get(key) ?? { at: now, answer: super.raw(method, path, options) };
    this.#recent.set(key, recent);
    return recent.answer;
  }
}

/**
 * Fails the retries of the watches on this computer: all during an outage, when each could run the credential
 * command, and otherwise those of a kind whose last try began less than `POLL_MS` ago, and has failed or ended.
 */
export function withPacedRetries(channel: Channel, clock: Clock, outage: () => string | undefined): Channel {
  const lastTries = new Map<string, { at: number; outcome: string }>();
  const served = new Set<string>();
  return {
    async open(exchange) {
      const reason = exchange.method === 'GET' && outage();
      if (reason) throw new OrreryError('unreachable', reason);
      const [collection = '', query = ''] = exchange.path.split('?');
      if (!query.includes('includeObject=')) return channel.open(exchange);
      const at = clock.now();
      const last = lastTries.get(collection);
      if (last && Math.abs(at - last.at) < POLL_MS)
        throw new Error(`GET ${collection}: ${last.outcome} at the last try`);
      const holdRetries = (outcome: string): void => {
        // A watch that Orrery has closed itself may start again at once.
        if (!exchange.signal?.aborted) lastTries.set(collection, { at, outcome });
      };
      const answer = await channel.open(exchange).catch((error: Error) => {
        holdRetries(error.message);
        throw error;
      });
      const code = answer.statusCode ?? 0;
      // A kind that was never allowed is not retried, and each new watcher has to see that refusal for itself.
      if (code === 403 && !served.has(collection)) return answer;
      if (code === 200) served.add(collection);
      else holdRetries(`${code}`);
      // A proxy may cut every watch short.
      if (code === 200 && query.includes('watch=true')) answer.once('close', () => holdRetries('the watch ended'));
      else finished(answer, (error) => error && holdRetries(error.message));
      return answer;
    },
    dispose: () => channel.dispose(),
  };
}
