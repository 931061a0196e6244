import { manifestFile } from '../../../cluster/node-facts/files.ts';
import { CONTROL_PLANE_PODS, type ManifestFile, type NodePods } from '../../../contracts/inspection/node-facts.ts';
import type { SimCluster } from '../../assembly/sim-cluster.ts';
import { MANIFESTS } from '../../kubelet/static-pods/static-pods.ts';
import type { SimNode } from '../../node/sim-node.ts';
import { activityOf, reachesApiServer, unitFacts } from './units.ts';

export function readPods(sim: SimCluster, node: SimNode): NodePods {
  const { kubelet, engine } = node;
  const manifestFolder = kubelet.staticManifests()?.folder ?? configuredFolder(node);
  const controlPlane = controlPlaneOf(sim, node);
  return {
    kubelet: activityOf(node, 'kubelet'),
    runtime: activityOf(node, 'containerd'),
    servesCri: engine.running,
    reachesApiServer: reachesApiServer(sim, node),
    manifestFolder,
    manifests: manifestsIn(node, manifestFolder),
    controlPlane,
    switchedOff: [...controlPlane, 'kube-proxy'].filter((name) => isSwitchedOff(sim, name, node)),
    workers: kubelet.workerViews(),
    sandboxes: engine.sandboxFacts(),
    images: engine.imageFacts(),
  };
}

/** kubeadm gives admin.conf only to a control plane node, and removes it in a reset. */
function controlPlaneOf({ nodes }: SimCluster, { config, machine }: SimNode): string[] {
  if (config.role !== 'control-plane' || !machine.files.isFile('/etc/kubernetes/admin.conf')) return [];
  const isEtcdElsewhere = nodes.some((other) => other.config.role === 'etcd');
  return CONTROL_PLANE_PODS.filter((name) => name !== 'etcd' || !isEtcdElsewhere);
}

function isSwitchedOff(sim: SimCluster, name: string, { config }: SimNode): boolean {
  const id = `${name}/${config.name}`;
  const component = sim.component(id) ?? sim.etcd.switches.find((one) => one.id === id) ?? sim.component(name);
  return component?.running === false && !sim.endedWithContainer(component.id);
}

function configuredFolder(node: SimNode): string {
  const config = unitFacts(node, 'kubelet').files.find(({ role }) => role === 'config');
  return config?.onDisk?.['staticPodPath'] ?? MANIFESTS;
}

function manifestsIn({ volumes, kubelet, config }: SimNode, folder: string): ManifestFile[] {
  const verdicts = kubelet.staticManifests()?.manifests;
  const files = Object.entries(volumes.readHost(folder)).filter(([name]) => !name.startsWith('.'));
  return files.map(([name, text]) => {
    const file = manifestFile(name, text, config.name);
    const { error: refusal, isInUse } = verdicts?.find(({ path }) => path === `${folder}/${name}`) ?? {};
    // The kubelet checks more than the file's shape.
    const error = refusal?.replace(/^.*parse as pod\((.*)\), please check config file$/, '$1') ?? file.error;
    return error ? { name, error } : { ...file, isInUse };
  });
}
