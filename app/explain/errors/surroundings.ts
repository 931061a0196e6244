import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { decodeText } from '../../base/yaml/decode-text.ts';
import { readYaml } from '../../base/yaml/read-yaml.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { pathOf } from '../../cluster/kube-client/kube-client.ts';
import type { FinishedCommand, ShellDialect } from '../../contracts/explain/command-help.ts';
import type { Diagnosis } from '../../contracts/explain/diagnosis.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { PartView } from '../../contracts/ipc/map.ts';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { SchemaSource } from '../../manifest/schema.ts';
import type { ServedKind } from '../objects/kinds.ts';
import type { Explanations } from '../explanations.ts';
import { NO_OBJECTS } from '../graph/references.ts';
import type { ObjectSource } from '../objects/object-source.ts';
import type { RequestRecord } from '../request/recent-requests.ts';
import { ClusterSchemas } from '../schemas/cluster-schemas.ts';
import type { Finding } from '../why/finding.ts';
import type { Investigation } from '../why/investigation.ts';
import { shellOf } from './command/shells.ts';

/** What is known about the place where a command ran. */
export interface Surroundings {
  /** Empty when the command used another cluster, or the API server has never answered. */
  readonly kinds: readonly ServedKind[];
  readonly objects: ObjectSource;
  readonly schemas: SchemaSource;
  readonly shell: ShellDialect;
  /** The node in whose shell the command ran. */
  readonly node: string | undefined;
  /** There are none on a node. */
  readonly files: Files;
  /** Those on the learner's computer, also while they are on a node. */
  readonly ownFiles: Files;
  readonly kubeconfig: KubeconfigFacts;
  /** The kubeconfig's current context is on this cluster. */
  readonly usesThisCluster: boolean;
  /** That cluster's API server answers Orrery's own requests now. */
  readonly isApiAnswering: boolean;
  readonly isSimulated: boolean;
  readonly isWindows: boolean;
  readonly isTimePaused: boolean;
  /** False where finding a fault in the cluster is the learner's task. */
  readonly mayDiagnose: boolean;
  /** What the open steps' checks call by name. */
  readonly stepNames: readonly string[];
  /** `hasEnded`: it stopped with its container, so `lab component start` cannot help. */
  readonly components: readonly (PartView & { readonly hasEnded: boolean })[];
  /** What any client sent to this cluster while the command ran, or else recently. Empty on a real cluster. */
  readonly record: RequestRecord;
  /** What Why sees. Undefined where it may not diagnose, or the command used another cluster. */
  investigate(): Investigation | undefined;
  /** Why's answer, for which it also reads logs. Undefined as for `investigate`, and for a missing object. */
  diagnose(object: ObjectRef): Promise<Diagnosis | undefined>;
  /** As `diagnose`, for any question. */
  examine(question: (context: Investigation) => Finding | undefined): Promise<Finding | undefined>;
  /** On a real cluster, the objects that the open workspace created. Undefined where all objects are its own. */
  ownedUids(): Promise<ReadonlySet<string> | undefined>;
  /** The message with which the API server would refuse a new object, other than that its name is taken. */
  dryRunCreate(object: KubeObject, namespace: string): Promise<string | undefined>;
}

export interface KubeconfigFacts {
  readonly server?: string | undefined;
  readonly namespace: string;
  readonly contexts: readonly string[];
}

const MAX_FILE_BYTES = 256 * 1024;
/** A frozen API server never answers. What is cached will do then. */
const CLUSTER_WAIT_MS = 10_000;

/** Files as seen from the command's folder. What cannot be read counts as missing. */
export class Files {
  readonly #cwd: string | undefined;

  constructor(cwd: string | undefined) {
    this.#cwd = cwd;
  }

  absolute(name: string): string {
    return this.#cwd === undefined ? '' : path.resolve(this.#cwd, name);
  }

  exists(name: string): boolean {
    return attempt(() => statSync(this.absolute(name))) !== undefined;
  }

  isFolder(name: string): boolean {
    return attempt(() => statSync(this.absolute(name)).isDirectory()) ?? false;
  }

  /** Regular files only: reading a pipe or a device could block. */
  read(name: string): string | undefined {
    const file = this.absolute(name);
    return attempt(() => {
      const stats = statSync(file);
      return stats.isFile() && stats.size <= MAX_FILE_BYTES ? decodeText(readFileSync(file)) : undefined;
    });
  }

  list(folder: string): string[] {
    return attempt(() => readdirSync(this.absolute(folder)).sort()) ?? [];
  }
}

function attempt<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}

interface Kubeconfig {
  readonly 'current-context'?: string;
  readonly contexts?: readonly { name: string; context?: { cluster?: string; namespace?: string } }[];
  readonly clusters?: readonly { name: string; cluster?: { server?: string } }[];
}

function readKubeconfig(files: Files, variable: string, chosenContext?: string): KubeconfigFacts {
  const facts = attempt(() => {
    const configs = variable.split(path.delimiter).map((file) => readYaml(files.read(file) ?? '').value as Kubeconfig);
    const current = chosenContext ?? configs.find((config) => config?.['current-context'])?.['current-context'];
    const contexts = configs.flatMap((config) => config?.contexts ?? []);
    const context = contexts.find(({ name }) => name === current)?.context;
    const cluster = configs.flatMap((config) => config?.clusters ?? []).find(({ name }) => name === context?.cluster);
    return {
      server: cluster?.cluster?.server,
      namespace: context?.namespace || 'default',
      contexts: contexts.map(({ name }) => name),
    };
  });
  return facts ?? { namespace: 'default', contexts: [] };
}

const schemasByCluster = new WeakMap<Cluster, ClusterSchemas>();

const orNothing = <T>(answer: Promise<T>): Promise<T | undefined> =>
  Promise.race([answer.catch(() => undefined), sleep(CLUSTER_WAIT_MS, undefined, { ref: false })]);

/** Without an answer, no object counts as the workspace's. */
async function ownedUids(cluster: Cluster): Promise<ReadonlySet<string> | undefined> {
  if (cluster.provider === 'sim') return undefined;
  const objects = cluster.capability('ownership')?.objects({ signal: AbortSignal.timeout(CLUSTER_WAIT_MS) });
  const owned = (objects && (await orNothing(objects))) ?? [];
  return new Set(owned.map(({ metadata }) => metadata.uid));
}

async function dryRunCreate(
  { cluster, objects }: Explanations,
  object: KubeObject,
  namespace: string,
): Promise<string | undefined> {
  const served = objects.kindOf({ apiVersion: object.apiVersion, kind: object.kind ?? '' });
  if (!served) return undefined;
  const version = object.apiVersion?.split('/').at(-1) ?? served.version;
  const collection = pathOf({ ...served, version, namespace: served.namespaced ? namespace : undefined });
  // kubectl drops the resourceVersion of an object that it creates.
  const body = { ...object, metadata: { ...object.metadata, resourceVersion: undefined } };
  const options = { body, headers: { 'content-type': 'application/json' } };
  const answer = await orNothing(cluster.client.raw('POST', `${collection}?dryRun=All`, options));
  if (!answer) return 'The API server did not answer.';
  if (answer.code < 300 || answer.code === 409) return undefined;
  return attempt(() => (JSON.parse(answer.body) as { message?: string }).message) ?? `Status ${answer.code}`;
}

/** @param mayDiagnose false where finding a stopped component is the learner's task */
export async function surroundingsOf(
  explanations: Explanations,
  command: FinishedCommand,
  mayDiagnose: boolean,
): Promise<Surroundings> {
  const { cluster, objects: cache } = explanations;
  const files = new Files(command.cwd ?? '.');
  const chosenFile = /(?:--kubeconfig[= ]|\bKUBECONFIG=)([^\s'"$]+)/.exec(command.commandLine)?.[1];
  const chosenContext = /--(?:kube-)?context[= ]([^\s'"$]+)/.exec(command.commandLine)?.[1];
  const { server } = readKubeconfig(files, cluster.kubeconfigPath);
  // ssh also reaches machines that are not in this cluster.
  const isOwnNode = cluster
    .capability('components')
    ?.list()
    .some(({ id }) => id === `kubelet/${command.node}`);
  const kubeconfig = command.node
    ? { server: isOwnNode ? server : undefined, namespace: 'default', contexts: [] }
    : readKubeconfig(files, chosenFile ?? command.kubeconfig ?? cluster.kubeconfigPath, chosenContext);
  const usesThisCluster = kubeconfig.server === server;
  const hasEnded = (id: string): boolean => cluster.capability('diagnostics')?.endedWithContainer(id) ?? false;
  const components = cluster.capability('components')?.list() ?? [];
  const isApiUp = !components.some(({ id, running }) => (id === 'kube-apiserver' || id === 'etcd') && !running);
  if (usesThisCluster && isApiUp) await orNothing(cache.sync());
  const schemas = schemasByCluster.get(cluster) ?? new ClusterSchemas(() => cluster.client);
  schemasByCluster.set(cluster, schemas);
  return {
    kinds: usesThisCluster ? cache.kinds : [],
    objects: usesThisCluster ? cache : NO_OBJECTS,
    schemas: {
      kinds: async () => (usesThisCluster && isApiUp ? orNothing(schemas.kinds()) : undefined),
      schemaOf: async (kind) => (usesThisCluster && isApiUp ? orNothing(schemas.schemaOf(kind)) : undefined),
    },
    shell: command.shell ?? shellOf(command.output),
    isSimulated: cluster.provider === 'sim',
    isWindows: process.platform === 'win32',
    node: command.node,
    files: command.node ? new Files(undefined) : files,
    ownFiles: files,
    kubeconfig,
    usesThisCluster,
    isApiAnswering: usesThisCluster && isApiUp && (!cache.isStale || cache.refusal !== undefined),
    isTimePaused: cluster.capability('time')?.state.paused ?? false,
    mayDiagnose,
    stepNames: command.stepNames ?? [],
    components: mayDiagnose ? components.map((one) => ({ ...one, hasEnded: !one.running && hasEnded(one.id) })) : [],
    record: usesThisCluster
      ? explanations.recentRequests.between(command.startedAt, command.endedAt)
      : { toApi: [], inCluster: [] },
    examine: async (question) =>
      mayDiagnose && usesThisCluster ? orNothing(explanations.why.examine(question)) : undefined,
    investigate: () => (mayDiagnose && usesThisCluster ? explanations.why.lastKnown() : undefined),
    diagnose: async (object) =>
      mayDiagnose && usesThisCluster ? orNothing(explanations.why.diagnose(object)) : undefined,
    ownedUids: () => ownedUids(cluster),
    dryRunCreate: async (object, namespace) =>
      usesThisCluster ? dryRunCreate(explanations, object, namespace) : undefined,
  };
}
