import { namespaceFlag } from '../../../shared/kubectl.ts';
import type { Pod, Service, ServicePort, Stored } from '../../../contracts/k8s/index.ts';
import { isReady, portNumber } from '../../objects/pods.ts';
import { about, failureFirst, firstFinding, resultOf, rootOf, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { listed, named } from '../words.ts';
import { controllerDown } from './components.ts';
import { selectorWithoutPods } from './empty-selector.ts';
import { nodeDown, nodeSilent } from './node-down.ts';
import { wrongTargetPort } from './ports.ts';

export function missingServicePort(service: Stored<Service>, wanted: number | string | undefined): Finding | undefined {
  const { ports = [], type, clusterIP } = service.spec ?? {};
  if (wanted === undefined || type === 'ExternalName' || clusterIP === 'None') return undefined;
  if (ports.some(({ port, name }) => port === wanted || name === wanted)) return undefined;
  return about(
    service,
    `${named(service)} has no port ${wanted}. It has port ${listed(ports.map(({ port }) => port))}.`,
  );
}

/** What is wrong with a Service that a route, a webhook or an APIService sends requests to. None of them uses DNS. */
export function backendProblem(
  namespace: string | undefined,
  name: string,
  port: number | string | undefined,
  context: Investigation,
): Finding | undefined {
  const ref = { apiVersion: 'v1', kind: 'Service', namespace, name };
  const service = context.objects.get<Service>(ref);
  if (!service) return context.missing(ref);
  return missingServicePort(service, port) ?? endpointsProblem(service, context, port);
}

/** Why a Service has no endpoints that accept connections. @param wanted the client's port; the others do not concern it */
export function endpointsProblem(
  service: Stored<Service>,
  context: Investigation,
  wanted?: number | string,
): Finding | undefined {
  const { type, ports = [], selector, clusterIP } = service.spec ?? {};
  if (type === 'ExternalName' || !context.objects.knows('EndpointSlice')) return undefined;
  const endpoints = context.slices(service).flatMap((slice) => slice.endpoints ?? []);
  const ready = endpoints.filter(({ conditions }) => conditions?.ready !== false);
  const pods = context.podsBehind(service);
  const readyPods = pods.filter(isReady);
  // A headless Service only publishes names; its ports forward nothing.
  const used = ports.filter(({ port, name }) => clusterIP !== 'None' && [port, name].includes(wanted ?? port));
  const problems = used.map(
    (port) =>
      unmatchedPort(service, port, context) ??
      firstFinding(
        podsOnPort(service, port, readyPods, context),
        (pod) => nodeSilent(pod.spec?.nodeName, context) ?? portRefused(service, port, pod, context),
      ),
  );
  const portProblem = firstFinding(problems, (problem) => problem);
  if (ready.length === 0) {
    const because = (portProblem?.isNote ? undefined : portProblem) ?? noReadyPods(service, pods, context);
    const commands = [slicesCommand(service)];
    const finding = about(service, `${named(service)} has no ready endpoints.`, {
      caption: 'no ready endpoints',
      commands,
      because,
    });
    // Providers and charts ship a Service with each DaemonSet for nodes that the cluster may get later.
    const isIdle = because.isNote && because.object?.kind === 'DaemonSet';
    return isIdle ? context.noteOnContext(finding) : { ...finding, isNote: !selector };
  }
  const addresses = new Set(ready.map((endpoint) => endpoint.addresses[0]));
  const isOutdated =
    selector && (addresses.size !== readyPods.length || readyPods.some(({ status }) => !addresses.has(status?.podIP)));
  const stopped = isOutdated ? controllerDown('endpointslice', context) : undefined;
  const outdated = resultOf(stopped, service, `The endpoints of ${named(service)} are out of date.`);
  if (!portProblem) return outdated;
  const { object, state } = rootOf(portProblem);
  const onlyPort =
    problems.filter(Boolean).length < ports.length ? used[problems.indexOf(portProblem)]?.port : undefined;
  const target = onlyPort ? `port ${onlyPort} of ${named(service)}` : named(service);
  const summary = `Connections to ${target} ${object?.kind === 'Service' && !state ? 'fail' : 'may fail'}.`;
  return failureFirst(
    about(service, summary, {
      caption: 'connections may fail',
      because: portProblem,
      onlyPort,
      isNote: portProblem.isNote,
    }),
    outdated,
  );
}

/** kube-proxy pairs a Service's port with its endpoints' by name and protocol. Those made by hand can differ. */
function unmatchedPort(
  service: Stored<Service>,
  { name = '', port, protocol = 'TCP' }: ServicePort,
  context: Investigation,
): Finding | undefined {
  if (service.spec?.selector) return undefined;
  const serving = context
    .slices(service)
    .filter(({ endpoints }) => endpoints?.some((one) => one.conditions?.ready !== false));
  const theirs = serving.flatMap(({ ports }) => ports ?? []);
  const namesake = theirs.filter((one) => (one.name ?? '') === name);
  if (serving.length === 0 || namesake.some((one) => (one.protocol ?? 'TCP') === protocol)) return undefined;
  const own = `Port ${port} of ${named(service)}`;
  const naming = (one: string | undefined): string => (one ? `is named ${one}` : 'has no name');
  const summary = namesake[0]
    ? `${own} uses protocol ${protocol}, but the port of its endpoints uses ${namesake[0].protocol ?? 'TCP'}.`
    : `${own} ${naming(name)}, and no port of its ready endpoints matches that. Give both ports the same name.`;
  return about(service, summary, {
    evidence: theirs.map((one) => `The endpoints' port ${one.port} ${naming(one.name)}.`),
    commands: [slicesCommand(service)],
  });
}

const slicesCommand = ({ metadata: { name, namespace } }: Stored<Service>): string =>
  `kubectl get endpointslices${namespaceFlag(namespace)} -l kubernetes.io/service-name=${name}`;

/** The Pods that the EndpointSlices list for a port. If they list none, any of these Pods may show why. */
function podsOnPort(
  service: Stored<Service>,
  { name, port, targetPort = port }: ServicePort,
  pods: readonly Stored<Pod>[],
  context: Investigation,
): readonly Stored<Pod>[] {
  const published = new Set(context.endpoints(service, name));
  const served = pods.filter((pod) => published.has(`${pod.status?.podIP}:${portNumber(pod, targetPort)}`));
  return served.length > 0 ? served : pods;
}

/** On a node that is down, a container that has ended stays ended, whatever its Pod's status says. */
function portRefused(
  service: Stored<Service>,
  port: ServicePort,
  pod: Stored<Pod>,
  context: Investigation,
): Finding | undefined {
  const refusal = strayPod(service, port, pod, context) ?? wrongTargetPort(service, port, pod, context);
  const down = nodeDown(pod.spec?.nodeName, context);
  if (!down) return refusal;
  const listeners = context.cluster.capability('diagnostics')?.listeners(pod.status?.podIP ?? '');
  return refusal || listeners?.length === 0 ? down : undefined;
}

/** A Pod of another application that shares the selector's labels, beside Pods that do serve the port. */
function strayPod(
  service: Stored<Service>,
  port: ServicePort,
  pod: Stored<Pod>,
  context: Investigation,
): Finding | undefined {
  const refusal = wrongTargetPort(service, port, pod, context);
  if (!refusal || refusal.state) return undefined;
  const repositoryOf = ({ spec }: Stored<Pod>): string | undefined =>
    spec?.containers[0]?.image?.replace(/[:@][^/]*$/, '');
  const isServing = (other: Stored<Pod>): boolean =>
    isReady(other) && repositoryOf(other) !== repositoryOf(pod) && !wrongTargetPort(service, port, other, context);
  const serving = context.podsBehind(service).find(isServing);
  if (!serving) return undefined;
  return about(
    service,
    `The selector of ${named(service)} matches ${named(serving)} and also ${named(pod)}, which runs another image and does not serve that port. Add a label that tells them apart.`,
    { evidence: [refusal.summary] },
  );
}

function noReadyPods(service: Stored<Service>, pods: readonly Stored<Pod>[], context: Investigation): Finding {
  const matchLabels = service.spec?.selector;
  if (!matchLabels)
    return about(service, `${named(service)} has no selector, and no EndpointSlice was created for it by hand.`);
  if (pods.length === 0) return selectorWithoutPods(service, { matchLabels }, context);
  const cause = pods.some(isReady) ? controllerDown('endpointslice', context) : firstFinding(pods, context.waitsFor);
  return (
    cause ?? about(service, 'The EndpointSlice controller has not listed the ready Pods yet.', { state: 'waiting' })
  );
}
