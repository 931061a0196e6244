import { namesRegistry } from '../../../shared/registry.ts';
import type { ImageInfo } from '../cri.ts';
import type { Disk } from '../../linux/filesystem/disk.ts';
import { findImage, normalizeReference, type FoundImage, type ImageFinder } from '../../images/catalogue.ts';
import type { NodeRecords } from '../records/node-records.ts';
import type { OwnImages } from '../../images/own/own-images.ts';

interface Kept {
  readonly references: readonly string[];
  /** Reference → id, for what came from the learner's registry, where a tag may have moved since. */
  readonly pulled?: Readonly<Record<string, string>>;
}

/** The images of a node, by all their names. Each takes room on the disk once. */
export class ImageStore {
  /** Looks in the public registries. */
  readonly findPublic: ImageFinder;
  readonly #byName = new Map<string, ImageInfo>();
  readonly #disk: Disk;
  readonly #records: NodeRecords;
  readonly #pinned: string;
  readonly #own: OwnImages | undefined;

  /** @param pinned the image of sandboxes */
  constructor(disk: Disk, records: NodeRecords, pinned: string, own?: OwnImages, findPublic = findImage) {
    this.findPublic = findPublic;
    this.#own = own;
    this.#disk = disk;
    this.#records = records;
    this.#pinned = pinned;
  }

  /** Those that were there when the machine was switched off. */
  resume(): void {
    const kept = this.#records.get<Kept>('images');
    if (!kept) return;
    for (const reference of [...this.#byName.keys()]) this.#drop(reference);
    for (const reference of kept.references) {
      const id = kept.pulled?.[reference];
      const found = id ? this.#own?.findPushed(reference, id) : this.findPublic(reference);
      if (found) this.add(reference, found.info);
    }
  }

  find(reference: string): FoundImage | undefined {
    if (!namesRegistry(reference)) return this.#own?.find(reference) ?? this.findPublic(reference);
    const cached = this.get(normalizeReference(reference));
    return cached && this.#own?.findPushed(reference, cached.id);
  }

  /** A container keeps its image when the tag is rebuilt or removed. */
  findUsedBy({ image, imageRef }: { image: string; imageRef: string }): FoundImage | undefined {
    const own = this.#own?.find(imageRef);
    return own ? { ...own, info: { ...own.info, repoTags: [normalizeReference(image)] } } : this.findPublic(image);
  }

  has(reference: string): boolean {
    return this.get(reference) !== undefined;
  }

  get(reference: string): ImageInfo | undefined {
    return this.#own?.findLoaded(reference)?.info ?? this.#byName.get(reference);
  }

  /** Throws ENOSPC. */
  add(reference: string, info: ImageInfo): void {
    if (!this.#isThere(info)) this.#disk.grow(info.sizeBytes);
    this.#byName.set(reference, info);
    this.#keep();
  }

  /** By a name, or by its id with all its names. */
  remove(reference: string): void {
    if (!reference.startsWith('sha256:')) this.#drop(normalizeReference(reference));
    else for (const [name, { id }] of [...this.#byName]) if (id === reference) this.#drop(name);
    this.#keep();
  }

  /** Each once. */
  list(): ImageInfo[] {
    const byId = new Map<string, ImageInfo>();
    const loaded = (this.#own?.names() ?? []).filter((name) => !namesRegistry(name));
    const own = loaded.map((name) => [name, { ...this.get(name)!, pinned: true }] as const);
    for (const [reference, info] of [...this.#byName, ...own]) {
      const known = byId.get(info.id);
      const repoTags = [...new Set([...(known?.repoTags ?? []), ...info.repoTags])];
      const repoDigests = [...new Set([...info.repoDigests, ...(known?.repoDigests ?? [])])];
      byId.set(info.id, {
        ...info,
        repoTags,
        repoDigests,
        ...(reference === this.#pinned || known?.pinned ? { pinned: true } : {}),
      });
    }
    return [...byId.values()];
  }

  #drop(reference: string): void {
    const info = this.#byName.get(reference);
    this.#byName.delete(reference);
    if (info && !this.#isThere(info)) this.#disk.grow(-info.sizeBytes);
  }

  #isThere({ id }: ImageInfo): boolean {
    for (const known of this.#byName.values()) if (known.id === id) return true;
    return false;
  }

  #keep(): void {
    const pulled = [...this.#byName]
      .filter(([name]) => namesRegistry(name))
      .map(([name, { id }]) => [name, id] as const);
    const kept: Kept = {
      references: [...this.#byName.keys()],
      ...(pulled.length > 0 && { pulled: Object.fromEntries(pulled) }),
    };
    this.#records.put('images', kept);
  }
}
