import { randomBytes, timingSafeEqual } from 'node:crypto';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { toErrorData, type ErrorData } from '../base/errors/index.ts';
import type { Disposable } from '../base/lifecycle/index.ts';
import type { Channel } from '../cluster/kube-client/connection.ts';
import { refusalFor } from '../cluster/kube-client/refusal.ts';
import { asSentence } from './reasons.ts';

const LARGEST_BODY = 1_000_000;
/** Without the impersonation headers, `kubectl --as` would get the answers for the real user. */
const PASSED = /^(accept|content-type|user-agent|impersonate-.+)$/;
/** Of the answer: what belongs to one connection is not handed on. */
const OWN = /^(connection|keep-alive|transfer-encoding|upgrade)$/i;

/**
 * An address on this machine by which kubectl reaches a cluster through a {@link Channel}, so with no more rights than that
 * channel gives. Whoever knows the path may ask; it stands in the private kubeconfig alone, and no credentials do.
 */
export class Gateway implements Disposable {
  readonly #channel: Channel;
  readonly #explain: (error: unknown) => Error;
  readonly #secret = randomBytes(24).toString('hex');
  readonly #server: Server;

  /** @param explain words an error of the channel */
  constructor(channel: Channel, explain: (error: unknown) => Error) {
    this.#channel = channel;
    this.#explain = explain;
    this.#server = createServer((request, response) => void this.#answer(request, response));
  }

  /** The server of a kubeconfig: `http://127.0.0.1:41234/SECRET`. */
  async start(): Promise<string> {
    if (!this.#server.listening) {
      await new Promise<void>((resolve, reject) => {
        this.#server.once('error', reject).listen(0, '127.0.0.1', resolve);
      });
    }
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/${this.#secret}`;
  }

  dispose(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { url = '/', method = 'GET' } = request;
    const [, secret = '', path = '/'] = /^\/([^/?]*)(.*)$/.exec(url) ?? [];
    if (!this.#knows(secret)) return void response.writeHead(404).end();
    const abort = new AbortController();
    response.once('close', () => abort.abort());
    try {
      const body = await bodyOf(request);
      const passed = Object.fromEntries(
        Object.entries(request.headersDistinct).filter(([name]) => PASSED.test(name)),
      ) as Record<string, string[]>;
      const opened = this.#channel.open({
        method,
        path,
        headers: passed,
        isRelayed: true,
        signal: abort.signal,
        ...(body.length > 0 ? { body } : {}),
      });
      const answer = await opened.catch((error: unknown) => Promise.reject(this.#explain(error)));
      response.writeHead(
        answer.statusCode ?? 502,
        Object.fromEntries(Object.entries(answer.headers).filter(([name]) => !OWN.test(name))),
      );
      response.flushHeaders();
      answer.once('error', () => response.destroy()).pipe(response);
    } catch (error) {
      if (response.headersSent || abort.signal.aborted) return void response.destroy();
      refuse(response, toErrorData(error));
    }
  }

  #knows(secret: string): boolean {
    const [given, own] = [Buffer.from(secret), Buffer.from(this.#secret)];
    return given.length === own.length && timingSafeEqual(given, own);
  }
}

function refuse(response: ServerResponse, { code, message, remedy }: ErrorData): void {
  const refusal = refusalFor({ code, message: remedy ? `${asSentence(message)} ${remedy}` : message });
  response.writeHead(refusal.code, refusal.headers).end(refusal.body);
}

/** @throws when it is too long to be a question */
async function bodyOf(request: IncomingMessage): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of request) {
    length += (chunk as Buffer).length;
    if (length > LARGEST_BODY) throw new Error('The request is too long.');
    chunks.push(chunk as Buffer);
  }
  return Buffer.concat(chunks);
}
