import type { ContainerInputs } from '../../../cluster/diagnostics.ts';
import type { PodSetting, SettingSource } from '../../../contracts/explain/pod-settings.ts';
import type { Container, Pod, PodSpec, Stored } from '../../../contracts/k8s/index.ts';
import type { ObjectSource } from '../../objects/object-source.ts';
import { References, type Reference } from './references.ts';
import { mayHoldSecret, usesSecrets } from './secrets.ts';

const MAX_VALUE_LENGTH = 200;
const TOKEN_FOLDER = '/var/run/secrets/kubernetes.io/serviceaccount';

interface Subject {
  readonly spec: PodSpec;
  readonly container: Container;
  readonly inputs: ContainerInputs | undefined;
  readonly pod: SettingSource;
  readonly image: SettingSource;
}

/** What cannot change while the Pod exists. */
type Fixed = Omit<PodSetting, 'state'>;

/** Each setting as its source has it now, beside what the container has. */
export function settingsOf(
  { metadata, spec }: Stored<Pod>,
  container: Container,
  objects: ObjectSource,
  inputs: ContainerInputs | undefined,
): PodSetting[] {
  if (!spec) return [];
  const pod = { kind: 'Pod', name: metadata.name } as const;
  const subject: Subject = { spec, container, inputs, pod, image: { kind: 'Image', name: container.image ?? '' } };
  const references = new References(objects, metadata.namespace);
  const referenced = [...references.variables(container), ...references.files(container, spec.volumes ?? [])];
  const fixed = [...commandLine(subject), ...ownVariables(subject), ...identity(subject)];
  return [
    ...referenced.map((reference) => compare(reference, subject)),
    ...fixed.map((setting): PodSetting => ({ ...setting, state: inputs ? 'current' : 'unknown' })),
  ].map((setting) => ({ ...setting, asked: shortened(setting.asked), actual: shortened(setting.actual) }));
}

function shortened(value: string | undefined): string | undefined {
  return value && value.length > MAX_VALUE_LENGTH ? `${value.slice(0, MAX_VALUE_LENGTH)}…` : value;
}

function compare(reference: Reference, { spec, container, inputs }: Subject): PodSetting {
  const { value, ...rest } = reference;
  const isSecret = reference.source.kind === 'Secret';
  const setting = { ...rest, asked: isSecret ? undefined : value };
  const read = reference.type === 'file' ? inputs?.readFile : inputs?.readVariable;
  if (!read || !reference.key) return { ...setting, state: 'unknown' };
  const actual = read(reference.name);
  if (actual === undefined) return { ...setting, state: 'absent' };
  if (actual === value) return { ...setting, state: 'current', actual: setting.asked };
  const isHidden = isSecret || mayHoldSecret(reference, container, spec);
  return { ...setting, state: 'outdated', actual: isHidden ? undefined : actual };
}

/** A Pod's `command` replaces the image's ENTRYPOINT, and drops its CMD too. */
function commandLine({ spec, container: { command = [], args = [] }, inputs, pod, image }: Subject): Fixed[] {
  function ofPod(type: Fixed['type'], key: 'command' | 'args', words: readonly string[]): Fixed {
    // `$(NAME)` stays as it was written wherever it may stand for a Secret's value.
    const actual = inputs && (usesSecrets(spec) ? words : inputs[key]);
    return { type, source: pod, key, asked: words.join(' '), actual: actual?.join(' ') };
  }
  function ofImage(type: Fixed['type'], key: string, words: readonly string[] = []): Fixed[] {
    return words.length > 0 ? [{ type, source: image, key, asked: words.join(' '), actual: words.join(' ') }] : [];
  }
  const program =
    command.length > 0
      ? [ofPod('command', 'command', command)]
      : ofImage('command', 'ENTRYPOINT', inputs?.image.entrypoint);
  const rest = inputs && program.length === 0 ? 'command' : 'arguments';
  if (args.length > 0) return [...program, ofPod(rest, 'args', args)];
  return command.length > 0 ? program : [...program, ...ofImage(rest, 'CMD', inputs?.image.command)];
}

function ownVariables({ spec, container: { env = [] }, inputs, pod }: Subject): Fixed[] {
  const winners = new Map(env.map((variable) => [variable.name, variable]));
  return [...winners.values()].flatMap(({ name, value, valueFrom }): Fixed[] => {
    if (valueFrom?.configMapKeyRef ?? valueFrom?.secretKeyRef) return [];
    const field = valueFrom?.fieldRef?.fieldPath ?? valueFrom?.resourceFieldRef?.resource;
    const actual = inputs && (field || !usesSecrets(spec) ? inputs.readVariable(name) : value);
    return [{ type: 'variable', source: pod, key: field ?? 'env', asked: value, name, actual }];
  });
}

function identity({ spec, container: { securityContext }, inputs, pod, image }: Subject): Fixed[] {
  const uid = securityContext?.runAsUser ?? spec.securityContext?.runAsUser;
  const user =
    uid === undefined
      ? { source: image, key: 'USER', asked: inputs && (inputs.image.user || 'root') }
      : { source: pod, key: 'runAsUser', asked: String(uid) };
  const filesystem: Fixed = {
    type: 'filesystem',
    source: pod,
    key: 'readOnlyRootFilesystem',
    asked: 'true',
    actual: inputs && (inputs.isRootReadOnly ? 'read-only' : 'writable'),
  };
  const token = inputs && (inputs.mountPaths.includes(TOKEN_FOLDER) ? 'token mounted' : 'no token mounted');
  return [
    { type: 'user', ...user, actual: inputs && (inputs.uid === 0 ? '0 (root)' : String(inputs.uid)) },
    ...(securityContext?.readOnlyRootFilesystem ? [filesystem] : []),
    { type: 'account', source: pod, key: 'serviceAccountName', asked: spec.serviceAccountName, actual: token },
    { type: 'dns', source: pod, key: 'dnsPolicy', asked: spec.dnsPolicy, actual: inputs?.searchDomains.join(', ') },
  ];
}
