import type { ListeningSocket } from '../../../cluster/diagnostics.ts';
import type { DiagnosisNote } from '../../../contracts/explain/diagnosis.ts';
import { kubectl } from '../../../shared/kubectl.ts';
import type { Container, Pod, Service, ServicePort, Stored } from '../../../contracts/k8s/index.ts';
import { conditionOf } from '../../objects/conditions.ts';
import { refOf } from '../../objects/object-source.ts';
import { containersOf, isReady, portNumber } from '../../objects/pods.ts';
import { about, firstFinding, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { info, limit, warning } from '../note.ts';
import { listed, named } from '../words.ts';
import { runsStandIn } from './simulator-limits.ts';

const isLoopback = ({ address }: ListeningSocket): boolean => address.startsWith('127.') || address === '::1';

const endpointOf = ({ address, port }: ListeningSocket): string =>
  `${address.includes(':') ? `[${address}]` : address}:${port}`;

const LISTEN_EVERYWHERE = 'Make the program listen on 0.0.0.0.';

/** Undefined where sockets have not been seen, as on a context. */
function socketsOf(
  { spec, status }: Stored<Pod>,
  { cluster, lookUp }: Investigation,
): readonly ListeningSocket[] | undefined {
  if (!status?.podIP) return undefined;
  const containers = cluster.capability('containers');
  if (!containers) return cluster.capability('diagnostics')?.listeners(status.podIP);
  const id = status.containerStatuses?.find(({ state }) => state?.running)?.containerID;
  const node = spec?.nodeName;
  // A sandboxed runtime has its own network stack, which the node's kernel does not show.
  if (!id || !node || spec.runtimeClassName) return undefined;
  return lookUp(`sockets ${id}`, () => containers.sockets({ node, id }));
}

/** Being ready does not show that a Pod accepts connections. */
export function listeningNotes(pods: readonly Stored<Pod>[], context: Investigation): DiagnosisNote[] {
  const pod = pods.find((one) => isReady(one) && !one.spec?.hostNetwork);
  if (!pod) return [];
  const sockets = socketsOf(pod, context);
  if (sockets?.length && sockets.every(isLoopback))
    return warning(
      pod,
      `${named(pod)} listens on ${listed(sockets.map(endpointOf))} only, which other Pods cannot reach.`,
      'listens on localhost',
    );
  if (context.cluster.provider === 'sim') return [];
  if (!sockets) return limit('Orrery has not seen whether the program listens, or on which address and port.');
  return info(`${named(pod)} listens on ${sockets.length > 0 ? listed(sockets.map(endpointOf)) : 'no port'}.`);
}

export const portsText = (sockets: readonly ListeningSocket[]): string =>
  `port ${listed(sockets.map((one) => (isLoopback(one) ? `${one.port} (on ${one.address} only)` : one.port)))}`;

export function listeningOn(pod: Stored<Pod>, context: Investigation): string | undefined {
  const sockets = socketsOf(pod, context);
  return sockets?.length ? `The Pod listens on ${portsText(sockets)}.` : undefined;
}

/** Instead of the refused port. The containers share their sockets, so one that another declares does not count. */
export function servesOtherPort(
  pod: Stored<Pod>,
  container: Container,
  refused: number,
  context: Investigation,
): boolean {
  const others = containersOf(pod.spec).flatMap((one) => (one === container ? [] : (one.ports ?? [])));
  const ports = socketsOf(pod, context)?.map(({ port }) => port) ?? [];
  return !ports.includes(refused) && ports.some((port) => !others.some((one) => one.containerPort === port));
}

/** Probes, like other Pods, connect to the Pod's IP address. */
export function loopbackOnly(pod: Stored<Pod>, port: number | string, context: Investigation): Finding | undefined {
  const number = portNumber(pod, port);
  const sockets = socketsOf(pod, context)?.filter((socket) => socket.port === number) ?? [];
  if (!sockets[0] || !sockets.every(isLoopback)) return undefined;
  return about(
    pod,
    `${named(pod)} listens on ${endpointOf(sockets[0])} only, but the kubelet probes the Pod's IP address. ${LISTEN_EVERYWHERE}`,
  );
}

/** A program on the node's own network, such as the scheduler, that only the node itself can reach. */
export function loopbackOnNode(address: string, port: number, context: Investigation): Finding | undefined {
  const sockets = context.cluster.capability('diagnostics')?.listeners(address) ?? [];
  const socket = sockets.find((one) => one.port === port && isLoopback(one));
  const rest = 'which only that machine itself can reach. A flag such as --bind-address chooses the address.';
  return socket && { summary: `The program there listens on the loopback address ${endpointOf(socket)}, ${rest}` };
}

/** Who else has the port that a container could not bind. */
export function portTaken(pod: Stored<Pod>, container: Container, line: string): Finding | undefined {
  const number = /(?:(?:\.\d+|[\]*:]|localhost|tcp6? ):|\bport[ =])(\d+)\b/i.exec(line)?.[1];
  const port = number === undefined ? 'its port' : `port ${number}`;
  const taken = `Container ${container.name} cannot listen on ${port}, which is already in use`;
  const others = (pod.spec?.containers ?? []).map(({ name }) => name).filter((name) => name !== container.name);
  if (pod.spec?.hostNetwork)
    return about(pod, `${taken}: with hostNetwork, it shares the ports of node ${pod.spec.nodeName}.`);
  if (others.length === 0) return undefined;
  return about(pod, `${taken}: it shares the Pod's network with container ${listed(others)}.`, {
    evidence: ['containerPort only documents a port. Change the port in the configuration of one of the programs.'],
  });
}

/** A client that looks for another Pod's server in its own Pod. */
export function wrongLocalhost(pod: Stored<Pod>, line: string, context: Investigation): Finding | undefined {
  const port = Number(/(?:localhost|127\.0\.0\.1)\b["')]*,? ?(?::|port )(\d+)/.exec(line)?.[1]);
  const sockets = socketsOf(pod, context);
  if (!sockets || sockets.some((socket) => socket.port === port)) return undefined;
  const service = context.objects
    .list<Service>('Service', pod.metadata.namespace)
    .find((one) => one.spec?.ports?.some((own) => own.port === port) && !context.podsBehind(one).includes(pod));
  return (
    service &&
    about(pod, `It connects to localhost:${port}, which is its own Pod. ${named(service)} has that port: use its name.`)
  );
}

/** Why a Pod does not accept the connections that one port of a Service sends to it. */
export function wrongTargetPort(
  service: Stored<Service>,
  servicePort: ServicePort,
  pod: Stored<Pod>,
  context: Investigation,
): Finding | undefined {
  const { targetPort = servicePort.port, protocol = 'TCP' } = servicePort;
  const number = portNumber(pod, targetPort);
  const declared = containersOf(pod.spec).flatMap(({ ports }) => ports ?? []);
  const target = `The targetPort of ${named(service)} is ${targetPort}`;
  const commands = [kubectl('describe', refOf(service)), kubectl('describe', refOf(pod))];
  if (number === undefined)
    return about(service, `${target}, but ${named(pod)} has no port with that name.`, {
      mark: [`no port is named ${targetPort}`, 'wrong targetPort'],
      evidence: [`Its named ports: ${listed(declared.flatMap(({ name }) => name ?? []))}`],
      commands,
    });
  const isVisible = protocol !== 'SCTP' || context.cluster.provider === 'sim';
  const sockets = isVisible ? socketsOf(pod, context) : undefined;
  if (!sockets) return undeclaredPort(service, servicePort, pod, 'Orrery has not seen which ports are open.');
  const onPort = sockets.filter(({ port }) => port === number);
  const matching = onPort.filter((socket) => socket.protocol === protocol.toLowerCase());
  if (!matching.every(isLoopback)) return undefined;
  if (matching[0])
    return about(
      pod,
      `${named(pod)} listens on ${endpointOf(matching[0])} only, which other Pods cannot reach. ${LISTEN_EVERYWHERE}`,
      { mark: [`its Pods listen on ${matching[0].address} only`, 'refused'] },
    );
  if (onPort[0])
    return about(
      service,
      `${named(service)} uses protocol ${protocol}, but ${named(pod)} listens on ${onPort[0].protocol.toUpperCase()} port ${number}.`,
      { mark: ['wrong protocol'] },
    );
  const isStarting = sockets.length === 0 && context.ageMs(conditionOf(pod, 'Ready')?.lastTransitionTime) < 5_000;
  const actual = sockets.length > 0 ? `port ${listed(sockets.map(({ port }) => port))}` : 'no port';
  return about(service, `${target}, but ${named(pod)} listens on ${actual}.`, {
    commands,
    // A program that has no port open may be on its way to opening this one.
    ...(sockets.length > 0 && { mark: [`nothing listens on targetPort ${number}`, 'wrong targetPort'] }),
    state: isStarting ? 'waiting' : undefined,
  });
}

/** A note for a Pod whose real ports are not known. @param exposed by its image */
function undeclaredPort(
  service: Stored<Service>,
  { port, targetPort = port }: ServicePort,
  pod: Stored<Pod>,
  caveat: string,
  exposed: readonly number[] = [],
): Finding | undefined {
  const declared = containersOf(pod.spec).flatMap(({ ports = [] }) => ports.map(({ containerPort }) => containerPort));
  const numbers = [...declared, ...exposed];
  if (numbers.length === 0 || typeof targetPort !== 'number' || numbers.includes(targetPort)) return undefined;
  const summary = `The targetPort of ${named(service)} is ${targetPort}, but ${named(pod)} declares port ${listed(numbers)}. ${caveat}`;
  const commands = [kubectl('describe', refOf(service)), kubectl('describe', refOf(pod))];
  return about(service, summary, { commands, state: 'unknown', isNote: true });
}

/** A stand-in accepts the connection, so this is a note, and never the cause of a failed request. */
export function standInPort(service: Stored<Service>, context: Investigation): Finding | undefined {
  const pod = context.podsBehind(service).find(isReady);
  if (!pod?.spec?.nodeName || !runsStandIn(pod, context) || service.spec?.clusterIP === 'None') return undefined;
  const { nodeName, containers } = pod.spec;
  const inputs = containers.map(({ name }) =>
    context.cluster.capability('diagnostics')?.containerInputs(nodeName, pod.metadata.uid, name),
  );
  const exposed = inputs.flatMap((one) => one?.image.exposedPorts ?? []);
  const caveat = 'Its stand-in opens any port that a Service asks for, but the real program may refuse it.';
  return firstFinding(service.spec?.ports, (port) => undeclaredPort(service, port, pod, caveat, exposed));
}

/** A client that dials the port of a headless Service, whose Pods listen on another. */
export function unmappedPort(
  service: Stored<Service>,
  port: number | undefined,
  context: Investigation,
): Finding | undefined {
  const target = service.spec?.ports?.find((one) => one.port === port)?.targetPort;
  const pod = service.spec?.clusterIP === 'None' && context.podsBehind(service).find(isReady);
  const number = pod && target && portNumber(pod, target);
  if (!number || number === port || socketsOf(pod, context)?.some((socket) => socket.port === port)) return undefined;
  return about(
    service,
    `${named(service)} is headless (clusterIP: None), so nothing maps its port ${port} to targetPort ${number}. Clients must use port ${number}.`,
  );
}
