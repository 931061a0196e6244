import type {
  Container,
  ContainerStateTerminated,
  CoreV1Event,
  Pod,
  Probe,
  Stored,
} from '../../../contracts/k8s/index.ts';
import { eventTime } from '../../objects/object-index.ts';
import { refOf } from '../../objects/object-source.ts';
import { about, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { listed } from '../words.ts';
import { activityOf } from './activity-of.ts';
import { nextConnection, throttled } from './container-activity.ts';
import { causeInLog } from './log-causes.ts';
import { isRepeated, lastingErrors, NETWORK_ERROR } from './log-lines.ts';
import { listeningOn, loopbackOnly, portsText, servesOtherPort } from './ports.ts';
import { ignoredSetting, standInBehindProbe } from './simulator-limits.ts';

export const PROBE_TYPES = ['readiness', 'liveness', 'startup'] as const;
type ProbeType = (typeof PROBE_TYPES)[number];

const TIMEOUT = /timeout|timed out|deadline/i;
const CANNOT_RUN = /not found|no such file or directory"?: unknown|errored/;

/** The kubelet could not run the probe, and keeps its last result. */
const ERRORED = /^\w+ probe errored/;

export const hasErrored = (failure: Finding): boolean => ERRORED.test(failure.evidence?.[0] ?? '');

const refusedPort = (message: string): number => Number(/:(\d+): connect: connection refused/.exec(message)?.[1]);

/** A probe of this container that the kubelet has reported as failing since `since`. */
export function failingProbe(
  pod: Stored<Pod>,
  container: Container,
  type: ProbeType,
  context: Investigation,
  since?: string,
): Finding | undefined {
  const probe = container[`${type}Probe`];
  const event = context
    .events(pod)
    .find(
      ({ message, involvedObject }) =>
        message?.toLowerCase().startsWith(`${type} probe`) && involvedObject.fieldPath?.includes(`{${container.name}}`),
    );
  if (!probe || !event || (since && eventTime(event) < Date.parse(since))) return undefined;
  const message = event.message?.trim() ?? '';
  const listening = /refused/.test(message) ? listeningOn(pod, context) : undefined;
  const port = (probe.httpGet ?? probe.tcpSocket ?? probe.grpc)?.port;
  const loopback = listening && port !== undefined ? loopbackOnly(pod, port, context) : undefined;
  const elsewhere = listenedElsewhere(pod, container, message, context);
  const hasTimedOut = TIMEOUT.test(message);
  // The probe reached the program, so the cause lies in what the program does.
  const isSymptom = hasTimedOut || /statuscode: 5/.test(message);
  const log = (): readonly string[] => context.log({ pod: refOf(pod), container: container.name, previous: false });
  return about(
    pod,
    `The ${type} probe of container ${container.name} (${actionOf(probe)}) fails${outcomeOf(message, probe)}.${elsewhere}`,
    {
      because:
        unknownPortName(pod, container, port) ??
        misdirected(pod, probe, message) ??
        loopback ??
        (/statuscode/.test(message) ? ignoredSetting(pod, container, context) : undefined) ??
        (hasTimedOut ? throttled(pod, container, (probe.timeoutSeconds ?? 1) * 1000, context) : undefined) ??
        (isSymptom || (probe.exec && !CANNOT_RUN.test(message))
          ? nextConnection(pod, container, context)
          : undefined) ??
        standInBehindProbe(pod, container, message, context) ??
        (isSymptom ? causeInLog(pod, container, lastingErrors(log()), context) : undefined),
      state: isSymptom ? 'unknown' : undefined,
      evidence: [
        message,
        elsewhere ? undefined : listening,
        type === 'readiness' || ERRORED.test(message)
          ? undefined
          : `The kubelet allows about ${allowanceSeconds(probe)} s before it restarts the container.`,
      ],
    },
  );
}

/** The kubelet's latest event that it kills a container because of this probe. */
export function killedBy(
  type: ProbeType,
  pod: Stored<Pod>,
  { name }: Container,
  context: Investigation,
): Stored<CoreV1Event> | undefined {
  return context
    .events(pod)
    .find(({ message }) => message?.toLowerCase().includes(`container ${name} failed ${type} probe`));
}

/** A run that lasted longer than the probe and the grace period allow has passed that probe at first. */
export function hasOutlastedProbe(pod: Stored<Pod>, probe: Probe = {}, end: ContainerStateTerminated): boolean {
  const longestSeconds = allowanceSeconds(probe) + (pod.spec?.terminationGracePeriodSeconds ?? 30) + 5;
  return Date.parse(end.finishedAt ?? '') - Date.parse(end.startedAt ?? '') > longestSeconds * 1_000;
}

/** Whether a slow start explains this failure. A program that is starting answers at most 502 or 503, and serves no other port. */
export function mayBeStarting(
  failure: Finding,
  pod: Stored<Pod>,
  container: Container,
  context: Investigation,
): boolean {
  const message = failure.evidence?.[0] ?? '';
  if (failure.because || /statuscode: (?!50[23])/.test(message) || CANNOT_RUN.test(message)) return false;
  if (listenedElsewhere(pod, container, message, context)) return false;
  return !/refused/.test(message) || !servesOtherPort(pod, container, refusedPort(message), context);
}

/** The lines of a log that may explain this failure. A probe that cannot run, or asks the wrong port, needs none. */
export function errorsBehindProbe(
  failure: Finding,
  pod: Stored<Pod>,
  container: Container,
  context: Investigation,
): string[] {
  const message = failure.evidence?.[0] ?? '';
  const lines = context.log({ pod: refOf(pod), container: container.name, previous: false });
  const errors = lastingErrors(lines);
  if (mayBeStarting(failure, pod, container, context)) return errors;
  // A program that is up is stuck at no error.
  const repeated = errors.filter((line) => isRepeated(line, lines));
  // A missing file may be why it rejects the request, but a missing server is not.
  if (/statuscode/.test(message)) return repeated.filter((line) => !NETWORK_ERROR.test(line));
  const { ports = [] } = container;
  const mayOpenLater = ports.length > 1 && ports.some(({ containerPort }) => containerPort === refusedPort(message));
  return mayOpenLater ? repeated : [];
}

/** A sentence to append if the container had only other ports than the refused one. The record outlasts a restart. */
function listenedElsewhere(pod: Stored<Pod>, container: Container, message: string, context: Investigation): string {
  const refused = refusedPort(message);
  const runs = activityOf(pod, container, context).map(({ app }) => app.lastSockets);
  const sockets = runs.findLast((run) => run.length > 0);
  if (!refused || !sockets || sockets.some(({ port }) => port === refused)) return '';
  return ` The container last listened on ${portsText(sockets)}, not on ${refused}.`;
}

/** A probe finds a port by its name only among those of its own container. */
function unknownPortName(
  pod: Stored<Pod>,
  { name, ports = [] }: Container,
  port: number | string | undefined,
): Finding | undefined {
  const names = ports.flatMap((one) => one.name ?? []);
  if (typeof port !== 'string' || /^\d+$/.test(port) || names.includes(port)) return undefined;
  const summary = `The probe asks for the port named ${port}, but container ${name} has no port with that name. Name one of its ports ${port}, or give the probe a number.`;
  return about(pod, summary, { evidence: [`Its named ports: ${listed(names)}`] });
}

/** A probe that asks the wrong host, or speaks the wrong protocol. */
function misdirected(pod: Stored<Pod>, { httpGet, tcpSocket }: Probe, message: string): Finding | undefined {
  const { host = '' } = httpGet ?? tcpSocket ?? {};
  if (/^(localhost|127\.0\.0\.1)$/.test(host) && !pod.spec?.hostNetwork)
    return about(pod, `The probe has host: ${host}, which for the kubelet is the node, not the Pod. Leave host out.`);
  if (httpGet?.scheme === 'HTTPS' && message.includes('HTTP response to HTTPS client'))
    return about(pod, `The probe has scheme: HTTPS, but port ${httpGet.port} serves plain HTTP.`);
  return undefined;
}

/** How long a container can fail this probe from its start before the failure counts. */
export function allowanceSeconds({ initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 }: Probe): number {
  return initialDelaySeconds + periodSeconds * failureThreshold;
}

export function actionOf({ httpGet, tcpSocket, grpc, exec }: Probe): string {
  if (httpGet) return `GET ${httpGet.path ?? '/'} on port ${httpGet.port}`;
  if (tcpSocket) return `TCP port ${tcpSocket.port}`;
  return grpc ? `gRPC port ${grpc.port}` : (exec?.command?.join(' ') ?? '');
}

function outcomeOf(message: string, { exec, httpGet, tcpSocket }: Probe): string {
  if (ERRORED.test(message)) return ': the kubelet cannot run it';
  const code = /statuscode: (\d+)/.exec(message)?.[1];
  if (code) return ` with HTTP ${code}`;
  const address = exec || (httpGet ?? tcpSocket)?.host ? '' : " of the Pod's IP address";
  if (/refused/.test(message)) return `: nothing accepts connections on that port${address}`;
  return TIMEOUT.test(message) ? ': it times out' : '';
}
