import type { Clock } from '../../../base/clock/index.ts';
import type { Container, Probe } from '../../../contracts/k8s/index.ts';
import { RuntimeError, type ContainerRuntime } from '../../container-runtime/cri.ts';
import type { KnownHealth } from '../../machinery/known-health.ts';
import { DialError, type NetworkNamespace } from '../../network/network.ts';
import { expand } from '../environment/environment.ts';
import { probeGrpc } from './grpc.ts';
import { httpGet, type HttpRequest } from './http.ts';
import { KUBERNETES_MINOR } from '../../../contracts/kubernetes.ts';

export interface ProbeTarget {
  readonly clock: Clock;
  readonly runtime: ContainerRuntime;
  readonly network: NetworkNamespace;
  readonly container: Container;
  readonly containerId: string;
  podIP(): string;
}

export interface ProbeResult {
  readonly success: boolean;
  readonly output: string;
  /** It counts as a success, but something about it is to be told. */
  readonly isWarning?: boolean;
}

/** The container could not even be asked: no such command in it, no such port. That says nothing of how it is. */
export class ProbeError extends Error {}

/** models kubelet/prober: maxProbeMessageLength */
const MAX_OUTPUT = 10 * 1024;
const MAX_REDIRECTS = 10;

class ProbeTimeout extends Error {}

/** models kubelet/prober: maxProbeRetries */
const MAX_TRIES = 3;

/** Asks, again when asking itself fails. Throws {@link ProbeError} after the last try. models kubelet/prober: runProbeWithRetries */
export async function runProbe(target: ProbeTarget, probe: Probe): Promise<ProbeResult> {
  for (let tries = 1; ; tries++) {
    try {
      return await probeOnce(target, probe);
    } catch (error) {
      if (!(error instanceof ProbeError) || tries === MAX_TRIES) throw error;
    }
  }
}

/** Asks once. The output is what the event says. models pkg/probe */
async function probeOnce(target: ProbeTarget, probe: Probe): Promise<ProbeResult> {
  const abort = new AbortController();
  const timeoutMs = (probe.timeoutSeconds ?? 1) * 1000;
  let timer: { dispose(): void } | undefined;
  try {
    if (probe.exec)
      return await exec(target, probeCommand(target.container, probe.exec.command), probe.timeoutSeconds ?? 1);
    if (probe.grpc)
      return await probeGrpc({
        clock: target.clock,
        network: target.network,
        host: target.podIP(),
        port: probe.grpc.port,
        service: probe.grpc.service ?? '',
        timeoutSeconds: probe.timeoutSeconds ?? 1,
      });
    const timeout = new Promise<never>((_, reject) => {
      timer = target.clock.schedule(timeoutMs, () => {
        abort.abort(new ProbeTimeout());
        reject(new ProbeTimeout());
      });
    });
    return await Promise.race([ask(target, probe, abort.signal), timeout]);
  } catch (error) {
    if (error instanceof ProbeError) throw error;
    return { success: false, output: words(target, probe, error) };
  } finally {
    timer?.dispose();
  }
}

/** Whether the container would pass every probe that it has, without being asked. */
export function passesAllProbes(
  { container, podIP }: Pick<ProbeTarget, 'container' | 'podIP'>,
  health: KnownHealth,
): boolean {
  const probes = [container.startupProbe, container.livenessProbe, container.readinessProbe];
  return probes.every((probe) => {
    if (!probe?.httpGet) return !probe;
    const { host = podIP(), port: named, path = '/', scheme } = probe.httpGet;
    const port = typeof named === 'number' ? named : container.ports?.find(({ name }) => name === named)?.containerPort;
    return port !== undefined && health.passes({ host, port, path, tls: scheme === 'HTTPS' });
  });
}

/** A variable with `valueFrom` counts as empty here. models pkg/kubelet/container: ExpandContainerCommandOnlyStatic */
export function probeCommand({ env = [] }: Container, command: readonly string[] = []): string[] {
  const values = new Map(env.map(({ name, value = '' }) => [name, value]));
  return command.map((word) => expand(word, values));
}

async function exec(
  { runtime, containerId }: ProbeTarget,
  command: readonly string[],
  timeoutSeconds: number,
): Promise<ProbeResult> {
  try {
    const { stdout, stderr, exitCode } = await runtime.execSync(containerId, command, timeoutSeconds);
    return {
      success: exitCode === 0,
      output: (new TextDecoder().decode(stdout) + new TextDecoder().decode(stderr)).slice(0, MAX_OUTPUT),
    };
  } catch (error) {
    if (!(error instanceof RuntimeError)) throw error;
    if (error.code === 'DeadlineExceeded')
      return {
        success: false,
        output: `command timed out: ${JSON.stringify(command.join(' '))} timed out after ${timeoutSeconds}s`,
      };
    throw new ProbeError(
      error.message.startsWith('rpc') ? error.message : `rpc error: code = ${error.code} desc = ${error.message}`,
    );
  }
}

async function ask(target: ProbeTarget, probe: Probe, signal: AbortSignal): Promise<ProbeResult> {
  const port = portOf(target.container, probe.httpGet?.port ?? probe.tcpSocket?.port ?? 0);
  if (probe.httpGet) {
    const { path = '/', host, httpHeaders = [], scheme } = probe.httpGet;
    return askHttp(
      target.network,
      {
        host: host ?? target.podIP(),
        port,
        path,
        headers: Object.fromEntries(httpHeaders.map(({ name, value }) => [name, value])),
        agent: `kube-probe/${KUBERNETES_MINOR}`,
        tls: scheme === 'HTTPS',
      },
      signal,
    );
  }
  const connection = await target.network.dial(probe.tcpSocket?.host ?? target.podIP(), port, signal);
  connection.close();
  return { success: true, output: '' };
}

/** Redirects are followed on the same host only; one that leads elsewhere is a success with a warning. models pkg/probe/http: DoHTTPProbe, RedirectChecker */
async function askHttp(network: NetworkNamespace, first: HttpRequest, signal: AbortSignal): Promise<ProbeResult> {
  let request = first;
  for (let redirects = 0; ; redirects++) {
    const { status, location, body } = await httpGet(network, request, signal);
    if (status < 200 || status >= 400)
      return { success: false, output: `HTTP probe failed with statuscode: ${status}` };
    if (status < 300) return { success: true, output: '' };
    const here = `http${request.tls ? 's' : ''}://${request.host}:${request.port}${request.path.replace(/^(?!\/)/, '/')}`;
    const next = location === undefined ? undefined : new URL(location, here);
    if (!next || next.hostname !== first.host)
      return {
        success: true,
        isWarning: true,
        output: `Probe terminated redirects, Response body: ${body.slice(0, MAX_OUTPUT)}`,
      };
    if (redirects === MAX_REDIRECTS)
      return { success: false, output: `Get ${JSON.stringify(location)}: stopped after ${MAX_REDIRECTS} redirects` };
    const tls = next.protocol === 'https:';
    request = { ...request, tls, port: Number(next.port) || (tls ? 443 : 80), path: `${next.pathname}${next.search}` };
  }
}

/** models kubelet/prober: ResolveContainerPort */
function portOf(container: Container, port: number | string): number {
  if (typeof port === 'number') return port;
  const named = (container.ports ?? []).find((candidate) => candidate.name === port)?.containerPort;
  if (named !== undefined) return named;
  if (!/^\d+$/.test(port)) throw new ProbeError(`strconv.Atoi: parsing ${JSON.stringify(port)}: invalid syntax`);
  return Number(port);
}

function words(target: ProbeTarget, probe: Probe, error: unknown): string {
  const port = portOf(target.container, probe.httpGet?.port ?? probe.tcpSocket?.port ?? 0);
  const address = `${probe.httpGet?.host ?? probe.tcpSocket?.host ?? target.podIP()}:${port}`;
  const timedOut = error instanceof ProbeTimeout || (error instanceof DialError && error.code === 'ETIMEDOUT');
  const url = probe.httpGet
    ? `Get "${(probe.httpGet.scheme ?? 'HTTP').toLowerCase()}://${address}${(probe.httpGet.path ?? '/').replace(/^(?!\/)/, '/')}": `
    : '';
  if (timedOut)
    return probe.httpGet
      ? `${url}context deadline exceeded (Client.Timeout exceeded while awaiting headers)`
      : `dial tcp ${address}: i/o timeout`;
  if (error instanceof DialError)
    return `${url}dial tcp ${address}: ${error.code === 'ECONNREFUSED' ? 'connect: connection refused' : error.code === 'EHOSTUNREACH' ? 'connect: no route to host' : 'i/o timeout'}`;
  const message = error instanceof Error ? error.message : String(error);
  return message.startsWith('Get ') ? message : `${url}${message}`;
}
