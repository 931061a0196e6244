import type { Clock } from '../../../base/clock/index.ts';
import { DisposableStore } from '../../../base/lifecycle/index.ts';
import type { ApiClient } from '../../client/api-client.ts';
import type { HostedProgram, HostPod } from '../../linux/processes/hosted.ts';
import type { TransportFactory } from '../../machinery/transport.ts';
import { logOf } from '../../linux/processes/process-log.ts';
import { serviceAccountClient } from '../service-account.ts';
import type { DriverServices, PodSockets } from './pod-sockets.ts';
import type { Log } from '../../machinery/logging/log.ts';

/** What a sidecar works with. */
export interface SidecarContext {
  readonly driver: DriverServices;
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly pod: HostPod;
  /** What ends with the container. */
  readonly life: DisposableStore;
  readonly log: Log;
}

/** How often it is said that the driver does not answer yet. models csi-lib-utils/connection */
const PATIENCE_MS = 30_000;

/**
 * A container beside the driver's, which does one thing that all drivers need. It waits for the driver's socket and ends
 * when the driver does: the kubelet starts it again.
 */
export function sidecar(
  name: string,
  version: string,
  {
    sockets,
    transport,
    account,
  }: { readonly sockets: PodSockets; readonly transport: TransportFactory; readonly account: string },
  run: (context: SidecarContext) => void,
): HostedProgram {
  return async (process, pod) => {
    const { clock } = process.world;
    const log = logOf(process);
    log.verbosity = Number(/ --?v[= ](\d+)/.exec(process.argv.join(' '))?.[1] ?? 0);
    log.info('main.go:138', 'Version', { version });
    process.onSignal('SIGTERM', () => process.end(0));
    const life = new DisposableStore();
    try {
      while (!sockets.at(pod) && !process.ended) {
        await Promise.race([
          clock.sleep(PATIENCE_MS),
          process.exited,
          new Promise<void>((resolve) => life.add(sockets.onDidChange(pod, resolve))),
        ]);
        if (!sockets.at(pod) && !process.ended)
          log.plain('warning', 'connection.go:234', 'Still connecting to unix:///csi/csi.sock');
      }
      const driver = sockets.at(pod);
      if (!driver || process.ended) return 0;
      life.add(
        sockets.onDidChange(pod, () => {
          if (sockets.at(pod) === driver) return;
          log.error('connection.go:142', 'Lost connection to CSI driver, exiting', { address: 'unix:///csi/csi.sock' });
          process.end(1);
        }),
      );
      run({
        driver,
        client: serviceAccountClient(transport, pod, account, `${name}/${version}`),
        clock,
        pod,
        life,
        log,
      });
      await process.exited;
    } finally {
      life.dispose();
    }
    return 0;
  };
}
