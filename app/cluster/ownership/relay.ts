import { createHash, randomBytes, timingSafeEqual, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { STATUS_CODES, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer } from 'node:https';
import { createServer as createListener, type AddressInfo, type Server, type Socket } from 'node:net';
import { pipeline, type Duplex } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import type { TLSSocket } from 'node:tls';
import { OrreryError, toErrorData } from '../../base/errors/index.ts';
import type { Disposable } from '../../base/lifecycle/index.ts';
import { MAX_HEADER_BYTES, textOf, type Channel, type Exchange } from '../kube-client/connection.ts';
import { refusalFor } from '../kube-client/refusal.ts';
import { writtenBy } from './recorder.ts';

const HOP_BY_HOP = /^(connection|keep-alive|transfer-encoding|upgrade|host|expect)$/;
/** The API server adds this to every user whom it knows by a certificate. */
const CREDENTIAL_ID = 'impersonate-extra-authentication.kubernetes.io%2fcredential-id';

type Headers = Record<string, string | string[]>;

export interface RelayOptions {
  /** To the API server, as the kubeconfig's user. */
  readonly asUser: Channel;
  /** To the API server, with no credentials but those in the request. */
  readonly anonymous: Channel;
  /** PEM. The user's own certificate, if the terminal has it. */
  readonly userCertificate?: string | undefined;
  /** PEM. The authority that the API server is known to trust for clients. Without it, no other certificate is accepted. */
  readonly clientAuthority?: string | undefined;
  /** Asked for each new connection, whose TLS handshake waits for the answer. */
  readonly isServerSilent?: (() => Promise<boolean>) | undefined;
  /** Gets only the writes of callers who are authenticated, because it also acts with the user's own rights. */
  readonly write: (channel: Channel, exchange: Exchange) => Promise<IncomingMessage>;
}

export interface RelayAddress {
  readonly server: string;
  /** PEM */
  readonly authority: string;
  /** Stands for the user, where the terminal does not have their certificate. */
  readonly token: string;
}

/**
 * The address at which the terminal reaches a real API server. A request that arrives here is the workspace's, which
 * nothing in the request itself would show: other terminals use the same program and the same credentials.
 *
 * Invariant: requests and answers pass unchanged, apart from what belongs to one connection. `comparison/` tests that.
 */
export class Relay implements Disposable {
  readonly #options: RelayOptions;
  readonly #token = randomBytes(24).toString('hex');
  readonly #sockets = new Set<Duplex>();
  #server: Server | undefined;
  #isDisposed = false;

  constructor(options: RelayOptions) {
    this.#options = options;
  }

  async start(now: number): Promise<RelayAddress> {
    const { loopbackCertificate } = await import('./loopback-certificate.ts');
    const { key, cert } = await loopbackCertificate(now);
    if (this.#isDisposed) throw new OrreryError('cancelled', 'The connection was closed.');
    const ca = this.#options.clientAuthority ?? [];
    const tls = { key, cert, ca, requestCert: true, rejectUnauthorized: false };
    const server = createServer({ ...tls, maxHeaderSize: MAX_HEADER_BYTES });
    // After Node's five seconds, a client's next write could meet a connection that is just being closed.
    server.keepAliveTimeout = 0;
    server.on('request', (request, response) => void this.#answer(request, response));
    server.on('upgrade', (request, socket, head) => void this.#tunnel(request, socket, head));
    this.#server = createListener(
      { pauseOnConnect: true, noDelay: true },
      (socket) => void this.#accept(socket, server),
    );
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    return {
      server: `https://127.0.0.1:${(this.#server.address() as AddressInfo).port}`,
      authority: cert,
      token: this.#token,
    };
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#server?.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  /** kubectl gives a handshake ten seconds, but waits for a response without any limit. */
  async #accept(socket: Socket, server: Server): Promise<void> {
    this.#sockets.add(socket.once('close', () => this.#sockets.delete(socket)));
    socket.on('error', () => socket.destroy());
    if (await this.#options.isServerSilent?.()) socket.destroy();
    if (!socket.destroyed) server.emit('connection', socket);
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const abort = new AbortController();
    response.once('close', () => abort.abort());
    try {
      const { channel, headers } = this.#identify(request);
      const body = await buffer(request);
      const exchange: Exchange = {
        method: request.method!,
        path: request.url!,
        headers,
        isRelayed: true,
        signal: abort.signal,
        ...(body.length > 0 ? { body } : {}),
      };
      const isRecorded = writtenBy(exchange) && (channel === this.#options.asUser || (await this.#isKnown(exchange)));
      const answer = await (isRecorded ? this.#options.write(channel, exchange) : channel.open(exchange));
      response.writeHead(answer.statusCode!, endToEnd(answer.headersDistinct ?? answer.headers));
      // Sends the headers now. flushHeaders() would encode their bytes as UTF-8 a second time.
      response.write('', 'latin1');
      pipeline(answer, response, () => {});
    } catch (error) {
      // An API server that does not answer looks the same through the relay.
      if (response.headersSent || isNetworkError(error)) return void response.destroy();
      const refusal = refusalFor(toErrorData(error));
      response.writeHead(refusal.code, refusal.headers).end(refusal.body);
    }
  }

  /** For exec, attach and port-forward. */
  async #tunnel(request: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> {
    socket.on('error', () => socket.destroy());
    const writeHead = (code: number, headers: Headers): void => {
      const lines = Object.entries(headers).flatMap(([name, values]) =>
        [values].flat().map((one) => `${name}: ${one}`),
      );
      socket.write([`HTTP/1.1 ${code} ${STATUS_CODES[code]}`, ...lines, '', ''].join('\r\n'), 'latin1');
    };
    const refuse = (code: number, headers: Headers, body: Buffer): void => {
      writeHead(code, { ...headers, 'content-length': String(body.length), connection: 'close' });
      socket.end(body);
    };
    try {
      const { channel, headers } = this.#identify(request);
      const answer = await channel.open({
        method: request.method!,
        path: request.url!,
        headers: { ...headers, connection: 'Upgrade', upgrade: request.headers.upgrade! },
        isRelayed: true,
      });
      if (socket.destroyed) return void answer.socket.destroy();
      if (answer.statusCode !== 101)
        return refuse(answer.statusCode!, endToEnd(answer.headersDistinct), await buffer(answer));
      writeHead(101, answer.headersDistinct as Headers);
      answer.socket.write(head);
      const upstream = answer.socket.on('error', () => socket.destroy());
      socket.once('close', () => upstream.destroy());
      socket.pipe(upstream).pipe(socket);
    } catch (error) {
      if (isNetworkError(error)) return void socket.destroy();
      const refusal = refusalFor(toErrorData(error));
      refuse(refusal.code, refusal.headers, refusal.body);
    }
  }

  /** The API server must see the user whom the client's credentials name, and never a more powerful one. */
  #identify(request: IncomingMessage): { channel: Channel; headers: Headers } {
    const { asUser, anonymous, userCertificate, clientAuthority } = this.#options;
    if (!request.url?.startsWith('/') || /^\/[/\\]/.test(request.url))
      throw new OrreryError('forbidden', 'The path is not valid.');
    const socket = request.socket as TLSSocket;
    const { authorization, ...headers } = endToEnd(request.headersDistinct);
    // The channel measures the body that it sends.
    delete headers['content-length'];
    const { raw, subject } = socket.getPeerCertificate();
    if (this.#isOwnToken(request.headers.authorization)) return { channel: asUser, headers };
    if (raw && userCertificate && raw.equals(new X509Certificate(userCertificate).raw))
      return { channel: asUser, headers };
    if (!raw) return { channel: anonymous, headers: { ...headers, ...(authorization ? { authorization } : {}) } };
    if (!clientAuthority)
      throw new OrreryError('forbidden', 'In Orrery’s terminal, other users’ client certificates work only on kind.');
    if (!socket.authorized || !subject.CN) throw new OrreryError('unauthorized', 'Unauthorized');
    // The relay lacks the certificate's key, so it impersonates the certificate's user.
    if (Object.keys(headers).some((name) => name.startsWith('impersonate-')))
      throw new OrreryError('forbidden', 'In Orrery’s terminal, --as works only with the cluster’s own user.');
    const groups = [subject.O ?? []].flat();
    const identity = {
      'impersonate-user': subject.CN,
      [CREDENTIAL_ID]: `X509SHA256=${createHash('sha256').update(raw).digest('hex')}`,
      ...(groups.length > 0 ? { 'impersonate-group': groups } : {}),
    };
    return { channel: asUser, headers: { ...headers, ...identity } };
  }

  /** Whether the API server accepts the credentials in a request. */
  async #isKnown({ headers = {}, signal }: Exchange): Promise<boolean> {
    const { authorization } = headers;
    if (!authorization) return false;
    const answer = await this.#options.anonymous.open({
      method: 'POST',
      path: '/apis/authentication.k8s.io/v1/selfsubjectreviews',
      headers: { authorization, 'content-type': 'application/json' },
      body: Buffer.from(JSON.stringify({ apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview' })),
      signal,
    });
    await textOf(answer);
    return answer.statusCode === 201;
  }

  #isOwnToken(authorization = ''): boolean {
    const [given, own] = [Buffer.from(authorization), Buffer.from(`Bearer ${this.#token}`)];
    return given.length === own.length && timingSafeEqual(given, own);
  }
}

const endToEnd = (headers: NodeJS.Dict<string | string[]>): Headers =>
  Object.fromEntries(Object.entries(headers).filter(([name]) => !HOP_BY_HOP.test(name))) as Headers;

const isNetworkError = (error: unknown): boolean =>
  /^(ECONN|EPIPE|ETIMEDOUT|EHOST|ENET|ABORT_ERR)/.test(String((error as NodeJS.ErrnoException).code));
