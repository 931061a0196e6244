import { describeObject } from '../../cluster/descriptions/index.ts';
import { Members } from '../../cluster/descriptions/members.ts';
import type { ObjectContainer, ObjectEvent, ObjectSummary } from '../../contracts/explain/object-details.ts';
import type { KubeObject, Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import { conditionsOf } from '../objects/conditions.ts';
import { eventTime } from '../objects/object-index.ts';
import { refOf } from '../objects/object-source.ts';
import { containerStatusesOf, containersOf, isReady } from '../objects/pods.ts';
import { balancerAddress, ingressBackends } from '../objects/routes.ts';
import { podsOf } from '../why/causes/simulator-limits.ts';
import type { Investigation } from '../why/investigation.ts';
import { formatAge } from './age.ts';

const MAX_PODS = 10;
const MAX_EVENTS = 100;
const EMPTY_CELLS = new Set(['', '<none>', '<unset>']);

export function summarize(
  object: Stored<KubeObject>,
  context: Investigation,
): Omit<ObjectSummary, 'isStale' | 'canOpenShell'> {
  const { labels = {}, creationTimestamp } = object.metadata;
  const facts = Object.entries(context.objects.cells(object))
    .filter(([name, value]) => name !== 'Name' && name !== 'Age' && !EMPTY_CELLS.has(value))
    // Cells are as old as the object's last change, so relative times in them are wrong by now.
    .filter(([name]) => !/^(Last S|Duration)/.test(name))
    .map(([name, value]) => ({ name, value: value.replace(/ \(.* ago\)$/, '') }));
  return {
    description: describeObject(object, new Members(context.objects)),
    facts: [...facts, { name: 'Age', value: formatAge(context.ageMs(creationTimestamp)) }],
    labels: Object.entries(labels).map(([key, value]) => `${key}=${value}`),
    conditions: conditionsOf(object).map(({ type, status, message }) => ({ type, status, message })),
    containers: podsToShow(object, context).slice(0, MAX_PODS).flatMap(describeContainers),
    url: urlOf(object),
  };
}

/** Pods that are not ready come first: their logs are the ones that people look for. */
function podsToShow(object: Stored<KubeObject>, context: Investigation): Stored<Pod>[] {
  const pods = object.kind === 'Node' ? [] : podsOf(object, context);
  return pods.sort((a, b) => Number(isReady(a)) - Number(isReady(b)));
}

function describeContainers(pod: Stored<Pod>): ObjectContainer[] {
  return containersOf(pod.spec).map(({ name, image = '' }) => {
    const { state, restartCount = 0 } = containerStatusesOf(pod).find((status) => status.name === name) ?? {};
    const reason = state?.running ? 'Running' : ((state?.waiting ?? state?.terminated)?.reason ?? 'Not started');
    return { pod: refOf(pod), name, image, state: reason, isRunning: Boolean(state?.running), restarts: restartCount };
  });
}

function urlOf(object: Stored<KubeObject>): string | undefined {
  const url = (host: string | undefined, port = 80, path = ''): string | undefined =>
    host && `http://${host}${port === 80 ? '' : `:${port}`}${path}`;
  const { name, namespace } = object.metadata;
  if (object.kind === 'Service') return url(`${name}.${namespace}`, (object as Service).spec?.ports?.[0]?.port);
  if (object.kind === 'Pod')
    return url((object as Pod).status?.podIP, (object as Pod).spec?.containers[0]?.ports?.[0]?.containerPort);
  if (object.kind !== 'Ingress') return undefined;
  const [backend] = ingressBackends(object);
  return url(backend?.host ?? balancerAddress(object), 80, backend?.path);
}

export function listEvents(object: KubeObject, context: Investigation): ObjectEvent[] {
  return context
    .events(object)
    .slice(0, MAX_EVENTS)
    .map((event) => ({
      id: event.metadata.uid,
      isWarning: event.type === 'Warning',
      reason: event.reason ?? '',
      message: event.message ?? '',
      source: event.source?.component ?? event.reportingComponent ?? '',
      count: event.series?.count ?? event.count ?? 1,
      age: formatAge(context.now - eventTime(event)),
    }));
}
