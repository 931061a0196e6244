import { hasRunItsYear, KUBELET_PKI, kubeletCertificates } from '../addons/control-plane/kubeadm/issue.ts';
import { CA_FILE, KUBELET_CONF } from '../addons/control-plane/kubeadm/call.ts';
import type { MemoryVolumeStore } from '../linux/filesystem/volume.ts';
import type { Clock } from '../../base/clock/index.ts';
import type { KeyAndCertificate } from '../apiserver/pki/pki.ts';
import type { NodeRecords } from '../container-runtime/records/node-records.ts';
import type { ClientConfig } from '../machinery/network/api-endpoint.ts';

const CLIENT_FILE = `${KUBELET_PKI}/kubelet-client-current.pem`;
/** Present while the disk lacks credentials that were taken away in this cluster. */
const REMOVED = 'removed-credentials';

interface NodeCredentialsOptions {
  readonly config: { readonly name: string };
  readonly authority: KeyAndCertificate;
  /** The cluster got its keys at this opening. */
  readonly hasNewKeys: boolean;
  readonly files?: Readonly<Record<string, string>>;
  readonly clock: Clock;
  readonly records: NodeRecords;
}

/** The certificates and kubeconfigs on a node's disk. It supplies what a disk never had, and repairs nothing. */
export class NodeCredentials {
  readonly #options: NodeCredentialsOptions;
  readonly #disk: MemoryVolumeStore;

  constructor(options: NodeCredentialsOptions, disk: MemoryVolumeStore) {
    this.#options = options;
    this.#disk = disk;
  }

  install(files = this.#options.files ?? {}): void {
    for (const [path, text] of Object.entries(files)) this.#disk.host.file(path, text, { mode: 0o600 });
  }

  /** After the disk was restored. */
  complete(): void {
    const { records, hasNewKeys } = this.#options;
    if (records.get(REMOVED) && !hasNewKeys) return;
    const lack = this.#lack();
    if (lack === 'all') this.install();
    if (lack) this.install(this.#issue());
    else this.#rotate(this.#disk.readHostFile(CLIENT_FILE) ?? '');
  }

  /** Together with each change of the disk. */
  save(): void {
    const { records } = this.#options;
    const isLacking = this.#lack() !== undefined;
    if (isLacking === (records.get(REMOVED) !== undefined)) return;
    if (isLacking) records.put(REMOVED, {});
    else records.delete(REMOVED);
  }

  /** For a kubelet, which gets a new certificate before its own expires. */
  rotating(config: ClientConfig): ClientConfig {
    let { certificate } = config;
    return { ...config, rotatedCertificate: () => (certificate = this.#rotate(certificate)) };
  }

  #rotate(certificate: string): string {
    const { authority, clock } = this.#options;
    if (!hasRunItsYear(authority, certificate, clock.now())) return certificate;
    const files = this.#issue();
    this.install(files);
    return files[CLIENT_FILE]!;
  }

  #issue(): Record<string, string> {
    const { authority, config, clock } = this.#options;
    return kubeletCertificates(authority, config.name, clock.now());
  }

  /** `all`: the disk is from an export or from another cluster. `kubelet`: it is new, or from version 0.1. */
  #lack(): 'all' | 'kubelet' | undefined {
    const disk = this.#disk;
    const ours = this.#options.authority.certificate;
    const [authority, kubeconfig] = [disk.readHostFile(CA_FILE), disk.readHostFile(KUBELET_CONF)];
    // An export has no authority either, but it keeps the kubelet's configuration, which `kubeadm reset` removes.
    const wasReset = authority === undefined && disk.readHostFile('/var/lib/kubelet/config.yaml') === undefined;
    const isOurs = authority === ours || kubeconfig?.includes(Buffer.from(ours).toString('base64'));
    if (!wasReset && !isOurs) return 'all';
    return kubeconfig !== undefined && disk.hostPath(KUBELET_PKI).type === 'absent' ? 'kubelet' : undefined;
  }
}
