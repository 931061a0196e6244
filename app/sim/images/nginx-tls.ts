import { ROOT, type FileSystem } from '../linux/filesystem/filesystem.ts';
import { certificatesIn } from '../network/tls.ts';
import type { Server } from './nginx-config.ts';

/** The versions in `ssl_protocols`, such as `1.3`. As in nginx, a port's first server decides for all of its servers. */
export function tlsVersionsOn(port: number, servers: readonly Server[]): string[] | undefined {
  const first = servers.find(({ listens }) => listens.some((listen) => listen.port === port));
  const directive = first?.directives.findLast(({ name }) => name === 'ssl_protocols');
  return directive?.args.map((protocol) => protocol.replace(/^TLSv/i, ''));
}

/** The PEM certificates of a port's servers, in their order. */
export function certificatesOn(port: number, servers: readonly Server[], files: FileSystem): string[] {
  return servers
    .filter(({ listens }) => listens.some((listen) => listen.port === port))
    .flatMap(({ directives }) => directives.findLast(({ name }) => name === 'ssl_certificate')?.args[0] ?? [])
    .map((given) => (given.startsWith('/') ? given : `/etc/nginx/${given}`))
    .filter((path) => files.isFile(path))
    .flatMap((path) => certificatesIn(files.as(ROOT).readText(path))[0]?.toString() ?? []);
}
