// `openssl s_client`, as far as it shows a server's certificate.
import 'reflect-metadata';
import * as x509 from '@peculiar/x509';
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';
import { DialError } from '../../network/network.ts';
import { NoTls, startTls, TlsAlert, type ServerIdentity } from '../../network/tls.ts';
import { addressOf } from '../../userland/tools/network/addresses.ts';
import { TimedOut, within } from '../../userland/tools/network/within.ts';
import { OpensslError, type Call, type Command } from './call.ts';
import { nameOf } from './certificate-text.ts';

const CONNECT_TIMEOUT_MS = 127_000;
const ERRNO: Readonly<Record<string, number>> = { ENOTFOUND: 2, ECONNREFUSED: 111, EHOSTUNREACH: 113 };
const ETIMEDOUT = 110;

async function handshake({ process }: Call, host: string, port: number): Promise<ServerIdentity> {
  try {
    return await within(process, CONNECT_TIMEOUT_MS, async (signal) => {
      const connection = await process.world.network.dial(await addressOf(process, host), port, signal);
      return startTls(connection).finally(() => connection.close());
    });
  } catch (error) {
    if (error instanceof TimedOut) throw new OpensslError(`connect:errno=${ETIMEDOUT}`);
    if (error instanceof DialError) throw new OpensslError(`connect:errno=${ERRNO[error.code] ?? ETIMEDOUT}`);
    if (error instanceof NoTls) throw new OpensslError('no peer certificate available');
    if (error instanceof TlsAlert) throw new OpensslError(`SSL alert number ${error.code}`);
    throw error;
  }
}

export const client: Command = {
  options: 'connect: showcerts',
  async run(call) {
    const [, host, port] = /^([^:]+):(\d{1,5})$/.exec(call.value('connect') ?? call.operands[0] ?? '') ?? [];
    if (!host) throw new OpensslError('s_client: -connect argument or target parameter malformed or ambiguous');
    const { certificate } = await handshake(call, host, Number(port));
    if (!certificate) throw new NotSimulatedError('tool', `the certificate of ${host}:${port}`);
    const shown = new x509.X509Certificate(certificate);
    call.process.print(`CONNECTED(00000003)\n---\nServer certificate\n${shown.toString('pem')}\n`);
    call.process.print(`subject=${nameOf(shown.subject)}\nissuer=${nameOf(shown.issuer)}\n---\n`);
    call.process.print('[simulator] s_client only shows the certificate. It verifies nothing, and sends no data.\n');
    return 0;
  },
};
