// What may have happened to the things that a program needs, while it waits to be started again.
import { posix } from 'node:path';
import { MANIFESTS } from '../../../contracts/inspection/node-facts.ts';
import type { Container, ContainerStatus, Pod, Service, Stored } from '../../../contracts/k8s/index.ts';
import { runsOf } from '../../../shared/inside-node/compare/runs.ts';
import type { Change } from '../evidence.ts';
import type { Investigation } from '../investigation.ts';
import { bindingsOf, parseForbidden, roleRefOf } from './access.ts';
import { activityOf } from './activity-of.ts';
import { configReadBy, dataChangedAt } from './config-changes.ts';
import { serviceRefOf } from '../../objects/routes.ts';
import { pathsIn } from './mounts.ts';

/** Call it once the present has confirmed none of the errors in the log. */
export function changesFor(
  pod: Stored<Pod>,
  container: Container,
  run: ContainerStatus,
  log: readonly string[],
  context: Investigation,
): Change[] {
  const since = Date.parse((run.state?.terminated ?? run.lastState?.terminated)?.startedAt ?? '');
  const failed = activityOf(pod, run, context).at(run.state?.running ? -2 : -1)?.failedConnections ?? [];
  const services = context.objects.list<Service>('Service').filter((one) => !context.podsBehind(one).includes(pod));
  const missed = services.find(({ spec }) =>
    spec?.ports?.some(({ port }) => failed.includes(`${spec.clusterIP}:${port}`)),
  );
  // A part of a path names no host, unless it follows the two slashes of a URL.
  const hosts = log.slice(-3).flatMap((line) => line.match(/(?<![\w.-]|(?<!\/)\/)[\w-]+(\.[\w-]+)*/g) ?? []);
  const named = hosts.map((host) => context.objects.get(serviceRefOf(host, pod.metadata.namespace)));
  const [owner] = pod.metadata.ownerReferences ?? [];
  const bindings = log
    .flatMap((line) => parseForbidden(line) ?? [])
    .flatMap(({ account }) => bindingsOf(account, context));
  return [
    ...bindings.flatMap((binding) => [binding, context.objects.get(roleRefOf(binding))]),
    ...configReadBy(pod, container).map((read): Change => ({
      subject: `${read.ref.kind} ${read.ref.name}`,
      has: 'changed',
      at: dataChangedAt(read, since, context),
    })),
    ...(missed ? [missed, ...context.objects.list('NetworkPolicy', missed.metadata.namespace)] : []),
    ...services.filter((one) => named.includes(one) || hosts.includes(one.spec?.clusterIP ?? '')),
    ...(owner?.kind === 'Node' ? changesForComponent(run.name, owner.name, log.at(-1), context) : []),
  ];
}

/** Of a static Pod: the API server needs etcd, and the other components need both. */
export function changesForComponent(name: string, node: string, error = '', context: Investigation): Change[] {
  const needed = name.startsWith('kube-') ? ['kube-apiserver', 'etcd'].filter((one) => one !== name) : [];
  const facts = context.onNode('pods', node);
  const starts = needed.map((subject): Change => ({
    subject,
    has: 'started',
    at: runsOf(subject, node, facts)?.runningSince,
  }));
  return [...starts, ...changedFiles(node, `${MANIFESTS}/${name}.yaml ${error}`, context)];
}

/** Of the files on a node that an error names. Moving one back leaves a new time only on its folder. */
export function changedFiles(node: string, error: string, { cluster }: Investigation): Change[] {
  const timeOf = (path: string): number | undefined => cluster.capability('diagnostics')?.nodeFileTime?.(node, path);
  return pathsIn(error).flatMap((path): Change[] => {
    const mayBeMovedBack = timeOf(path) !== undefined && error.includes(`${path}: no such file`);
    return [
      { subject: path, has: 'changed', at: timeOf(path) },
      mayBeMovedBack && { subject: `the folder of ${path}`, has: 'changed', at: timeOf(posix.dirname(path)) },
    ];
  });
}
