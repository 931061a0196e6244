import type { FileSystem } from '../../linux/filesystem/filesystem.ts';
import { parentOf } from '../../linux/filesystem/path.ts';
import { CONTAINERD_VERSION } from '../../container-runtime/cri.ts';
import { nodeImage } from '../node-image.ts';
import type { Services } from '../services.ts';
import { bootLink, PACKAGED_UNITS } from '../units.ts';
import { debianVersion, installedPackage, KUBERNETES_PACKAGES, recordPackage } from './installed.ts';
import { INITIAL_RELEASE } from '../../../contracts/kubernetes.ts';

interface NodePackage {
  readonly description: string;
  readonly version: string;
  /** Besides its program in /usr/bin. */
  readonly files: Readonly<Record<string, string>>;
  /** Its service. */
  readonly unit?: string;
  /** What the installation does with the service. The kubelet's package runs `systemctl preset`, which only enables it. */
  readonly onInstall?: 'enable' | 'enable-and-start';
  /** A new node does not have it. */
  readonly isOptional?: true;
}

const fromImage = (...paths: string[]): Record<string, string> =>
  Object.fromEntries(paths.map((path) => [path, nodeImage.files[path] as string]));
const kubernetes = (description: string, files = {}): NodePackage => ({
  description,
  version: debianVersion(INITIAL_RELEASE),
  files,
});

export const NODE_PACKAGES: ReadonlyMap<string, NodePackage> = new Map(
  Object.entries<NodePackage>({
    containerd: {
      description: 'open and reliable container runtime',
      version: `${CONTAINERD_VERSION}-1`,
      files: fromImage(`${PACKAGED_UNITS}/containerd.service`),
      unit: 'containerd',
      onInstall: 'enable-and-start',
    },
    'cri-dockerd': {
      description: 'CRI adapter for Docker Engine',
      version: '0.3.20-1',
      files: {
        '/usr/lib/systemd/system/cri-docker.service':
          '[Unit]\nDescription=CRI Interface for Docker Application Container Engine\n\n[Service]\nExecStart=/usr/bin/cri-dockerd --container-runtime-endpoint fd://\nRestart=always\n\n[Install]\nWantedBy=multi-user.target\n',
      },
      unit: 'cri-docker',
      isOptional: true,
    },
    kubeadm: kubernetes('Command-line utility for administering a Kubernetes cluster'),
    kubectl: kubernetes('Command-line utility for interacting with a Kubernetes cluster'),
    kubelet: {
      ...kubernetes(
        'Node agent for Kubernetes clusters',
        fromImage(`${PACKAGED_UNITS}/kubelet.service`, `${PACKAGED_UNITS}/kubelet.service.d/10-kubeadm.conf`),
      ),
      unit: 'kubelet',
      onInstall: 'enable',
    },
  }),
);

/** Holds an empty file for each package that is not as a new node has it. */
const CHANGED = '/var/lib/dpkg/changed';

/** Installs and removes the packages that make a machine a node. */
export class NodePackages {
  readonly #files: FileSystem;
  readonly #services: Services;
  readonly #addProgram: (name: string) => void;

  constructor(files: FileSystem, services: Services, addProgram: (name: string) => void) {
    this.#files = files;
    this.#services = services;
    this.#addProgram = addProgram;
  }

  /** Undefined: it is not installed. */
  versionOf(name: string): string | undefined {
    const known = NODE_PACKAGES.get(name);
    if (!known || this.#files.exists(`${CHANGED}/${name}`) !== Boolean(known.isOptional)) return undefined;
    return KUBERNETES_PACKAGES.includes(name)
      ? debianVersion(installedPackage(this.#files, name).release)
      : known.version;
  }

  install(name: string): void {
    const { files, unit, onInstall } = NODE_PACKAGES.get(name)!;
    this.#record(name, true);
    this.#addProgram(name);
    for (const [path, text] of Object.entries(files)) this.#write(path, text);
    this.#services.reload();
    const service = onInstall && this.#services.find(unit!);
    if (!service) return;
    if (!service.enabled)
      this.#files.symlink(`${PACKAGED_UNITS}/${service.unit.name}.service`, bootLink(service.unit.name));
    if (onInstall === 'enable-and-start') this.#services.start(service);
  }

  /** After a change of version, or a reinstallation: the program is that of the package again. */
  replaceProgram(name: string): void {
    this.#addProgram(name);
  }

  remove(name: string): void {
    const { files, unit = name } = NODE_PACKAGES.get(name)!;
    const service = this.#services.find(unit);
    if (service) this.#services.stop(service);
    for (const path of [bootLink(unit), `/usr/bin/${name}`, ...Object.keys(files)]) this.#delete(path);
    this.#record(name, false);
    if (KUBERNETES_PACKAGES.includes(name)) recordPackage(this.#files, name, { isHeld: false });
    this.#services.reload();
  }

  /** A new disk has the programs of all packages, and so has one that was saved in formats 1 to 4. */
  removeAbsentPrograms(): void {
    for (const [name, { files }] of NODE_PACKAGES) {
      if (this.versionOf(name)) continue;
      this.#delete(`/usr/bin/${name}`);
      // A disk from before the units were in /usr/lib has no record of their removal there.
      for (const [path, text] of Object.entries(files))
        if (this.#files.isFile(path) && this.#files.readText(path) === text) this.#delete(path);
    }
  }

  #record(name: string, isInstalled: boolean): void {
    if (isInstalled === Boolean(NODE_PACKAGES.get(name)!.isOptional)) this.#write(`${CHANGED}/${name}`, '');
    else this.#delete(`${CHANGED}/${name}`);
  }

  #write(path: string, text: string): void {
    this.#files.makeDirectories(parentOf(path));
    this.#files.write(path, text);
  }

  #delete(path: string): void {
    if (this.#files.isFile(path)) this.#files.removeFile(path);
  }
}
