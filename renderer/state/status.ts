import type { ClusterSnapshot, HostState } from '../../app/contracts/ipc/index.ts';
import { etcdLacks } from '../../app/shared/diagram/parts.ts';
import { API_SERVER } from '../../app/shared/map/identity.ts';
import { failingComponents, titleOfReading } from '../../app/shared/diagram/architecture.ts';
import { healthIn, healthOf } from '../../app/shared/component-health.ts';

const HOST_NAMES = { cluster: 'The simulator', terminal: 'The terminal process' } as const;
const HOST_TROUBLES: Partial<Record<HostState['state'], string>> = {
  restarting: 'is restarting',
  unresponsive: 'is not responding',
  failed: 'has stopped',
};

export function hostWarnings(hosts: readonly HostState[]): string[] {
  return hosts.flatMap(({ name, state, restarts }) => {
    const trouble = HOST_TROUBLES[state === 'starting' && restarts > 0 ? 'restarting' : state];
    return trouble ? [`${HOST_NAMES[name]} ${trouble}`] : [];
  });
}

/** What is wrong with the cluster itself. Problems of the objects in it come from the diagnoses. */
export function clusterWarnings({
  parts,
  nodes,
  state,
  message,
  program,
  provider,
  architecture,
}: Pick<ClusterSnapshot, 'parts' | 'nodes' | 'state' | 'message' | 'program'> &
  Partial<Pick<ClusterSnapshot, 'provider' | 'architecture'>>): string[] {
  if (architecture?.outage) return [architecture.outage];
  const stopped = parts.filter(({ running, absence }) => !running && !absence).map(({ id }) => id);
  // The cluster's own message names a node that is off, so its components are not listed.
  const components = stopped.filter((id) => !stopped.includes(`node/${id.split('/').at(-1)}`));
  const notReady = nodes.filter(({ ready }) => !ready).map(({ name }) => name);
  const warnings = new Set<string>();
  const lacked = etcdLacks(parts);
  const replaced = program?.running ? stopped.find((id) => id === program.replaces) : undefined;
  const unpowered = components.filter((id) => parts.some((part) => part.id === id && part.isNodeOff));
  const off = unpowered.flatMap((id) => /^kubelet\/(.+)/.exec(id)?.[1] ?? []);
  const hasOff = off.length > 0;
  if (hasOff) warnings.add(`Off: ${off.join(', ')}`);
  // An API server that waits for etcd serves nothing, although its container runs.
  const isApiDown = components.includes(API_SERVER) && !unpowered.includes(API_SERVER);
  if (isApiDown) warnings.add(`${API_SERVER} is unavailable`);
  const listed = components
    .filter((id) => !hasOff || !unpowered.includes(id))
    .filter((id) => id !== replaced && id !== API_SERVER && (id !== 'etcd' || !lacked));
  if (lacked) warnings.add(`etcd has no ${lacked}`);
  const crashing = listed.filter((id) => healthIn(parts, id) === 'crashing');
  const silent = listed.filter((id) => healthIn(parts, id) === 'silent');
  const switchedOff = listed.filter((id) => !crashing.includes(id) && !silent.includes(id));
  if (silent.length > 0) warnings.add(`Not answering: ${silent.join(', ')}`);
  if (crashing.length > 0) warnings.add(`Crashing: ${crashing.join(', ')}`);
  if (switchedOff.length > 0) warnings.add(`Stopped: ${switchedOff.join(', ')}`);
  const refused = parts.filter((part) => healthOf(part) === 'refused').map(({ id }) => id);
  if (refused.length > 0) warnings.add(`Locked out: ${refused.join(', ')}`);
  const failing = failingComponents(architecture).map(titleOfReading);
  if (failing.length > 0) warnings.add(`Failing: ${failing.join(', ')}`);
  if (notReady.length > 0) warnings.add(`NotReady: ${notReady.join(', ')}`);
  // A machine is reset after its components have stopped, so the message can be older than the parts.
  const isBare = parts.some(({ absence }) => absence);
  if (isBare) warnings.add('Not every machine is set up');
  // The simulator's message only lists the same components.
  const isSaid =
    lacked || isBare || hasOff || replaced || ((isApiDown || switchedOff.length < listed.length) && provider === 'sim');
  if (state !== 'running' && !(isSaid && state === 'degraded')) warnings.add(message);
  return [...warnings];
}
