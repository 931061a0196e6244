import { EventEmitter } from 'node:events';
import type { Server } from 'node:net';
import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { listenAgain } from './listen-again.ts';

class PipeServer extends EventEmitter {
  listening = false;
  isTaken = () => false;

  listen() {
    this.listening = !this.isTaken();
    const error = Object.assign(new Error('address already in use'), { code: 'EADDRINUSE' });
    queueMicrotask(() => (this.listening ? this.emit('listening') : this.emit('error', error)));
    return this;
  }
}

it('takes over a pipe that a client of the closed server still holds', async () => {
  const [first, second, client] = [new PipeServer(), new PipeServer(), new PassThrough()];
  await listenAgain(first as unknown as Server, 'pipe');
  first.emit('connection', client);
  first.listening = false;
  second.isTaken = () => !client.destroyed;
  await listenAgain(second as unknown as Server, 'pipe');
  expect(second.listening).toBe(true);
});
