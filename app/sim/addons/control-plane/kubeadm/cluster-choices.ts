// What kubeadm builds the control plane's manifests from: its flags, or the file that --config names.
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { readYamlDocuments, YamlError } from '../../../../base/yaml/read-yaml.ts';
import { NotSimulatedError } from '../../../linux/processes/not-simulated.ts';
import { KubeadmError, readFile, type Call } from './call.ts';
import { clusterConfigurationText } from './configuration.ts';

export interface Argument {
  readonly name: string;
  readonly value: string;
}

export interface ClusterChoices {
  /** The flags, or those that the file's fields stand for. */
  readonly flags: ReadonlyMap<string, string>;
  /** By the component's name. */
  readonly extraArgs: Readonly<Record<string, readonly Argument[] | undefined>>;
}

const API_VERSION = 'kubeadm.k8s.io/v1beta4';
const component = z.looseObject({ extraArgs: z.array(z.object({ name: z.string(), value: z.string() })).optional() });
const clusterConfiguration = z.looseObject({
  kubernetesVersion: z.string().optional(),
  controlPlaneEndpoint: z.string().optional(),
  networking: z.looseObject({ podSubnet: z.string().optional(), serviceSubnet: z.string().optional() }).prefault({}),
  apiServer: component.prefault({}),
  controllerManager: component.prefault({}),
  scheduler: component.prefault({}),
});
const READ_FIELDS = /^(kubernetesVersion|controlPlaneEndpoint|networking\.(pod|service)Subnet|\w+\.extraArgs)$/;

/** Each value by its path, two levels deep. */
function fieldsOf(document: object): [string, unknown][] {
  return Object.entries(document).flatMap(([key, value]: [string, unknown]): [string, unknown][] =>
    value && typeof value === 'object'
      ? Object.entries(value).map(([inner, one]) => [`${key}.${inner}`, one])
      : [[key, value]],
  );
}

function notSimulated(what: string): NotSimulatedError {
  return new NotSimulatedError('flag', `kubeadm --config with ${what}`, 'Nothing was changed.');
}

function documentsIn(text: string): { kind?: unknown; apiVersion?: unknown }[] {
  try {
    return readYamlDocuments(text) as object[];
  } catch (error) {
    if (error instanceof YamlError) throw new KubeadmError(`error converting YAML to JSON: yaml: ${error.message}`);
    throw error;
  }
}

/** models cmd/kubeadm/app/util/config: LoadInitConfigurationFromFile */
function readConfiguration(call: Call, path: string): z.infer<typeof clusterConfiguration> {
  const documents = documentsIn(readFile(call, path, `unable to read config from "${path}" `));
  if (!documents.some(({ kind }) => kind === 'ClusterConfiguration' || kind === 'InitConfiguration'))
    throw new KubeadmError('no InitConfiguration or ClusterConfiguration kind was found in the configuration file');
  const [document] = documents;
  if (documents.length > 1 || document?.kind !== 'ClusterConfiguration' || document.apiVersion !== API_VERSION)
    throw notSimulated(`anything but one ClusterConfiguration of ${API_VERSION}`);
  const { data, error } = clusterConfiguration.safeParse(document);
  if (!data) throw new KubeadmError(`error unmarshaling JSON: wrong type of ${error.issues[0]?.path.join('.')}`);
  const usual = new Map(fieldsOf(documentsIn(clusterConfigurationText({}))[0]!));
  const other = fieldsOf(data).find(
    ([field, value]) => !READ_FIELDS.test(field) && !isDeepStrictEqual(value, usual.get(field)),
  );
  if (other) throw notSimulated(`this value of ${other[0]}`);
  return data;
}

/** As the real kubeadm, it does not look at the cluster's `kubeadm-config`. */
export function clusterChoices(call: Call): ClusterChoices {
  const path = call.flags.get('config');
  if (path === undefined) return { flags: call.flags, extraArgs: {} };
  const mixed = [...call.flags.keys()].filter((name) => name !== 'config').sort();
  if (mixed.length > 0) throw new KubeadmError(`can not mix '--config' with arguments [${mixed.join(' ')}]`);
  const file = readConfiguration(call, path);
  const flags = Object.entries({
    'kubernetes-version': file.kubernetesVersion,
    'control-plane-endpoint': file.controlPlaneEndpoint,
    'pod-network-cidr': file.networking.podSubnet,
    'service-cidr': file.networking.serviceSubnet,
  });
  return {
    flags: new Map(flags.flatMap(([name, value]) => (value ? [[name, value] as const] : []))),
    extraArgs: {
      'kube-apiserver': file.apiServer.extraArgs,
      'kube-controller-manager': file.controllerManager.extraArgs,
      'kube-scheduler': file.scheduler.extraArgs,
    },
  };
}
