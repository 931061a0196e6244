// The policy for credential plug-ins in kubectl's preferences file. models kubectl: pkg/kuberc
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { defaultKubeconfig } from '../base/files/default-kubeconfig.ts';
import { decodeText } from '../base/yaml/decode-text.ts';
import { readYaml, YamlError } from '../base/yaml/read-yaml.ts';
import type { Environment } from './shell-environment.ts';

export interface PluginPolicy {
  readonly file: string;
  readonly type?: string;
  readonly allowlist?: readonly string[] | undefined;
  /** Why kubectl does not start with this file. */
  readonly problem?: string;
}

const optionalText = z.string().nullish();
/** `name` is the earlier spelling of `command`. */
const allowlistEntry = z
  .object({ command: optionalText, name: optionalText })
  .refine(({ command, name }) => !command || !name || command === name)
  .nullable();
const preference = z.discriminatedUnion('apiVersion', [
  z.object({ apiVersion: z.literal('kubectl.config.k8s.io/v1alpha1'), kind: z.literal('Preference') }),
  z.object({
    apiVersion: z.literal('kubectl.config.k8s.io/v1beta1'),
    kind: z.literal('Preference'),
    credentialPluginPolicy: optionalText,
    credentialPluginAllowlist: z.array(allowlistEntry).nullish(),
  }),
]);
type Preference = z.infer<typeof preference>;

/** Undefined if kubectl would have no policy. It passes over a bad file, unless KUBERC names it. */
export function readPluginPolicy(environment: Environment, platform: string): PluginPolicy | undefined {
  const { KUBERC: named, KUBECTL_KUBERC: feature } = environment;
  if (named === 'off' || feature?.toLowerCase() === 'false') return undefined;
  const file = named || path.join(path.dirname(defaultKubeconfig(environment, platform)), 'kuberc');
  const unusable = (problem: string): PluginPolicy | undefined => (named ? { file, problem } : undefined);
  const documents = documentsIn(file);
  if (!documents) return unusable('it cannot be read');
  if (documents.length === 0) return undefined;
  const first = documents.map(preferenceIn).find(Boolean);
  if (!first) return unusable('it has no valid Preference');
  if (first.apiVersion !== 'kubectl.config.k8s.io/v1beta1') return undefined;
  const type = first.credentialPluginPolicy || 'AllowAll';
  const allowlist = first.credentialPluginAllowlist?.map((entry) => entry?.command || entry?.name || '');
  const problem = problemOf(type, allowlist);
  return problem ? { file, problem } : { file, type, allowlist };
}

/** They are split before they are parsed, because a damaged one does not hide the next. */
function documentsIn(file: string): string[] | undefined {
  try {
    const text = decodeText(readFileSync(file));
    return text.split(/^---.*$/m).filter((document) => document.trim());
  } catch {
    return undefined;
  }
}

function preferenceIn(document: string): Preference | undefined {
  try {
    return preference.safeParse(readYaml(document).value).data;
  } catch (error) {
    if (error instanceof YamlError) return undefined;
    throw error;
  }
}

/** models client-go: ValidatePluginPolicy */
function problemOf(type: string, allowlist: readonly string[] | undefined): string | undefined {
  if (type === 'AllowAll' || type === 'DenyAll')
    return allowlist && 'credentialPluginAllowlist needs the policy Allowlist';
  if (type !== 'Allowlist') return `the policy ${type} is unknown`;
  if (!allowlist?.length) return 'the policy Allowlist needs a credentialPluginAllowlist';
  const index = allowlist.findIndex((entry) => path.normalize(entry) !== entry || entry.endsWith(path.sep));
  return index < 0 ? undefined : `entry ${index + 1} of the allowlist is empty or not a normalized path`;
}
