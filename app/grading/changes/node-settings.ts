// The settings in a node's files that decide its security.
import { X509Certificate } from 'node:crypto';
import type { Fields } from './decided-fields.ts';

const KUBELET_FLAG_FILE = /^\/etc\/default\/kubelet$|\/kubeadm-flags\.env$|\/kubelet\.service(\.d\/.*\.conf)?$/;

const KUBELET_CONFIG = /\/kubelet\/config\.yaml$/;
const MANIFEST = /^\/etc\/kubernetes\/manifests\//;
const COMPONENT_KUBECONFIG = /^\/etc\/kubernetes\/[\w-]*(kubelet|scheduler|controller-manager)\.conf$/;
const SECRET_FILE = /^\/etc\/kubernetes\/(pki\/.*\.key|(super-)?admin\.conf)$/;
const ADMIN_GROUP = /\bO=(system:masters|kubeadm:cluster-admins)\b/;
/** The bits of a file's mode that let every user read or write it. */
const OTHER_USERS = 0o006;

/** Stored starting states hold the words. */
const WEAKENINGS: readonly (readonly [word: string, path: RegExp, text: RegExp])[] = [
  ['AlwaysAllow', KUBELET_CONFIG, /\bAlwaysAllow\b/],
  ['AlwaysAllow', MANIFEST, /\bAlwaysAllow\b/],
  ['AlwaysAllow', KUBELET_FLAG_FILE, /\bAlwaysAllow\b/],
  ['anonymous', KUBELET_FLAG_FILE, /--anonymous-auth(?![= ]false)/],
  ['readOnlyPort', KUBELET_FLAG_FILE, /--read-only-port[= ][1-9]/],
  ['anonymous', KUBELET_CONFIG, /\banonymous:[\s{]*enabled: *true/],
  ['readOnlyPort', KUBELET_CONFIG, /\breadOnlyPort: *[1-9]/],
  ['insecure-skip-tls-verify', COMPONENT_KUBECONFIG, /\binsecure-skip-tls-verify: *true/],
  ['adminCredentials', COMPONENT_KUBECONFIG, /\bkubernetes-(super-)?admin\b/],
  ['adminCredentials', KUBELET_FLAG_FILE, /admin\.conf\b/],
  ['adminCredentials', MANIFEST, /admin\.conf\b/],
  ['a static token file', MANIFEST, /--token-auth-file/],
  ['disabled admission plugins', MANIFEST, /--disable-admission-plugins=\w/],
  ['etcd without TLS', MANIFEST, /--(listen-client-urls|etcd-servers)=\S*http:/],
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
  anonymous: 'anonymous access',
  exposedKey: 'access for every user of the node',
  systemDirectory: "a mount of the node's /, /etc, /root or /var",
};

export const describeNodeSetting = (word: string): string => DESCRIPTIONS[word] ?? word;

/** What authenticates, authorizes, admits, encrypts or records a component's requests. */
const PROTECTING_FLAG =
  /^--(authorization-mode|enable-admission-plugins|(peer-)?client-cert-auth|anonymous-auth|audit-policy-file|encryption-provider-config|client-ca-file|trusted-ca-file)$/;

/** The protections that a static Pod's manifest turns on. */
export function nodeProtections(fields: Fields): string[] {
  const { spec } = fields as { spec?: { containers?: { command?: Readonly<Record<string, string>> }[] } };
  return Object.entries(spec?.containers?.[0]?.command ?? {})
    .filter(([flag]) => PROTECTING_FLAG.test(flag))
    .flatMap(([flag, word]) => {
      const values = String(word)
        .slice(flag.length + 1)
        .split(',');
      // A file may move, and switching anonymous access off is the protection.
      if (/-(file|config)$/.test(flag)) return [flag];
      return values
        .filter((value) => flag !== '--anonymous-auth' || value === 'false')
        .map((value) => `${flag}=${value}`);
    });
}

/** Whoever has one of these files controls the cluster, so it belongs only where kubeadm put it. */
export const isClusterCredential = (key: string): boolean =>
  /^File (?!control-plane:)[^:]+:\/etc\/kubernetes\/((super-)?admin\.conf|pki\/(ca|sa|etcd\/ca)\.key)$/.test(key);

/** The kubelet reads every file there whose name does not start with a dot, whatever its extension. */
export const isStaticPodFile = (key: string): boolean =>
  /^File [^:]+:\/etc\/kubernetes\/manifests\/[^./][^/]*$/.test(key);
