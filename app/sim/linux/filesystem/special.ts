import type { Clock } from '../../../base/clock/index.ts';
import { KERNEL } from '../../machinery/nodes/kernel.ts';
import type { ContainerWorld, Process, Program } from '../processes/process.ts';
import { FileTree, type TreeKind } from './file-tree.ts';
import { DeviceNode, DirectoryNode, LinkNode, VirtualDirectory, type Inode } from './inode.ts';
import { mountLine, type MountPoint, type MountTable } from './mounts.ts';
import { capabilityMask } from '../processes/capabilities.ts';
import { zeros } from './content.ts';
import { FileError } from './errors.ts';
import { Late } from './late.ts';
import { ROOT } from './filesystem.ts';
import { rootOf } from './through-directory.ts';
import type { EarlierRelease } from '../../machinery/nodes/earlier-release.ts';
import type { ProgramControls } from '../processes/controls.ts';
import type { NodeSecurity } from '../security/node-security.ts';
import type { Packages } from '../../userland/tools/package-mirror.ts';
import { machineUuid } from '../../machinery/nodes/machine-ids.ts';

/** What root can change on the node itself. */
export interface KernelView {
  readonly sysctls: Readonly<Record<string, string>>;
  readonly swaps: readonly string[];
  setSysctl(name: string, value: string): void;
}

/** The size of any swap area. */
export const SWAP_KIB = 2 * 1024 ** 2;

/** The machine, as far as /proc shows it. */
export interface Machine {
  readonly controls?: ProgramControls | undefined;
  /** Absent unless an earlier release saved the cluster. */
  readonly earlierRelease?: EarlierRelease | undefined;
  /** Images of the control plane and the add-ons: their containers are never held. */
  readonly systemImages?: readonly string[];
  /** It runs the steps of an image build. */
  readonly isBuilder?: boolean;
  /** What apt and apk can install there besides their usual packages. */
  readonly buildPackages?: Packages;
  /** Tells the build that it goes on without some packages. */
  readonly skipPackages?: () => void;
  /** From then on, what takes the place of the programs that they may have brought. */
  readonly skippedProgram?: () => Program | undefined;
  /** Absent where no profile is loaded and nobody watches: in a build, and on the host of an exam. */
  readonly security?: NodeSecurity;
  /** Absent in containers. */
  readonly kernel?: KernelView;
  readonly cpus: number;
  readonly memoryBytes: number;
  readonly bootedAt: number;
}

const READABLE = 0o444;

function tree(kind: TreeKind, clock: Pick<Clock, 'now'>, limit?: number, device?: string): FileTree {
  return new FileTree({ kind, clock, ...(limit === undefined ? {} : { limit }), ...(device ? { device } : {}) });
}

function text(of: FileTree, read: () => string, mode = READABLE): DeviceNode {
  return new DeviceNode(of, { mode, uid: 0, gid: 0, mtime: of.now() }, { read });
}

/** A mount whose tree grows when somebody first looks. */
class LateMount extends Late<Inode> implements MountPoint {
  readonly path: string;
  readonly readOnly: boolean;
  readonly options: string | undefined;

  constructor(
    clock: Pick<Clock, 'now'>,
    { path, readOnly, options }: Omit<MountPoint, 'root'>,
    grow: (since: Pick<Clock, 'now'>) => Inode,
  ) {
    super(clock, grow);
    this.path = path;
    this.readOnly = readOnly;
    this.options = options;
  }

  get root(): Inode {
    return this.value;
  }
}

/** /proc of a container. */
export function procMount(world: () => ContainerWorld, machine: Machine, clock: Pick<Clock, 'now'>): MountPoint {
  return new LateMount(clock, { path: '/proc', readOnly: false }, (since) => processes(world, machine, since));
}

function processes(world: () => ContainerWorld, machine: Machine, clock: Pick<Clock, 'now'>): DirectoryNode {
  const own = tree('proc', clock);
  const attributes = { mode: 0o555, uid: 0, gid: 0, mtime: clock.now() };
  const uptime = (): number => (clock.now() - machine.bootedAt) / 1000;
  const kilobytes = Math.floor(machine.memoryBytes / 1024);
  const swaps = (): readonly string[] => machine.kernel?.swaps ?? [];
  const swapSize = (): string => String(swaps().length * SWAP_KIB).padStart(8);
  const fixed: Record<string, () => string> = {
    version: () =>
      `Linux version ${KERNEL} (debian-kernel@lists.debian.org) (gcc-12 (Debian 12.2.0-14) 12.2.0, GNU ld (GNU Binutils for Debian) 2.40) #1 SMP PREEMPT_DYNAMIC Debian 6.1.148-1\n`,
    uptime: () => `${uptime().toFixed(2)} ${(uptime() * machine.cpus * 0.97).toFixed(2)}\n`,
    loadavg: () => `0.15 0.22 0.18 1/412 ${world().processes.size}\n`,
    meminfo: () =>
      `MemTotal:       ${String(kilobytes).padStart(8)} kB\nMemFree:        ${String(Math.floor(kilobytes * 0.52)).padStart(8)} kB\nMemAvailable:   ${String(Math.floor(kilobytes * 0.81)).padStart(8)} kB\nBuffers:        ${String(Math.floor(kilobytes * 0.02)).padStart(8)} kB\nCached:         ${String(Math.floor(kilobytes * 0.28)).padStart(8)} kB\nSwapTotal:      ${swapSize()} kB\nSwapFree:       ${swapSize()} kB\n`,
    cpuinfo: () =>
      Array.from(
        { length: machine.cpus },
        (_, cpu) =>
          `processor\t: ${cpu}\nvendor_id\t: AuthenticAMD\ncpu family\t: 25\nmodel name\t: AMD EPYC 7B13\ncpu MHz\t\t: 2450.000\ncache size\t: 512 KB\ncpu cores\t: ${machine.cpus}\nflags\t\t: fpu sse sse2 avx avx2\nbogomips\t: 4900.00\n\n`,
      ).join(''),
    stat: () =>
      `cpu  ${Math.floor(uptime() * 3)} 0 ${Math.floor(uptime() * 2)} ${Math.floor(uptime() * 95 * machine.cpus)} 0 0 0 0 0 0\nbtime ${Math.floor(machine.bootedAt / 1000)}\nprocesses ${world().pids.processes.size}\n`,
    mounts: () => mountsText(world().files.mountTable),
    filesystems: () => 'nodev\ttmpfs\nnodev\tproc\nnodev\toverlay\n\text4\n',
    swaps: () =>
      `Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n${swaps()
        .map((name) => `${name.padEnd(40)}file\t\t${SWAP_KIB}\t\t0\t\t-2\n`)
        .join('')}`,
    cmdline: () => `BOOT_IMAGE=/boot/vmlinuz-${KERNEL} root=/dev/sda1 ro quiet\n`,
  };
  const pids = (): string[] => [...world().pids.processes.keys()].sort((a, b) => a - b).map(String);
  const find = (name: string): Inode | undefined => {
    const read = fixed[name];
    if (read) return text(own, read);
    if (name === 'self')
      return new LinkNode(own, { ...attributes, mode: 0o777 }, String([...world().pids.processes.keys()].pop() ?? 1));
    if (name === 'sys') return sysctls(own, machine.kernel?.sysctls ?? world().sysctls, machine.kernel);
    if (name === 'net') return network(own, world());
    const process = /^\d+$/.test(name) ? world().pids.processes.get(Number(name)) : undefined;
    return process && processDirectory(own, process, world());
  };
  return new VirtualDirectory(own, attributes, {
    list: () => [...pids(), ...Object.keys(fixed), 'net', 'self', 'sys'].sort(),
    find,
  });
}

function directory(own: FileTree, entries: Readonly<Record<string, Inode>>): DirectoryNode {
  return new VirtualDirectory(
    own,
    { mode: 0o555, uid: 0, gid: 0, mtime: own.now() },
    { list: () => Object.keys(entries).sort(), find: (name) => entries[name] },
  );
}

function processDirectory(own: FileTree, process: Process, reader: ContainerWorld): DirectoryNode {
  const { world } = process;
  const { pids } = reader;
  const numbers = pids === world.pids ? [process.pid] : [pids.pidOf(process), process.pid];
  // A container's cgroup namespace hides the path.
  const cgroupPath = reader.container ? undefined : world.container?.cgroupPath;
  const { uid, gid, groups } = world.user;
  const mask = capabilityMask(world.capabilities);
  const { name } = process;
  const kilobytes = Math.floor(process.memoryBytes / 1024);
  const status = (): string =>
    `Name:\t${name}\nUmask:\t0022\nState:\t${process.isStopped ? 'T (stopped)' : 'S (sleeping)'}\nTgid:\t${pids.pidOf(process)}\nPid:\t${pids.pidOf(process)}\nPPid:\t${pids.parentPidOf(process)}\nUid:\t${uid}\t${uid}\t${uid}\t${uid}\nGid:\t${gid}\t${gid}\t${gid}\t${gid}\nFDSize:\t64\nGroups:\t${groups.join(' ')} \nNSpid:\t${numbers.join('\t')}\nVmRSS:\t${String(kilobytes).padStart(8)} kB\nThreads:\t1\nCapInh:\t0000000000000000\nCapPrm:\t${uid === 0 ? mask : '0000000000000000'}\nCapEff:\t${uid === 0 ? mask : '0000000000000000'}\nCapBnd:\t${mask}\nCapAmb:\t0000000000000000\nNoNewPrivs:\t${world.noNewPrivileges ? 1 : 0}\nSeccomp:\t${world.seccomp ?? 0}\nSeccomp_filters:\t${world.seccomp ? 1 : 0}\n`;
  return directory(own, {
    status: text(own, status),
    attr: directory(own, {
      current: text(own, () => `${world.machine.security?.appArmor.label(world.appArmorProfile) ?? 'unconfined'}\n`),
    }),
    cmdline: text(own, () => process.argv.map((arg) => `${arg}\0`).join('')),
    comm: text(own, () => `${name}\n`),
    environ: text(
      own,
      () =>
        Object.entries(process.env)
          .map(([key, value]) => `${key}=${value}\0`)
          .join(''),
      0o400,
    ),
    cgroup: text(own, () => `0::${cgroupPath?.() ?? '/'}\n`),
    mounts: text(own, () => mountsText(world.files.mountTable)),
    oom_score_adj: text(own, () => `${world.cgroup.resources.oomScoreAdj ?? 0}\n`),
    limits: text(
      own,
      () =>
        'Limit                     Soft Limit           Hard Limit           Units     \nMax open files            1048576              1048576              files     \n',
    ),
    ns: directory(
      own,
      Object.fromEntries(
        Object.entries(world.namespaces).map(([kind, identity]) => [
          kind,
          new LinkNode(own, { mode: 0o777, uid, gid, mtime: own.now() }, namespaceLink(kind, identity)),
        ]),
      ),
    ),
    cwd: new LinkNode(own, { mode: 0o777, uid, gid, mtime: own.now() }, process.cwd),
    exe: new LinkNode(own, { mode: 0o777, uid, gid, mtime: own.now() }, executableOf(process)),
    root: rootOf(world.files.as(ROOT)),
    fd: directory(
      own,
      Object.fromEntries(['0', '1', '2'].map((number) => [number, streamNode(own, process, Number(number))])),
    ),
  });
}

const PROGRAM_FOLDERS = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin', '/sbin', '/bin'];

/** Its title may say something else than its file. */
export function executableOf({ argv, name, world }: Process): string {
  if (argv[0]?.startsWith('/')) return argv[0];
  return (
    PROGRAM_FOLDERS.map((folder) => `${folder}/${name}`).find((file) => world.files.as(ROOT).isFile(file)) ??
    `/bin/${name}`
  );
}

/** /proc/PID/fd/1 and its like: writing there writes to the process's stream. */
function streamNode(own: FileTree, process: Process, number: number): DeviceNode {
  const write = (bytes: Uint8Array): void => void (number === 2 ? process.stderr : process.stdout).write(bytes);
  return new DeviceNode(
    own,
    { mode: 0o700, uid: process.world.user.uid, gid: 0, mtime: own.now() },
    { ...(number === 0 ? {} : { write }), device: { major: 136, minor: number } },
  );
}

/** As a kubelet leaves them, with what containerd and the Pod set. */
export const SYSCTLS: Readonly<Record<string, string>> = {
  'kernel.ostype': 'Linux',
  'kernel.osrelease': KERNEL,
  'kernel.pid_max': '4194304',
  'kernel.threads-max': '63000',
  'kernel.shmmax': '18446744073692774399',
  'kernel.shm_rmid_forced': '0',
  'kernel.msgmax': '8192',
  'kernel.panic': '10',
  'vm.overcommit_memory': '1',
  'vm.swappiness': '60',
  'vm.max_map_count': '65530',
  'fs.file-max': '9223372036854775807',
  'net.core.somaxconn': '4096',
  'net.ipv4.ip_forward': '1',
  'net.ipv4.ip_local_port_range': '32768 60999',
  'net.ipv4.ip_unprivileged_port_start': '0',
  'net.ipv4.ping_group_range': '0 2147483647',
  'net.ipv4.tcp_syncookies': '1',
  'net.ipv4.tcp_keepalive_time': '7200',
  'net.ipv4.tcp_fin_timeout': '60',
};

/** /proc/sys: a folder for each part of a name. */
function sysctls(own: FileTree, set: Readonly<Record<string, string>>, kernel: KernelView | undefined): DirectoryNode {
  const parameter = (name: string, value: string): DeviceNode => {
    const read = (): string => `${value.trim().split(/\s+/).join('\t')}\n`;
    const write = (bytes: Uint8Array): void => kernel?.setSysctl(name, Buffer.from(bytes).toString());
    return new DeviceNode(own, { mode: 0o644, uid: 0, gid: 0, mtime: own.now() }, { read, ...(kernel && { write }) });
  };
  const below = (values: readonly (readonly [readonly string[], string])[], prefix = ''): DirectoryNode => {
    const names = [...new Set(values.map(([[name]]) => name!))];
    return directory(
      own,
      Object.fromEntries(
        names.map((name) => {
          const inner = values
            .filter(([path]) => path[0] === name)
            .map(([path, value]) => [path.slice(1), value] as const);
          return [
            name,
            inner[0]![0].length === 0 ? parameter(prefix + name, inner[0]![1]) : below(inner, `${prefix}${name}.`),
          ];
        }),
      ),
    );
  };
  return below(Object.entries({ ...SYSCTLS, ...set }).map(([name, value]) => [name.split('.'), value] as const));
}

const namespaceNumbers = new WeakMap<object, Record<string, number>>();
let lastNamespace = 4_026_531_840;

/** `net:[4026531841]`: the same for all who share it. */
function namespaceLink(kind: string, identity: object): string {
  return `${kind}:[${namespaceNumber(kind, identity)}]`;
}

export function namespaceNumber(kind: string, identity: object): number {
  const numbers = namespaceNumbers.get(identity) ?? {};
  namespaceNumbers.set(identity, numbers);
  numbers[kind] ??= ++lastNamespace;
  return numbers[kind];
}

const hexAddress = (address: string): string =>
  address
    .split('.')
    .reverse()
    .map((part) => Number(part).toString(16).toUpperCase().padStart(2, '0'))
    .join('');

function network(own: FileTree, world: ContainerWorld): DirectoryNode {
  const listeners = (protocol: 'tcp' | 'udp') => (): string =>
    [
      '  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode',
      ...world.network.sockets
        .filter((socket) => socket.protocol === protocol && socket.state !== 'ESTAB')
        .map(
          ({ local: { address, port } }, index) =>
            `${String(index).padStart(4)}: ${hexAddress(address || '0.0.0.0')}:${port.toString(16).toUpperCase().padStart(4, '0')} 00000000:0000 ${protocol === 'tcp' ? '0A' : '07'} 00000000:00000000 00:00000000 00000000     0        0 ${40_000 + port} 1 0000000000000000 100 0 0 10 0`,
        ),
    ].join('\n') + '\n';
  return directory(own, {
    tcp: text(own, listeners('tcp')),
    udp: text(own, listeners('udp')),
    dev: text(
      own,
      () =>
        'Inter-|   Receive                                                |  Transmit\n face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed\n    lo:       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0\n  eth0:    8214      61    0    0    0     0          0         0     4106      43    0    0    0     0       0          0\n',
    ),
  });
}

export function mountsText(table: MountTable): string {
  return table
    .list()
    .map((mount) => `${mountLine(mount)}\n`)
    .join('');
}

interface SavedTree {
  attach(tree: FileTree): void;
}

/** /dev and what is below it. */
export function deviceMounts(
  world: () => ContainerWorld,
  clock: Pick<Clock, 'now'>,
  savedSharedMemory?: SavedTree,
): MountPoint[] {
  return [
    new LateMount(clock, { path: '/dev', readOnly: false, options: 'nosuid,size=65536k,mode=755,inode64' }, (since) =>
      devices(world, since),
    ),
    new LateMount(
      clock,
      { path: '/dev/pts', readOnly: false, options: 'nosuid,noexec,relatime,gid=5,mode=620,ptmxmode=666' },
      (since) => tree('devpts', since).root,
    ),
    new LateMount(clock, { path: '/dev/mqueue', readOnly: false }, (since) => tree('mqueue', since).root),
    new LateMount(
      clock,
      { path: '/dev/shm', readOnly: false, options: 'nosuid,nodev,noexec,relatime,size=65536k,inode64' },
      (since) => sharedMemory(since, savedSharedMemory),
    ),
  ];
}

/**
 * /dev: an overlay over nodes that are made when somebody asks for one. Each container's file for its last words is mounted
 * here, so every /dev is looked into, but for nothing else in most.
 */
function devices(world: () => ContainerWorld, clock: Pick<Clock, 'now'>): DirectoryNode {
  const mtime = clock.now();
  const own = tree('tmpfs', clock, 64 * 1024 * 1024);
  const made = new Map<string, Inode>();
  const find = (name: string): Inode | undefined => {
    const make = DEVICES[name];
    let node = made.get(name);
    if (make && !node) made.set(name, (node = make(own, mtime, world)));
    return node;
  };
  own.accountInodes(Object.keys(DEVICES).length);
  const lower = new VirtualDirectory(
    own,
    { mode: 0o755, uid: 0, gid: 0, mtime },
    { list: () => Object.keys(DEVICES), find },
  );
  return new DirectoryNode(own, lower, lower);
}

type MakeDevice = (own: FileTree, mtime: number, world: () => ContainerWorld) => Inode;

const device =
  (
    major: number,
    minor: number,
    options: (world: () => ContainerWorld) => {
      endless?: (length: number) => Uint8Array;
      write?: (bytes: Uint8Array) => void;
    } = () => ({}),
  ): MakeDevice =>
  (own, mtime, world) =>
    new DeviceNode(own, { mode: 0o666, uid: 0, gid: 0, mtime }, { ...options(world), device: { major, minor } });
const link =
  (target: string): MakeDevice =>
  (own, mtime) =>
    new LinkNode(own, { mode: 0o777, uid: 0, gid: 0, mtime }, target);
const folder =
  (mode: number): MakeDevice =>
  (own, mtime) =>
    new DirectoryNode(own, { mode, uid: 0, gid: 0, mtime });
const zero = (length: number): Uint8Array => zeros(length).next().value as Uint8Array;
const noiseOf = (world: () => ContainerWorld) => ({
  endless: (length: number) => randomBytes(world(), length),
  write: () => {},
});

const DEVICES: Readonly<Record<string, MakeDevice>> = {
  null: device(1, 3, () => ({ write: () => {} })),
  zero: device(1, 5, () => ({ endless: zero, write: () => {} })),
  full: device(1, 7, () => ({
    endless: zero,
    write: () => {
      throw new FileError('ENOSPC');
    },
  })),
  random: device(1, 8, noiseOf),
  urandom: device(1, 9, noiseOf),
  tty: device(5, 0),
  fd: link('/proc/self/fd'),
  stdin: link('/proc/self/fd/0'),
  stdout: link('/proc/self/fd/1'),
  stderr: link('/proc/self/fd/2'),
  core: link('/proc/kcore'),
  ptmx: link('pts/ptmx'),
  pts: folder(0o755),
  mqueue: folder(0o755),
  shm: folder(0o1777),
};

function sharedMemory(clock: Pick<Clock, 'now'>, saved?: SavedTree): DirectoryNode {
  const files = tree('tmpfs', clock, 64 * 1024 * 1024, 'shm');
  files.root.mode = 0o1777;
  saved?.attach(files);
  return files.root;
}

let noise: Uint8Array | undefined;

/** Views of one block of noise. */
function randomBytes(world: ContainerWorld, length: number): Uint8Array {
  noise ??= Uint8Array.from({ length: 1 << 16 }, () => world.random.int(256));
  const start = world.random.int(4_096);
  return noise.subarray(start, Math.min(noise.length, start + length));
}

/** /sys with the network devices and the cgroup. */
export function sysMounts(world: () => ContainerWorld, clock: Pick<Clock, 'now'>, privileged: boolean): MountPoint[] {
  return [
    new LateMount(clock, { path: '/sys', readOnly: !privileged }, (since) => systemRoot(world, since)),
    new LateMount(clock, { path: '/sys/fs/cgroup', readOnly: !privileged }, (since) => cgroupRoot(world, since)),
  ];
}

function systemRoot(world: () => ContainerWorld, clock: Pick<Clock, 'now'>): DirectoryNode {
  const own = tree('sysfs', clock);
  const address = (): string =>
    (world().network.addresses[0] ?? '10.0.0.1')
      .split('.')
      .map((part) => Number(part).toString(16).padStart(2, '0'))
      .join(':');
  const uuid = (): Inode => text(own, () => `${machineUuid(world().hostname, 'system')}\n`);
  const device = (state: string, mac: () => string): DirectoryNode =>
    directory(own, {
      operstate: text(own, () => `${state}\n`),
      mtu: text(own, () => (state === 'up' ? '1500\n' : '65536\n')),
      address: text(own, () => `${mac()}\n`),
      carrier: text(own, () => '1\n'),
      speed: text(own, () => '10000\n'),
    });
  const appArmor = world().machine.kernel && world().machine.security?.appArmor;
  const profiles = text(own, () => appArmor?.profiles.map(({ name, mode }) => `${name} (${mode})\n`).join('') ?? '');
  const parameters = directory(own, { enabled: text(own, () => 'Y\n') });
  return directory(own, {
    ...(appArmor && { module: directory(own, { apparmor: directory(own, { parameters }) }) }),
    class: directory(own, {
      ...(world().machine.kernel && { dmi: directory(own, { id: directory(own, { product_uuid: uuid() }) }) }),
      net: directory(own, {
        eth0: device('up', () => `5e:00:${address()}`),
        lo: device('unknown', () => '00:00:00:00:00:00'),
      }),
    }),
    kernel: directory(own, appArmor ? { security: directory(own, { apparmor: directory(own, { profiles }) }) } : {}),
    fs: directory(own, { cgroup: directory(own, {}) }),
    devices: directory(own, { system: directory(own, { cpu: directory(own, { online: text(own, () => '0-3\n') }) }) }),
  });
}

function cgroupRoot(world: () => ContainerWorld, clock: Pick<Clock, 'now'>): DirectoryNode {
  const own = tree('cgroup2', clock, undefined, 'cgroup');
  const files = cgroupFiles(own, world(), world());
  if (world().container) return directory(own, files);
  const entries = (): Record<string, Inode> => ({ ...files, ...cgroupsBelow(own, world(), '/') });
  return new VirtualDirectory(
    own,
    { mode: 0o555, uid: 0, gid: 0, mtime: own.now() },
    { list: () => Object.keys(entries()).sort(), find: (name) => entries()[name] },
  );
}

/** The directories that lead to the cgroups of a node's running containers. */
function cgroupsBelow(own: FileTree, node: ContainerWorld, parent: string): Record<string, Inode> {
  const entries: Record<string, Inode> = {};
  for (const { world } of node.pids.processes.values()) {
    const path = world.container?.cgroupPath?.();
    if (!path?.startsWith(parent)) continue;
    const [name = '', deeper] = path.slice(parent.length).split('/');
    entries[name] ??= directory(
      own,
      deeper ? cgroupsBelow(own, node, `${parent}${name}/`) : cgroupFiles(own, world, node),
    );
  }
  return entries;
}

function cgroupFiles(own: FileTree, world: ContainerWorld, reader: ContainerWorld): Record<string, Inode> {
  const group = () => world.cgroup;
  return {
    'memory.max': text(own, () => `${group().resources.memoryLimitBytes ?? 'max'}\n`, 0o644),
    'memory.current': text(own, () => `${group().memoryUsed}\n`),
    'memory.peak': text(own, () => `${group().peakMemory}\n`),
    'memory.events': text(
      own,
      () => `low 0\nhigh 0\nmax 0\noom ${group().oomKills}\noom_kill ${group().oomKills}\noom_group_kill 0\n`,
    ),
    'cpu.max': text(
      own,
      () =>
        `${group().resources.cpuLimitMillis === undefined ? 'max' : group().resources.cpuLimitMillis! * 100} 100000\n`,
      0o644,
    ),
    'cpu.weight': text(own, () => `${cpuWeight(group().resources.cpuShares ?? 2)}\n`, 0o644),
    'cpu.stat': text(
      own,
      () =>
        `usage_usec ${Math.round(group().cpuUsageMs * 1000)}\nuser_usec ${Math.round(group().cpuUsageMs * 800)}\nsystem_usec ${Math.round(group().cpuUsageMs * 200)}\nnr_periods ${group().throttling.periods}\nnr_throttled ${group().throttling.throttled}\nthrottled_usec ${Math.round(group().throttling.milliseconds * 1000)}\n`,
    ),
    'pids.current': text(own, () => `${world.processes.size}\n`),
    'pids.max': text(own, () => 'max\n'),
    'cgroup.procs': text(own, () => [...world.processes.values()].map((one) => `${reader.pids.pidOf(one)}\n`).join('')),
    'cgroup.controllers': text(own, () => 'cpuset cpu io memory hugetlb pids rdma misc\n'),
  };
}

/** models runc: ConvertCPUSharesToCgroupV2Value */
function cpuWeight(shares: number): number {
  return shares === 0 ? 0 : Math.max(1, Math.floor(1 + ((shares - 2) * 9_999) / 262_142));
}
