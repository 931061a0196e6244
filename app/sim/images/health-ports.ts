import type { Process } from '../linux/processes/process.ts';
import type { TlsLimits } from '../settings/tls-settings.ts';
import { serveHttp } from '../userland/http-server.ts';
import { plain } from './until-told.ts';

/** A port on which a part of the cluster says how it is. */
export interface HealthPort {
  readonly port: number;
  readonly address?: string;
  /** What it answers, if not the usual health checks. */
  readonly paths?: RegExp;
  readonly tls?: true;
  readonly limits?: TlsLimits;
  /** Who shows no certificate learns nothing. */
  readonly isGuarded?: true;
}

const PATHS = /^\/(healthz|livez|readyz)(\/|$|\?)/;

/** Listens on all of them; one that is taken stays closed. models component-base: healthz, and the kubelet's two servers */
export function openHealthPorts(
  process: Process,
  name: string,
  ports: readonly HealthPort[],
  onTaken?: (port: HealthPort) => void,
): { dispose(): void } {
  const servers = ports.flatMap((wanted) => {
    const { port, address, tls, limits, isGuarded, paths = PATHS } = wanted;
    try {
      return [
        process.world.network.listen(
          { port, process: name, ...(address ? { address } : {}) },
          (connection) =>
            void serveHttp(
              connection,
              ({ path }) =>
                isGuarded
                  ? plain('Unauthorized', 401)
                  : paths.test(path)
                    ? plain('ok')
                    : tls
                      ? plain(`forbidden: User "system:anonymous" cannot get path ${JSON.stringify(path)}\n`, 403)
                      : plain('404 page not found\n', 404),
              {
                process,
                milliseconds: 0.1,
                ...(tls ? { tls, tlsVersions: limits?.versions, tlsCiphers: limits?.ciphers } : {}),
              },
            ),
        ),
      ];
    } catch {
      onTaken?.(wanted);
      return [];
    }
  });
  return { dispose: () => servers.forEach((server) => server.close()) };
}
