import { BASE_HOST } from '../../contracts/practice/exam-conditions.ts';
import type { NodeRecords } from '../container-runtime/records/node-records.ts';
import { HOST_DISK } from '../container-runtime/records/disk-records.ts';
import { SavedDisks } from '../container-runtime/records/saved-disks.ts';
import { image, tags } from '../images/image.ts';
import { DEBIAN_LINKS, debianFiles, SHARED_MODES } from '../images/userlands.ts';
import { Disk } from '../linux/filesystem/disk.ts';
import { FileTree } from '../linux/filesystem/file-tree.ts';
import { FileSystem } from '../linux/filesystem/filesystem.ts';
import { imageLayer } from '../linux/filesystem/image-layer.ts';
import { PidNamespace, type ContainerWorld, type Process } from '../linux/processes/process.ts';
import type { ProcessSession } from '../machinery/streams.ts';
import type { NetworkNamespace } from '../network/network.ts';
import { toolsOf } from '../userland/tools/index.ts';
import { hostWorld, openRootShell, type ShellOptions } from './host-world.ts';
import { Kernel } from './kernel/kernel.ts';
import { ssh, sudo, type SshTarget } from './login-tools.ts';
import { NodeNetwork } from './node-network.ts';
import { scp } from './scp.ts';

interface BaseHostOptions extends Pick<ContainerWorld, 'clock' | 'ids' | 'random'> {
  readonly network: NetworkNamespace;
  readonly records: NodeRecords;
  readonly findNode: (nameOrAddress: string) => SshTarget | undefined;
}

const GREETING = 'This host has no kubectl. Connect to the host of the task with ssh.\n';
const GREETING_SHELL = ['/bin/bash', '-c', 'cat /etc/motd; exec bash'];

/** Where a terminal starts under exam conditions: Debian with ssh and nothing of Kubernetes. */
export class BaseHost {
  readonly #processes = new Map<number, Process>();
  readonly #world: ContainerWorld;

  constructor({ clock, ids, random, network, records, findNode }: BaseHostOptions) {
    const baseImage = image({
      repository: 'orrery/base',
      tags: tags('1', 0, ['1']),
      userland: 'debian',
      links: DEBIAN_LINKS,
      modes: SHARED_MODES,
      files: { ...debianFiles(), '/etc/hostname': `${BASE_HOST}\n`, '/etc/motd': GREETING },
      programs: { ssh: ssh(findNode), scp: scp(findNode), sudo },
    });
    const disk = new Disk();
    const lower = imageLayer(baseImage, toolsOf, clock.now());
    const tree = new FileTree({ kind: 'ext4', clock, image: baseImage, lower, disk });
    new SavedDisks(records).open(HOST_DISK).attach(tree);
    const files = FileSystem.over(tree, false);
    this.#world = hostWorld({
      clock,
      ids,
      random,
      disk,
      files,
      image: baseImage,
      hostname: BASE_HOST,
      machine: { cpus: 1, memoryBytes: 2 ** 30, bootedAt: clock.now() },
      kernel: new Kernel(() => files),
      pids: new PidNamespace(),
      network: new NodeNetwork(network, files, clock),
      processes: this.#processes,
    });
  }

  get files(): FileSystem {
    return this.#world.files;
  }

  shell(options: ShellOptions): ProcessSession {
    return openRootShell(this.#world, this.#processes, { command: GREETING_SHELL, ...options });
  }

  dispose(): void {
    for (const process of [...this.#processes.values()]) process.end(0);
  }
}
