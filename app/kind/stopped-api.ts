import { connect } from 'node:tls';
import type { Channel, Credentials } from '../cluster/kube-client/connection.ts';

/** Longer than kubectl waits, so that it reports its own timeout. */
const HANDSHAKE_LIMIT_MS = 15_000;

/** Whether a TLS handshake gets no reply at all, as from a node that is frozen or cut off. A refusal is a reply. */
export function isSilent({ server, authority }: Credentials, limitMs = HANDSHAKE_LIMIT_MS): Promise<boolean> {
  const { hostname, port } = new URL(server);
  const host = hostname.replace(/^\[|\]$/g, '');
  return new Promise((resolve) => {
    const socket = connect({ host, port: Number(port || 443), ca: authority, timeout: limitMs });
    socket.on('error', () => resolve(false));
    socket.once('secureConnect', () => {
      socket.resume().end();
      resolve(false);
    });
    socket.once('timeout', () => {
      socket.destroy();
      resolve(true);
    });
  });
}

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
