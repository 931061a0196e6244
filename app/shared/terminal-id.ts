import type { TerminalPlace } from '../contracts/ipc/terminals.ts';

/** Its name: `etcd`, `etcd+2` for the second, `etcd~1f3a09c2` on another cluster, `etcd@node/worker-1` on a node. */
export function terminalId({ workspace, cluster = 'sim', place, number = 1 }: TerminalPlace): string {
  const base = cluster === 'sim' ? workspace : `${workspace}~${hash(cluster)}`;
  if (place !== undefined) return `${base}@${place}`;
  return number === 1 ? base : `${base}+${number}`;
}

/** FNV-1a: contexts may be called anything, and be long. */
function hash(text: string): string {
  let sum = 0x811c9dc5;
  for (const letter of text) sum = Math.imul(sum ^ letter.codePointAt(0)!, 0x01000193) >>> 0;
  return sum.toString(16).padStart(8, '0');
}
