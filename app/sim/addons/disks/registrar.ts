import type { Disposable } from '../../../base/lifecycle/index.ts';
import type { StoragePlugin } from '../../machinery/storage/csi.ts';
import { DRIVER } from './names.ts';
import type { SidecarContext } from './sidecar.ts';

/** `csi-node-driver-registrar`: tells the kubelet of its node that the driver is here. models kubernetes-csi/node-driver-registrar */
export function runRegistrar(
  register: (node: string, plugin: StoragePlugin) => Disposable | undefined,
): (context: SidecarContext) => void {
  return ({ driver, pod, life, log }) => {
    log.info('main.go:164', 'CSI driver name', { name: DRIVER });
    log.info('node_register.go:56', 'Starting Registration Server', { socketPath: `/registration/${DRIVER}-reg.sock` });
    const socket = register(pod.node, { name: DRIVER, node: driver.node });
    if (socket) life.add(socket);
  };
}
