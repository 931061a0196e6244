import { OrreryError } from '../../../base/errors/index.ts';
import { namesRegistry, REGISTRY_HOST } from '../../../shared/registry.ts';
import type { RegistryAuth } from '../../container-runtime/cri.ts';
import type { HardwareRecords } from '../../machinery/nodes/hardware-records.ts';
import { normalizeReference, splitReference } from '../catalogue.ts';

export const KEY = '/sim/registry';
const PUBLIC_PREFIX = `${REGISTRY_HOST}/public/`;
const ACCOUNTS = [
  { username: 'learner', password: 'open-sesame', mayPush: true },
  { username: 'cluster', password: 'pull-only', mayPush: false },
] as const;
const HOW_TO_LOG_IN = `Log in with: lab image login ${REGISTRY_HOST} -u learner -p open-sesame`;

interface Contents {
  /** `REPOSITORY:TAG` → digest. A push moves the tag. */
  readonly tags: Readonly<Record<string, string>>;
  /** `REPOSITORY@DIGEST` of all that was ever pushed. */
  readonly manifests: readonly string[];
  /** The account with which `lab image push` pushes. */
  readonly loggedInAs?: string;
}

const accountOf = (auth: RegistryAuth | undefined): (typeof ACCOUNTS)[number] | undefined =>
  ACCOUNTS.find(({ username, password }) => username === auth?.username && password === auth.password);

/** The registry to which the learner pushes. It holds names; the images' contents are in `OwnImages`. */
export class Registry {
  readonly #records: () => HardwareRecords;

  constructor(records: () => HardwareRecords) {
    this.#records = records;
  }

  get #contents(): Contents {
    return this.#records().get<Contents>(KEY) ?? { tags: {}, manifests: [] };
  }

  tags(): { name: string; digest: string }[] {
    const { tags } = this.#contents;
    return Object.keys(tags)
      .sort()
      .map((name) => ({ name, digest: tags[name]! }));
  }

  holds(digest: string): boolean {
    return this.#contents.manifests.some((manifest) => manifest.endsWith(`@${digest}`));
  }

  /** The digest that a reference stands for now. A tag beside a digest is ignored. */
  resolve(reference: string): string | undefined {
    const { repository, digest } = splitReference(reference);
    const { tags, manifests } = this.#contents;
    if (digest === undefined) return tags[normalizeReference(reference)];
    return manifests.includes(`${repository}@${digest}`) ? digest : undefined;
  }

  mayPull(reference: string, auth: RegistryAuth | undefined): boolean {
    return reference.startsWith(PUBLIC_PREFIX) || accountOf(auth) !== undefined;
  }

  /** @throws in Docker's words */
  login(host: string, auth: RegistryAuth): void {
    if (host !== REGISTRY_HOST)
      throw new OrreryError(
        'not-simulated',
        `the registry ${host} is not simulated, and Orrery contacts no real one.`,
        {
          remedy: HOW_TO_LOG_IN,
        },
      );
    if (!accountOf(auth))
      throw new OrreryError('denied', `login attempt to https://${host}/v2/ failed with status: 401 Unauthorized`, {
        remedy: HOW_TO_LOG_IN,
      });
    this.#records().put(KEY, { ...this.#contents, loggedInAs: auth.username });
  }

  /** @throws in Docker's words */
  push(reference: string, digest: string): void {
    const { repository, tag } = splitReference(reference);
    if (!namesRegistry(reference))
      throw new OrreryError(
        'not-simulated',
        `an image's name decides where it goes: this one would go to ${repository}. Only ${REGISTRY_HOST} is simulated.`,
        {
          remedy: `Name it for that registry: lab image tag ${reference} ${PUBLIC_PREFIX}${repository.split('/').at(-1)}:${tag}`,
        },
      );
    const { tags, manifests, loggedInAs } = this.#contents;
    const account = ACCOUNTS.find(({ username }) => username === loggedInAs);
    if (!account?.mayPush) {
      const refusal = account
        ? 'denied: requested access to the resource is denied'
        : 'push access denied, repository does not exist or may require authorization: authorization failed: no basic auth credentials';
      throw new OrreryError('denied', refusal, { remedy: HOW_TO_LOG_IN });
    }
    this.#records().put(KEY, {
      loggedInAs,
      tags: { ...tags, [normalizeReference(reference)]: digest },
      manifests: [...new Set([...manifests, `${repository}@${digest}`])],
    });
  }
}
