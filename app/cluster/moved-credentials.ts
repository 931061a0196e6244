import { followDataFolder } from '../base/files/moved-data.ts';

const FILE_FIELDS = new Set(['client-certificate', 'client-key', 'certificate-authority', 'tokenFile']);

/** `kubectl config` may have stored the absolute paths of a workspace's keys. They move with the data folder. */
export function withMovedCredentials<T extends object>(kubeconfigPart: T, data: string): T {
  const follow = (field: string, value: unknown): unknown =>
    FILE_FIELDS.has(field) && typeof value === 'string' ? followDataFolder(value, data) : value;
  return JSON.parse(JSON.stringify(kubeconfigPart), follow) as T;
}
