// A backend that a kubeconfig names. It is called through the simulated network only, from the API server's container.
import { ProcessExit, type Process } from '../../../linux/processes/process.ts';
import { call, NoAnswer, parseUrl, type HttpExchange, type Url } from '../../../machinery/network/http-client.ts';
import { isRecord } from '../../../machinery/objects.ts';
import { DialError } from '../../../network/network.ts';
import { helloWith, NoTls, startTls, TlsAlert, verifyServer } from '../../../network/tls.ts';
import { addressOf } from '../../../userland/tools/network/addresses.ts';
import { TimedOut, within } from '../../../userland/tools/network/within.ts';
import { readerOf } from '../read-file.ts';
import { readKubeconfig } from '../../../settings/kubeconfig.ts';

const TIMEOUT_MS = 30_000;
/** What client-go takes when it is given no kubeconfig. */
const DEFAULT_SERVER = 'http://localhost:8080';

type Fields = Readonly<Record<string, unknown>>;

export interface Backend {
  readonly server: string;
  /** PEM; undefined: its certificate is not checked. */
  readonly authorities?: string | undefined;
  readonly clientCertificate?: string | undefined;
}

const asFields = (value: unknown): Fields => (isRecord(value) ? value : {});

/** models apiserver/pkg/util/webhook: LoadKubeconfig @throws StartUpError */
export function readWebhookKubeconfig(process: Process, path: string | undefined): Backend {
  if (!path) return { server: DEFAULT_SERVER };
  const { server, authorities, certificate } = readKubeconfig(path, readerOf(process));
  return { server, authorities, clientCertificate: certificate };
}

/** The JSON answer, or the error in the words of Go's client. */
export async function post(process: Process, backend: Backend, body: string): Promise<Fields | string> {
  const url = parseUrl(backend.server);
  const shown = `Post "${backend.server}?timeout=30s"`;
  if (!url) return `${shown}: invalid URL`;
  try {
    const answer = await within(process, TIMEOUT_MS, (signal) => exchange(process, backend, url, body, signal));
    if (typeof answer === 'string') return `${shown}: ${answer}`;
    if (answer.status === 404) return 'the server could not find the requested resource';
    if (answer.status >= 300) return `the server responded with the status code ${answer.status}`;
    return asFields(JSON.parse(Buffer.from(answer.body).toString()));
  } catch (error) {
    if (error instanceof SyntaxError) return "couldn't get version/kind; json parse error";
    return `${shown}: ${networkProblem(error, url)}`;
  }
}

async function exchange(
  process: Process,
  { authorities, clientCertificate }: Backend,
  { scheme, host, port, path, authority }: Url,
  text: string,
  signal: AbortSignal,
): Promise<HttpExchange | string> {
  const connection = await process.world.network.dial(await addressOf(process, host), port, signal);
  try {
    if (scheme === 'https') {
      const identity = await startTls(connection, helloWith(clientCertificate, host));
      const verdict =
        authorities === undefined ? 'trusted' : verifyServer(identity, host, authorities, process.world.clock.now());
      const failure = 'tls: failed to verify certificate: x509: certificate';
      if (verdict === 'unknown-issuer') return `${failure} signed by unknown authority`;
      if (verdict === 'expired') return `${failure} has expired or is not yet valid`;
      if (verdict === 'only-common-name') return `${failure} relies on legacy Common Name field, use SANs instead`;
      if (verdict === 'other-name') return `${failure} is not valid for ${host}`;
    }
    const body = Buffer.from(text);
    const headers = { Host: authority, 'Content-Type': 'application/json', 'Content-Length': String(body.length) };
    return await call(connection, { method: 'POST', path, headers: Object.entries(headers), body });
  } finally {
    connection.close();
  }
}

function networkProblem(error: unknown, { host, port }: Url): string {
  if (error instanceof TimedOut || error instanceof ProcessExit) return 'context deadline exceeded';
  if (error instanceof NoTls) return 'http: server gave HTTP response to HTTPS client';
  if (error instanceof TlsAlert) return 'remote error: tls: bad certificate';
  if (error instanceof NoAnswer) return 'EOF';
  if (!(error instanceof DialError)) throw error;
  if (error.code === 'ENOTFOUND') return `dial tcp: lookup ${host}: no such host`;
  const address = `${host === 'localhost' ? '127.0.0.1' : host}:${port}`;
  return `dial tcp ${address}: ${error.code === 'ECONNREFUSED' ? 'connect: connection refused' : 'i/o timeout'}`;
}
