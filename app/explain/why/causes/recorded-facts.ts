// What the simulator has recorded about the containers of a healthy object. It changes no verdict.
import { posix } from 'node:path';
import { humanDuration } from '../../../base/k8s/age.ts';
import type { AppActivity, Call } from '../../../cluster/diagnostics.ts';
import type { Container, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { containersOf } from '../../objects/pods.ts';
import type { Investigation } from '../investigation.ts';
import { named, plainText } from '../words.ts';
import { activityOf } from './activity-of.ts';
import { portsText } from './ports.ts';
import { noInternet, notSimulatedText, runsStandIn } from './simulator-limits.ts';

const MAX_FACTS = 3;

interface Run extends AppActivity {
  readonly pod: Stored<Pod>;
  readonly container: Container;
}

export function recordedFacts(pods: readonly Stored<Pod>[], context: Investigation): string[] {
  const runs = pods.flatMap((pod) =>
    containersOf(pod.spec).flatMap((container): Run[] => {
      const app = activityOf(pod, container, context).at(-1)?.app;
      return app ? [{ ...app, pod, container }] : [];
    }),
  );
  const [call, ...otherCalls] = failedCalls(runs, context);
  const setting = notSimulatedText(runs.flatMap(({ ignoredSettings }) => ignoredSettings));
  const file = runs.map(changedFile).find(Boolean);
  const server = runs.find(
    ({ pod, lastSockets }) => lastSockets[0] && !pod.spec?.hostNetwork && !runsStandIn(pod, context),
  );
  const ports = server && `Container ${server.container.name} last listened on ${portsText(server.lastSockets)}.`;
  const facts = [call, setting, file, ...otherCalls, ports].filter((fact) => fact !== undefined);
  return facts.slice(0, MAX_FACTS).map(plainText);
}

/** Of the replicas' tries at one destination, the latest counts. An init container that has finished has coped. */
function failedCalls(runs: readonly Run[], context: Investigation): string[] {
  const calls = runs
    .filter(({ pod, container }) => container.restartPolicy ?? pod.spec?.containers.includes(container))
    .flatMap((run) => run.calls.map((call) => ({ ...run, ...call })))
    .sort((a, b) => a.at - b.at);
  const latest = new Map(calls.map((call) => [`${call.container.name} ${call.host} ${call.port}`, call]));
  const failed = [...latest.values()].filter(({ hasFailed }) => hasFailed).sort((a, b) => b.at - a.at);
  return failed.map((call) => failedCall(call, context));
}

function failedCall({ pod, container, host, port, at }: Run & Call, context: Investigation): string {
  const action = port === undefined ? `look up the name ${host}` : `connect to ${host}:${port}`;
  const fact = `Container ${container.name} of ${named(pod)} could not ${action} at its last try, ${humanDuration(context.now - at)} ago.`;
  return `${fact} ${noInternet([host], pod, context)?.summary ?? ''}`;
}

function changedFile({ pod, container, changedFiles: [path] }: Run): string | undefined {
  if (!path) return undefined;
  const mount = container.volumeMounts?.findLast(({ mountPath }) => `${path}/`.startsWith(posix.join(mountPath, '/')));
  const { configMap, secret } = pod.spec?.volumes?.find(({ name }) => name === mount?.name) ?? {};
  const source = configMap ? ` (ConfigMap ${configMap.name})` : secret ? ` (Secret ${secret.secretName})` : '';
  return `${path}${source} changed after container ${container.name} of ${named(pod)} last read it. Many programs read such files only when they start or reload.`;
}
