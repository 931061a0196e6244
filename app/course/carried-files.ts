import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod';
import { writeWhole } from '../base/files/index.ts';
import { JsonFile } from '../base/files/json-file.ts';
import { folderWithin } from '../base/files/within.ts';
import { listFiles } from '../workspaces/files.ts';
import { exampleOf, isFolder, layOutProject, projectFolders, type Project } from './project-files.ts';

const VERSION = 1;
/** The part that holds the learner's loose files, such as notes. Every other part is a folder of the project. */
const TOP = '.';
/** Where a file goes that was changed in both chapters. */
export const CONFLICTS_FOLDER = 'earlier';

const recordSchema = z.object({
  /** By part: the earlier chapter's files as they were last taken. */
  taken: z.record(z.string(), z.record(z.string(), z.string())),
  /** The digest of the changes that the learner did not want. */
  declined: z.string().optional(),
});

/** By path from the top of the learner's folder. */
type Digests = ReadonlyMap<string, string>;

/** One part: as it was taken, as the earlier chapter has it now, and as it is here. */
interface Comparison {
  readonly part: string;
  readonly base: Digests;
  readonly there: Digests;
  readonly here: Digests;
  readonly changed: readonly string[];
}

interface CarriedFilesOptions {
  readonly project: Project;
  /** The learner's folder in this chapter, and in the one that it continues. */
  readonly files: string;
  readonly earlierFiles: string;
  /** The files that came with the earlier chapter. */
  readonly earlierShipped: string;
  readonly recordFile: string;
}

const digestOf = (data: string | Buffer): string => createHash('sha256').update(data).digest('hex');

/**
 * Brings the learner's files from the earlier chapter, and their later changes there.
 *
 * Invariants
 * 1. A file that the learner changed here is never overwritten or deleted, and the earlier chapter is only read.
 * 2. Two designs never mix: once the learner has changed a copy of the example, nothing is brought into it.
 * 3. What a kill interrupts is offered again.
 */
export class CarriedFiles {
  readonly #options: CarriedFilesOptions;
  readonly #file: JsonFile<z.infer<typeof recordSchema>>;
  readonly #isLocked: boolean;
  readonly #taken = new Map<string, Digests>();
  #declined: string | undefined;

  /** Lays out the folders that are missing, from the example. */
  constructor(options: CarriedFilesOptions) {
    const { project, files, earlierFiles, recordFile } = options;
    this.#options = options;
    this.#file = new JsonFile(recordFile, { version: VERSION, parse: (value) => recordSchema.safeParse(value).data });
    const { values, locked } = this.#file.load();
    const [record] = values;
    this.#isLocked = locked !== undefined;
    const present = projectFolders(project).filter((name) => existsSync(path.join(files, name)));
    if (present.length === projectFolders(project).length) this.#declined = record?.declined;
    for (const [part, digests] of Object.entries(record?.taken ?? {}))
      if (part === TOP || present.includes(part)) this.#taken.set(part, new Map(Object.entries(digests)));
    // Versions up to 0.4 kept no record, so only changes from now on can be told.
    for (const part of record || present.length === 0 ? [] : [...present, TOP]) {
      const [here, there] = [this.#read(files, part), this.#read(earlierFiles, part)];
      const isExample = isDeepStrictEqual(here, this.#read(exampleOf(project), part));
      const hasOwnWork = there.size > 0 && !isDeepStrictEqual(there, this.#read(options.earlierShipped, part));
      const isCopy = hasOwnWork && !isExample && [...there.keys()].every((name) => here.has(name));
      if (part === TOP ? this.#taken.size > 0 : isCopy) this.#taken.set(part, there);
    }
    this.#save();
    layOutProject(project, files);
  }

  /** The files that could be brought here, unless the learner has declined just these changes. */
  offered(): string[] {
    return this.#wanted().flatMap(({ changed }) => changed);
  }

  /** Updates the parts in which the learner has changed nothing here. */
  takeIntoUntouched(): void {
    for (const comparison of this.#wanted())
      if (isDeepStrictEqual(comparison.here, comparison.base)) this.#take(comparison);
  }

  /** @returns the files that were changed here too, and therefore stay */
  takeAll(): string[] {
    return this.#compare().flatMap((comparison) => this.#take(comparison));
  }

  decline(): void {
    this.#declined = digestOfChanges(this.#compare());
    this.#save();
  }

  #wanted(): Comparison[] {
    const comparisons = this.#compare();
    return digestOfChanges(comparisons) === this.#declined ? [] : comparisons;
  }

  #compare(): Comparison[] {
    const { project, files, earlierFiles } = this.#options;
    if (this.#isLocked) return [];
    return [...projectFolders(project), TOP].flatMap((part) => {
      if (![files, earlierFiles].every((root) => isFolder(path.join(root, part)))) return [];
      const [here, there] = [this.#read(files, part), this.#read(earlierFiles, part)];
      const base = this.#taken.get(part) ?? this.#read(exampleOf(project), part);
      if (part !== TOP && !this.#taken.has(part) && !isDeepStrictEqual(here, base)) return [];
      const changed = [...new Set([...there.keys(), ...base.keys()])].filter(
        (name) => there.get(name) !== base.get(name) && there.get(name) !== here.get(name),
      );
      return { part, base, there, here, changed };
    });
  }

  #take({ part, base, there, here, changed }: Comparison): string[] {
    if (isDeepStrictEqual(this.#taken.get(part), there)) return [];
    this.#taken.set(part, base);
    this.#save();
    const conflicts = changed.filter((name) => here.get(name) !== base.get(name));
    for (const name of changed) {
      const isConflict = conflicts.includes(name);
      if (there.has(name)) this.#copy(name, isConflict ? `${CONFLICTS_FOLDER}/${name}` : name);
      else if (!isConflict) rmSync(path.join(this.#options.files, name));
    }
    this.#taken.set(part, there);
    this.#save();
    return conflicts;
  }

  #copy(from: string, to: string): void {
    const { files, earlierFiles } = this.#options;
    const parents = to.split('/').slice(0, -1);
    const folder = parents.reduce((parent, name) => folderWithin(parent, name), files);
    writeWhole(path.join(folder, path.basename(to)), readFileSync(path.join(earlierFiles, from)), { mode: 0o644 });
  }

  #read(root: string, part: string): Digests {
    const folder = path.join(root, part);
    if (!isFolder(folder)) return new Map();
    const names = part === TOP ? this.#looseFiles(root) : listFiles(folder).map((name) => `${part}/${name}`);
    return new Map(names.map((name) => [name, digestOf(readFileSync(path.join(root, name)))]));
  }

  #looseFiles(root: string): string[] {
    const { project, earlierShipped } = this.#options;
    const shipped = [earlierShipped, path.join(project.folder, 'files'), exampleOf(project)];
    return readdirSync(root, { withFileTypes: true })
      .filter((entry) => entry.isFile() && !entry.name.startsWith('.'))
      .map(({ name }) => name)
      .filter((name) => !shipped.some((folder) => existsSync(path.join(folder, name))));
  }

  #save(): void {
    if (this.#isLocked) return;
    const taken = [...this.#taken].map(([part, digests]) => [part, Object.fromEntries(digests)] as const);
    this.#file.save({ version: VERSION, taken: Object.fromEntries(taken), declined: this.#declined });
  }
}

function digestOfChanges(comparisons: readonly Comparison[]): string {
  const changes = comparisons.flatMap(({ changed, there }) => changed.map((name) => [name, there.get(name)]));
  return digestOf(JSON.stringify(changes));
}
