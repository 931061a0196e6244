// Every kind of stream, read slowly and cut off in the middle: no byte may be lost, nothing may stay behind.
import { createHash, type Hash } from 'node:crypto';
import { once } from 'node:events';
import { request } from 'node:https';
import type { IncomingMessage } from 'node:http';
import { connect, type TLSSocket } from 'node:tls';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import WebSocket from 'ws';
import type { Pod } from '../../../contracts/k8s/index.ts';
import { ApiClient } from '../../client/api-client.ts';
import { pods } from '../../client/resource-types.ts';
import { SimCluster } from '../../assembly/sim-cluster.ts';
import { controlFrame, finFrame, readFrames, TYPE } from './spdy/frames.ts';
import { HeaderWriter, uint32 } from './spdy/header-block.ts';

vi.setConfig({ testTimeout: 180_000, hookTimeout: 120_000 });

const LINE = `${'x'.repeat(1_999)}\n`;
const LINES = 50_000;
const BIG = LINE.length * LINES;
const PRINT = `yes ${LINE.trim()} | head -n ${LINES}`;
/** The reader rests this often, for so many milliseconds of the machine's time. */
const [PAUSES, REST_MS] = [20, 25];

let cluster: SimCluster;
let server: string;
const tls = (): { ca: string; cert: string; key: string } => ({
  ca: cluster.certificates.authority.certificate,
  cert: cluster.certificates.admin.certificate,
  key: cluster.certificates.admin.key,
});
const rest = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, REST_MS));

beforeEach(async () => {
  cluster = await SimCluster.create({ workers: 1, seed: 7, speed: 5, startAt: Date.now() });
  ({ server } = await cluster.listen('127.0.0.1', 0));
  await cluster.whenReady();
  const client = new ApiClient(cluster.adminTransport());
  const create = (name: string, command: string): Promise<unknown> =>
    client.create(
      pods,
      'default',
      {
        metadata: { name },
        spec: {
          nodeName: 'worker-1',
          containers: [{ name: 'c', image: 'busybox:1.36', stdin: true, command: ['sh', '-c', command] }],
        },
      },
      [],
    );
  await create('box', 'mkdir /www; dd if=/dev/zero of=/www/big bs=1000000 count=100; httpd -f -p 80 -h /www');
  await create('talker', `read start; ${PRINT}; sleep infinity`);
  const phase = async (name: string): Promise<string | undefined> =>
    (await client.get<Pod>(pods, 'default', name)).status?.phase;
  while ((await phase('box')) !== 'Running' || (await phase('talker')) !== 'Running') await cluster.clock.sleep(100);
});
afterEach(async () => {
  await cluster.close();
  await new Promise((resolve) => setImmediate(resolve));
});

/** What runs in a container, by the first word of its command. */
function processes(pod: string): string[] {
  const { engine } = cluster.nodes.find(({ config }) => config.name === 'worker-1')!;
  const { podUid } = engine.sandboxFacts().find((sandbox) => sandbox.pod === `default/${pod}`)!;
  return engine
    .runningContainers(podUid)[0]!
    .processes.map(({ command }) => command.split(' ')[0]!)
    .sort();
}

function session(pod: string, kind: 'exec' | 'attach', query: string): WebSocket {
  return new WebSocket(
    `${server.replace('https', 'wss')}/api/v1/namespaces/default/pods/${pod}/${kind}?container=c&stdout=true&${query}`,
    ['v5.channel.k8s.io'],
    tls(),
  );
}

const command = (...words: string[]): string =>
  new URLSearchParams(words.map((word): [string, string] => ['command', word])).toString();

/** Counts and sums up what comes, and rests now and then. */
class SlowReader {
  readonly #hash: Hash = createHash('sha256');
  bytes = 0;
  #rests = 0;

  take(chunk: Uint8Array, source: { pause(): void; resume(): void }): void {
    this.#hash.update(chunk);
    this.bytes += chunk.length;
    if (this.bytes < (BIG / PAUSES) * (this.#rests + 1)) return;
    this.#rests++;
    source.pause();
    void rest().then(() => source.resume());
  }

  get digest(): string {
    return this.#hash.copy().digest('hex');
  }
}

async function readSession(socket: WebSocket, act?: () => void): Promise<SlowReader> {
  const reader = new SlowReader();
  const whole = new Promise<void>((resolve) => {
    socket.on('message', (data: Buffer) => {
      if (data[0] === 1) reader.take(data.subarray(1), socket);
      if (reader.bytes >= BIG) resolve();
    });
    socket.once('close', () => resolve());
  });
  await once(socket, 'open');
  act?.();
  await whole;
  socket.terminate();
  return reader;
}

function follow(pod: string): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    request(`${server}/api/v1/namespaces/default/pods/${pod}/log?follow=true`, { ...tls(), agent: false }, resolve)
      .on('error', reject)
      .end();
  });
}

async function readLog(pod: string): Promise<SlowReader> {
  const [reader, answer] = [new SlowReader(), await follow(pod)];
  await new Promise<void>((resolve) => {
    answer.on('data', (chunk: Buffer) => {
      reader.take(chunk, answer);
      if (reader.bytes >= BIG) resolve();
    });
    answer.once('close', resolve);
  });
  answer.destroy();
  return reader;
}

/** One connection through a port-forward, as the frames of kubectl. */
async function forwarded(pod: string, port: number, sent: string): Promise<TLSSocket> {
  const { hostname, port: door } = new URL(server);
  const wire = connect({ host: hostname, port: Number(door), ...tls() });
  wire.on('error', () => {});
  wire.write(
    `POST /api/v1/namespaces/default/pods/${pod}/portforward HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: portforward.k8s.io\r\n\r\n`,
  );
  await once(wire, 'data');
  wire.pause();
  const headers = new HeaderWriter();
  const open = (id: number, streamtype: string): boolean =>
    wire.write(
      controlFrame(
        TYPE.synStream,
        0,
        Buffer.concat([
          uint32(id),
          uint32(0),
          Buffer.from([0, 0]),
          headers.write({ port: String(port), requestid: '1', streamtype }),
        ]),
      ),
    );
  open(1, 'error');
  wire.write(finFrame(1));
  open(3, 'data');
  const data = Buffer.from(sent);
  if (sent) wire.write(Buffer.concat([uint32(3), uint32(data.length), data]));
  return wire;
}

async function readForwarded(): Promise<SlowReader> {
  const [reader, wire] = [new SlowReader(), await forwarded('box', 80, 'GET /big HTTP/1.0\r\n\r\n')];
  let head = Buffer.alloc(0);
  let inBody = false;
  for await (const frame of readFrames(wire)) {
    if (frame.kind !== 'data' || frame.stream !== 3) continue;
    let body = frame.payload;
    if (!inBody) {
      head = Buffer.concat([head, body]);
      const end = head.indexOf('\r\n\r\n');
      if (end < 0) continue;
      inBody = true;
      body = head.subarray(end + 4);
    }
    let resting: Promise<void> | undefined;
    reader.take(body, { pause: () => (resting = rest()), resume: () => {} });
    await resting;
    if (frame.flags & 1) break;
  }
  wire.destroy();
  return reader;
}

describe('slow readers', () => {
  const printed = (): string => {
    const hash = createHash('sha256');
    for (let line = 0; line < LINES; line++) hash.update(LINE);
    return hash.digest('hex');
  };

  it('of a command, of a log and of an attached session get a hundred megabytes whole', async () => {
    const attached = session('talker', 'attach', 'stdin=true');
    const readers = await Promise.all([
      readSession(session('box', 'exec', command('sh', '-c', PRINT))),
      readSession(attached, () => attached.send(Buffer.from('\0go\n'))),
      readLog('talker'),
    ]);
    expect(readers.map(({ bytes, digest }) => [bytes, digest])).toEqual(readers.map(() => [BIG, printed()]));
  });

  it('of a forwarded port, too', async () => {
    const { bytes, digest } = await readForwarded();
    expect([bytes, digest]).toEqual([BIG, createHash('sha256').update(Buffer.alloc(BIG)).digest('hex')]);
  });
});

describe('cut off in the middle', () => {
  const settled = async (look: () => unknown): Promise<void> => {
    for (let tries = 0; tries < 50 && !look(); tries++) await cluster.clock.sleep(100);
  };

  it('a command that reads or prints ends with its session', async () => {
    const before = processes('box');
    const sockets = [
      session('box', 'exec', `stdin=true&${command('cat')}`),
      session('box', 'exec', command('yes')),
      session('box', 'exec', `stdin=true&tty=true&${command('sh')}`),
    ];
    await Promise.all(sockets.map((socket) => once(socket, 'open')));
    await settled(() => processes('box').length === before.length + 3);
    expect(processes('box')).toHaveLength(before.length + 3);
    for (const socket of sockets) socket.terminate();
    await settled(() => processes('box').length === before.length);
    expect(processes('box')).toEqual(before);
  });

  it('a forwarded connection is closed in the Pod', async () => {
    const established = async (): Promise<number> => {
      const socket = session('box', 'exec', command('netstat', '-tn'));
      let text = '';
      socket.on('message', (data: Buffer) => (text += data.toString('utf8', 1)));
      await once(socket, 'close');
      return text.split('ESTABLISHED').length - 1;
    };
    const wires = await Promise.all([forwarded('box', 80, ''), forwarded('box', 80, 'GET / HTTP/1.1\r\n')]);
    for (let tries = 0; tries < 50 && (await established()) < 4; tries++) await cluster.clock.sleep(100);
    expect(await established()).toBeGreaterThanOrEqual(4);
    for (const wire of wires) wire.destroy();
    for (let tries = 0; tries < 50 && (await established()) > 0; tries++) await cluster.clock.sleep(100);
    expect(await established()).toBe(0);
  });

  it('attached sessions and followers leave the container as it was', async () => {
    const attached = session('talker', 'attach', 'stdin=true');
    await once(attached, 'open');
    const follower = await follow('talker');
    follower.on('error', () => {});
    attached.terminate();
    follower.destroy();
    await cluster.clock.sleep(500);
    expect(processes('talker')).toEqual(['sh']);
  });
});
