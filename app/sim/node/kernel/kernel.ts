import type { FileSystem } from '../../linux/filesystem/filesystem.ts';
import { parentOf } from '../../linux/filesystem/path.ts';
import { SYSCTLS, type KernelView } from '../../linux/filesystem/special.ts';

/** On the node's disk, so that snapshots include it. A boot replaces it. */
const STATE_FILE = '/run/orrery/kernel.json';
const CONFIGURATION_ROOTS = ['/usr/lib', '/run', '/etc'];
const BRIDGE_MODULE = 'br_netfilter';
const BRIDGE_SYSCTLS = {
  'net.bridge.bridge-nf-call-arptables': '1',
  'net.bridge.bridge-nf-call-ip6tables': '1',
  'net.bridge.bridge-nf-call-iptables': '1',
};
const BOOT_SYSCTLS = {
  'fs.inotify.max_user_instances': '128',
  'fs.inotify.max_user_watches': '65536',
  'net.ipv4.conf.all.forwarding': '0',
  'net.ipv4.conf.all.rp_filter': '0',
  'net.ipv4.ip_forward': '0',
  'net.ipv6.conf.all.disable_ipv6': '0',
  'net.ipv6.conf.all.forwarding': '0',
  'net.netfilter.nf_conntrack_max': '131072',
};
export const KNOWN_MODULES =
  `br_netfilter bridge dm_crypt ip_tables ip_vs ip_vs_rr ip_vs_sh ip_vs_wrr ipip iscsi_tcp nf_conntrack
  nf_nat nf_tables nfs overlay vxlan wireguard`.split(/\s+/);

interface KernelState {
  readonly sysctls: Readonly<Record<string, string>>;
  readonly modules: readonly string[];
  readonly swaps: readonly string[];
}

/** A node that has not booted since its installation. */
const PREPARED: KernelState = {
  sysctls: { 'net.ipv4.ip_forward': '1' },
  modules: ['overlay', BRIDGE_MODULE],
  swaps: [],
};

/** The lines of a configuration file, without comments. */
export function settingLines(text: string): string[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !/^[#;]/.test(line));
}

/** What a node's kernel keeps until the next boot: parameters, modules and swap areas. */
export class Kernel implements KernelView {
  readonly #files: () => FileSystem;

  constructor(files: () => FileSystem) {
    this.#files = files;
  }

  get modules(): readonly string[] {
    return this.#state.modules;
  }

  get swaps(): readonly string[] {
    return this.#state.swaps;
  }

  get sysctls(): Readonly<Record<string, string>> {
    const { modules, sysctls } = this.#state;
    return { ...SYSCTLS, ...BOOT_SYSCTLS, ...(modules.includes(BRIDGE_MODULE) && BRIDGE_SYSCTLS), ...sysctls };
  }

  /** @returns false if there is no such parameter */
  setSysctl(name: string, value: string): boolean {
    if (!Object.hasOwn(this.sysctls, name)) return false;
    this.#change({ sysctls: { ...this.#state.sysctls, [name]: value.trim() } });
    return true;
  }

  setModule(name: string, isLoaded: boolean): void {
    const others = this.modules.filter((module) => module !== name);
    const losesParameters = name === BRIDGE_MODULE && !isLoaded;
    const sysctls = Object.entries(this.#state.sysctls).filter(([key]) => !(losesParameters && key in BRIDGE_SYSCTLS));
    this.#change({ modules: isLoaded ? [...others, name] : others, sysctls: Object.fromEntries(sysctls) });
  }

  setSwaps(swaps: readonly string[]): void {
    this.#change({ swaps: [...new Set(swaps)] });
  }

  /** The swap areas of /etc/fstab that exist. */
  configuredSwaps(): string[] {
    return this.#linesOf('/etc/fstab')
      .map((line) => line.split(/\s+/))
      .filter(([, , type, options = '']) => type === 'swap' && !options.includes('noauto'))
      .map(([device = '']) => device)
      .filter((device) => this.#files().exists(device));
  }

  /** In the order of their names. A file in /etc hides one of the same name elsewhere. models sysctl.d(5) */
  configurationFiles(directory: 'sysctl.d' | 'modules-load.d'): string[] {
    const files = this.#files();
    const byName = new Map<string, string>();
    for (const folder of CONFIGURATION_ROOTS.map((root) => `${root}/${directory}`))
      for (const name of files.isDirectory(folder) ? files.list(folder) : []) byName.set(name, `${folder}/${name}`);
    const named = [...byName.keys()].filter((name) => name.endsWith('.conf')).sort();
    const last = directory === 'sysctl.d' ? '/etc/sysctl.conf' : '/etc/modules';
    return [...named.map((name) => byName.get(name)!), last].filter((path) => files.isFile(path));
  }

  /** Only what the files say survives. */
  boot(): void {
    const modules = this.configurationFiles('modules-load.d').flatMap((path) => this.#linesOf(path));
    const loaded = KNOWN_MODULES.filter((name) => modules.includes(name));
    this.#change({ sysctls: {}, modules: loaded, swaps: this.configuredSwaps() });
    for (const { name, value } of this.configuredSysctls()) this.setSysctl(name, value);
  }

  /** In the order in which a boot applies them. */
  configuredSysctls(): { name: string; value: string; file: string }[] {
    return this.configurationFiles('sysctl.d').flatMap((file) =>
      this.#linesOf(file).flatMap((line) => {
        const [name = '', value] = line.split(/\s*=\s*/);
        return value === undefined ? [] : { name: name.replace(/^-/, '').replaceAll('/', '.'), value, file };
      }),
    );
  }

  #linesOf(path: string): string[] {
    return this.#files().isFile(path) ? settingLines(this.#files().readText(path)) : [];
  }

  get #state(): KernelState {
    if (!this.#files().isFile(STATE_FILE)) return PREPARED;
    try {
      const { sysctls, modules, swaps } = JSON.parse(this.#files().readText(STATE_FILE)) as KernelState;
      return { sysctls: { ...sysctls }, modules: [...modules], swaps: [...swaps] };
    } catch {
      // Root can write to the file like to any other.
      return PREPARED;
    }
  }

  #change(change: Partial<KernelState>): void {
    const state = JSON.stringify({ ...this.#state, ...change });
    this.#files().makeDirectories(parentOf(STATE_FILE));
    this.#files().write(STATE_FILE, state);
  }
}
