import type { Process } from '../linux/processes/process.ts';
import { statusPage, type Page } from '../machinery/status-pages.ts';
import type { Connection } from '../machinery/streams.ts';
import { acceptTls, type ClientIdentity, type ServerIdentity } from '../network/tls.ts';
import type { TlsLimits } from '../settings/tls-settings.ts';
import { serveHttp, type HttpRequest, type HttpResponse } from '../userland/http-server.ts';
import { plain } from './until-told.ts';

interface PortTls extends Partial<TlsLimits> {
  /** PEM. Absent: one that no client trusts. */
  readonly certificate?: string;
  /** PEM: clients must show a certificate that it signed. */
  readonly requiredCa?: string | undefined;
}

/** A port on which a part of the cluster says how it is. */
export interface HealthPort {
  readonly port: number;
  readonly address?: string;
  readonly tls?: PortTls | undefined;
  /** Absent: it passes the usual health checks. */
  readonly answer?: (request: HttpRequest, client: ClientIdentity) => Page | Promise<Page>;
}

const USUAL_CHECKS = { healthz: ['ping'], livez: ['ping'], readyz: ['ping'] };

export const responseOf = ({ code, contentType, body }: Page): HttpResponse =>
  plain(body, code, { 'Content-Type': contentType });

/** Listens on all of them; one that is taken stays closed. */
export function openHealthPorts(
  process: Process,
  name: string,
  ports: readonly HealthPort[],
  onTaken?: (port: HealthPort) => void,
): { dispose(): void } {
  const usual: HealthPort['answer'] = ({ path }) => statusPage({ owner: name, checks: USUAL_CHECKS }, path);
  const serve = async (connection: Connection, { tls, answer = usual }: HealthPort): Promise<void> => {
    const client = tls ? await acceptTls(connection, identityOf(tls), tls.requiredCa) : {};
    if (!client) return connection.close();
    const work = { process, milliseconds: 0.1 };
    return serveHttp(connection, async (request) => responseOf(await answer(request, client)), work);
  };
  const servers = ports.flatMap((wanted) => {
    const { port, address } = wanted;
    const where = { port, process: name, ...(address ? { address } : {}) };
    try {
      return [process.world.network.listen(where, (connection) => void serve(connection, wanted))];
    } catch {
      onTaken?.(wanted);
      return [];
    }
  });
  return { dispose: () => servers.forEach((server) => server.close()) };
}

function identityOf({ certificate = '', versions, ciphers }: PortTls): ServerIdentity {
  return { certificate, versions, ciphers, protocol: 'http/1.1' };
}
