// How a server of Orrery's tells kubectl that it did not pass a request on.
import type { ErrorData } from '../../base/errors/index.ts';

const STATUSES: Readonly<Record<string, readonly [number, string]>> = {
  unauthorized: [401, 'Unauthorized'],
  'credential-command': [401, 'Unauthorized'],
  'read-only': [403, 'Forbidden'],
  'in-the-way': [403, 'Forbidden'],
  forbidden: [403, 'Forbidden'],
};
/** These fail every request, and so also those for which kubectl prints its own words instead of the message. */
const WARNED = ['credential-command', 'unreachable'];

export interface Refusal {
  readonly code: number;
  readonly headers: Record<string, string>;
  readonly body: Buffer;
}

/** As an API server refuses, so that kubectl prints it: `Error from server (Forbidden): …`. */
export function refusalFor({ code: name, message }: Pick<ErrorData, 'code' | 'message'>): Refusal {
  const [code, reason] = STATUSES[name] ?? [503, 'ServiceUnavailable'];
  const status = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, reason, code };
  const headers = { 'content-type': 'application/json', ...(WARNED.includes(name) && { warning: warningOf(message) }) };
  return { code, headers, body: Buffer.from(JSON.stringify(status)) };
}

/** kubectl wants one quoted line of UTF-8, and Node.js sends each character of a header as one byte. */
function warningOf(message: string): string {
  const line = message.replace(/[\s\p{Cc}]+/gu, ' ').replace(/["\\]/g, '\\$&');
  return `299 - "${Buffer.from(line).toString('latin1')}"`;
}
