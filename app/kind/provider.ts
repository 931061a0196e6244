import { once } from 'node:events';
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type Docker from 'dockerode';
import { stringify } from 'yaml';
import { OrreryError } from '../base/errors/index.ts';
import { writeWhole } from '../base/files/index.ts';
import type { Progress } from '../cluster/cluster.ts';
import { ledgerFolderOf } from '../cluster/ownership/ledger.ts';
import { logDefect } from '../shared/defect.ts';
import { AddedImages, familiarName } from './added-images.ts';
import { switchAuditOn } from './audit/switch-on.ts';
import { runCommand, type Ran } from './command.ts';
import { changeState } from './container-state.ts';
import { setCutMark } from './cut-marks.ts';
import { execute } from './engine.ts';
import { keepEnvoyConfiguration } from './envoy-configuration.ts';
import { kindProgram } from './fetch-kind.ts';
import { saveImage } from './image-archive.ts';
import { lastWords, nodeImageIn, stepOf, whyFailed } from './create-progress.ts';
import { bundledNodeImage, ensureImage } from './images.ts';
import { startAtMemberAddress } from './member-address.ts';
import type { OwnImagesCapability } from '../cluster/own-images.ts';
import { apiBuilder, commandBuilder, dockerImages } from './own-images.ts';
import { isTooOldFor, kindTooOld } from './versions.ts';

const CLUSTER_LABEL = 'io.x-k8s.kind.cluster';
const ROLE_LABEL = 'io.x-k8s.kind.role';

export interface KindNode {
  /** Of the container and of the node in the cluster. */
  readonly name: string;
  readonly role: string;
  readonly state: 'running' | 'paused' | 'stopped';
  readonly image: string;
}

export interface KindClusterInfo {
  readonly name: string;
  /** `partly`: some of its nodes are switched off. */
  readonly state: 'running' | 'partly' | 'stopped';
  readonly nodes: readonly KindNode[];
  /** The container in front of several API servers. It is no node. */
  readonly loadBalancer?: KindNode | undefined;
  /** From the tag of the node image: `v1.30.2`; empty when the tag does not tell. */
  readonly version: string;
}

export interface CreateOptions {
  readonly name: string;
  readonly workers: number;
  readonly controlPlanes?: number | undefined;
  /** Of the nodes; if left out, that of the offline bundle or kind's own default. */
  readonly image?: string;
  /** The nodes of a failed creation stay, for looking into them. */
  readonly retain?: boolean;
}

export interface KindProviderOptions {
  readonly docker: Docker;
  /** The kind command. */
  readonly kind: string;
  /** The user's own kind, for when the pinned one cannot be downloaded. */
  readonly fallbackKind?: string | undefined;
  /** For new clusters, unless there is an offline bundle. By default, kind chooses. */
  readonly nodeImage?: string;
  /** Private: logs and kubeconfigs, a file a cluster. */
  readonly folder: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Replaces variables of `environment` for the kind command, which hands them to the nodes. */
  readonly nodeProxies?: Readonly<Record<string, string | undefined>>;
  /** A folder with an offline bundle: archives of images. It need not exist. */
  readonly bundle?: string;
}

interface KindCall {
  /** A cluster is about to be created. */
  readonly isCreation?: boolean;
  readonly input?: string;
  readonly signal?: AbortSignal;
  readonly onLine?: (line: string) => void;
}

interface KindResult extends Ran {
  readonly program: string;
}

/** kind itself waits only for the control plane. */
const WAIT_FOR_NODES =
  'kubectl --kubeconfig=/etc/kubernetes/admin.conf wait nodes --all --for=condition=Ready --timeout=90s';

const REMOVE_TRIES = 10;
const REMOVE_AGAIN_MS = 1_000;

/** What kind takes for a name. */
const NAME = /^[a-z0-9.-]+$/;
/** What works everywhere: Docker wants a letter or digit first, and kind warns of more than fifty. */
const GOOD_NAME = /^[a-z0-9][a-z0-9.-]{0,48}$/;

/**
 * The kind clusters of this machine: those that Orrery made and any other (whoever made it, a cluster is the containers that
 * carry its label).
 *
 * Invariant: state is never remembered. It is read from the engine each time, so a cluster that was removed, stopped or made
 * behind our back is seen as it is.
 */
export class KindProvider {
  readonly #options: KindProviderOptions;

  constructor(options: KindProviderOptions) {
    this.#options = options;
    mkdirSync(options.folder, { recursive: true, mode: 0o700 });
  }

  /** @throws `no-engine` when Docker is away */
  async list(): Promise<KindClusterInfo[]> {
    const containers = await this.#options.docker
      .listContainers({ all: true, filters: { label: [CLUSTER_LABEL] } })
      .catch((error: unknown) => {
        throw new OrreryError('no-engine', 'Docker is not responding.', {
          remedy: 'Start it again; its clusters come back with it.',
          cause: error,
        });
      });
    const byCluster = new Map<string, KindNode[]>();
    for (const { Names, Labels, State, Image } of containers) {
      // Anybody may label a container; a name that kind would refuse is none of its clusters, and no part of a path here.
      if (!NAME.test(Labels[CLUSTER_LABEL] ?? '')) continue;
      const nodes =
        byCluster.get(Labels[CLUSTER_LABEL]!) ?? byCluster.set(Labels[CLUSTER_LABEL]!, []).get(Labels[CLUSTER_LABEL]!)!;
      nodes.push({
        name: (Names[0] ?? '').replace(/^\//, ''),
        role: Labels[ROLE_LABEL] ?? 'worker',
        state: State === 'running' ? 'running' : State === 'paused' ? 'paused' : 'stopped',
        image: Image,
      });
    }
    return [...byCluster]
      .map(([name, nodes]) => describe(name, nodes))
      .sort((a, b) => a.name.localeCompare(b.name, 'en'));
  }

  /** @throws `gone` */
  async get(name: string): Promise<KindClusterInfo> {
    const found = (await this.list()).find((one) => one.name === name);
    if (found) return found;
    throw new OrreryError('gone', `There is no kind cluster called ${name}.`, {
      remedy: 'Create it again, or choose another.',
    });
  }

  /** In bytes; undefined if the engine does not answer. */
  async engineMemory(): Promise<number | undefined> {
    const info = (await this.#options.docker.info().catch(() => ({}))) as { MemTotal?: number };
    return info.MemTotal;
  }

  /** Podman never gives a node its old address again, which several etcd members need. */
  get keepsAddresses(): boolean {
    return this.#options.environment['KIND_EXPERIMENTAL_PROVIDER'] !== 'podman';
  }

  markCut(name: string, isCut: boolean): void {
    setCutMark(this.#options.folder, name, isCut);
  }

  /** Where the log of the last creation is kept. */
  logOf(name: string): string {
    return path.join(this.#options.folder, `${name}.create.log`);
  }

  kubeconfigOf(name: string): string {
    return path.join(this.#options.folder, `${name}.kubeconfig`);
  }

  /**
   * Makes a cluster. What kind prints is kept whole. When it fails or is cancelled nothing of it stays behind (unless `retain`).
   *
   * @throws a plain reason; `cancelled`
   */
  async create(
    {
      name,
      workers,
      controlPlanes,
      image = bundledNodeImage(this.#options.bundle) ?? this.#options.nodeImage,
      retain = false,
    }: CreateOptions,
    progress: Progress,
    signal: AbortSignal,
  ): Promise<KindClusterInfo> {
    if (!GOOD_NAME.test(name))
      throw new OrreryError('bad-name', `${name} is not a valid cluster name.`, {
        remedy: 'Use up to 49 lowercase letters, digits, dots and dashes, starting with a letter or digit.',
      });
    if ((controlPlanes ?? 1) > 1 && !this.keepsAddresses)
      throw new OrreryError('one-control-plane', 'On Podman, several control plane nodes do not survive a restart.', {
        remedy: 'Choose one control plane node, or use Docker.',
      });
    if ((await this.list()).some((one) => one.name === name))
      throw whyFailed('node(s) already exist for a cluster with the name', this.logOf(name));
    await this.#prepareKind(image, signal).catch((error: unknown) => {
      throw signal.aborted ? creationCancelled(name) : error;
    });
    if (image)
      await ensureImage(this.#options.docker, image, {
        bundle: this.#options.bundle,
        pullWithCommand: this.#pullWithCommand,
        progress: { report: (step, fraction) => progress.report(step, 0.4 * (fraction ?? 0)) },
        signal,
      });
    const { CgroupVersion } = (await this.#options.docker.info()) as { CgroupVersion?: string };
    const config = clusterConfig(name, workers, CgroupVersion === '1', controlPlanes);
    const args = [
      'create',
      'cluster',
      '--name',
      name,
      '--config',
      '-',
      '--kubeconfig',
      this.kubeconfigOf(name),
      '--wait',
      '180s',
      ...(image ? ['--image', image] : []),
      ...(retain ? ['--retain'] : []),
    ];
    let fetching: AbortController | undefined;
    const ran = await this.#kind(args, {
      input: stringify(config),
      signal,
      onLine: (line) => {
        const step = stepOf(line);
        if (!step) return;
        fetching?.abort();
        progress.report(step.step, step.fraction);
        const own = image ? undefined : nodeImageIn(line);
        if (own) this.#followPull(own, progress, (fetching = new AbortController()).signal);
      },
    });
    fetching?.abort();
    writeFileSync(this.logOf(name), ran.output, { mode: 0o600 });
    if (ran.code === 0 && !signal.aborted) {
      const made = await this.get(name);
      progress.report('Enabling the audit log', 0.98);
      // Without it the diagram draws what watches tell; that is no reason to have no cluster.
      const audited = Promise.all([this.#enableAuditLog(made), this.#keepBalancerConfiguration(made)]).catch(
        (error: Error) => appendFileSync(this.logOf(name), `\n${error.message}\n`),
      );
      await Promise.race([audited, once(signal, 'abort')]);
      if (!signal.aborted) return made;
    }
    // The reason counts, also when what is left cannot be removed: the list shows it.
    if (!retain && !signal.aborted)
      await this.#remove(name).catch((error: Error) => appendFileSync(this.logOf(name), `\n${error.message}\n`));
    if (signal.aborted) await this.#remove(name);
    if (signal.aborted) throw creationCancelled(name);
    throw whyFailed(ran.output, this.logOf(name));
  }

  /** A kubelet that loses its API server while it starts stays NotReady for half a minute, so the nodes come first. */
  async #enableAuditLog(cluster: KindClusterInfo): Promise<void> {
    const servers = controlPlanesOf(cluster).map((node) => this.container(node));
    await execute(servers[0]!, WAIT_FOR_NODES.split(' '));
    await Promise.all(servers.map(switchAuditOn));
  }

  readonly #pullWithCommand = async (image: string, signal: AbortSignal): Promise<boolean> => {
    const environment = this.#options.environment as NodeJS.ProcessEnv;
    const command = environment['KIND_EXPERIMENTAL_PROVIDER'] ?? 'docker';
    const ran = await runCommand(command, ['pull', image], { environment, signal }).catch(logDefect);
    return ran?.code === 0;
  };

  /** kind does not say how far its own pull is. Another one of the same image shares its transfers, and is told. */
  #followPull(image: string, progress: Progress, signal: AbortSignal): void {
    const report = (step: string, fraction = 0): void => void (signal.aborted || progress.report(step, 0.4 * fraction));
    void ensureImage(this.#options.docker, image, { progress: { report }, signal }).catch(logDefect);
  }

  /** Brings images onto the running nodes, so that Pods start without a network: those that a chapter uses. @throws why not */
  async load(name: string, images: readonly string[], progress: Progress, signal: AbortSignal): Promise<void> {
    for (const [index, image] of images.entries()) {
      await ensureImage(this.#options.docker, image, {
        bundle: this.#options.bundle,
        pullWithCommand: this.#pullWithCommand,
        progress: { report: (step, fraction = 0) => progress.report(step, (index + 0.8 * fraction) / images.length) },
        signal,
      });
      progress.report(`Loading ${image} onto the nodes`, (index + 0.8) / images.length);
      const ran = await this.#loadArchive(name, image, signal);
      if (ran.output.includes('unknown containerd config version')) throw kindTooOld(ran.program);
      if (ran.code !== 0)
        throw new OrreryError(
          'no-image',
          `${image} could not be loaded onto the nodes of ${name}: ${lastWords(ran.output)}`,
          {
            remedy: 'Check that all its nodes are running, and check disk space with `docker system df`.',
          },
        );
    }
  }

  /** Those that a running node lacks. A node that cannot tell lacks all. */
  async missingImages(name: string, images: readonly string[]): Promise<string[]> {
    if (images.length === 0) return [];
    const running = (await this.get(name)).nodes.filter(({ state }) => state === 'running');
    const lists = await Promise.all(
      running.map(async (node) => {
        const { output } = await execute(this.container(node.name), ['ctr', '-n', 'k8s.io', 'images', 'ls', '-q']);
        return output.split('\n').map(familiarName);
      }),
    );
    return images.filter((image) => !lists.every((list) => list.includes(familiarName(image))));
  }

  ownImages(name: string): OwnImagesCapability {
    const { docker, environment } = this.#options;
    const isDocker = (environment['KIND_EXPERIMENTAL_PROVIDER'] ?? 'docker') === 'docker';
    return dockerImages(docker, isDocker ? commandBuilder(environment) : apiBuilder(docker), {
      added: this.#addedImages(name),
      nodesAway: async () =>
        (await this.get(name)).nodes.flatMap((node) => (node.state === 'running' ? [] : node.name)),
      missing: (images) => this.missingImages(name, images),
      load: (image) => this.load(name, [image], { report() {} }, new AbortController().signal),
    });
  }

  #addedImages(name: string): AddedImages {
    return new AddedImages(path.join(this.#options.folder, `${name}.images`));
  }

  async #loadArchive(name: string, image: string, signal: AbortSignal): Promise<KindResult> {
    const { nodes } = await this.get(name);
    const running = nodes.flatMap((node) => (node.state === 'running' ? node.name : []));
    const only = running.length < nodes.length ? ['--nodes', running.join()] : [];
    const folder = mkdtempSync(path.join(this.#options.folder, 'image-'));
    const archive = path.join(folder, 'image.tar');
    try {
      await saveImage(this.#options.docker, image, archive, signal);
      return await this.#kind(['load', 'image-archive', archive, '--name', name, ...only], { signal });
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  }

  /** Nodes go down one after the other, workers first. */
  async stop(name: string, signal?: AbortSignal): Promise<void> {
    const cluster = await this.get(name);
    await this.#keepBalancerConfiguration(cluster);
    for (const node of containersOf(cluster).reverse())
      if (node.state !== 'stopped' && !signal?.aborted) await this.#power(cluster, node, false);
  }

  /** Nodes come up one after the other, the control plane first. */
  async start(name: string, signal?: AbortSignal): Promise<void> {
    const cluster = await this.get(name);
    for (const node of containersOf(cluster))
      if (node.state !== 'running' && !signal?.aborted) await this.#power(cluster, node, true);
    if (cluster.loadBalancer) await this.#keepBalancerConfiguration(await this.get(name));
  }

  async delete(name: string): Promise<void> {
    await this.get(name);
    await this.#remove(name);
    rmSync(ledgerFolderOf(this.kubeconfigOf(name)), { recursive: true, force: true });
    this.#addedImages(name).clear();
    this.markCut(name, false);
  }

  /** A fault by real means: one machine loses its power, or gets it back. */
  async power(name: string, node: string, on: boolean): Promise<void> {
    const cluster = await this.get(name);
    await this.#power(cluster, containerIn(cluster, node), on);
  }

  /**
   * Ends a node at once, with no shutdown. One of several control plane nodes is frozen instead: another container
   * could take its address meanwhile, and etcd's members would not find it again.
   */
  async cutPower(name: string, node: string): Promise<void> {
    const cluster = await this.get(name);
    if (needsItsAddress(cluster, node)) return this.freeze(name, node, true);
    const { state } = containerIn(cluster, node);
    if (state === 'stopped') return;
    const container = this.container(node);
    if (state === 'paused') await changeState(container, 'unpause');
    await changeState(container, 'kill');
    await container.wait();
  }

  /** A fault by real means: one machine stands still with all that is in its memory, and goes on. One that is off is switched on. */
  async freeze(name: string, node: string, still: boolean): Promise<void> {
    const cluster = await this.get(name);
    const found = containerIn(cluster, node);
    if (still && found.state === 'running') await changeState(this.container(node), 'pause');
    else if (!still && found.state !== 'running') await this.#power(cluster, found, true);
    if (found === cluster.loadBalancer) await this.#keepBalancerConfiguration(await this.get(name));
  }

  /** Writes the private kubeconfig (mode 0600) and returns its text. The user's own is never touched. */
  async kubeconfig(name: string): Promise<string> {
    const ran = await this.#kind(['get', 'kubeconfig', '--name', name], {});
    if (ran.code !== 0)
      throw new OrreryError('no-kubeconfig', `kind has no kubeconfig for ${name}: ${lastWords(ran.output)}`, {
        remedy: 'Is its control plane running?',
      });
    // The engine's warnings go to the other stream: the document begins with its version.
    const text = ran.output.slice(Math.max(0, ran.output.indexOf('apiVersion:')));
    writeWhole(this.kubeconfigOf(name), text);
    return text;
  }

  container(node: string): Docker.Container {
    return this.#options.docker.getContainer(node);
  }

  async #power(cluster: KindClusterInfo, { name, state }: KindNode, on: boolean): Promise<void> {
    const container = this.container(name);
    if (state === 'paused') await changeState(container, 'unpause');
    if (!on) await changeState(container, 'stop');
    if (!on || state !== 'stopped') return;
    if (needsItsAddress(cluster, name)) await startAtMemberAddress(this.#options.docker, name);
    else await changeState(container, 'start');
  }

  async #keepBalancerConfiguration({ loadBalancer }: KindClusterInfo): Promise<void> {
    if (loadBalancer?.state === 'running' && loadBalancer.image.includes('envoy'))
      await keepEnvoyConfiguration(this.container(loadBalancer.name));
  }

  async #remove(name: string): Promise<void> {
    const remove = (): ReturnType<typeof runCommand> =>
      this.#kind(['delete', 'cluster', '--name', name, '--kubeconfig', this.kubeconfigOf(name)], {});
    let ran = await remove();
    // Somebody else removes it too, or the engine is not done with what kind itself took back.
    for (let tries = 1; tries < REMOVE_TRIES && /already in progress/.test(ran.output); tries++) {
      await delay(REMOVE_AGAIN_MS);
      ran = await remove();
    }
    if (ran.code !== 0)
      throw new OrreryError('kind-failed', `${name} could not be deleted: ${lastWords(ran.output)}`, {
        remedy: `By hand: \`docker rm -f $(docker ps -aq --filter label=${CLUSTER_LABEL}=${name})\``,
      });
  }

  /** Fetches the pinned kind, and makes sure that images could be loaded onto the new nodes. */
  async #prepareKind(image: string | undefined, signal: AbortSignal): Promise<void> {
    const { program, output } = await this.#kind(['version'], { isCreation: true, signal });
    if (image && isTooOldFor(image, output)) throw kindTooOld(program);
  }

  async #kind(args: readonly string[], { isCreation = false, input, ...rest }: KindCall): Promise<KindResult> {
    const environment = { ...this.#options.environment, KUBECONFIG: undefined } as NodeJS.ProcessEnv;
    try {
      const program = await kindProgram(this.#options, isCreation, { ...rest, environment });
      const forKind = { ...environment, ...this.#options.nodeProxies };
      return { program, ...(await runCommand(program, args, { ...rest, input, environment: forKind })) };
    } catch (error) {
      throw new OrreryError('no-kind', `${this.#options.kind} could not be started: ${(error as Error).message}`, {
        remedy: 'Install kind, or put it beside kubectl.',
        cause: error,
      });
    }
  }
}

const creationCancelled = (name: string): OrreryError =>
  new OrreryError('cancelled', `Creating ${name} was cancelled; nothing was left behind.`);

export const controlPlanesOf = ({ nodes }: Pick<KindClusterInfo, 'nodes'>): string[] =>
  nodes.filter(({ role }) => role === 'control-plane').map(({ name }) => name);

const containersOf = ({ nodes, loadBalancer }: KindClusterInfo): KindNode[] => nodes.concat(loadBalancer ?? []);

function containerIn(cluster: KindClusterInfo, name: string): KindNode {
  const found = containersOf(cluster).find((one) => one.name === name);
  if (found) return found;
  throw new OrreryError('unknown-node', `${cluster.name} has no node called ${name}.`);
}

function needsItsAddress(cluster: KindClusterInfo, node: string): boolean {
  const members = controlPlanesOf(cluster);
  return members.length > 1 && members.includes(node);
}

/** From Kubernetes 1.35 on a kubelet refuses to run on cgroup v1 unless it is told to. */
const ON_CGROUP_1 = stringify({
  kind: 'KubeletConfiguration',
  apiVersion: 'kubelet.config.k8s.io/v1beta1',
  failCgroupV1: false,
});

/** What kind is asked for. */
export function clusterConfig(name: string, workers: number, isCgroup1: boolean, controlPlanes = 1): object {
  const nodes = [
    ...Array.from({ length: controlPlanes }, () => ({ role: 'control-plane' })),
    ...Array.from({ length: workers }, () => ({ role: 'worker' })),
  ];
  return {
    kind: 'Cluster',
    apiVersion: 'kind.x-k8s.io/v1alpha4',
    name,
    nodes,
    ...(isCgroup1 ? { kubeadmConfigPatches: [ON_CGROUP_1] } : {}),
  };
}

/** Control plane first, then by name. */
function describe(name: string, found: readonly KindNode[]): KindClusterInfo {
  const loadBalancer = found.find(({ role }) => role === 'external-load-balancer');
  const nodes = found
    .filter((one) => one !== loadBalancer)
    .sort(
      (a, b) =>
        Number(a.role === 'worker') - Number(b.role === 'worker') ||
        a.name.localeCompare(b.name, 'en', { numeric: true }),
    );
  const running = found.filter(({ state }) => state === 'running').length;
  return {
    name,
    nodes,
    ...(loadBalancer && { loadBalancer }),
    state: running === found.length ? 'running' : running === 0 ? 'stopped' : 'partly',
    version: /:(v\d+\.\d+\.\d+)/.exec(nodes[0]?.image ?? '')?.[1] ?? '',
  };
}
