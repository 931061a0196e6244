import { stringify } from 'yaml';
import { remembered } from '../../base/collections/index.ts';
import type { Clock, Ids, Random } from '../../base/clock/index.ts';
import { OrreryError } from '../../base/errors/index.ts';
import { DisposableStore, type Disposable } from '../../base/lifecycle/index.ts';
import { kubeadm } from '../addons/control-plane/kubeadm/kubeadm.ts';
import type { HostedPrograms } from '../linux/processes/hosted.ts';
import { connectionFailure } from '../container-runtime/cri.ts';
import { Engine } from '../container-runtime/engine/engine.ts';
import { imageLayer } from '../linux/filesystem/image-layer.ts';
import { iptablesTools } from './iptables/iptables.ts';
import { HostMachine } from './host-machine.ts';
import type { Finding, Unit, UnitState } from './units.ts';
import { Journal } from './journal.ts';
import { SavedJournal } from './saved-journal.ts';
import { KUBEADM_FLAGS, KUBELET_ARGV, nodeImage } from './node-image.ts';
import type { Program } from '../linux/processes/process.ts';
import { PidNamespace } from '../linux/processes/pid-namespace.ts';
import { FileSystem } from '../linux/filesystem/filesystem.ts';
import { AppArmor } from '../linux/security/apparmor.ts';
import { NodeSecurity } from '../linux/security/node-security.ts';
import { BoundedRegExp } from '../userland/patterns/bounded-regexp.ts';
import { toolsOf } from '../userland/tools/index.ts';
import { MemoryVolumeStore } from '../linux/filesystem/volume.ts';
import { FileTree } from '../linux/filesystem/file-tree.ts';
import { HOST_DISK } from '../container-runtime/records/disk-records.ts';
import type { NodeRecords } from '../container-runtime/records/node-records.ts';
import { SavedDisks } from '../container-runtime/records/saved-disks.ts';
import { KubeProxy } from '../kube-proxy/kube-proxy.ts';
import { Kubelet, type KubeletLaunch } from '../kubelet/kubelet.ts';
import type { NodeConfig } from '../kubelet/node-status/node-status.ts';
import { Registration } from '../kubelet/node-status/registration.ts';
import type { KubeletAccess } from '../kubelet/server/access.ts';
import { configuredAccess, startUp } from '../kubelet/configuration/start-up.ts';
import { MANIFESTS } from '../kubelet/static-pods/static-pods.ts';
import { controlPlaneManifests, etcdManifest, type EtcdMachine } from '../kubelet/static-pods/control-plane.ts';
import type { Component } from '../machinery/component.ts';
import { API_LOAD_BALANCER, type ApiAccess } from '../machinery/network/api-endpoint.ts';
import type { Log } from '../machinery/logging/log.ts';
import type { TraceRecorder } from '../machinery/recorder.ts';
import type { TransportFactory } from '../machinery/transport.ts';
import type { SimulatedNetwork } from '../network/simulated-network.ts';
import type { ProgramControls } from '../linux/processes/controls.ts';
import type { KubeadmNode } from '../addons/control-plane/kubeadm/call.ts';
import { KUBELET_PKI, kubeletCertificates } from '../addons/control-plane/kubeadm/issue.ts';
import type { KeyAndCertificate } from '../apiserver/pki/pki.ts';
import { notSimulatedMessage } from '../../shared/not-simulated-message.ts';
import type { NotSimulated } from '../../contracts/explain/not-simulated.ts';
import { ignoredExpiries } from '../settings/expired-certificates.ts';
import { noteRestores } from './restore-notice.ts';
import { KUBELET_HEALTH_PORT, openKubeletPorts } from './kubelet-ports.ts';
import { configureRuntime, runtimeFinding } from './runtime-unit.ts';
import { unitInputs } from './unit-inputs.ts';
import { cniConfig, missingCniProgram } from './cni-config.ts';
import { decodeText } from '../../base/yaml/decode-text.ts';
import { ssh } from './login-tools.ts';
import { podman } from './podman/podman.ts';
import { realProgram } from './real-programs/real-program.ts';
import { scp } from './scp.ts';
import { installedPackage, recordInitialPackages } from './packages/installed.ts';
import { onlyOptions } from '../userland/tools/options.ts';
import type { EarlierRelease } from '../machinery/nodes/earlier-release.ts';
import { EARLIER_SYSTEM_IMAGES } from '../machinery/nodes/releases.ts';
import { INITIAL_RELEASE } from '../../contracts/kubernetes.ts';
import { NodeCredentials } from './node-credentials.ts';

export interface SimNodeOptions {
  readonly config: NodeConfig;
  readonly subnet: number;
  /** Signs the kubelet's certificates. */
  readonly authority: KeyAndCertificate;
  readonly hasNewKeys: boolean;
  readonly earlierRelease: EarlierRelease | undefined;
  readonly stoodStillMs: number;
  /** All nodes, for ssh. */
  readonly peers: () => readonly SimNode[];
  readonly clock: Clock;
  readonly ids: Ids;
  readonly random: Random;
  readonly trace: TraceRecorder;
  readonly network: SimulatedNetwork;
  readonly transport: TransportFactory;
  readonly api: ApiAccess;
  readonly hosted: HostedPrograms;
  readonly controls?: ProgramControls | undefined;
  /** kube-proxy is a DaemonSet's Pod here, not a program of the node. */
  readonly kubeProxyInPod: boolean;
  readonly preload: readonly string[];
  /** All machines with a member of etcd. */
  readonly etcdMachines: readonly EtcdMachine[];
  readonly etcdMembers: KubeadmNode['etcdMembers'];
  /** Files that an installer leaves on the node, by path. */
  readonly files?: Readonly<Record<string, string>>;
  /** Volumes that are no node's own. */
  readonly sharedVolumes: MemoryVolumeStore;
  /** What this machine writes down of itself, to find it after its power was off. */
  readonly records: NodeRecords;
}

/** Public recipes for editing the manifests rely on kubeadm's indentation and key order. */
const KUBEADM_YAML = { indentSeq: false, sortMapEntries: true, lineWidth: 0 };
/** Every cluster writes the same few manifests. */
const manifestYaml = remembered(32, (json) => stringify(JSON.parse(json), KUBEADM_YAML));
const REBOOT_MS = 5_000;
/** A cluster that is saved in the middle of a reboot finishes it when it opens. */
const REBOOTING = 'rebooting';
/** Units that were started while the runtime did not answer. Their components are saved as stopped. */
const STARTED_UNITS = 'started-units';
const PULL_LOGINS = 'pull-logins';

/** What an administrator installs beside kubeadm, to save and restore the database. */
function databaseTools(hosted: HostedPrograms, node: string): Record<string, Program> {
  const here = { namespace: '', name: '', node };
  return Object.fromEntries(
    ['etcdctl', 'etcdutl'].flatMap((name) =>
      hosted[name]
        ? [[name, (process) => hosted[name]!(process, here)] as const satisfies readonly [string, Program]]
        : [],
    ),
  );
}

/** What the kubelet runs without being asked, by the name of the file. */
function staticPodsOf(config: NodeConfig, etcdMachines: readonly EtcdMachine[]): Readonly<Record<string, object>> {
  if (config.role === 'worker') return {};
  return config.role === 'etcd'
    ? { etcd: etcdManifest(config, etcdMachines) }
    : controlPlaneManifests(config, etcdMachines);
}

function manifestTexts(config: NodeConfig, etcdMachines: readonly EtcdMachine[]): Record<string, string> {
  const manifests = Object.entries(staticPodsOf(config, etcdMachines));
  return Object.fromEntries(manifests.map(([name, manifest]) => [name, manifestYaml(JSON.stringify(manifest))]));
}

/** One machine: kubelet, kube-proxy and container runtime, wired. */
export class SimNode {
  readonly config: NodeConfig;
  readonly engine: Engine;
  readonly kubelet: Kubelet;
  readonly kubeProxy: KubeProxy;
  /** The node itself: its files, its processes, its services. */
  readonly machine: HostMachine;
  /** Its disk, as volumes see it. */
  readonly volumes: MemoryVolumeStore;
  readonly #life = new DisposableStore();
  /** It was on before: its disk is as it was left. */
  readonly #wasOn: boolean;
  readonly #network: SimulatedNetwork;
  readonly #options: Pick<SimNodeOptions, 'controls' | 'clock' | 'records' | 'api'>;
  readonly #credentials: NodeCredentials;
  readonly #hardware: { bootedAt: number };
  #bootTimer: Disposable | undefined;

  constructor(options: SimNodeOptions) {
    const { config, clock, ids, random, trace, network, transport, hosted, records } = options;
    this.config = config;
    this.#options = options;
    this.#network = network;
    const rules = network.addNode(config.name, config.address, options.subnet);
    const disks = new SavedDisks(records);
    const programLayer = new FileTree({ kind: 'overlay', clock, lower: imageLayer(nodeImage, toolsOf, clock.now()) });
    const volumes = new MemoryVolumeStore({
      clock,
      provider: options.sharedVolumes,
      saved: disks,
      root: { image: nodeImage, lower: programLayer.root },
    });
    this.volumes = volumes;
    volumes.host.directory(MANIFESTS);
    for (const [name, text] of Object.entries(manifestTexts(config, options.etcdMachines)))
      volumes.host.file(`${MANIFESTS}/${name}.yaml`, text, { mode: 0o600 });
    recordInitialPackages(FileSystem.over(volumes.host, false));
    const journal = new Journal(clock, new SavedJournal(records));
    const appArmor = new AppArmor(FileSystem.over(volumes.host, false), (source) => new BoundedRegExp(source));
    const security = new NodeSecurity(appArmor, (text) => journal.add('kernel', 'kernel', text));
    const machine = {
      security,
      cpus: config.cpus,
      memoryBytes: config.memory,
      bootedAt: clock.now() - 3_600_000,
      controls: options.controls,
      earlierRelease: options.earlierRelease,
      systemImages: [...options.preload, ...EARLIER_SYSTEM_IMAGES],
    };
    this.#hardware = machine;
    const pids = new PidNamespace();
    this.engine = new Engine({
      node: config.name,
      clock,
      ids,
      random,
      trace,
      network,
      hosted,
      host: volumes,
      machine,
      pids,
      records,
      disks,
      stoodStillMs: options.stoodStillMs,
      cniError: () => missingCniProgram(this.machine.files),
      hasDaemon: () => this.machine.services.find('containerd')?.process !== undefined,
    });
    const findPeer = (host: string): SimNode | undefined =>
      options.peers().find((peer) => peer.config.name === host || peer.config.address === host);
    const balancers = options.api.endpoint === API_LOAD_BALANCER.name ? [API_LOAD_BALANCER] : [];
    this.machine = new HostMachine({
      hostname: config.name,
      clock,
      ids,
      random,
      machine,
      host: volumes,
      programLayer,
      network: network.nodeNamespace(config.name),
      pids,
      runtime: this.engine,
      journal,
      security,
      addressOf: (name) =>
        [...options.peers().map((peer) => peer.config), ...balancers].find((host) => host.name === name)?.address,
      programs: {
        kubeadm: kubeadm(this.#kubeadmNode(options, volumes)),
        reboot: onlyOptions(/^(-f|--force)$/, () => {
          this.#reboot();
          return 0;
        }),
        podman,
        ssh: ssh(findPeer),
        scp: scp(findPeer),
        kubectl: realProgram('kubectl', options.api),
        k: realProgram('kubectl', options.api),
        helm: realProgram('helm', options.api),
        ...iptablesTools(() => rules.rules),
        ...(config.role === 'worker' ? {} : databaseTools(hosted, config.name)),
      },
    });
    this.#credentials = new NodeCredentials(options, volumes);
    this.#credentials.install();
    this.#wasOn = records.get('images') !== undefined;
    disks.open(HOST_DISK, { isSavedAtOnce: true, willSave: () => this.#credentials.save() }).attach(volumes.host);
    volumes.restore();
    this.machine.packages.removeAbsentPrograms();
    this.#credentials.complete();
    if (!this.#wasOn) for (const image of options.preload) this.engine.preload(image);
    const { files } = this.machine;
    this.kubelet = new Kubelet({
      launch: () => this.#launchKubelet(),
      hasCniConfig: () => cniConfig(files).usedFile !== undefined,
      node: config,
      transport,
      clock,
      ids,
      runtime: this.engine,
      volumes,
      pullRecords: { read: () => records.get(PULL_LOGINS) ?? {}, write: (logins) => records.put(PULL_LOGINS, logins) },
      registration: new Registration(records),
      network: network.nodeNamespace(config.name),
    });
    this.#addUnit(
      'containerd',
      'containerd container runtime',
      'https://containerd.io',
      ['/usr/bin/containerd'],
      this.engine,
      { prepare: () => runtimeFinding(this.#readFile) },
    );
    this.#life.add(this.engine.onDidChange((running) => running && this.#configureRuntime()));
    const user = { name: `system:node:${config.name}`, groups: ['system:nodes', 'system:authenticated'] };
    const asKubelet = transport({ part: this.kubelet.id, user, userAgent: `kubelet/${INITIAL_RELEASE}` });
    this.#addUnit(
      'kubelet',
      'kubelet: The Kubernetes Node Agent',
      'https://kubernetes.io/docs/',
      KUBELET_ARGV,
      this.kubelet,
      {
        ports: [KUBELET_HEALTH_PORT],
        listen: (process) => {
          const { access, server } = this.kubelet;
          return access && openKubeletPorts(process, { node: config.name, access, server, transport: asKubelet });
        },
        prepare: (argv) => this.#findingOf(argv),
      },
    );
    this.#life.add(noteRestores(options.etcdMembers, this.kubelet.log));
    this.kubeProxy = new KubeProxy({ node: config.name, transport, clock, rules, hosted: options.kubeProxyInPod });
  }

  /** Undefined while its package is not installed. */
  get #kubeletUnit(): UnitState | undefined {
    return this.machine.services.find('kubelet');
  }

  /** Whom the kubelet would let in after a reboot. Undefined: its settings are invalid. */
  kubeletAccessOnDisk(): KubeletAccess | undefined {
    const argv = this.#kubeletUnit && this.machine.services.argvOnDisk(this.#kubeletUnit);
    return argv?.length ? configuredAccess(argv, this.#readFile) : undefined;
  }

  readonly #readFile = (path: string): string | undefined => {
    const { files } = this.machine;
    return files.exists(path) && !files.isDirectory(path) ? decodeText(files.read(path)) : undefined;
  };

  #reboot(): void {
    const { clock, records } = this.#options;
    this.setPower(false);
    records.put(REBOOTING, {});
    this.#bootTimer = this.#life.add(clock.schedule(REBOOT_MS, () => this.setPower(true)));
  }

  #launchKubelet(): KubeletLaunch | undefined {
    const { services, files } = this.machine;
    const argv = this.#kubeletUnit && services.admit(this.#kubeletUnit);
    if (!argv) return undefined;
    const now = this.#options.clock.now();
    const { settings, access, strictError, verbosity = 0, client, ignored = [] } = startUp(argv, this.#readFile, now);
    this.#options.api.connect(this.kubelet.id, `system:node:${this.config.name}`, this.#credentials.rotating(client!));
    const expiries = ignoredExpiries([`${KUBELET_PKI}/kubelet.crt`], this.#readFile, now);
    const { log } = this.kubelet;
    log.holdUntilConnected();
    log.verbosity = verbosity;
    if (strictError) log.info('codec.go:100', 'Using lenient decoding as strict decoding failed', { err: strictError });
    const notices = expiries.map((what): NotSimulated => ({ kind: 'field', what, remedy: 'It has no effect.' }));
    this.#reportIgnored(this.kubelet, [...ignored, ...notices]);
    return settings && { settings, access, release: installedPackage(files, 'kubelet').release };
  }

  #configureRuntime(): void {
    const { warnings, ignored } = configureRuntime(this.engine.runtimes, this.#readFile);
    this.engine.log.starting(warnings);
    this.#reportIgnored(this.engine, ignored);
  }

  #reportIgnored({ id, log }: Pick<Kubelet, 'id' | 'log'>, ignored: readonly NotSimulated[]): void {
    const { controls } = this.#options;
    controls?.notSimulated.forgetSettings(id);
    for (const notice of ignored) {
      controls?.notSimulated.reportSetting(id, notice);
      log.plain('warning', 'orrery.go:1', notSimulatedMessage(notice));
    }
  }

  #kubeadmNode(
    { config, transport, files, authority, clock, etcdMachines, etcdMembers, api }: SimNodeOptions,
    volumes: MemoryVolumeStore,
  ): KubeadmNode {
    const user = { name: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] };
    return {
      isWorker: config.role === 'worker',
      transport: transport({ part: 'you', user, userAgent: `kubeadm/${INITIAL_RELEASE}` }),
      endpoints: api.addresses,
      loadBalancer: api.endpoint === API_LOAD_BALANCER.name ? Object.values(API_LOAD_BALANCER) : [],
      hasEtcdMachines: etcdMachines.some(({ role }) => role === 'etcd'),
      etcdMembers,
      addressOf: (name) => [config, ...etcdMachines].find((machine) => machine.name === name)?.address,
      manifests: () => manifestTexts(config, etcdMachines),
      release: () => installedPackage(this.machine.files, 'kubeadm').release,
      joinFiles: () => ({ ...files, ...KUBEADM_FLAGS, ...kubeletCertificates(authority, config.name, clock.now()) }),
      isKubeletRunning: () => this.kubelet.running,
      runtimeRefusal: () => this.engine.refusal,
      stopKubelet: () => this.#kubeletUnit && this.machine.services.stop(this.#kubeletUnit),
      restartKubelet: () => {
        const { services } = this.machine;
        services.reload();
        if (!this.#kubeletUnit) return;
        services.stop(this.#kubeletUnit);
        services.start(this.#kubeletUnit);
      },
      pullImage: (image) => this.engine.preload(image),
      removePods: async () => {
        for (const {
          id,
          config: { podUid },
        } of await this.engine.listPodSandboxes()) {
          await this.engine.stopPodSandbox(id, []);
          await this.engine.removePodSandbox(id, []);
          volumes.removeBelow(podUid);
        }
      },
    };
  }

  /** systemd looks after it. */
  #addUnit(
    name: string,
    description: string,
    documentation: string,
    argv: readonly string[],
    component: Component & { readonly log: Log },
    more: Pick<Unit, 'ports' | 'listen' | 'prepare'> = {},
  ): void {
    this.machine.services.add({
      name,
      description,
      documentation,
      argv,
      ...more,
      log: component.log,
      inputs: (command) => unitInputs(this.machine, name, command),
      get running() {
        return component.running;
      },
      start: () => component.start(),
      stop: () => component.stop(),
    });
    this.#life.add(component.onDidChange(() => this.machine.services.changed(name)));
  }

  /** What in its files or its runtime keeps the kubelet from starting. */
  #findingOf(argv: readonly string[]): Finding | undefined {
    const { problem, reason } = startUp(argv, this.#readFile, this.#options.clock.now());
    if (problem !== undefined) return { lastWords: problem, reason };
    const { refusal } = this.engine;
    return refusal && { lastWords: `failed to run Kubelet: ${connectionFailure(refusal)}` };
  }

  get components(): readonly Component[] {
    return [this.kubelet, this.kubeProxy, this.engine];
  }

  start(): void {
    if (this.#options.records.get(REBOOTING)) this.#reboot();
    this.#configureRuntime();
    if (this.#wasOn) this.engine.resume();
    if (!this.hasPower) return;
    for (const component of this.components) component.start();
    if (this.#wasOn) this.machine.resume();
  }

  /** The systemd unit of the kubelet or the runtime, if it is installed. */
  unitOf(component: Component): UnitState | undefined {
    if (component === this.kubelet) return this.#kubeletUnit;
    return component === this.engine ? this.machine.services.find('containerd') : undefined;
  }

  save(): void {
    this.machine.journal.save();
    const { records } = this.#options;
    const units = this.engine.running ? [] : [this.unitOf(this.engine), this.#kubeletUnit];
    const names = units.flatMap((state) => (state?.error === undefined ? [] : state.unit.name));
    if (String(names) !== String(this.#savedUnits)) records.put(STARTED_UNITS, { names });
  }

  get #savedUnits(): readonly string[] {
    return this.#options.records.get<{ names: string[] }>(STARTED_UNITS)?.names ?? [];
  }

  /** After the switches are restored: a kubelet that was waiting for its runtime goes on trying. */
  resumeUnits(): void {
    const { services } = this.machine;
    for (const state of this.#savedUnits.map((name) => services.find(name)))
      if (state && this.hasPower) services.start(state);
  }

  get hasPower(): boolean {
    return this.#network.links.hasPower(this.config.name);
  }

  connectionError(from: string): string | undefined {
    if (!this.hasPower) return 'No route to host';
    return this.#network.links.reaches(from, this.config.name) ? undefined : 'Connection timed out';
  }

  /** Pulls the plug, or boots. Nobody is told; the disk stays as it is. */
  setPower(on: boolean): void {
    if (this.#bootTimer) {
      this.#life.release(this.#bootTimer);
      this.#bootTimer = undefined;
      this.#options.records.delete(REBOOTING);
    }
    if (on === this.hasPower) return;
    this.#network.setPower(this.config.name, on);
    if (on) {
      this.#hardware.bootedAt = this.#options.clock.now();
      this.machine.boot();
      this.kubeProxy.start();
      return;
    }
    this.machine.halt();
    this.kubeProxy.stop();
    this.engine.losePower();
    this.#network.rulesOf(this.config.name).replace([]);
  }

  /** @throws OrreryError `machine-off` */
  expectPower(): void {
    if (!this.hasPower)
      throw new OrreryError('machine-off', `Node ${this.config.name} is powered off.`, {
        remedy: `Start it with: lab node start ${this.config.name}`,
      });
  }

  dispose(): void {
    this.#life.dispose();
    this.kubelet.dispose();
    this.kubeProxy.dispose();
    this.engine.dispose();
    this.machine.dispose();
  }
}
