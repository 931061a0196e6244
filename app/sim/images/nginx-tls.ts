import { ROOT, type FileSystem } from '../linux/filesystem/filesystem.ts';
import { certificatesIn } from '../network/tls.ts';
import { setting, type Server } from './nginx-config.ts';
import { absolutePath } from './nginx-files.ts';
import { serverFor } from './nginx-server-names.ts';

/** The versions in `ssl_protocols`, such as `1.3`. As in nginx, a port's default server decides for all of its servers. */
export function tlsVersionsOn(port: number, servers: readonly Server[]): string[] | undefined {
  const protocols = setting('ssl_protocols', serverFor(servers, port)?.directives);
  return protocols?.map((protocol) => protocol.replace(/^TLSv/i, ''));
}

/** PEM. Undefined: the server has none, or none that can be read. */
export function certificateOf({ directives }: Server, files: FileSystem): string | undefined {
  const path = absolutePath(setting('ssl_certificate', directives)?.[0] ?? '');
  return files.isFile(path) ? certificatesIn(files.as(ROOT).readText(path))[0]?.toString() : undefined;
}
