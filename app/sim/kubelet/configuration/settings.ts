import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { readYaml } from '../../../base/yaml/read-yaml.ts';
import type { NotSimulated } from '../../../contracts/explain/not-simulated.ts';
import { KUBELET_CONFIG } from './default-config.ts';

const THRESHOLD = /^\d{1,18}(\.\d{1,9})?(%|[KMGT]i|[kMGT])?$/;

/** The fields of a KubeletConfiguration that take effect. */
export const settingsSchema = z.object({
  staticPodPath: z.string().default('/etc/kubernetes/manifests'),
  maxPods: z
    .int()
    .nonnegative()
    .default(0)
    .transform((count) => count || 110),
  clusterDNS: z.array(z.string()).default([]),
  failSwapOn: z.boolean().default(true),
  clusterDomain: z.string().default(''),
  containerRuntimeEndpoint: z.string().default('unix:///run/containerd/containerd.sock'),
  evictionHard: z.record(z.string(), z.string().regex(THRESHOLD, 'must be a quantity or a percentage')).optional(),
});

export type KubeletSettings = z.infer<typeof settingsSchema> & {
  /** Only a flag sets them, and only for a Node that does not exist yet. */
  readonly nodeLabels?: Readonly<Record<string, string>>;
};
type Fields = Readonly<Record<string, unknown>>;
type Flags = ReadonlyMap<string, string>;

export const DEFAULT_FIELDS = readYaml(KUBELET_CONFIG).value as Fields;
export const DEFAULT_SETTINGS: KubeletSettings = settingsSchema.parse(DEFAULT_FIELDS);

const FILE_FLAGS = ['config', 'kubeconfig', 'bootstrap-kubeconfig'];
const FIELD_FLAGS: Readonly<Record<string, (value: string) => Fields>> = {
  'pod-manifest-path': (staticPodPath) => ({ staticPodPath }),
  'max-pods': (count) => ({ maxPods: Number(count) }),
  'cluster-dns': (servers) => ({ clusterDNS: servers.split(',') }),
  'fail-swap-on': (value) => ({ failSwapOn: value !== 'false' }),
  'cluster-domain': (clusterDomain) => ({ clusterDomain }),
  'container-runtime-endpoint': (containerRuntimeEndpoint) => ({ containerRuntimeEndpoint }),
  'eviction-hard': (list) => ({
    evictionHard: Object.fromEntries(
      list
        .split(',')
        .filter(Boolean)
        .map((entry) => entry.split('<') as [string, string]),
    ),
  }),
};

/** Flags override the file. A field without a value counts as absent. */
export function withFlags(fields: Fields, flags: Flags): Fields {
  const overrides = [...flags].flatMap(([name, value]) => Object.entries(FIELD_FLAGS[name]?.(value) ?? {}));
  return Object.fromEntries(
    [...Object.entries(fields), ...overrides].filter(([, value]) => value !== null && value !== ''),
  );
}

/** A real kubelet accepts only some labels of these domains. */
const RESERVED_LABEL = /^([^/]+\.)?(kubernetes|k8s)\.io\//;

const labelsOf = (flags: Flags): string[] => (flags.get('node-labels') ?? '').split(',').filter(Boolean);

export function nodeLabels(flags: Flags): Record<string, string> {
  const pairs = labelsOf(flags)
    .filter((label) => !RESERVED_LABEL.test(label))
    .map((label) => label.split('='));
  return Object.fromEntries(pairs.map(([key = '', value = '']) => [key, value]));
}

/** What differs from a new node and has no effect here. */
export function ignoredSettings(fields: Fields, flags: Flags): NotSimulated[] {
  const ignored: NotSimulated[] = [];
  for (const name of flags.keys()) {
    if (!FILE_FLAGS.includes(name) && !FIELD_FLAGS[name] && name !== 'node-labels')
      ignored.push({ kind: 'flag', what: `the kubelet flag --${name}` });
  }
  for (const label of labelsOf(flags).filter((one) => RESERVED_LABEL.test(one)))
    ignored.push({ kind: 'flag', what: `the label ${label} in the kubelet flag --node-labels` });
  for (const [name, value] of Object.entries(fields)) {
    if (name in settingsSchema.shape || isDeepStrictEqual(value, DEFAULT_FIELDS[name])) continue;
    ignored.push({ kind: 'field', what: `the KubeletConfiguration field ${name}` });
  }
  if (!fields['staticPodPath']) ignored.push({ kind: 'field', what: 'a kubelet without a staticPodPath' });
  return ignored;
}
