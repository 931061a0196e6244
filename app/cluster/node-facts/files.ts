// What a node's files say. The simulator and kind fetch the texts in their own ways, and both read them here.
import { X509Certificate } from 'node:crypto';
import { parse as parseToml } from 'smol-toml';
import { z } from 'zod';
import { parseTime } from '../../base/clock/index.ts';
import { remembered } from '../../base/collections/index.ts';
import { readYaml } from '../../base/yaml/read-yaml.ts';
import type { CertificateFacts, FileSettings, ManifestFile } from '../../contracts/inspection/node-facts.ts';

export const PACKAGE_NAMES = ['containerd', 'kubelet', 'kubeadm', 'kubectl'] as const;
export const NAMESPACE_TYPES = ['net', 'pid', 'mnt', 'uts', 'ipc', 'user'];
export const CERTIFICATE_FILES = [
  { role: 'kubelet-client', path: '/var/lib/kubelet/pki/kubelet-client-current.pem' },
  { role: 'api-server', path: '/etc/kubernetes/pki/apiserver.crt' },
] as const;

/** An open drawing reads the same few files every second. */
const parseYaml = remembered(32, (text) => readYaml(text).value);

/** Every value by its dotted path. A file that cannot be parsed has none: its program says what is wrong with it. */
function valuesIn(text: string, parse: (text: string) => unknown): [string, string][] {
  function flatten(value: unknown, path: readonly string[]): [string, string][] {
    if (Array.isArray(value)) return [[path.join('.'), value.map(written).join(', ')]];
    if (typeof value !== 'object') return path.length > 0 ? [[path.join('.'), written(value)]] : [];
    return Object.entries(value ?? {}).flatMap(([key, inner]) => flatten(inner, [...path, key]));
  }
  try {
    return flatten(parse(text), []);
  } catch {
    return [];
  }
}

const written = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));

/** Undefined: the file can be parsed, or does not exist. */
export function syntaxErrorIn(path: string, text = ''): string | undefined {
  try {
    (path.endsWith('.toml') ? parseToml : parseYaml)(text);
    return undefined;
  } catch (error) {
    // The later lines quote the file, which may hold a password.
    return (error as Error).message.split('\n')[0];
  }
}

/** The keys in a kubelet's warning about its file: `unknown field "maxPodz"`. */
export function unknownKeysIn(warning: string): string[] {
  return [...warning.matchAll(/unknown field \\?"([^"\\]+)/g)].map(([, key]) => key!);
}

export function kubeletSettings(text: string): FileSettings {
  // These headers may hold a token.
  return Object.fromEntries(valuesIn(text, parseYaml).filter(([path]) => !path.startsWith('staticPodURLHeader')));
}

export function kubeconfigSettings(text: string): FileSettings {
  const server = /^\s*server:\s*["']?([^\s"']+)/m.exec(text)?.[1];
  return server ? { server } : {};
}

/** Only two settings, because the file may also hold a registry's password. */
export function runtimeSettings(text: string): FileSettings {
  const values = valuesIn(text, parseToml);
  const disabled = values.find(([path]) => path === 'disabled_plugins')?.[1];
  const systemdCgroup = values.find(([path]) => path.endsWith('.runc.options.SystemdCgroup'))?.[1];
  return { ...(disabled && { disabled_plugins: disabled }), ...(systemdCgroup && { SystemdCgroup: systemdCgroup }) };
}

/** The last `--name=value` or `--name value` of a command line. */
export function flagOf(argv: readonly string[], name: string): string | undefined {
  const index = argv.findLastIndex((word) => word === `--${name}` || word.startsWith(`--${name}=`));
  if (index < 0) return undefined;
  return argv[index] === `--${name}` ? argv[index + 1] : argv[index]!.slice(`--${name}=`.length);
}

const words = z.array(z.string()).nullish();
const staticPod = z.object({
  kind: z.literal('Pod'),
  metadata: z.object({ name: z.string(), namespace: z.string().nullish() }),
  spec: z.object({ containers: z.array(z.object({ image: z.string().optional(), command: words, args: words })) }),
});

export function manifestFile(name: string, text: string, node: string): ManifestFile {
  try {
    const { data } = staticPod.safeParse(parseYaml(text));
    if (!data) return { name, error: 'not a valid Pod' };
    const { image, command, args } = data.spec.containers[0] ?? {};
    const pod = `${data.metadata.namespace ?? 'default'}/${data.metadata.name}-${node}`;
    return { name, pod, image, command: [...(command ?? []), ...(args ?? [])] };
  } catch (error) {
    return { name, error: (error as Error).message.split('\n')[0] };
  }
}

/** Undefined: the text holds no certificate. */
export function certificateIn(text: string): Omit<CertificateFacts, 'role' | 'path'> | undefined {
  try {
    const { subject, validTo } = new X509Certificate(text);
    return {
      commonName: /^CN=(.*)$/m.exec(subject)?.[1] ?? '',
      organization: /^O=(.*)$/m.exec(subject)?.[1],
      notAfter: parseTime(validTo),
    };
  } catch {
    return undefined;
  }
}
