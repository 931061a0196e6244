import { notSimulatedMessage } from '../../../shared/not-simulated-message.ts';
import type { Container, Pod, Service, Stored } from '../../../contracts/k8s/index.ts';
import type { ObjectReader } from '../../apiserver/interfaces.ts';
import { ApiClient } from '../../client/api-client.ts';
import { EventRecorder } from '../../client/event-recorder.ts';
import { secrets } from '../../client/resource-types.ts';
import { standInNotice } from '../../images/stand-in/program.ts';
import { oneShotCommand } from '../../images/stand-in/one-shot.ts';
import { usualPorts } from '../../images/stand-in/usual-ports.ts';
import { reportNotSimulated } from '../../linux/processes/not-simulated.ts';
import { flag } from '../../images/until-told.ts';
import type { HostedPrograms, HostPod } from '../../linux/processes/hosted.ts';
import type { Process } from '../../linux/processes/process.ts';
import { isAlreadyExists } from '../../machinery/status.ts';
import type { Connection } from '../../machinery/streams.ts';
import type { Transport, TransportFactory } from '../../machinery/transport.ts';
import { NAMESPACE as GATEWAY_NAMESPACE, SERVICE as GATEWAY_SERVICE } from '../gateway/manifests.ts';
import { serviceAccountClient } from '../service-account.ts';
import { containersOf, portsFor } from './ports.ts';
import { relay, serveAnyProtocol } from './serve.ts';

/** Services may be created after the Pod. */
const PORT_SYNC_MS = 1_000;
const SERVICES = 'services/specs';
const INGRESS_NGINX = /ingress-nginx\/controller|nginx-ingress/;

/** What a stand-in needs from the cluster. It reads the API server's cache, because the real program would know its ports. */
export function standInPrograms(reader: ObjectReader, transport: TransportFactory, orrery: Transport): HostedPrograms {
  const podOf = ({ namespace, name }: HostPod): Stored<Pod> | undefined => reader.get('pods', namespace, name);
  return {
    'stand-in-event'(process, host) {
      const metadata = podOf(host)?.metadata;
      const events = new EventRecorder(new ApiClient(orrery), process.world.clock, 'orrery', host.node);
      const message = notSimulatedMessage(standInNotice(process));
      if (metadata) events.event({ kind: 'Pod', apiVersion: 'v1', metadata }, 'Normal', 'StandIn', message, []);
      return Promise.resolve(0);
    },

    async 'stand-in'(process, host) {
      for (const signal of ['SIGTERM', 'SIGINT', 'SIGQUIT'] as const) process.onSignal(signal, () => process.end(0));
      process.settle(4, 1);
      if (INGRESS_NGINX.test(process.world.image.repository))
        process.error(
          '[stand-in] Ports 80 and 443 lead to the built-in Ingress controller, if the gateway add-on is on.\n',
        );
      else if (/operator|controller|manager/.test(`${process.world.image.repository} ${host.name}`))
        process.error('[stand-in] This controller reconciles nothing: its resources are stored, but have no effect.\n');
      for (let isFirst = true; ; isFirst = false) {
        const pod = podOf(host);
        const container = pod && containersOf(pod).find(({ name }) => name === process.world.container?.name);
        if (container && runsToCompletion(pod, container))
          return complete(
            process,
            serviceAccountClient(transport, host, pod.spec?.serviceAccountName ?? 'default', 'stand-in'),
          );
        const command = oneShotCommand(process);
        if (command) return skip(process, command);
        if (isFirst && process.parent)
          process.error(`[stand-in] ${process.name} is taken for a server: it does not return to its script.\n`);
        const usual = usualPorts(process.world.image.repository);
        const ports = container ? portsFor(pod, container, reader.list<Service>(SERVICES, host.namespace), usual) : [];
        for (const port of [...ports, ...(process.world.image.exposedPorts ?? [])]) listenIfFree(process, port, reader);
        await process.sleep(PORT_SYNC_MS);
      }
    },
  };
}

function runsToCompletion({ metadata, spec }: Stored<Pod>, container: Container): boolean {
  if (spec?.initContainers?.includes(container)) return container.restartPolicy !== 'Always';
  const isJob = metadata.ownerReferences?.some(({ kind }) => kind === 'Job') ?? false;
  return isJob || metadata.annotations?.['helm.sh/hook'] !== undefined;
}

/** The rest of a script must still run. */
function skip(process: Process, { name, isClient }: { name: string; isClient: boolean }): number {
  const access =
    'To test its permissions, run "kubectl auth can-i --as=system:serviceaccount:NAMESPACE:NAME" in the terminal.';
  const remedy = !isClient ? 'It was skipped.' : name === 'kubectl' ? access : undefined;
  process.error(`[stand-in] ${reportNotSimulated(process, { kind: 'tool', what: `${name} inside a Pod`, remedy })}\n`);
  return isClient ? 127 : 0;
}

async function complete(process: Process, client: ApiClient): Promise<number> {
  const name = flag(process.argv, '--secret-name');
  // Many installers mount the Secret of this Job, and would never start without it.
  if (name && process.world.image.repository.endsWith('/kube-webhook-certgen') && process.argv.includes('create')) {
    const placeholder = 'A stand-in wrote this placeholder.';
    const secret = { metadata: { name }, stringData: { ca: placeholder, cert: placeholder, key: placeholder } };
    await client.create(secrets, flag(process.argv, '--namespace') ?? 'default', secret, []).catch((error: unknown) => {
      if (!isAlreadyExists(error)) throw error;
    });
    process.error(`[stand-in] Secret ${name} has placeholders instead of a certificate.\n`);
  }
  process.error(`[stand-in] Exiting with code 0. The work of "${process.argv.join(' ')}" was not done.\n`);
  return 0;
}

function listenIfFree(process: Process, port: number, reader: ObjectReader): void {
  const { network, image } = process.world;
  if (network.sockets.some((socket) => socket.state === 'LISTEN' && socket.local.port === port)) return;
  const isIngress = INGRESS_NGINX.test(image.repository) && (port === 80 || port === 443);
  const serve = (connection: Connection): Promise<void> => {
    const gateway = isIngress && reader.get<Service>(SERVICES, GATEWAY_NAMESPACE, GATEWAY_SERVICE)?.spec?.clusterIP;
    return gateway ? relay(process, connection, gateway, port) : serveAnyProtocol(process, connection);
  };
  const server = network.listen(
    { port, process: 'stand-in' },
    (connection) => void serve(connection).catch(() => connection.close()),
  );
  void process.exited.then(() => server.close());
}
