import { createHash } from 'node:crypto';
import { readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { writeWhole } from '../../base/files/index.ts';
import { labelOf, type Located } from './object-api.ts';

const VERSION = 1;

/** By object path, then by field: the value before the workspace first changed it, and the one it left. */
const settingsSchema = z.record(
  z.string(),
  z.record(z.string(), z.object({ before: z.unknown().optional(), after: z.unknown().optional() })),
);

const execsSchema = z.record(z.string(), z.number());

const recordSchema = z.object({
  title: z.string(),
  keepsData: z.boolean(),
  /** Its objects are in the cluster, as opposed to set aside. */
  isPresent: z.boolean(),
  /** By UID. `whileStopped`: the components that were stopped then. */
  created: z.record(z.string(), z.object({ path: z.string(), label: z.string(), whileStopped: z.array(z.string()) })),
  settings: settingsSchema,
  /** Changes to its own namespaces, definitions, volumes and claims. A reset keeps those objects, and changes them back. */
  edits: settingsSchema.optional(),
  /** By UID: how often the terminal ran a command in that Pod, which may have changed its files or processes. */
  execs: execsSchema.optional(),
  /** The checkpoints that lack their objects, because the API server was stopped. */
  incomplete: z.array(z.string()).optional(),
  /** The components that were stopped already when it entered. Absent once it has restored the others. */
  stoppedBefore: z.array(z.string()).optional(),
  note: z.unknown().optional(),
  /** What a task's checks compare with. */
  startingState: z.unknown().optional(),
  kubeconfig: z.string().optional(),
});

const savedSchema = z.object({
  path: z.string(),
  uid: z.string(),
  whileStopped: z.array(z.string()),
  /** Of a claim: the volume that it was bound to. */
  volume: z.string().optional(),
  /** Of a Job, a Pod or a certificate request. */
  hasEnded: z.boolean().optional(),
  /** Of a workload: its Pods that had a node. */
  pods: z.array(z.object({ node: z.string(), isReady: z.boolean() })).optional(),
  /** Its `managedFields`, if a server-side apply wrote some of it. */
  managers: z.array(z.unknown()).optional(),
  manifest: z.looseObject({ kind: z.string(), metadata: z.looseObject({ name: z.string() }) }),
});

const checkpointSchema = z.object({
  /** Absent if the API server was stopped. Then only `paths` is known. */
  objects: z.array(savedSchema).optional(),
  paths: z.array(z.string()),
  settings: settingsSchema,
  edits: settingsSchema.optional(),
  execs: execsSchema.optional(),
  /** The UIDs of the Pods that had a node. */
  placed: z.array(z.string()).optional(),
  /** The UIDs of the Pods that had not started. */
  pending: z.array(z.string()).optional(),
  /** For each Pod of a controller, its namespace and the start of its name. */
  replicas: z.array(z.string()).optional(),
  stopped: z.array(z.string()),
});

export type Settings = z.infer<typeof settingsSchema>;
export type WorkspaceRecord = z.infer<typeof recordSchema>;
export type SavedObject = z.infer<typeof savedSchema>;
export type Checkpoint = z.infer<typeof checkpointSchema>;

export const ledgerFolderOf = (kubeconfigPath: string): string => `${kubeconfigPath}.owned`;
export const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 16);

/** What each workspace created and changed in one cluster, on disk. A damaged file owns nothing, so nothing is deleted. */
export class Ledger {
  readonly #folder: string;
  readonly #records: Map<string, WorkspaceRecord>;

  constructor(folder: string) {
    this.#folder = folder;
    const schema = z.object({ version: z.literal(VERSION), workspaces: z.record(z.string(), recordSchema) });
    this.#records = new Map(Object.entries(read(this.#file, schema)?.workspaces ?? {}));
  }

  /** Change them in place, then `save`. */
  get records(): Map<string, WorkspaceRecord> {
    return this.#records;
  }

  save(): void {
    writeWhole(this.#file, JSON.stringify({ version: VERSION, workspaces: Object.fromEntries(this.#records) }));
  }

  claim(record: WorkspaceRecord, objects: readonly Located[], whileStopped: readonly string[] = []): void {
    const unknown = objects.filter(({ object }) => !(object.metadata.uid in record.created));
    for (const { path: at, object } of unknown) {
      record.created[object.metadata.uid] = { path: at, label: labelOf(object), whileStopped: [...whileStopped] };
    }
    if (unknown.length > 0) this.save();
  }

  readCheckpoint(workspace: string, name: string): Checkpoint | undefined {
    return read(this.#checkpointFile(workspace, name), checkpointSchema);
  }

  writeCheckpoint(workspace: string, name: string, checkpoint: Checkpoint): void {
    writeWhole(this.#checkpointFile(workspace, name), JSON.stringify(checkpoint));
  }

  dropCheckpoint(workspace: string, name: string): void {
    rmSync(this.#checkpointFile(workspace, name), { force: true });
  }

  dropCheckpoints(workspace: string): void {
    rmSync(path.join(this.#folder, digestOf(workspace)), { recursive: true, force: true });
  }

  get #file(): string {
    return path.join(this.#folder, 'ledger.json');
  }

  #checkpointFile(workspace: string, name: string): string {
    return path.join(this.#folder, digestOf(workspace), `${digestOf(name)}.json`);
  }
}

function read<T>(file: string, schema: z.ZodType<T>): T | undefined {
  try {
    return schema.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch {
    return undefined;
  }
}
