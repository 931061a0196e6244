import { OrreryError } from '../../base/errors/index.ts';
import type { KubeClient } from '../../cluster/cluster.ts';
import { pathOf } from '../../cluster/kube-client/kube-client.ts';
import type { LogQuery } from '../../contracts/explain/object-details.ts';

const TIMEOUT_MS = 3_000;
const MAX_BYTES = 256 * 1024;
/** A working API server is silent too while it waits for a node that is cut off. */
const TOO_LATE = `The log did not arrive within ${TIMEOUT_MS / 1000} seconds. It comes from the kubelet on the Pod's node, through the API server.`;

/** The end of a container's log. Timestamps are on the cluster's clock. @throws the API server's reason if there is none */
export async function readLog(
  client: KubeClient,
  { pod, container, previous }: LogQuery,
  lines: number,
  { timestamps = false } = {},
): Promise<string> {
  const path = pathOf({ group: '', version: 'v1', resource: 'pods', namespace: pod.namespace }, pod.name);
  const query = new URLSearchParams({
    container,
    previous: `${previous}`,
    ...(timestamps && { timestamps: 'true' }),
    tailLines: `${lines}`,
    limitBytes: `${MAX_BYTES}`,
  });
  const headers = timestamps ? { 'orrery-clock': 'cluster' } : undefined;
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const { code, body } = await client.raw('GET', `${path}/log?${query}`, { signal, headers }).catch((cause: Error) => {
    const message = signal.aborted ? TOO_LATE : `The log cannot be read: ${cause.message}`;
    throw new OrreryError('no-log', message, { cause });
  });
  if (code === 200) return body;
  throw new OrreryError('no-log', body.startsWith('{') ? (JSON.parse(body) as { message: string }).message : body);
}
