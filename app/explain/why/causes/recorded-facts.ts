// What the simulator has recorded about the containers of a healthy object. It changes no verdict.
import { posix } from 'node:path';
import { humanDuration } from '../../../base/k8s/age.ts';
import type { AppActivity, Call } from '../../../cluster/diagnostics.ts';
import type { DiagnosisNote } from '../../../contracts/explain/diagnosis.ts';
import type { Container, Pod, Service, Stored } from '../../../contracts/k8s/index.ts';
import { kubectlLogs } from '../../../shared/kubectl.ts';
import { isSystemObject } from '../../../shared/namespaces.ts';
import { refOf } from '../../objects/object-source.ts';
import { containersOf } from '../../objects/pods.ts';
import { serviceRefOf } from '../../objects/routes.ts';
import { about, faultOnly, rootOf, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { wouldSucceed } from '../lifetime/calls.ts';
import { standingOf } from '../lifetime/seen-failure.ts';
import { info, limit, noteOf, warning } from '../note.ts';
import { named } from '../words.ts';
import { activityOf } from './activity-of.ts';
import { cannotConnect } from './container-activity.ts';
import { nameUnresolved } from './dns.ts';
import { portsText, wrongLocalhost } from './ports.ts';
import { noInternet, notSimulatedText, runsStandIn } from './simulator-limits.ts';

interface Run extends AppActivity {
  readonly pod: Stored<Pod>;
  readonly container: Container;
}

const runsOf = (pods: readonly Stored<Pod>[], context: Investigation): Run[] =>
  pods.flatMap((pod) =>
    containersOf(pod.spec).flatMap((container): Run[] => {
      const app = activityOf(pod, container, context).at(-1)?.app;
      return app ? [{ ...app, pod, container }] : [];
    }),
  );

export function recordedFacts(pods: readonly Stored<Pod>[], context: Investigation): DiagnosisNote[] {
  const runs = runsOf(pods, context);
  const setting = notSimulatedText(runs.flatMap(({ ignoredSettings }) => ignoredSettings));
  const changed = runs.find(({ changedFiles }) => changedFiles.length > 0);
  const server = runs.find(
    ({ pod, lastSockets }) => lastSockets[0] && !pod.spec?.hostNetwork && !runsStandIn(pod, context),
  );
  const ports = server && `Container ${server.container.name} last listened on ${portsText(server.lastSockets)}.`;
  const file = changed ? warning(changed.pod, changedFile(changed), 'file has changed') : [];
  return [...failedCalls(runs, context), ...limit(setting), ...file, ...info(ports)];
}

/** Oldest first. An init container that has finished has coped. */
const callsOf = (runs: readonly Run[]): (Run & Call)[] =>
  runs
    .filter(({ pod, container }) => container.restartPolicy ?? pod.spec?.containers.includes(container))
    .flatMap((run) => run.calls.map((call) => ({ ...run, ...call })))
    .sort((a, b) => a.at - b.at);

/** Of the replicas' tries at one destination, the latest counts. */
function failedCalls(runs: readonly Run[], context: Investigation): DiagnosisNote[] {
  const calls = callsOf(runs);
  const latest = new Map(calls.map((call) => [`${call.container.name} ${call.host} ${call.port}`, call]));
  const failed = [...latest.values()].filter(({ hasFailed }) => hasFailed).sort((a, b) => b.at - a.at);
  return failed.map((call) => failedCall(call, context));
}

const destinationOf = ({ pod: { metadata }, container, host, port }: Run & Call): string =>
  `${metadata.ownerReferences?.[0]?.uid ?? metadata.uid} ${container.name} ${host} ${port}`;

/** When any replica last reached each destination. */
function latestSuccesses(context: Investigation): Map<string, number> {
  const calls = callsOf(runsOf(context.objects.list<Pod>('Pod'), context));
  return new Map(calls.filter(({ hasFailed }) => !hasFailed).map((call) => [destinationOf(call), call.at]));
}

function failedCall(call: Run & Call, context: Investigation): DiagnosisNote {
  const { pod, container, host, port, at } = call;
  const action = port === undefined ? `look up the name ${host}` : `connect to ${host}:${port}`;
  const fact = `Container ${container.name} of ${named(pod)} could not ${action} at its last try, ${humanDuration(context.now - at)} ago.`;
  const finding = about(pod, fact, { commands: [kubectlLogs(refOf(pod), container.name, false)] });
  const outside = noInternet([host], pod, context);
  if (outside) return noteOf('limit', { ...finding, because: outside });
  // The Ingress controller's failed connections are those of the apps behind it.
  if (isSystemObject(refOf(pod))) return noteOf('info', finding);
  const hasSucceededSince = (context.index(latestSuccesses).get(destinationOf(call)) ?? 0) > at;
  const isCauseGone = (): boolean => wouldSucceed(call, pod, context);
  const standing = standingOf({ hasSucceededSince, isCauseGone }, context);
  if (standing === 'succeeded')
    return noteOf('info', { ...finding, summary: `${fact} Another replica has succeeded since.` });
  if (standing !== 'stands')
    return noteOf('info', { ...finding, summary: `${fact} The cause is gone, and it has not tried since.` });
  const cause = context.isPolled ? undefined : faultOnly(causeOfCall(pod, host, port, context));
  return noteOf('warning', {
    ...finding,
    caption: port === undefined ? 'name lookup failed' : 'connection failed',
    because: cause && rootOf(cause),
  });
}

export function causeOfCall(
  pod: Stored<Pod>,
  host: string,
  port: number | undefined,
  context: Investigation,
): Finding | undefined {
  if (port === undefined) return nameUnresolved(host, pod, context);
  const service =
    context.objects.get<Service>(serviceRefOf(host, pod.metadata.namespace)) ??
    context.objects.list<Service>('Service').find(({ spec }) => spec?.clusterIP === host);
  return service ? cannotConnect(pod, service, String(port), context) : wrongLocalhost(pod, `${host}:${port}`, context);
}

function changedFile({ pod, container, changedFiles: [path] }: Run): string | undefined {
  if (!path) return undefined;
  const mount = container.volumeMounts?.findLast(({ mountPath }) => `${path}/`.startsWith(posix.join(mountPath, '/')));
  const { configMap, secret } = pod.spec?.volumes?.find(({ name }) => name === mount?.name) ?? {};
  const source = configMap ? ` (ConfigMap ${configMap.name})` : secret ? ` (Secret ${secret.secretName})` : '';
  return `${path}${source} changed after container ${container.name} of ${named(pod)} last read it. Many programs read such files only when they start or reload.`;
}
