// The facts of a healthy node, for tests that change one thing about it.
import type { NodeInside } from '../../contracts/explain/inside-node.ts';
import type { ManifestFile, NodeContainer, NodePods, NodeSandbox } from '../../contracts/inspection/node-facts.ts';
import type { ConfigFile, NodeSetup, UnitFacts } from '../../contracts/inspection/node-facts.ts';
import { asText } from './as-text.ts';
import { nodeScene } from './scene.ts';
import type { NodeFocus } from './words.ts';

export const NODE = 'dev-worker';
export const NOW = Date.parse('2026-12-31T18:00:00Z');

export function fileOf(path: string, settings: Record<string, string>, change: Partial<ConfigFile> = {}): ConfigFile {
  const role = path.endsWith('.conf') ? 'kubeconfig' : 'config';
  return { role, path, onDisk: settings, loaded: settings, isChangedSinceStart: false, ...change };
}

export const unitWith = (...files: ConfigFile[]): UnitFacts => ({
  activity: 'running',
  startsAtBoot: true,
  needsReload: false,
  files,
});

export const SETUP: NodeSetup = {
  packages: (['containerd', 'kubelet', 'kubeadm', 'kubectl'] as const).map((name) => ({
    name,
    version: '1.0.0',
    isHeld: false,
  })),
  kubelet: unitWith(fileOf('/config.yaml', { cgroupDriver: 'systemd' }), fileOf('/kubelet.conf', { server: 'api' })),
  runtime: unitWith(fileOf('/config.toml', { SystemdCgroup: 'true' })),
  servesCri: true,
  reachesApiServer: true,
  certificates: [],
  podNetwork: { files: ['10-good.conflist'], usedFile: '10-good.conflist' },
  forwarding: { isOn: true, isOnAfterBoot: true },
  swap: { isOn: false, isOnAfterBoot: false },
};

export function textOf(inside: NodeInside, wishes: Partial<NodeFocus> = {}, earlier?: NodeInside): string {
  const scene = nodeScene(inside, wishes, earlier);
  return [...asText(scene).map((line) => line.join(' | ')), scene.sentence].join('\n');
}

export const SCHEDULER = `kube-system/kube-scheduler-${NODE}`;
const image = 'registry.k8s.io/kube-scheduler:v1.34.3';
const command = ['kube-scheduler', '--leader-elect=true'];

export const SCHEDULER_FILE: ManifestFile = { name: 'kube-scheduler.yaml', pod: SCHEDULER, image, command };

export function sandboxOf(pod: string, ...containers: Partial<NodeContainer>[]): NodeSandbox {
  const process = { pid: 9, command, namespaces: [], cgroup: '/pod/container' };
  const running = { id: 'c', name: 'app', image, state: 'running', process } as const;
  const all = containers.map((container) => ({ ...running, ...container }));
  return { id: pod, pod, podUid: 'a'.repeat(32), isReady: true, usesHostNetwork: true, containers: all };
}

/** A control plane of one component. */
export const WITH_SCHEDULER: NodePods = {
  kubelet: 'running',
  runtime: 'running',
  servesCri: true,
  reachesApiServer: true,
  manifestFolder: '/etc/kubernetes/manifests',
  manifests: [SCHEDULER_FILE],
  controlPlane: ['kube-scheduler'],
  workers: [],
  sandboxes: [sandboxOf(SCHEDULER, {})],
  images: [],
};
