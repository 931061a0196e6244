import { loginsFor, readPullSecret, type RegistryLogin } from '../../../base/k8s/pull-secrets.ts';
import type { Secret, Stored } from '../../../contracts/k8s/index.ts';
import type { RegistryAuth } from '../../container-runtime/cri.ts';

/** The logins that a Pod's pull Secrets hold. models pkg/credentialprovider/secrets: MakeDockerKeyring */
export class Keyring {
  /** Why one of the Secrets cannot be read. */
  readonly error: string | undefined;
  readonly #logins: readonly RegistryLogin[];

  constructor(secrets: readonly Stored<Secret>[]) {
    const contents = secrets.map(readPullSecret);
    this.error = contents.find(({ error }) => error)?.error;
    this.#logins = this.error ? [] : contents.flatMap(({ logins }) => logins);
  }

  /** An empty entry, as a credential helper leaves it, gives the runtime nothing to send. */
  lookup(image: string): RegistryAuth[] {
    return loginsFor(image, this.#logins).filter(({ username, password }) => username || password);
  }
}
