import { request as httpsRequest, type Agent, type RequestOptions } from 'node:https';
import type { KubeConfig } from '@kubernetes/client-node';
import type { OrreryError } from '../base/errors/index.ts';
import {
  headersOf,
  MAX_HEADER_BYTES,
  onAnswer,
  type Channel,
  type Exchange,
} from '../cluster/kube-client/connection.ts';
import { correctProxyAgent, proxyFailure } from './proxy.ts';
import { unreachable } from './reasons.ts';
import { SignIn, type Session, type SignInOptions } from './sign-in.ts';
import { systemAuthorities } from './system-trust.ts';
import { extraHeaders } from './user-fields.ts';

/** A command that only prints a warning has ended by then, so one that has not is probably waiting for the user. */
const PROMPT_PATIENCE_MS = 8_000;

/** HTTPS to the server of a kubeconfig's current context, with its certificates, tokens, credential command and proxy. */
export class ContextConnection implements Channel {
  readonly #config: KubeConfig;
  readonly #server: string;
  readonly #signIn: SignIn;
  readonly #agents = new Set<Agent>();
  #systemAuthorities: string[] | undefined;

  constructor(config: KubeConfig, options: SignInOptions = {}) {
    this.#config = config;
    this.#server = config.getCurrentCluster()!.server;
    this.#signIn = new SignIn(config, options);
  }

  /** Why requests are waiting, while a credential command runs. */
  get waitReason(): OrreryError | undefined {
    return this.#signIn.waitReason;
  }

  /** Waits for the user for as long as the credential command does. */
  async signIn(signal?: AbortSignal): Promise<void> {
    await this.#signIn.session(signal);
  }

  async open(exchange: Exchange): ReturnType<Channel['open']> {
    const session = await this.#sessionUnlessPrompted(exchange.signal);
    const answer = await this.#send(exchange, await this.#optionsOf(session.config)).catch((error: Error) => {
      const reason = proxyFailure(error, this.#config.getCurrentCluster()!.proxyUrl);
      throw reason ? unreachable(this.#config.currentContext, this.#server, reason) : error;
    });
    if (answer.statusCode === 401) this.#signIn.reject(session);
    return answer;
  }

  /** The terminal's kubectl cannot show a credential command's prompt, so it would hang without a word. */
  #sessionUnlessPrompted(signal: AbortSignal | undefined): Promise<Session> {
    return new Promise((resolve, reject) => {
      const timer = setInterval(() => {
        if (!this.#signIn.isPrompting) return;
        clearInterval(timer);
        reject(this.waitReason);
      }, PROMPT_PATIENCE_MS);
      const session = this.#signIn.session(signal).finally(() => clearInterval(timer));
      session.then(resolve, reject);
    });
  }

  #send(exchange: Exchange, options: RequestOptions): ReturnType<Channel['open']> {
    const { method, path, body, signal } = exchange;
    signal?.throwIfAborted();
    return new Promise((resolve, reject) => {
      const sent = httpsRequest(`${this.#server.replace(/\/$/, '')}${path}`, {
        ...options,
        method,
        signal,
        maxHeaderSize: MAX_HEADER_BYTES,
        headers: { ...(options.headers as Record<string, string> | undefined), ...headersOf(exchange, 'orrery/0.1') },
      });
      // Node.js reports an abort only once there is a socket, which a silent proxy never provides.
      const giveUp = (): void => void (sent.socket ?? reject(signal!.reason));
      signal?.addEventListener('abort', giveUp);
      sent.once('close', () => signal?.removeEventListener('abort', giveUp));
      onAnswer(sent, resolve).on('error', reject);
      sent.end(body);
    });
  }

  /** For each request: a token file is rotated. */
  async #optionsOf(config: KubeConfig): Promise<RequestOptions> {
    const options: RequestOptions = {};
    await config.applyToHTTPSOptions(options);
    Object.assign((options.headers ??= {}), extraHeaders(config.getCurrentUser()!));
    // Like kubectl, trust an intermediate authority that the kubeconfig names, without its root.
    const trust = options.ca
      ? { allowPartialTrustChain: true }
      : { ca: (this.#systemAuthorities ??= systemAuthorities()) };
    const agent = options.agent as Agent;
    if (!this.#agents.has(agent)) {
      Object.assign(agent.options, trust);
      correctProxyAgent(agent, config.getCurrentCluster()!);
    }
    this.#agents.add(agent);
    return { ...options, ...trust };
  }

  dispose(): void {
    this.#signIn.dispose();
    for (const agent of this.#agents) agent.destroy();
    this.#agents.clear();
  }
}
