import { notSimulatedMessage } from '../../../shared/not-simulated-message.ts';
import { standInNotice } from '../../images/stand-in/program.ts';
import { plain } from '../../images/until-told.ts';
import type { Process } from '../../linux/processes/process.ts';
import type { Connection } from '../../machinery/streams.ts';
import { serveHealth } from '../../network/grpc/health.ts';
import { isHandshake } from '../../network/tls.ts';
import { serveHttp, type HttpRequest, type HttpResponse } from '../../userland/http-server.ts';

/** Answers HTTP, HTTPS and gRPC health checks. Any other protocol gets one line of explanation. */
export async function serveAnyProtocol(process: Process, connection: Connection): Promise<void> {
  const first = await connection.input.read();
  if (!first) return connection.close();
  connection.input.unread(first);
  const opening = Buffer.from(first.subarray(0, 16)).toString('latin1');
  if (opening.startsWith('PRI * HTTP/2')) return serveHealth(connection, () => 'SERVING');
  const text = `Stand-in in Pod ${process.world.pod?.name}: ${notSimulatedMessage(standInNotice(process))}\n`;
  const isTls = isHandshake(first);
  if (!isTls && !/^[A-Z]+ \//.test(opening)) {
    connection.output.write(Buffer.from(text));
    return connection.close();
  }
  const answer = ({ method, path, headers }: HttpRequest): HttpResponse => {
    if (!headers['user-agent']?.startsWith('kube-probe')) process.error(`[stand-in] ${method} ${path}\n`);
    return plain(text, 200, { Server: 'orrery-stand-in' });
  };
  return serveHttp(connection, answer, { process, milliseconds: 0.2, ...(isTls ? { tls: true } : {}) });
}

/** Relays a connection to another address of the cluster. */
export async function relay(process: Process, client: Connection, address: string, port: number): Promise<void> {
  const server = await process.world.network.dial(address, port).catch(() => undefined);
  if (!server) return client.close();
  const copy = async (from: Connection, to: Connection): Promise<void> => {
    for await (const chunk of from.input) to.output.write(chunk);
    to.output.end();
  };
  await Promise.allSettled([copy(client, server), copy(server, client)]);
  server.close();
  client.close();
}
