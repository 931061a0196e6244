import type { Clock } from '../../base/clock/index.ts';
import type { Transport } from '../machinery/transport.ts';
import { isAlreadyExists } from '../machinery/status.ts';
import type { Trace } from '../trace/trace.ts';
import { API_LOAD_BALANCER } from '../machinery/network/api-endpoint.ts';
import type { Addon } from './addon.ts';
import { diskImages, diskInstances, diskManifests } from './disks/manifests.ts';
import { diskPrograms } from './disks/programs.ts';
import { dnsManifests } from './dns/manifests.ts';
import { coreDnsProgram } from './dns/program.ts';
import { METRICS_IMAGE, metricsManifests } from './metrics/manifests.ts';
import { metricsServerProgram } from './metrics/program.ts';
import { GATEWAY_IMAGE, gatewayManifests } from './gateway/manifests.ts';
import { gatewayProgram } from './gateway/program.ts';
import { kindnetManifests } from './kindnet/manifests.ts';
import { kindnetProgram } from './kindnet/program.ts';
import { kubeProxyManifests } from './kube-proxy/manifests.ts';
import { kubeProxyProgram } from './kube-proxy/program.ts';
import { SYSTEM_IMAGES } from '../machinery/nodes/releases.ts';
import { fluxAddon } from './flux/addon.ts';

/** All add-ons. A new one: a folder here and a line in this list. */
export const addons: readonly Addon[] = [
  {
    name: 'kube-proxy',
    manifests: kubeProxyManifests,
    images: [SYSTEM_IMAGES.kubeProxy],
    programs: (doors) => ({ 'kube-proxy': kubeProxyProgram(doors) }),
  },
  {
    name: 'kindnet',
    manifests: kindnetManifests,
    images: ['docker.io/kindest/kindnetd:v20260131'],
    programs: (doors) => ({ kindnetd: kindnetProgram(doors) }),
  },
  {
    name: 'dns',
    manifests: dnsManifests,
    images: [SYSTEM_IMAGES.coreDns],
    programs: ({ transport }) => ({ coredns: coreDnsProgram(transport) }),
  },
  {
    name: 'metrics',
    manifests: metricsManifests,
    images: [METRICS_IMAGE],
    programs: (doors) => ({ 'metrics-server': metricsServerProgram(doors) }),
  },
  {
    name: 'gateway',
    manifests: gatewayManifests,
    images: [GATEWAY_IMAGE],
    programs: ({ transport }) => ({ gateway: gatewayProgram(transport) }),
  },
  {
    name: 'disks',
    isLater: true,
    manifests: diskManifests,
    instances: diskInstances,
    images: diskImages,
    programs: diskPrograms,
  },
  fluxAddon,
];

/** Names that a command may give; those not built are none of ours yet. */
export const ADDON_NAMES = ['dns', 'metrics', 'storage', 'gateway', 'kube-proxy', 'kindnet', 'disks', 'flux'] as const;

export function chosenAddons(names: readonly string[]): readonly Addon[] {
  return addons.filter(({ name, isOptIn }) => names.includes(name) || (names.includes('all') && !isOptIn));
}

/** kube-proxy and kindnet cannot use a Service yet, so their manifests name the API server's host. */
export function behindLoadBalancer(addon: Addon): Addon {
  if (addon.name !== 'kube-proxy' && addon.name !== 'kindnet') return addon;
  const text = JSON.stringify(addon.manifests).replaceAll('control-plane:6443', `${API_LOAD_BALANCER.name}:6443`);
  return { ...addon, manifests: JSON.parse(text) as object[] };
}

/** Kinds are served a moment after their definitions. */
const PATIENCE_MS = 250;

/** The first Pods run by then. */
const FIRST_PODS_MS = 500;
/** So long nobody has changed anything: what comes now hides no messages that a learner waits for. */
const QUIET_MS = 1_500;

/** Installs what can wait in the first quiet moment, and objects of the add-ons' own kinds: as a person does, again until these are known. */
export async function installLater(
  transport: Transport,
  chosen: readonly Addon[],
  clock: Clock,
  trace: Pick<Trace, 'last' | 'since'>,
): Promise<void> {
  const later = chosen.filter(({ isLater }) => isLater);
  if (later.length > 0) await quietMoment(clock, trace);
  const left = [...later.flatMap(({ manifests }) => manifests), ...chosen.flatMap(({ instances = [] }) => instances)];
  while (left.length > 0) {
    try {
      await applyManifests(transport, left.slice(0, 1));
      left.shift();
    } catch {
      await clock.sleep(PATIENCE_MS);
    }
  }
}

async function quietMoment(clock: Clock, trace: Pick<Trace, 'last' | 'since'>): Promise<void> {
  await clock.sleep(FIRST_PODS_MS);
  for (let isQuiet = false; !isQuiet;) {
    const { last } = trace;
    await clock.sleep(QUIET_MS);
    isQuiet = ![...trace.since(last + 1)].some(
      ({ from, kind, detail }) => from === 'you' && kind === 'request' && detail?.['read'] !== true,
    );
  }
}

/** Creates an add-on's objects as kubeadm would. */
export async function applyManifests(transport: Transport, manifests: readonly object[]): Promise<void> {
  for (const manifest of manifests) {
    await transport
      .send({
        method: 'POST',
        path: pathOf(manifest as Manifest),
        query: { fieldManager: 'kubeadm' },
        body: manifest,
        cause: [],
      })
      .catch((error: unknown) => {
        if (!isAlreadyExists(error)) throw error;
      });
  }
}

interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly namespace?: string };
}

/** Where an object of its kind is created. */
export function pathOf({ apiVersion, kind, metadata: { namespace } }: Manifest): string {
  const plural = `${kind.toLowerCase()}${kind.endsWith('s') ? 'es' : 's'}`;
  return `${apiVersion === 'v1' ? '/api/v1' : `/apis/${apiVersion}`}${namespace ? `/namespaces/${namespace}` : ''}/${plural}`;
}
