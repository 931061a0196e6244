import type { Clock, Ids } from '../../../base/clock/index.ts';
import type { NodeImage } from '../../../contracts/inspection/node-facts.ts';
import { namesRegistry, REGISTRY_HOST } from '../../../shared/registry.ts';
import { RuntimeError, type ImageInfo, type RegistryAuth } from '../cri.ts';
import { FileError } from '../../linux/filesystem/errors.ts';
import { hasRepository, intendedRepository, normalizeReference, splitReference } from '../../images/catalogue.ts';
import type { Image } from '../../images/image.ts';
import type { ImageStore } from './image-store.ts';
import type { ProgramControls } from '../../linux/processes/controls.ts';

const ACCESS_DENIED =
  'pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed';
const AUTHORIZATION_FAILED =
  'pull access denied, repository does not exist or may require authorization: authorization failed';
const NO_CREDENTIALS = `${AUTHORIZATION_FAILED}: no basic auth credentials`;
const BYTES_PER_MS = 64_000;
/** Asking the registry what there is. */
const RESOLVE_MS = 350;

/** Fetches images from the simulated registries: what is not there costs the question only, the rest time by its size. */
export class Puller {
  readonly #images: ImageStore;
  readonly #clock: Clock;
  readonly #ids: Ids;
  readonly #controls: ProgramControls | undefined;
  readonly #underWay = new Map<string, { readonly startedAt: number; readonly sizeBytes: number }>();

  constructor({
    images,
    clock,
    ids,
    controls,
  }: {
    images: ImageStore;
    clock: Clock;
    ids: Ids;
    controls?: ProgramControls | undefined;
  }) {
    this.#controls = controls;
    this.#images = images;
    this.#clock = clock;
    this.#ids = ids;
  }

  /** How far each has come. */
  inspect(): NodeImage[] {
    return [...this.#underWay].map(([name, { startedAt, sizeBytes }]) => ({
      name,
      sizeBytes,
      receivedBytes: Math.min(sizeBytes, (this.#clock.now() - startedAt) * BYTES_PER_MS),
    }));
  }

  /** Returns the image's reference. @throws RuntimeError in containerd's words */
  async pull(reference: string, auth: RegistryAuth | undefined): Promise<string> {
    const full = normalizeReference(reference);
    const fail = failureOf(full);
    await this.#clock.sleep(RESOLVE_MS);
    if (namesRegistry(full)) return this.#pullPushed(full, auth);
    const own = this.#controls?.images?.find(reference);
    if (own) return own.info.repoDigests[0]!;
    const found = this.#images.findPublic(reference);
    if (!found) {
      const remedy = this.#hasBuiltOtherTag(reference)
        ? `If the tag is right, build it with \`lab image build -t ${reference} FOLDER\`.`
        : `If the name is right, \`lab image add ${reference}\` runs it as a stand-in.`;
      const isOnlyTagUnknown = this.#hasRepositoryOf(reference);
      this.#controls?.notSimulated.report({
        kind: 'image',
        what: `pulling ${reference}`,
        remedy,
        unknownImage: reference,
        isLikelyTypo: isOnlyTagUnknown || intendedRepository(splitReference(reference).repository) !== undefined,
      });
      if (isOnlyTagUnknown) throw fail('NotFound', `failed to resolve image: ${full}: not found`);
      throw fail(
        'Unknown',
        `failed to resolve image: ${ACCESS_DENIED} (The simulator knows only well-known images. ${remedy})`,
      );
    }
    const refusal = refuse(found.image, auth);
    if (refusal) throw fail('Unknown', `failed to resolve image: ${refusal}`);
    if (!this.#images.has(full)) await this.#receive(full, found.info.sizeBytes);
    this.#store(full, found.info);
    return found.info.repoDigests[0]!;
  }

  /** From the learner's registry, which asks for credentials before it says what it has. */
  async #pullPushed(full: string, auth: RegistryAuth | undefined): Promise<string> {
    const fail = failureOf(full);
    const own = this.#controls?.images;
    if (own && !own.registry.mayPull(full, auth)) {
      const { repository, tag, digest } = splitReference(full);
      const url = `https://${REGISTRY_HOST}/v2${repository.slice(REGISTRY_HOST.length)}/manifests/${digest ?? tag}`;
      const refusal = auth ? `unexpected status from HEAD request to ${url}: 401 Unauthorized` : NO_CREDENTIALS;
      throw fail('Unknown', `failed to resolve image: ${refusal}`);
    }
    const id = own?.registry.resolve(full);
    const info = id && own?.findPushed(full, id)?.info;
    if (!info) throw fail('NotFound', `failed to resolve image: ${full}: not found`);
    const byDigest = info.repoDigests[0]!;
    if (!this.#images.has(byDigest)) await this.#receive(full, info.sizeBytes);
    // Under this name the image stays on the node when its tag moves on.
    this.#store(byDigest, { ...info, repoTags: [] });
    this.#store(full, info);
    return byDigest;
  }

  #store(full: string, info: ImageInfo): void {
    try {
      this.#images.add(full, info);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      throw failureOf(full)(
        'Unknown',
        `failed to copy: failed to send write: write /var/lib/containerd/io.containerd.content.v1.content/ingest/${this.#ids.hex(64)}/data: ${error.message.toLowerCase()}`,
      );
    }
  }

  #hasRepositoryOf(reference: string): boolean {
    const { repository } = splitReference(reference);
    const ownNames = this.#controls?.images?.names() ?? [];
    return hasRepository(repository) || ownNames.some((name) => splitReference(name).repository === repository);
  }

  /** A stand-in would then replace the learner's own app. */
  #hasBuiltOtherTag(reference: string): boolean {
    const { repository } = splitReference(reference);
    const images = this.#controls?.images;
    const siblings = images?.names().filter((name) => splitReference(name).repository === repository) ?? [];
    return siblings.some((name) => images?.find(name)?.image.standIn === undefined);
  }

  async #receive(name: string, sizeBytes: number): Promise<void> {
    this.#underWay.set(name, { startedAt: this.#clock.now(), sizeBytes });
    try {
      await this.#clock.sleep(sizeBytes / BYTES_PER_MS);
    } finally {
      this.#underWay.delete(name);
    }
  }
}

function failureOf(full: string): (code: 'NotFound' | 'Unknown', why: string) => RuntimeError {
  return (code, why) => new RuntimeError(code, `failed to pull and unpack image ${JSON.stringify(full)}: ${why}`);
}

/** Registries do not tell strangers whether what they ask for exists. models containerd's docker resolver: ErrInvalidAuthorization */
function refuse({ login }: Image, auth: RegistryAuth | undefined): string | undefined {
  if (!login || (auth?.username === login.username && auth.password === login.password)) return undefined;
  return auth ? AUTHORIZATION_FAILED : NO_CREDENTIALS;
}
