// The state of a cluster and of its nodes' configuration, as far as a person decides it.
import { createHash } from 'node:crypto';
import { remembered } from '../../base/collections/index.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { ComponentSettings } from '../../cluster/component-settings.ts';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import { parseDocuments } from '../host-files.ts';
import { decidedFields, otherMetadata, type Fields } from './decided-fields.ts';
import { healthOf, type Health } from './health.ts';
import { kernelSettings } from './kernel-settings.ts';
import { nodeSettings } from './node-settings.ts';
import { workspaceObjects } from './workspace-objects.ts';

interface StateContext {
  readonly cluster: Cluster;
  readonly signal: AbortSignal;
}

export interface Entry {
  readonly fields: Fields;
  /** Of a Pod that a controller owns. Replacing such a Pod is no change. */
  readonly replaceableUid?: string;
  /** Of any other object, to tell it from one that was created again. */
  readonly uid?: string;
  /** Of an object: the labels and annotations that are not in `fields`. Version 0.2 recorded none. */
  readonly metadata?: Fields;
  /** Of what runs. Version 0.2 recorded none. */
  readonly health?: Health;
  /** Of a file, whose text is not stored: its settings that weaken the node. */
  readonly settings?: readonly string[];
  /** Of a component. Version 0.3 recorded none. */
  readonly effective?: { readonly running: ComponentSettings; readonly afterRestart: ComponentSettings };
}

/** By `Kind namespace/name`, `Kind name`, `File node:/path`, `File path`, `Settings component` or, while they run, `Component kubelet/node` and `StaticPod namespace/name`. */
export type State = Readonly<Record<string, Entry>>;

const NOTE = 'starting-state';
const NODE_CONFIGURATION = [
  '/etc/kubernetes',
  '/etc/cni/net.d',
  '/etc/containerd',
  '/etc/default/kubelet',
  '/etc/systemd/system',
  '/var/lib/kubelet/config.yaml',
  '/var/lib/kubelet/kubeadm-flags.env',
];
/** Compared field by field. Other files, which include private keys, are stored only as digests. */
const STRUCTURED = /^\/etc\/kubernetes\/manifests\/|\/kubelet\/config\.yaml$/;
const MAX_PARSED_FILES = 50;

const digest = (text: string): string => createHash('sha256').update(text).digest('base64').slice(0, 16);

/** The flags of a static Pod, by name, so that their order does not matter. */
function flagsByName(key: string, value: unknown): unknown {
  if (key !== 'command' || !Array.isArray(value)) return value;
  return Object.fromEntries(value.map((word) => [String(word).split('=')[0]!, String(word)]));
}

/** Every round of checks reads the same few manifests. Undefined: the text holds no YAML object. */
const fieldsOfYaml = remembered(MAX_PARSED_FILES, (text): Fields | undefined => {
  const [document] = parseDocuments(text);
  if (typeof document !== 'object' || !document) return undefined;
  return JSON.parse(JSON.stringify(document), flagsByName) as Fields;
});

export function fileEntry(path: string, text: string, mode?: number): Entry {
  const fields = (STRUCTURED.test(path) ? fieldsOfYaml(text) : undefined) ?? { content: digest(text.trim()) };
  const settings = nodeSettings(path, text, mode);
  return settings.length > 0 ? { fields, settings } : { fields };
}

function objectEntry(object: KubeObject): Entry | undefined {
  const fields = decidedFields(object);
  if (!fields) return undefined;
  // A schema can have hundreds of kilobytes.
  if (object.kind === 'CustomResourceDefinition') return { fields: { spec: digest(JSON.stringify(fields)) } };
  const isOwned = object.metadata.ownerReferences?.some(({ controller }) => controller);
  const { uid } = object.metadata;
  const health = healthOf(object);
  const entry = { fields, ...(health && { health }) };
  if (object.kind === 'Pod' && isOwned) return { ...entry, replaceableUid: uid };
  return { ...entry, uid, metadata: otherMetadata(object) };
}

/** Stored objects never change. So two states share the entry of an untouched object, which needs no comparing. */
const entries = new WeakMap<KubeObject, Entry | undefined>();

export function stateOf(objects: Iterable<KubeObject>): Record<string, Entry> {
  const state: Record<string, Entry> = {};
  for (const object of objects) {
    if (!entries.has(object)) entries.set(object, objectEntry(object));
    const entry = entries.get(object);
    const { namespace, name } = object.metadata;
    if (entry) state[`${object.kind} ${namespace ? `${namespace}/` : ''}${name}`] = entry;
    else if (object.kind === 'Pod' && object.metadata.annotations?.['kubernetes.io/config.mirror'])
      state[`StaticPod ${namespace}/${name}`] = { fields: {}, health: healthOf(object)! };
  }
  return state;
}

/** Reads etcd directly, because a task may begin with the API server down. */
function simulatedState(cluster: Cluster): State {
  const snapshots = cluster.capability('snapshots');
  const diagnostics = cluster.capability('diagnostics');
  if (!snapshots || !diagnostics) throw new Error('The state of this cluster cannot be compared.');
  const now = { revision: snapshots.span.last.revision };
  const state = stateOf(snapshots.look(now));
  const stopped = snapshots.stoppedAt(now);
  for (const node of cluster.capability('nodeShell')?.nodes() ?? []) {
    for (const [path, text] of NODE_CONFIGURATION.flatMap((root) => [...diagnostics.nodeFiles(node, root)]))
      state[`File ${node}:${path}`] = fileEntry(path, text, diagnostics.nodeFileMode(node, path));
    for (const [path, fields] of Object.entries(kernelSettings((root) => diagnostics.nodeFiles(node, root))))
      state[`File ${node}:${path}`] = { fields };
    for (const id of [`kubelet/${node}`, `container-runtime/${node}`])
      if (!stopped.includes(id)) state[`Component ${id}`] = { fields: {} };
  }
  const onDisk = diagnostics.componentSettings('after-restart');
  // A kubelet that has never started is judged by its files.
  for (const [id, running] of Object.entries({ ...onDisk, ...diagnostics.componentSettings('now') }))
    state[`Settings ${id}`] = { fields: {}, effective: { running, afterRestart: onDisk[id] ?? running } };
  return state;
}

export async function currentState({ cluster, signal }: StateContext): Promise<State> {
  const ownership = cluster.capability('ownership');
  return ownership ? stateOf(await workspaceObjects(cluster, ownership, signal)) : simulatedState(cluster);
}

/** Keeps the state with the cluster, so that it lasts as long as the attempt. */
export async function recordStartingState(context: StateContext): Promise<void> {
  const state = await currentState(context);
  context.cluster.capability('snapshots')?.recordWrites();
  context.cluster.capability('snapshots')?.remember(NOTE, state);
  context.cluster.capability('ownership')?.remember(state, 'startingState');
}

/** @throws when none was recorded */
export function startingState(cluster: Cluster): State {
  const state =
    cluster.capability('snapshots')?.recall<State>(NOTE) ?? cluster.capability('ownership')?.recall('startingState');
  if (!state) throw new Error('No starting state was recorded: the task needs targets.');
  return state as State;
}
