import type { Process } from '../linux/processes/process.ts';
import type { HttpRequest } from '../userland/http-server.ts';

type Variable = (request: HttpRequest, client: string, process: Process) => string;

const VARIABLES: Readonly<Record<string, Variable>> = {
  uri: ({ path }) => path.split('?')[0]!,
  request_uri: ({ path }) => path,
  args: ({ path }) => path.split('?')[1] ?? '',
  hostname: (_request, _client, { world }) => world.hostname,
  host: ({ headers }) => (headers['host'] ?? '').split(':')[0]!,
  remote_addr: (_request, client) => client,
  request_method: ({ method }) => method,
  scheme: () => 'http',
  server_addr: (_request, _client, { world }) => world.network.addresses[0] ?? '',
  nginx_version: (_request, _client, { world }) => world.image.env['NGINX_VERSION']!,
  server_name: () => 'localhost',
};
/** They have the usual value, whatever the server and its port are. */
const GUESSED = ['scheme', 'server_name'];
const REFERENCE = /\$\{?(\w+)\}?/g;

function variable(name: string): Variable | undefined {
  if (name.startsWith('http_')) return ({ headers }) => headers[name.slice(5).replace(/_/g, '-')] ?? '';
  return Object.hasOwn(VARIABLES, name) ? VARIABLES[name] : undefined;
}

export const hasOnlyKnownVariables = (text: string): boolean =>
  [...text.matchAll(REFERENCE)].every(([, name]) => variable(name!) && !GUESSED.includes(name!));

/** `$uri`, `$hostname`, `$host` and their kind. */
export function expand(text: string, request: HttpRequest, client: string, process: Process): string {
  return text
    .replace(/\\n/g, '\n')
    .replace(REFERENCE, (whole, name: string) => variable(name)?.(request, client, process) ?? whole);
}
