import type { Channel } from '../cluster/kube-client/connection.ts';

/**
 * Refuses requests at once while the API server is known to be out of service. Without etcd, or on a frozen node, each
 * would hang for a minute or more, and so would the checks and whatever waits for its turn behind them.
 *
 * Watches pass: nothing waits for them, and they continue by themselves.
 */
export function refusingWhile(isStopped: () => boolean, channel: Channel): Channel {
  return {
    open(exchange) {
      if (!isStopped() || /[?&]watch=/.test(exchange.path)) return channel.open(exchange);
      const error = new Error('the API server is not responding');
      return Promise.reject(Object.assign(error, { code: 'ECONNREFUSED' }));
    },
    dispose: () => channel.dispose(),
  };
}
