import { isOnInternet } from '../../../base/k8s/internet.ts';
import type { Container, KubeObject, Pod, Service, Stored } from '../../../contracts/k8s/index.ts';
import { TOLD_PREFIX } from '../../../shared/stand-in.ts';
import { refOf } from '../../objects/object-source.ts';
import { containersOf } from '../../objects/pods.ts';
import { ingressBackends, routeBackends } from '../../objects/routes.ts';
import { about, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { listed, named } from '../words.ts';
import { activityOf } from './activity-of.ts';
import { ROUTE_KINDS } from './route-kinds.ts';

/** The first of these hosts that the simulator cannot reach and a real cluster could. */
export function noInternet(hosts: readonly string[], pod: Stored<Pod>, context: Investigation): Finding | undefined {
  const isInNamespace = (host: string): boolean =>
    context.objects.get({ kind: 'Namespace', name: host.split('.').at(-1)! }) !== undefined;
  const host = hosts.find((one) => isOnInternet(one) && !isInNamespace(one));
  if (host === undefined || context.cluster.provider !== 'sim') return undefined;
  const summary = `${host} is outside the cluster, and the simulator has no internet. Only a real cluster reaches it.`;
  return about(pod, summary, { isLimit: true });
}

export function ignoredSetting(pod: Stored<Pod>, container: Container, context: Investigation): Finding | undefined {
  const [setting] = activityOf(pod, container, context).flatMap(({ app }) => app.ignoredSettings);
  const summary = `The simulator ignores ${setting}, which may be the cause. On a real cluster this may work.`;
  return setting ? about(pod, summary, { isLimit: true }) : undefined;
}

/** The reservation that goes with calling a component's Pod or a Node healthy. */
export function ignoredSettingsNote({ kind, metadata }: KubeObject, context: Investigation): string | undefined {
  const { namespace, name } = metadata;
  const owners =
    kind === 'Node'
      ? [`machine/${name}`, `kubelet/${name}`, `container-runtime/${name}`]
      : [`${kind} ${namespace}/${name}`];
  return notSimulatedText(
    owners.flatMap((owner) => context.cluster.capability('notSimulated')?.settingsOf(owner) ?? []),
  );
}

export function notSimulatedText(settings: readonly string[]): string | undefined {
  const verb = new Set(settings).size > 1 ? 'are' : 'is';
  return settings[0] && `Here, ${listed(settings)} ${verb} not simulated, and so without effect.`;
}

/** Events outlive a container that has finished; the capability outlives the events. */
export function runsStandIn(pod: Stored<Pod>, context: Investigation): boolean {
  const { namespace, name } = pod.metadata;
  return context.standIns.has(`${namespace}/${name}`) || context.events(pod).some(({ reason }) => reason === 'StandIn');
}

/** An order that the learner gave to a stand-in. @param order how it begins: `fail`, `exit` */
export function toldTo(order: string, pod: Stored<Pod>, lines: readonly string[]): Finding | undefined {
  const line = lines.findLast((one) => one.startsWith(TOLD_PREFIX + order));
  return line === undefined ? undefined : about(pod, `Its stand-in was told to ${line.slice(TOLD_PREFIX.length)}`);
}

/** What a stand-in has to do with a probe that fails. */
export function standInBehindProbe(
  pod: Stored<Pod>,
  container: Container,
  message: string,
  context: Investigation,
): Finding | undefined {
  if (!runsStandIn(pod, context)) return undefined;
  if (message.includes('[stand-in] This container lacks')) {
    const summary = `Container ${container.name} is a stand-in, and the probe's command really fails in it. If the real image or its program would make the command pass, this is a limit of the simulator.`;
    return about(pod, summary, { isLimit: true });
  }
  const lines = [false, true].flatMap((previous) =>
    context.log({ pod: refOf(pod), container: container.name, previous }),
  );
  return toldTo('fail', pod, lines) ?? standInNeighbour(pod, container, context);
}

/** Another container of the Pod that was to write files or serve requests for this one, and never ran its program. */
export function standInNeighbour(pod: Stored<Pod>, { name }: Container, context: Investigation): Finding | undefined {
  if (!runsStandIn(pod, context)) return undefined;
  const events = context.events(pod).filter(({ reason }) => reason === 'StandIn');
  const paths = events.map(({ involvedObject }) => involvedObject.fieldPath).join();
  const neighbour = containersOf(pod.spec).find((other) => other.name !== name && paths.includes(`{${other.name}}`));
  const summary = `Container ${neighbour?.name} is a stand-in: it does not write the files or do the work of ${neighbour?.image}. If container ${name} depends on that, this is a limit of the simulator.`;
  return neighbour && about(pod, summary, { isLimit: true });
}

/** The reservation that goes with calling an object healthy whose program never ran. */
export function standInNote(object: Stored<KubeObject>, context: Investigation): string | undefined {
  const pod = podsServing(object, context).find((one) => runsStandIn(one, context));
  if (!pod) return undefined;
  return `${pod === object ? 'It' : named(pod)} uses a stand-in: the simulator did not run the real program, so Orrery cannot tell whether that would work or pass its probes.`;
}

/** Like {@link podsOf}, and follows a route to its Services. */
export function podsServing(object: Stored<KubeObject>, context: Investigation): Stored<Pod>[] {
  return [object, ...routedServices(object, context)].flatMap((one) => podsOf(one, context));
}

export function routedServices(object: Stored<KubeObject>, { objects }: Investigation): Stored<Service>[] {
  const ofIngress = object.kind === 'Ingress' ? ingressBackends(object) : [];
  const ofRoute = ROUTE_KINDS.includes(object.kind) ? routeBackends(object) : [];
  return [...new Set([...ofIngress, ...ofRoute].flatMap(({ service }) => objects.get<Service>(service) ?? []))];
}

export function podsOf(object: Stored<KubeObject>, context: Investigation): Stored<Pod>[] {
  if (object.kind === 'Pod') return [object];
  if (object.kind === 'Service') return context.podsBehind(object as Stored<Service>);
  // Pods are at most two steps below a workload, and owner references may form a cycle.
  const children = context.children(object);
  return [...children, ...children.flatMap((child) => context.children(child))].filter(({ kind }) => kind === 'Pod');
}
