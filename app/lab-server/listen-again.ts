import { once } from 'node:events';
import type { Server, Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';

const TRIES = 20;
const PAUSE_MS = 100;

const clients = new Map<Socket, { readonly address: string; readonly server: Server }>();

/** Windows keeps a pipe's name taken while a client of the previous server is connected, so those are sent away. */
export async function listenAgain(server: Server, address: string): Promise<void> {
  server.on('connection', (socket) => {
    clients.set(socket, { address, server });
    socket.once('close', () => clients.delete(socket));
  });
  for (let tries = 1; ; tries++) {
    try {
      await once(server.listen(address), 'listening');
      return;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE' || tries === TRIES) throw error;
      for (const [socket, earlier] of clients) {
        if (earlier.address === address && !earlier.server.listening) socket.destroy();
      }
      await delay(PAUSE_MS);
    }
  }
}
