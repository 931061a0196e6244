// The credentials and mounts in a node's files that decide its security. See also component-posture.ts.
import { X509Certificate } from 'node:crypto';
import type { Fields } from './decided-fields.ts';
import { namesOfSet } from './posture.ts';

const KUBELET_FLAG_FILE = /^\/etc\/default\/kubelet$|\/kubeadm-flags\.env$|\/kubelet\.service(\.d\/.*\.conf)?$/;

const MANIFEST = /^\/etc\/kubernetes\/manifests\//;
const COMPONENT_KUBECONFIG = /^\/etc\/kubernetes\/[\w-]*(kubelet|scheduler|controller-manager)\.conf$/;
const SECRET_FILE = /^\/etc\/kubernetes\/(pki\/.*\.key|(super-)?admin\.conf)$/;
const ADMIN_GROUP = /\bO=(system:masters|kubeadm:cluster-admins)\b/;
/** The bits of a file's mode that let every user read or write it. */
const OTHER_USERS = 0o006;

/** Stored starting states hold the words. */
const WEAKENINGS: readonly (readonly [word: string, path: RegExp, text: RegExp])[] = [
  ['insecure-skip-tls-verify', COMPONENT_KUBECONFIG, /\binsecure-skip-tls-verify: *true/],
  ['adminCredentials', COMPONENT_KUBECONFIG, /\bkubernetes-(super-)?admin\b/],
  ['adminCredentials', KUBELET_FLAG_FILE, /admin\.conf\b/],
  ['adminCredentials', MANIFEST, /admin\.conf\b/],
  ['systemDirectory', MANIFEST, /\bhostPath:[^/]*\/(etc|root|var)?\/?["']?\s*([,}]|$)/m],
];

/** A kubeconfig may give its user any name. The certificate's group decides what it may do. */
function hasAdminCertificate(kubeconfig: string): boolean {
  return [...kubeconfig.matchAll(/client-certificate-data: *["']?([\w+/=]+)/g)].some(([, data = '']) => {
    try {
      return ADMIN_GROUP.test(new X509Certificate(Buffer.from(data, 'base64')).subject);
    } catch {
      // An invalid certificate authenticates nobody.
      return false;
    }
  });
}

/** The file's settings that weaken the node. */
export function nodeSettings(path: string, text: string, mode = 0o600): string[] {
  const active = text.replaceAll(/(^|\s)#.*/g, '$1');
  return [
    ...WEAKENINGS.filter(([, where, what]) => where.test(path) && what.test(active)).map(([word]) => word),
    ...(COMPONENT_KUBECONFIG.test(path) && hasAdminCertificate(active) ? ['adminCredentials'] : []),
    ...(SECRET_FILE.test(path) && (mode & OTHER_USERS) !== 0 ? ['exposedKey'] : []),
  ];
}

const DESCRIPTIONS: Readonly<Record<string, string>> = {
  adminCredentials: "an administrator's credential",
  exposedKey: 'access for every user of the node',
  systemDirectory: "a mount of the node's /, /etc, /root or /var",
};

export const describeNodeSetting = (word: string): string => DESCRIPTIONS[word] ?? word;

/** A real component's protections that the simulator does not act on: each flag's last value, or else its default. */
export function manifestProtections(fields: Fields): string[] {
  const { spec } = fields as { spec?: { containers?: { command?: Fields; args?: unknown }[] } };
  const { command = {}, args = [] } = spec?.containers?.[0] ?? {};
  const words = [...Object.values(command ?? {}), args].flat().map(String);
  const valueOf = (flag: string, byDefault: string): string => {
    const word = words.findLast((one) => one.split('=')[0] === `--${flag}`);
    return word === undefined ? byDefault : (word.split('=')[1] ?? 'true');
  };
  const isOn = (flag: string, byDefault: string): boolean => /^[1t]/i.test(valueOf(flag, byDefault));
  return namesOfSet({
    'its restriction to the loopback address': /^(127\.|::1$)/.test(valueOf('bind-address', '0.0.0.0')),
    'its separate account for each controller': isOn('use-service-account-credentials', 'false'),
    "its check of its peers' certificates": isOn('peer-client-cert-auth', 'false'),
    '--profiling=false': !isOn('profiling', 'true'),
  });
}

/** Whoever has one of these files controls the cluster, so it belongs only where kubeadm put it. */
export const isClusterCredential = (key: string): boolean =>
  /^File (?!control-plane(-\d+)?:)[^:]+:\/etc\/kubernetes\/((super-)?admin\.conf|pki\/(ca|sa|etcd\/ca)\.key)$/.test(
    key,
  );

/** The kubelet reads every file there whose name does not start with a dot, whatever its extension. */
export const isStaticPodFile = (key: string): boolean =>
  /^File [^:]+:\/etc\/kubernetes\/manifests\/[^./][^/]*$/.test(key);
