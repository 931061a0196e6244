import type { ObjectDescription } from '../../contracts/explain/health.ts';
import type { ConfigMap, Lease, Secret, Stored } from '../../contracts/k8s/index.ts';
import type { Members } from './members.ts';
import { counted, listed, present, stateless } from './words.ts';

const MAX_VALUE_LENGTH = 24;

export function describeConfigMap({ data = {}, binaryData = {}, immutable }: ConfigMap): ObjectDescription {
  const isShort = (value: string): boolean => value.length <= MAX_VALUE_LENGTH && !value.includes('\n');
  const entries = Object.entries(data).map(([key, value]) => (isShort(value) ? `${key}=${value}` : key));
  return stateless(listed([...entries, ...Object.keys(binaryData)]) || '0 keys', ...present(immutable && 'immutable'));
}

export function describeSecret(secret: Stored<Secret>, members: Members): ObjectDescription {
  const { type = 'Opaque', immutable } = secret;
  // A real cluster's Secrets are watched without their data, but the server counts it.
  const keys = Object.keys(secret.data ?? {}).length || Number(members.printed(secret, 'Data') ?? 0);
  return stateless(counted(keys, 'key'), ...present(type !== 'Opaque' && `type ${type}`, immutable && 'immutable'));
}

/** A component's identity is its host's name and a random id. */
export function describeLease({ spec }: Lease): ObjectDescription {
  return stateless(`held by ${spec?.holderIdentity?.split('_')[0] || 'nobody'}`);
}
