import { manifestFile } from '../../../cluster/node-facts/files.ts';
import type { ManifestFile, NodePods } from '../../../contracts/inspection/node-facts.ts';
import type { SimCluster } from '../../assembly/sim-cluster.ts';
import { MANIFESTS } from '../../kubelet/static-pods/static-pods.ts';
import type { SimNode } from '../../node/sim-node.ts';
import { activityOf, reachesApiServer, unitFacts } from './units.ts';

export function readPods(sim: SimCluster, node: SimNode): NodePods {
  const { kubelet, engine } = node;
  const manifestFolder = kubelet.staticManifests()?.folder ?? configuredFolder(node);
  return {
    kubelet: activityOf(node, 'kubelet'),
    runtime: activityOf(node, 'containerd'),
    servesCri: engine.running,
    reachesApiServer: reachesApiServer(sim, node),
    manifestFolder,
    manifests: manifestsIn(node, manifestFolder),
    workers: kubelet.workerViews(),
    sandboxes: engine.sandboxFacts(),
    images: engine.imageFacts(),
  };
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
    // The kubelet checks more than the file's shape.
    const error = file.error ?? verdicts?.find(({ path }) => path === `${folder}/${name}`)?.error;
    return error ? { name, error } : file;
  });
}
