import type { Clock, Ids, Random } from '../../base/clock/index.ts';
import type { NotSimulated } from '../../contracts/explain/not-simulated.ts';
import { notSimulatedMessage } from '../../shared/not-simulated-message.ts';
import { BytePipe, type ProcessSession } from '../machinery/streams.ts';
import type { NetworkNamespace } from '../network/network.ts';
import type { ContainerRuntime } from '../container-runtime/cri.ts';
import type { Disk } from '../linux/filesystem/disk.ts';
import type { FileTree } from '../linux/filesystem/file-tree.ts';
import { FileSystem } from '../linux/filesystem/filesystem.ts';
import { binaryHeader } from '../linux/filesystem/image-layer.ts';
import { FileNode } from '../linux/filesystem/inode.ts';
import type { Machine } from '../linux/filesystem/special.ts';
import type { PidNamespace } from '../linux/processes/process.ts';
import { Process, type ContainerWorld, type Program } from '../linux/processes/process.ts';
import { crictl } from './crictl.ts';
import type { Journal } from './journal.ts';
import { kubelet } from './kubelet-command.ts';
import { openssl } from './openssl/openssl.ts';
import { nodeImage } from './node-image.ts';
import { Services } from './services.ts';
import { containerd, criDockerd } from './containerd-command.ts';
import { journalctl } from './journalctl.ts';
import { Kernel } from './kernel/kernel.ts';
import { kernelTools } from './kernel/kernel-tools.ts';
import { NodeNetwork } from './node-network.ts';
import { OwnUnit } from './own-units.ts';
import { dpkg } from './packages/dpkg.ts';
import { NodePackages } from './packages/node-packages.ts';
import { service, systemctl } from './systemd.ts';
import { jq } from '../userland/tools/jq/jq.ts';
import { yq } from './json-tools/yq.ts';
import { su, sudo } from './login-tools.ts';
import { gpg, packageTools } from './packages/apt.ts';
import { runIn } from '../userland/tools/namespaces.ts';
import { absentTools } from './absent-tools.ts';
import { ENVIRONMENT, HOME, hostWorld, openRootShell, type ShellOptions } from './host-world.ts';
import type { NodeSecurity } from '../linux/security/node-security.ts';
import { appArmorTools, loadAtBoot } from './apparmor/tools.ts';
import { falco } from './falco/falco.ts';
import { kubeBench } from './kube-bench/kube-bench.ts';
import { bom } from './scanning/bom.ts';
import { trivy } from './scanning/trivy.ts';
import { lsof } from './lsof.ts';
import { lab } from './lab-tool.ts';

/** What a reboot empties. */
const IN_MEMORY = ['/run', '/dev/shm'];
const HOSTNAME_FILE = '/etc/hostname';

export interface HostMachineOptions {
  readonly hostname: string;
  readonly clock: Clock;
  readonly ids: Ids;
  readonly random: Random;
  readonly machine: Machine;
  readonly host: { readonly disk: Disk; readonly host: FileTree };
  /** The layer below the machine's own files that gets its programs. Only changes to them are then saved. */
  readonly programLayer: FileTree;
  readonly network: NetworkNamespace;
  readonly pids: PidNamespace;
  readonly runtime: ContainerRuntime;
  readonly journal: Journal;
  readonly security: NodeSecurity;
  /** The address of the node with this name. */
  readonly addressOf?: (name: string) => string | undefined;
  /** Programs that only this machine has. */
  readonly programs?: Readonly<Record<string, Program>>;
}

/**
 * The node itself, beside its containers: its files with what a kubeadm node has on them, its processes (which see all
 * containers' too), its services, and a shell for whoever gets in.
 */
export class HostMachine {
  readonly journal: Journal;
  readonly #options: HostMachineOptions;
  readonly services: Services;
  readonly packages: NodePackages;
  readonly kernel = new Kernel(() => this.files);
  readonly #processes = new Map<number, Process>();
  readonly #world: ContainerWorld;
  /** systemd's own processes. */
  readonly #lasting: readonly Process[];

  constructor(options: HostMachineOptions) {
    this.#options = options;
    this.journal = options.journal;
    this.#world = this.#makeWorld();
    const { host, hostname } = options;
    const tree = host.host;
    tree.file('etc/hostname', `${hostname}\n`);
    tree.file('etc/hosts', `127.0.0.1\tlocalhost\n${options.network.addresses[0] ?? '127.0.1.1'}\t${hostname}\n`);
    tree.file('etc/resolv.conf', 'nameserver 172.18.0.1\noptions edns0 trust-ad ndots:0\n');
    const init = this.#daemon(['/sbin/init'], undefined, 12);
    const read = (path: string): string | undefined =>
      this.#world.files.isFile(path) ? this.#world.files.readText(path) : undefined;
    this.services = new Services({
      clock: options.clock,
      journal: this.journal,
      read,
      list: (directory) => (this.files.isDirectory(directory) ? this.files.list(directory) : []),
      realPath: (path) => (this.files.isFile(path) ? this.files.realPath(path) : undefined),
      createUnit: (name) => new OwnUnit(name, this.services, this.#world),
      spawn: (argv) => this.#daemon(argv, init, 42, 24),
    });
    const addProgram = (name: string, layer = tree): void => {
      const attributes = { mode: 0o755, uid: 0, gid: 0, mtime: tree.now() };
      const content = (): Uint8Array => binaryHeader(`${name} ${this.packages.versionOf(name) ?? ''}`);
      layer.directory('usr/bin').set(name, new FileNode(layer, attributes, content, programs[name]));
    };
    this.packages = new NodePackages(this.files, this.services, addProgram);
    const machine = { hostname, journal: this.journal, services: this.services };
    const programs: Readonly<Record<string, Program>> = {
      crictl: crictl(options.runtime),
      openssl,
      lsof,
      ...appArmorTools(options.security.appArmor),
      falco: falco(options.security, this.journal),
      'kube-bench': kubeBench,
      trivy,
      bom,
      lab,
      kubelet,
      jq,
      yq,
      sudo,
      su,
      service,
      containerd,
      'cri-dockerd': criDockerd,
      dpkg: dpkg(this.packages),
      gpg,
      ...packageTools(this.packages),
      ...kernelTools(this.kernel),
      ...absentTools,
      systemctl: systemctl(machine),
      journalctl: journalctl(this.journal, hostname),
      ...options.programs,
    };
    for (const name of Object.keys(programs)) addProgram(name, options.programLayer);
    this.#lasting = [init, this.#daemon(['/lib/systemd/systemd-journald'], init, 18)];
  }

  /** Its services end, and whatever people had started. */
  halt(): void {
    for (const state of this.services.all().toReversed()) this.services.stop(state);
    for (const process of [...this.#processes.values()]) if (!this.#lasting.includes(process)) process.kill('SIGKILL');
  }

  /** Only services that are enabled start, as their files say now. */
  boot(): void {
    for (const folder of IN_MEMORY.filter((path) => this.files.isDirectory(path)))
      for (const name of this.files.list(folder)) this.files.removeTree(`${folder}/${name}`);
    this.kernel.boot();
    this.#reportChangedHostname();
    loadAtBoot(this.#options.security.appArmor, this.files);
    this.services.reload();
    for (const state of this.services.all()) if (state.enabled) this.services.start(state);
  }

  /** The app has started again: the learner's enabled units do too. */
  resume(): void {
    this.#reportChangedHostname();
    for (const state of this.services.discover()) if (state.enabled) this.services.start(state);
  }

  /** A root shell on the machine. */
  shell(options: ShellOptions): ProcessSession & { kill(): void } {
    return openRootShell(this.#world, this.#processes, options);
  }

  get files(): FileSystem {
    return this.#world.files;
  }

  /** Runs a shell here on the streams of a process on another node. */
  login(from: Process, command: string | undefined): Promise<number> {
    return runIn(from, this.#world, command ? ['/bin/bash', '-c', command] : ['/bin/bash'], HOME, ENVIRONMENT);
  }

  dispose(): void {
    for (const { unit } of this.services.all()) if (unit instanceof OwnUnit) unit.stop();
    for (const { timer } of this.services.all()) timer?.dispose();
    for (const process of [...this.#processes.values()]) process.end(0);
  }

  /** A real machine takes its name from /etc/hostname when it boots. This one keeps its own, and says so. */
  #reportChangedHostname(): void {
    const { hostname, machine } = this.#options;
    const owner = `machine/${hostname}`;
    machine.controls?.notSimulated.forgetSettings(owner);
    const lines = this.files.isFile(HOSTNAME_FILE) ? this.files.readText(HOSTNAME_FILE).split('\n') : [];
    const written = lines.map((line) => line.trim()).find((line) => line !== '' && !line.startsWith('#'));
    if (written === undefined || written === hostname) return;
    const notice: NotSimulated = {
      kind: 'field',
      what: `the changed host name in ${HOSTNAME_FILE}`,
      remedy: `The name stays ${hostname}. A real kubelet would take the new name for its Node, which its certificate does not allow.`,
    };
    machine.controls?.notSimulated.reportSetting(owner, notice);
    this.journal.add('init.scope', 'orrery[1]', notSimulatedMessage(notice));
  }

  #daemon(argv: readonly string[], parent: Process | undefined, memoryMiB: number, idleMillis = 0): Process {
    const nothing = new BytePipe();
    nothing.end();
    const process = new Process(this.#world, argv, {
      env: {},
      cwd: '/',
      stdin: nothing,
      stdout: { write: () => true, end() {} },
      stderr: { write: () => true, end() {} },
      ...(parent ? { parent } : {}),
    });
    process.settle(memoryMiB, idleMillis);
    return process;
  }

  #makeWorld(): ContainerWorld {
    const { clock, host, network, addressOf } = this.#options;
    const files = FileSystem.over(host.host, false);
    return hostWorld({
      ...this.#options,
      files,
      disk: host.disk,
      image: nodeImage,
      kernel: this.kernel,
      network: new NodeNetwork(network, files, clock, addressOf),
      processes: this.#processes,
    });
  }
}
