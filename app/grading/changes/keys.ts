// The keys of a state: `Kind namespace/name`, `Kind name`, `File node:/path` or `File path`.
import { posix } from 'node:path';

export const kindOf = (key: string): string => key.split(' ')[0]!;
export const namespaceOf = (key: string): string | undefined => /^(?!File )\w+ ([^/]+)\//.exec(key)?.[1];
export const nameOf = (key: string): string => key.split(/[ /]/).at(-1)!;

export type KeyTest = (key: string) => boolean;

/** In a pattern, `*` stands for any text. */
export function matcherOf(patterns: readonly string[]): KeyTest {
  const sources = patterns.map((pattern) => pattern.replaceAll(/[^\w*]/g, String.raw`\$&`).replaceAll('*', '.*'));
  const expression = new RegExp(`^(${sources.join('|')})$`);
  return (key) => expression.test(key);
}

/** The Gateway controller opens a port there for each listener. */
const GATEWAY_SERVICE = 'Service orrery-gateway/gateway';

/** A static Pod goes with its manifest, and a node's services with its other files. */
function dependentsOf(target: string): string[] {
  const [, node, path = ''] = /^File ([\w.-]+):(.*)$/.exec(target) ?? [];
  if (node === undefined) return [];
  const staticPod = `StaticPod */${posix.basename(path, '.yaml')}-${node}`;
  return path.startsWith('/etc/kubernetes/manifests/') ? [staticPod] : [staticPod, `Component */${node}`];
}

/** Whether a key belongs to what a task asks to create, change or delete. */
export const targetTest = (targets: readonly string[]): KeyTest =>
  matcherOf([GATEWAY_SERVICE, ...targets, ...targets.flatMap(dependentsOf)]);
