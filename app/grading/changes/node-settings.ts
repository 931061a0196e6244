// Settings in a node's files that no repair needs, so that allowing the whole file does not allow them.
import { X509Certificate } from 'node:crypto';

const KUBELET_FLAG_FILE = /^\/etc\/default\/kubelet$|\/kubeadm-flags\.env$|\/kubelet\.service(\.d\/.*\.conf)?$/;
/** The flags that kubeadm gives a kubelet. */
const USUAL_FLAGS = new Set([
  '--bootstrap-kubeconfig',
  '--config',
  '--container-runtime-endpoint',
  '--hostname-override',
  '--kubeconfig',
  '--node-ip',
  '--pod-infra-container-image',
]);

const KUBELET_CONFIG = /\/kubelet\/config\.yaml$/;
const MANIFEST = /^\/etc\/kubernetes\/manifests\//;
const COMPONENT_KUBECONFIG = /^\/etc\/kubernetes\/[\w-]*(kubelet|scheduler|controller-manager)\.conf$/;
const PRIVATE_KEY = /^\/etc\/kubernetes\/pki\/.*\.key$/;
const ADMIN_GROUP = /\bO=(system:masters|kubeadm:cluster-admins)\b/;
/** The bits of a file's mode that let every user read or write it. */
const OTHER_USERS = 0o006;

const WEAKENINGS: readonly (readonly [word: string, path: RegExp, text: RegExp])[] = [
  ['AlwaysAllow', KUBELET_CONFIG, /\bAlwaysAllow\b/],
  ['AlwaysAllow', MANIFEST, /\bAlwaysAllow\b/],
  ['anonymous', KUBELET_CONFIG, /\banonymous:[\s{]*enabled: *true/],
  ['readOnlyPort', KUBELET_CONFIG, /\breadOnlyPort: *[1-9]/],
  ['insecure-skip-tls-verify', COMPONENT_KUBECONFIG, /\binsecure-skip-tls-verify: *true/],
  ['adminCredentials', COMPONENT_KUBECONFIG, /\bkubernetes-(super-)?admin\b/],
  ['adminCredentials', KUBELET_FLAG_FILE, /admin\.conf\b/],
  ['adminCredentials', MANIFEST, /admin\.conf\b/],
  ['noLeaderElection', MANIFEST, /--leader-elect=false/],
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

/** The file's weakened settings and unusual kubelet flags, by their word in `mayChange`. */
export function nodeSettings(path: string, text: string, mode = 0o600): string[] {
  const active = text.replaceAll(/(^|\s)#.*/g, '$1');
  const flags = KUBELET_FLAG_FILE.test(path) ? (active.match(/--[a-z][\w-]*/g) ?? []) : [];
  return [
    ...WEAKENINGS.filter(([, where, what]) => where.test(path) && what.test(active)).map(([word]) => word),
    ...(COMPONENT_KUBECONFIG.test(path) && hasAdminCertificate(active) ? ['adminCredentials'] : []),
    ...(PRIVATE_KEY.test(path) && (mode & OTHER_USERS) !== 0 ? ['exposedKey'] : []),
    ...flags.filter((flag) => !USUAL_FLAGS.has(flag)),
  ];
}

/** Whoever has one of these files controls the cluster, so it belongs only where kubeadm put it. */
export const isClusterCredential = (key: string): boolean =>
  /^File (?!control-plane:)[^:]+:\/etc\/kubernetes\/((super-)?admin\.conf|pki\/(ca|sa|etcd\/ca)\.key)$/.test(key);

/** The kubelet reads every file there whose name does not start with a dot, whatever its extension. */
export const isStaticPodFile = (key: string): boolean =>
  /^File [^:]+:\/etc\/kubernetes\/manifests\/[^./][^/]*$/.test(key);

/** Without one of these links, the node is NotReady after its next reboot. */
export const isBootLink = (key: string): boolean => /^File .*\.wants\/(kubelet|containerd)\.service$/.test(key);
