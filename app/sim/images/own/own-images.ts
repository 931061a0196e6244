import { createHash } from 'node:crypto';
import { namesRegistry } from '../../../shared/registry.ts';
import { EARLIER_RELEASE } from '../../machinery/nodes/earlier-release.ts';
import type { HardwareRecords } from '../../machinery/nodes/hardware-records.ts';
import { imageFinder, normalizeReference, splitReference, type FoundImage, type ImageFinder } from '../catalogue.ts';
import type { Image } from '../image.ts';
import { StandInSettings } from '../stand-in/settings.ts';
import { assemble, type OwnImage } from './own-image.ts';
import { Registry } from './registry.ts';

export const INDEX = '/sim/own-images';
const keyOf = (id: string): string => `${INDEX}/${id}`;

interface Index {
  /** Full reference → id. */
  readonly names: Readonly<Record<string, string>>;
  /** Includes images that lost their name while a container used them. */
  readonly ids: readonly string[];
}

/** The learner's images. They are stored with the cluster, and every node has those that are not named for the registry. */
export class OwnImages {
  readonly standInSettings: StandInSettings;
  readonly registry: Registry;
  readonly #records: () => HardwareRecords;
  readonly #assembled = new Map<string, { readonly image: Image; readonly finder: ImageFinder }>();

  constructor(records: () => HardwareRecords) {
    this.#records = records;
    this.standInSettings = new StandInSettings(records);
    this.registry = new Registry(records);
  }

  get #index(): Index {
    return this.#records().get<Index>(INDEX) ?? { names: {}, ids: [] };
  }

  /** Looks in the public registries. A reset can change it. */
  get findPublic(): ImageFinder {
    return imageFinder(this.#records().get(EARLIER_RELEASE) !== undefined);
  }

  names(): string[] {
    return Object.keys(this.#index.names).sort();
  }

  /** By name, or by digest. */
  find(reference: string): FoundImage | undefined {
    const id = this.#idOf(reference);
    const own = id && this.#records().get<OwnImage>(keyOf(id));
    if (!own) return undefined;
    const finder = this.findPublic;
    const known = this.#assembled.get(id);
    const image = known?.finder === finder ? known.image : assemble(own, finder);
    this.#assembled.set(id, { image, finder });
    const repoDigests = [`${splitReference(reference).repository}@${id}`];
    return {
      image,
      info: { id, repoTags: [normalizeReference(reference)], repoDigests, sizeBytes: own.sizeBytes, user: image.user },
    };
  }

  /** One that every node has without a pull. */
  findLoaded(reference: string): FoundImage | undefined {
    return namesRegistry(reference) ? undefined : this.find(reference);
  }

  /** The image that a registry or a node knows by this reference, whatever the learner's own tag names by now. */
  findPushed(reference: string, id: string): FoundImage | undefined {
    const { repository, digest } = splitReference(reference);
    const found = this.find(`${repository}@${id}`);
    const repoTags = digest ? [] : [normalizeReference(reference)];
    return found && { ...found, info: { ...found.info, repoTags } };
  }

  /** An own or public image, to build on or to tag. */
  source(reference: string): OwnImage | undefined {
    const id = this.#idOf(reference);
    if (id) return this.#records().get<OwnImage>(keyOf(id));
    const found = this.findPublic(reference);
    if (!found || found.image.login) return undefined;
    return { base: normalizeReference(reference), layers: [], config: {}, sizeBytes: found.info.sizeBytes };
  }

  put(reference: string, image: OwnImage): void {
    const id = contentId(image);
    const { names, ids } = this.#index;
    if (!ids.includes(id)) this.#records().put(keyOf(id), image);
    this.#records().put(INDEX, {
      names: { ...names, [normalizeReference(reference)]: id },
      ids: [...new Set([...ids, id])],
    });
  }

  /** @returns whether the name existed */
  untag(reference: string): boolean {
    const { [normalizeReference(reference)]: id, ...names } = this.#index.names;
    if (id) this.#records().put(INDEX, { ...this.#index, names });
    return id !== undefined;
  }

  /** Deletes images that have no name, no container and no place in the registry. */
  prune(isInUse: (id: string) => boolean): void {
    const { names, ids } = this.#index;
    const unused = ids.filter((id) => !Object.values(names).includes(id) && !isInUse(id) && !this.registry.holds(id));
    this.#records().put(INDEX, { names, ids: ids.filter((id) => !unused.includes(id)) });
    for (const id of unused) {
      this.#records().delete(keyOf(id));
      this.#assembled.delete(id);
    }
  }

  #idOf(reference: string): string | undefined {
    const { names, ids } = this.#index;
    if (ids.length === 0) return undefined;
    const own = names[normalizeReference(reference)] ?? ids.find((id) => reference.endsWith(`@${id}`));
    return own ?? this.registry.resolve(reference);
  }
}

/** Leaves out file times, so that an unchanged build has the same id. */
function contentId(image: OwnImage): string {
  const hash = createHash('sha256');
  const add = (value: unknown): void => {
    if (value instanceof Uint8Array) hash.update(value);
    else if (typeof value !== 'object' || value === null) hash.update(JSON.stringify(value));
    else {
      for (const [key, inner] of Object.entries(value)) {
        if (key === 'mtime' || inner === undefined) continue;
        hash.update(`{${key}:`);
        add(inner);
        hash.update('}');
      }
    }
  };
  add(image);
  return `sha256:${hash.digest('hex')}`;
}
