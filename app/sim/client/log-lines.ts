import type { Log } from '../machinery/logging/log.ts';
import { StatusError } from '../machinery/status.ts';
import { ConnectionRefusedError, UnreachableError } from '../machinery/transport.ts';
import type { ResourceType } from './api-client.ts';

/** Without an API server all work fails alike, so those lines count as repeats of each other. */
export function topicOf(error: unknown): string | undefined {
  const isOutage =
    error instanceof ConnectionRefusedError ||
    error instanceof UnreachableError ||
    (error instanceof StatusError && error.code === 500 && error.message.startsWith('etcdserver:'));
  return isOutage ? 'no API server' : undefined;
}

/** models client-go/tools/cache: DefaultWatchErrorHandler */
export function logWatchFailure(log: Log, { version, kind }: ResourceType<unknown>, error: unknown): void {
  const type = `*${version}.${kind}`;
  const fields = { err: `failed to list ${type}: ${(error as Error).message}`, logger: 'UnhandledError', type };
  log.write({ level: 'error', place: 'reflector.go:204', message: 'Failed to watch', fields }, topicOf(error));
}
