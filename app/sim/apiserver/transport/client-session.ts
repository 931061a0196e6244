import type { Clock } from '../../../base/clock/index.ts';
import type { ClientConfig } from '../../machinery/network/api-endpoint.ts';
import { StatusError } from '../../machinery/status.ts';
import { UnreachableError, type TransportRequest, type UserInfo } from '../../machinery/transport.ts';
import { requestInfo } from '../filters/request-info.ts';
import type { Authorizer } from '../interfaces.ts';
import type { Session, Upstream } from './route.ts';

/** So long an accepted credential is not checked again. models kube-apiserver's TokenSuccessCacheTTL */
const ACCEPTED_MS = 10_000;
const UNKNOWN_AUTHORITY = 'tls: failed to verify certificate: x509: certificate signed by unknown authority';
/** No component works without its lists and these. Other requests are also forbidden in a healthy cluster. */
const ESSENTIAL = ['leases', 'nodes', 'nodes/status', 'pods/binding'];

export interface ClientSessionOptions {
  readonly config: ClientConfig;
  /** Whom the component's code takes itself for. Its controllers have ServiceAccounts of their own. */
  readonly usualUser: string;
  /** Go's error, if the kubeconfig's server is no API server. */
  readonly dialError: string | undefined;
  readonly trustsServer: boolean;
  /** `address:port`, as the server sees the client. */
  readonly from: string;
  readonly clock: Pick<Clock, 'now'>;
}

/** Why a running component cannot use the API server. */
export interface SessionRefusal {
  readonly kind: 'address' | 'authority' | 'credential' | 'anonymous' | 'permission';
  /** Parts of the errors that the component got. */
  readonly errors: readonly string[];
}

/** One process of a component, which gets in with what its kubeconfig held when it started. */
export class ClientSession implements Session {
  readonly #options: ClientSessionOptions;
  #accepted: { readonly user: UserInfo; readonly until: number } | undefined;
  #isUnauthorized = false;
  /** By the server's message. */
  readonly #forbidden = new Map<string, Parameters<Authorizer['authorize']>[0]>();

  constructor(options: ClientSessionOptions) {
    this.#options = options;
  }

  admit(upstream: Upstream, request: TransportRequest, caller: UserInfo): UserInfo {
    const now = this.#options.clock.now();
    if (!this.#accepted || now >= this.#accepted.until)
      this.#accepted = { user: this.#authenticate(upstream, request), until: now + ACCEPTED_MS };
    return caller.name === this.#options.usualUser ? this.#accepted.user : caller;
  }

  noteFailure(error: unknown, { method, path, query = {} }: TransportRequest, caller: UserInfo): void {
    const isForbidden = error instanceof StatusError && error.stop?.gate === 'authorization';
    if (!isForbidden || !this.#accepted || caller.name !== this.#options.usualUser) return;
    const info = requestInfo(method, path, query);
    if (info.verb !== 'list' && !ESSENTIAL.includes([info.resource, info.subresource].filter(Boolean).join('/')))
      return;
    // Without the object's name, so that many Pods make one entry.
    this.#forbidden.set(error.message.replace(/^.*? is forbidden/, ''), { ...info, user: this.#accepted.user });
  }

  refusal(authorizer: Authorizer): SessionRefusal | undefined {
    const { dialError, trustsServer } = this.#options;
    if (dialError) return { kind: 'address', errors: [dialError] };
    if (!trustsServer) return { kind: 'authority', errors: [UNKNOWN_AUTHORITY] };
    if (this.#isUnauthorized) return { kind: 'credential', errors: ['Unauthorized'] };
    for (const [message, request] of this.#forbidden)
      if (authorizer.authorize(request).allowed) this.#forbidden.delete(message);
    const kind = this.#accepted?.user.name === 'system:anonymous' ? 'anonymous' : 'permission';
    return this.#forbidden.size > 0 ? { kind, errors: [...this.#forbidden.keys()] } : undefined;
  }

  #authenticate(upstream: Upstream, { method, path }: TransportRequest): UserInfo {
    const { config, dialError, trustsServer, from } = this.#options;
    if (dialError || !trustsServer) {
      if (!dialError) upstream.abortHandshake(from);
      const call = `${method[0]}${method.slice(1).toLowerCase()} "${config.server.replace(/\/$/, '')}${path}"`;
      throw new UnreachableError(`${call}: ${dialError ?? UNKNOWN_AUTHORITY}`);
    }
    try {
      const certificate = config.rotatedCertificate?.() ?? config.certificate;
      const user = upstream.authenticate({ certificate, token: config.token() }, path);
      this.#isUnauthorized = false;
      return user;
    } catch (error) {
      this.#isUnauthorized = error instanceof StatusError;
      throw error;
    }
  }
}
