import { BOOLEANS } from '../../../settings/command-flags.ts';
import { ADMIN_CONF, KubeadmError } from './call.ts';

const SWITCHES =
  `allow-experimental-upgrades allow-release-candidate-upgrades certificate-renewal cleanup-tmp-dir control-plane
  discovery-token-unsafe-skip-ca-verification dry-run etcd-upgrade force help print-config print-join-command print-manifest upload-certs yes`.split(
    /\s+/,
  );
const WITH_VALUE =
  `apiserver-advertise-address apiserver-bind-port cert-dir certificate-key config cri-socket description
  discovery-file discovery-token discovery-token-ca-cert-hash feature-gates groups ignore-preflight-errors kubeconfig
  control-plane-endpoint image-repository kubernetes-version pod-network-cidr service-cidr service-dns-domain token-ttl
  apiserver-cert-extra-sans node-name output patches rootfs skip-phases tls-bootstrap-token token ttl usages v`.split(
    /\s+/,
  );
const SHORT: Readonly<Record<string, string>> = { f: 'force', h: 'help', o: 'output', y: 'yes' };

interface CommandLine {
  words: string[];
  flags: Map<string, string>;
  /** The first flag that the real kubeadm does not have either. */
  unknown?: string;
}

export function parseCommandLine(args: readonly string[]): CommandLine {
  const line: CommandLine = { words: [], flags: new Map() };
  const rest = [...args];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, given = '', inline] = /^--([^=]+)(?:=(.*))?$/.exec(word) ?? /^-(\w)=?(.+)?$/.exec(word) ?? [];
    const name = SHORT[given] ?? given;
    if (name === '') line.words.push(word);
    else if (SWITCHES.includes(name)) {
      const value = BOOLEANS.get(inline ?? 'true');
      if (value === undefined) throw new KubeadmError(`invalid argument "${inline}" for "--${name}" flag`);
      line.flags.set(name, String(value));
    } else if (WITH_VALUE.includes(name)) {
      const value = inline ?? rest.shift();
      if (value === undefined) throw new KubeadmError(`flag needs an argument: --${name}`);
      if (!changesNothing(name, value)) line.flags.set(name, value);
    } else line.unknown ??= word;
  }
  return line;
}

function changesNothing(name: string, value: string): boolean {
  if (name === 'cri-socket') return value.endsWith('/run/containerd/containerd.sock');
  return name === 'v' || (name === 'kubeconfig' && [ADMIN_CONF, '/root/.kube/config'].includes(value));
}
