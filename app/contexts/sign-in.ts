import { KubeConfig } from '@kubernetes/client-node';
import { OrreryError } from '../base/errors/index.ts';
import { unlessAborted } from '../base/lifecycle/index.ts';
import { withUsersNodeOptions } from '../base/programs/node-options.ts';
import { runCredentialCommand, type IssuedCredential } from './credential-command.ts';
import { requireAllowedPlugin } from './plugin-policy.ts';
import { withRemoteLookup } from './proxy.ts';
import { withShellVariables, type Environment } from './shell-environment.ts';
import { execOf, type Exec } from './user-fields.ts';

/** A kubeconfig with the credential that its command issued. It has an agent of its own, which holds the certificate. */
export interface Session {
  readonly config: KubeConfig;
  readonly expiresAt: number;
}

export interface SignInOptions {
  /** Receives what a credential command tells the user, such as a device code. */
  readonly onPrompt?: (text: string) => void;
  /** The prompts so far are out of date. */
  readonly onSignedIn?: () => void;
  /** The kubeconfig as it is now. Tools such as `oc login` renew a sign-in by writing into it. */
  readonly reread?: (() => KubeConfig) | undefined;
}

/** A credential command that is running. */
interface Attempt {
  readonly command: string;
  prompt?: string;
}

/** The credentials of a kubeconfig's current context, which are renewed when they expire or the server rejects them. */
export class SignIn {
  readonly #options: SignInOptions;
  readonly #life = new AbortController();
  #config: KubeConfig;
  #session: Session | undefined;
  #isRejected = false;
  /** Concurrent requests share it, so a credential command runs once. */
  #nextSession: Promise<Session> | undefined;
  #attempt: Attempt | undefined;
  #environment: Promise<Environment> | undefined;
  #isShellSilent = false;

  constructor(config: KubeConfig, options: SignInOptions) {
    this.#config = config;
    this.#options = options;
  }

  /** Whether a credential command is running, and has told the user something. */
  get isPrompting(): boolean {
    return this.#attempt?.prompt !== undefined;
  }

  /** Why requests are waiting, while a credential command runs. */
  get waitReason(): OrreryError | undefined {
    if (!this.#attempt) return undefined;
    const { command, prompt } = this.#attempt;
    const state = prompt === undefined ? 'has not answered yet.' : `is waiting: ${prompt}`;
    return this.#failure(`The credential command ${command} ${state}`, 'Finish signing in, and Orrery connects again.');
  }

  /** Runs the credential command, if there is one and its last answer is no longer valid. It may wait for the user. */
  async session(signal?: AbortSignal): Promise<Session> {
    if (this.#session && !this.#isRejected && Date.now() < this.#session.expiresAt) return this.#session;
    this.#nextSession ??= this.#renew().finally(() => (this.#nextSession = undefined));
    const session = await (signal ? unlessAborted(this.#nextSession, signal) : this.#nextSession);
    signal?.throwIfAborted();
    return session!;
  }

  /** The server has answered with 401. As in client-go, that request fails, and the next one signs in again. */
  reject(session: Session): void {
    if (this.#session === session) this.#isRejected = true;
  }

  dispose(): void {
    this.#life.abort();
  }

  async #renew(): Promise<Session> {
    if (this.#session) this.#config = this.#rewrittenConfig() ?? this.#config;
    const exec = execOf(this.#config);
    const issued = exec ? await this.#issue(exec) : {};
    this.#session = sessionWith(this.#config, issued);
    this.#isRejected = false;
    this.#options.onSignedIn?.();
    return this.#session;
  }

  /** Undefined if it cannot be read now, or names another cluster, whose credentials this server must not get. */
  #rewrittenConfig(): KubeConfig | undefined {
    try {
      const config = this.#options.reread?.();
      const [before, now] = [this.#config, config].map((one) => JSON.stringify(one?.getCurrentCluster()));
      return before === now ? config : undefined;
    } catch (error) {
      if (error instanceof OrreryError) return undefined;
      throw error;
    }
  }

  async #issue(exec: Exec): Promise<IssuedCredential> {
    const { platform, env } = process;
    const { signal } = this.#life;
    const attempt: Attempt = (this.#attempt = { command: exec.command ?? '' });
    const onOutput = (text: string): void => {
      attempt.prompt = text;
      this.#options.onPrompt?.(text);
    };
    try {
      const onSilence = (): void => void (this.#isShellSilent = true);
      this.#environment ??= withShellVariables(withUsersNodeOptions(env), platform, signal, onSilence);
      const environment = await this.#environment;
      requireAllowedPlugin(attempt.command, environment, platform);
      const isShellSilent = this.#isShellSilent;
      return await runCredentialCommand(exec, { environment, isShellSilent, platform, onOutput, signal });
    } catch (error) {
      throw error instanceof OrreryError ? this.#failure(error.message, error.remedy) : error;
    } finally {
      this.#attempt = undefined;
    }
  }

  /** Only a sign-in that Orrery had is called expired. A first try can fail for any reason. */
  #failure(message: string, remedy: string | undefined): OrreryError {
    const ending = this.#isRejected ? 'has expired or was revoked' : 'has expired';
    const lapse = this.#session ? `Your sign-in to ${this.#config.currentContext} ${ending}. ` : '';
    return new OrreryError('credential-command', lapse + message, { remedy });
  }
}

function sessionWith(original: KubeConfig, issued: IssuedCredential): Session {
  const { clusters, contexts, currentContext } = original;
  const { token, clientCertificateData, clientKeyData, expirationTimestamp } = issued;
  const user = {
    ...original.getCurrentUser()!,
    exec: undefined,
    ...(token ? { token } : {}),
    ...(clientCertificateData ? { certData: btoa(clientCertificateData), keyData: btoa(clientKeyData ?? '') } : {}),
  };
  const config = new KubeConfig();
  config.loadFromOptions({ clusters: clusters.map(withRemoteLookup), contexts, currentContext, users: [user] });
  return { config, expiresAt: Date.parse(expirationTimestamp ?? '') || Infinity };
}
