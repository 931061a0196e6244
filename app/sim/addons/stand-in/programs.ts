import { notSimulatedMessage } from '../../../shared/not-simulated-message.ts';
import type { Container, Pod, Service, Stored } from '../../../contracts/k8s/index.ts';
import type { ObjectReader } from '../../apiserver/interfaces.ts';
import { ApiClient } from '../../client/api-client.ts';
import { EventRecorder } from '../../client/event-recorder.ts';
import { secrets } from '../../client/resource-types.ts';
import { runningApps } from '../../images/stand-in/checks.ts';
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
import { DemoApp } from './demo-app.ts';
import { Imitation } from './imitation.ts';
import { containersOf, portsFor } from './ports.ts';
import { relay, serveAnyProtocol } from './serve.ts';
import { writeSharedFiles } from './shared-files.ts';

/** Services may be created after the Pod. */
const PORT_SYNC_MS = 1_000;
const SERVICES = 'services/specs';
const INGRESS_NGINX = /ingress-nginx\/controller|nginx-ingress/;

/** What a stand-in needs from the cluster. It reads the API server's cache, because the real program would know its ports. */
export function standInPrograms(reader: ObjectReader, transport: TransportFactory, orrery: Transport): HostedPrograms {
  const podOf = ({ namespace, name }: HostPod): Stored<Pod> | undefined => reader.get('pods', namespace, name);
  return {
    'stand-in-event'(process, host) {
      const pod = podOf(host);
      const events = new EventRecorder(new ApiClient(orrery), process.world.clock, 'orrery', host.node);
      const message = notSimulatedMessage(standInNotice(process));
      if (!pod) return Promise.resolve(0);
      const container = containerOf(pod, process);
      const list = pod.spec?.initContainers?.includes(container) ? 'initContainers' : 'containers';
      const subject = {
        kind: 'Pod',
        apiVersion: 'v1',
        metadata: pod.metadata,
        fieldPath: `spec.${list}{${container.name}}`,
      };
      events.event(subject, 'Normal', 'StandIn', message, []);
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
      // After a resume, the container may run before the API server has its Pod again.
      while (!podOf(host)) await process.sleep(PORT_SYNC_MS);
      const pod = podOf(host)!;
      const container = containerOf(pod, process);
      const command = oneShotCommand(process);
      const isFinite = runsToCompletion(pod, container);
      if (command && !isFinite) return skip(process, command);
      if (!command && !process.progress.state()) writeSharedFiles(process, pod, container);
      process.progress.save('started');
      const account = pod.spec?.serviceAccountName ?? 'default';
      if (isFinite) return complete(process, serviceAccountClient(transport, host, account, 'stand-in'));
      if (process.parent)
        process.error(`[stand-in] ${process.name} is taken for a server: it does not return to its script.\n`);
      const app = new DemoApp(process, pod, container, new Imitation(process, pod, reader));
      return serve(app, () => podOf(host), reader);
    },
  };
}

/** An ephemeral container has no ports or probes. */
function containerOf(pod: Pod, { world }: Process): Container {
  const name = world.container?.name ?? '';
  return containersOf(pod).find((container) => container.name === name) ?? { name };
}

async function serve(app: DemoApp, currentPod: () => Pod | undefined, reader: ObjectReader): Promise<never> {
  const { process, servers } = app;
  const { cgroup, image, network } = process.world;
  if (!runningApps.has(cgroup)) runningApps.set(cgroup, app);
  void process.exited.then(() => {
    for (const server of servers.values()) server.close();
    if (runningApps.get(cgroup) === app) runningApps.delete(cgroup);
  });
  await app.start();
  for (;;) {
    const pod = currentPod() ?? app.pod;
    const services = reader.list<Service>(SERVICES, pod.metadata?.namespace);
    const ports = portsFor(pod, app.container, services, usualPorts(image.repository));
    for (const port of [...ports, ...(image.exposedPorts ?? [])]) {
      if (app.closesPort(port)) {
        servers.get(port)?.close();
        servers.delete(port);
      } else if (!network.sockets.some(({ state, local }) => state === 'LISTEN' && local.port === port))
        servers.set(port, listen(app, port, reader));
    }
    await process.sleep(PORT_SYNC_MS);
  }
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
  const work = process.argv[0] === 'stand-in' ? process.world.container?.image : process.argv.join(' ');
  process.error(`[stand-in] Exiting with code 0. The work of "${work}" was not done.\n`);
  return 0;
}

function listen(app: DemoApp, port: number, reader: ObjectReader): { close(): void } {
  const { network, image } = app.process.world;
  const isIngress = INGRESS_NGINX.test(image.repository) && (port === 80 || port === 443);
  const accept = (connection: Connection): Promise<void> => {
    const gateway = isIngress && reader.get<Service>(SERVICES, GATEWAY_NAMESPACE, GATEWAY_SERVICE)?.spec?.clusterIP;
    return gateway ? relay(app.process, connection, gateway, port) : serveAnyProtocol(app, connection, port);
  };
  return network.listen(
    { port, process: 'stand-in' },
    (connection) => void accept(connection).catch(() => connection.close()),
  );
}
