import type { HostedProgram } from '../../linux/processes/hosted.ts';
import type { AddonDoors } from '../addon.ts';
import { logOf } from '../../linux/processes/process-log.ts';
import { serviceAccountClient } from '../service-account.ts';
import { PolicyAgent } from './policy-agent.ts';

const CNI_FOLDER = '/etc/cni/net.d';
const CNI_CONFIG = { cniVersion: '0.3.1', name: 'kindnet', plugins: [{ type: 'ptp', ipam: { type: 'host-local' } }] };

/** `kindnetd` in its Pod: what policies say is in force on its node; what it said last stays when it ends. */
export function kindnetProgram(doors: AddonDoors): HostedProgram {
  return async (process, pod) => {
    const log = logOf(process);
    const endpoint = process.env['CONTROL_PLANE_ENDPOINT'] ?? '10.96.0.1:443';
    log.info('main.go:109', 'connected to apiserver', { host: `https://${endpoint}` });
    log.plain('info', 'main.go:139', `hostIP = ${process.env['HOST_IP'] ?? ''}`);
    log.info('controller.go:377', 'Starting controller', { name: 'kube-network-policies' });
    // The runtime reports its network as ready once this file exists. Nodes that come prepared have one already.
    const { files, isResumed } = process.world;
    if (!isResumed && files.isDirectory(CNI_FOLDER) && files.list(CNI_FOLDER).length === 0)
      files.write(`${CNI_FOLDER}/10-kindnet.conflist`, `${JSON.stringify(CNI_CONFIG, undefined, 2)}\n`);
    const agent = new PolicyAgent({
      client: serviceAccountClient(doors.transport, pod, 'kindnet', 'kindnetd/v20260131'),
      clock: process.world.clock,
      install: (filter) => doors.setFilter(pod.node, filter),
    });
    process.onSignal('SIGTERM', () => process.end(0));
    try {
      await process.exited;
    } finally {
      agent.dispose();
    }
    return 0;
  };
}
