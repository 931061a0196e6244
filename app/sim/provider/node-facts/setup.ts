import { CERTIFICATE_FILES, certificateIn, PACKAGE_NAMES } from '../../../cluster/node-facts/files.ts';
import type { CertificateFacts, NodeSetup, PackageFacts } from '../../../contracts/inspection/node-facts.ts';
import type { SimCluster } from '../../assembly/sim-cluster.ts';
import { cniConfig } from '../../node/cni-config.ts';
import { installedPackage, KUBERNETES_PACKAGES } from '../../node/packages/installed.ts';
import type { SimNode } from '../../node/sim-node.ts';
import { packageVersion } from '../../node/unit-inputs.ts';
import { reachesApiServer, unitFacts } from './units.ts';

const FORWARDING = 'net.ipv4.ip_forward';

export function readSetup(sim: SimCluster, node: SimNode): NodeSetup {
  const { kernel, files } = node.machine;
  const cni = cniConfig(files);
  const forwarding = kernel.configuredSysctls().findLast(({ name }) => name === FORWARDING);
  return {
    packages: PACKAGE_NAMES.map((name) => packageFacts(node, name)),
    kubelet: unitFacts(node, 'kubelet'),
    runtime: unitFacts(node, 'containerd'),
    servesCri: node.engine.running,
    reachesApiServer: reachesApiServer(sim, node),
    certificates: certificatesOf(sim, node),
    podNetwork: { ...cni, range: cni.usedFile && sim.network.podRangeOf(node.config.name) },
    forwarding: {
      isOn: kernel.sysctls[FORWARDING] === '1',
      isOnAfterBoot: forwarding?.value === '1',
      file: forwarding?.file,
    },
    swap: { isOn: kernel.swaps.length > 0, isOnAfterBoot: kernel.configuredSwaps().length > 0, file: '/etc/fstab' },
  };
}

function packageFacts({ machine }: SimNode, name: PackageFacts['name']): PackageFacts {
  const version = packageVersion(machine, name);
  const canBeHeld = version !== undefined && KUBERNETES_PACKAGES.includes(name);
  return { name, version, isHeld: canBeHeld && installedPackage(machine.files, name).isHeld };
}

function certificatesOf(sim: SimCluster, { machine: { files }, config }: SimNode): CertificateFacts[] {
  const server = sim.controlPlane.nodes.find(({ name }) => name === config.name)?.apiServer.component;
  const servedNotAfter = server?.running ? server.settings?.serving?.notAfter : undefined;
  return CERTIFICATE_FILES.flatMap(({ role, path }) => {
    const certificate = files.isFile(path) && certificateIn(files.readText(path));
    return certificate ? { role, path, ...certificate, ...(role === 'api-server' && { servedNotAfter }) } : [];
  });
}
