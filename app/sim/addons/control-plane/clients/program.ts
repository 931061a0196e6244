import type { PartId } from '../../../../contracts/trace/index.ts';
import type { Election } from '../../../client/leader-election.ts';
import { openHealthPorts, type HealthPort } from '../../../images/health-ports.ts';
import { defaultCommand } from '../../../kubelet/static-pods/control-plane.ts';
import type { HostedProgram } from '../../../linux/processes/hosted.ts';
import type { Process } from '../../../linux/processes/process.ts';
import type { Component } from '../../../machinery/component.ts';
import type { Instance } from '../../../machinery/instances.ts';
import type { ApiAccess, ClientConfig, ClientCredential } from '../../../machinery/network/api-endpoint.ts';
import { DEBUG_PATHS, type StatusPages } from '../../../machinery/status-pages.ts';
import type { TransportFactory, UserInfo } from '../../../machinery/transport.ts';
import { logOf } from '../../../linux/processes/process-log.ts';
import { isSecondInstance } from '../../../linux/processes/instances.ts';
import { CommandFlags } from '../../../settings/command-flags.ts';
import { FlagError, noSuchFile, StartUpError } from '../../../settings/errors.ts';
import type { FlagTable } from '../../../settings/flag-table.ts';
import { readTlsLimits } from '../../../settings/tls-settings.ts';
import { bindProblem } from '../bind.ts';
import { declareClientHealth } from '../health.ts';
import { partProgram, passingOver } from '../part.ts';
import { electionProblem } from './election.ts';
import { guarded, metricsOf, type Monitored } from './secure-port.ts';
import { connectLog, exitOnSigterm, exitWithoutLease, logServing, logVersion } from '../logging/start-and-exit.ts';
import type { Log } from '../../../machinery/logging/log.ts';
import { readClientConfig } from '../read-file.ts';

const NOT_SIMULATED = new RegExp(`${DEBUG_PATHS.source}|^/metrics/resources$`);
const MISSING = 'no such file or directory';

/** What a part makes of its command line and the files that it names. */
export interface Reading<Settings> {
  readonly settings: Settings;
  /** Undefined: it is its Pod's service account. */
  readonly kubeconfig: string | undefined;
}

type Configurable<Settings> = Component &
  Monitored & { readonly log: Log; configure(settings: Settings): void; exitOnLostLease(exit: () => void): void };

/** One kind of client. */
export interface Client<Settings> {
  readonly known: FlagTable;
  /** Where it says how it is. */
  readonly port: number;
  readonly checks: NonNullable<StatusPages['checks']>;
  /** @throws FlagError, StartUpError */
  read(flags: CommandFlags, process: Process): Reading<Settings>;
  /** The control plane's own on a node. */
  ownOn(node: string): Instance<Configurable<Settings>> | undefined;
  /** One more, not yet started. */
  another(place: {
    readonly transport: TransportFactory;
    readonly part: PartId;
    readonly host: string;
  }): Configurable<Settings>;
}

/** The cluster as its clients meet it. */
export interface ClientPlaces {
  apiFrom(node: string): ApiAccess;
  readonly transport: TransportFactory;
  /** Names of the parts that ended with their containers. */
  readonly ended: Set<string>;
  identify(shown: ClientCredential): UserInfo;
}

/**
 * `kube-scheduler` and `kube-controller-manager` in their containers: a command line or a file that is wrong keeps them from
 * starting, and their kubeconfig decides whether they get in. In kubeadm's static Pod it is the control plane's
 * own part that runs; in any other Pod one more of its kind, which competes for the Lease that it is told to.
 */
export function clientProgram<Settings extends { readonly election: Election | undefined }>(
  client: Client<Settings>,
  places: ClientPlaces,
): HostedProgram {
  const { known } = client;
  return async (process, pod) => {
    const isOwnPod = pod.namespace === 'kube-system' && pod.name === `${known.program}-${pod.node}`;
    const own = isOwnPod && !isSecondInstance(process) ? client.ownOn(pod.node) : undefined;
    const part: PartId = own?.component.id ?? `pod/${pod.namespace}/${pod.name}`;
    const stop = (): void => {
      if (!own) return;
      if (own.running) places.ended.add(own.id);
      own.stop();
    };
    try {
      const flags = new CommandFlags(process.argv, known);
      const { settings, kubeconfig } = client.read(flags, process);
      const listeners = portsOf(process, flags, client.port);
      const portsFor = (component: Monitored): readonly HealthPort[] => {
        const { program } = known;
        const user = { name: `system:${program}`, groups: ['system:authenticated'] };
        const transport = places.transport({ part, user, userAgent: program, machine: pod.node });
        const metrics: StatusPages['metrics'] = () => metricsOf(component, settings.election?.lease);
        const pages = { owner: program, checks: client.checks, metrics, notSimulated: NOT_SIMULATED };
        return listeners.map((port) => ({ ...port, answer: guarded(pages, { identify: places.identify, transport }) }));
      };
      const config = startUp(process, flags, kubeconfig);
      const problem = settings.election && electionProblem(settings.election);
      if (problem) throw new StartUpError(`couldn't create leader elector: ${problem}`);
      const installed = own ? defaultCommand(known.program, { name: pod.node, address: '' }) : [];
      for (const setting of flags.notSimulated(installed)) passingOver(process)(setting);
      logVersion(process, known.program);
      declareClientHealth(process, known.program, listeners);
      places.apiFrom(pod.node).connect(part, `system:${known.program}`, config);
      if (own) {
        logServing(process, listeners);
        connectLog(own.component.log, process, flags);
        own.component.configure(settings);
        own.component.exitOnLostLease(() => exitWithoutLease(process, known.program));
        return await partProgram(() => own, places.ended, portsFor(own.component))(process, pod);
      }
      const transport: TransportFactory = ({ user, userAgent }) =>
        places.transport({ part, machine: pod.node, user, userAgent });
      return await runAnother(
        process,
        flags,
        known,
        portsFor,
        () => client.another({ transport, part, host: process.world.hostname }),
        settings,
      );
    } catch (error) {
      if (error instanceof FlagError) process.error(`Error: ${error.message}\n`);
      else if (error instanceof StartUpError) logOf(process).error(error.place, error.title, { err: error });
      else throw error;
      stop();
      return 1;
    }
  };
}

function portsOf(process: Process, flags: CommandFlags, usualPort: number): readonly HealthPort[] {
  const [port, address = '0.0.0.0'] = [flags.number('secure-port', usualPort), flags.text('bind-address')];
  if (port < 0 || port > 65_535)
    throw new StartUpError(
      `--secure-port ${port} must be between 0 and 65535, inclusive. 0 for turning off secure port`,
    );
  const problem = port !== 0 && bindProblem(process, address, port);
  if (problem) throw new StartUpError(`failed to create listener: failed to listen on ${address}:${port}: ${problem}`);
  const limits = readTlsLimits(flags.text('tls-min-version'), flags.list('tls-cipher-suites'));
  return port === 0 ? [] : [{ port, tls: limits, ...(address === '0.0.0.0' ? {} : { address }) }];
}

/** @throws StartUpError when its port is taken, as on the machine of the control plane's own */
async function runAnother<Settings extends { readonly election: Election | undefined }>(
  process: Process,
  flags: CommandFlags,
  { program }: FlagTable,
  portsFor: (component: Monitored) => readonly HealthPort[],
  make: () => Configurable<Settings>,
  settings: Settings,
): Promise<number> {
  const instance = make();
  const ports = portsFor(instance);
  const open = openHealthPorts(process, program, ports, ({ address = '0.0.0.0', port }) => {
    instance.dispose();
    throw new StartUpError(
      `failed to create listener: failed to listen on ${address}:${port}: listen tcp ${address}:${port}: bind: address already in use`,
    );
  });
  instance.configure(settings);
  instance.exitOnLostLease(() => exitWithoutLease(process, program));
  logServing(process, ports);
  connectLog(instance.log, process, flags);
  instance.start();
  exitOnSigterm(process, program);
  await process.exited;
  open.dispose();
  instance.dispose();
  return 0;
}

/**
 * Reads the files that the flags name, in the order in which the program does.
 *
 * models cmd/kube-scheduler/app/options: ApplyTo; cmd/kube-controller-manager/app: Config, newServiceAccountTokenController
 * @throws StartUpError
 */
function startUp(process: Process, flags: CommandFlags, kubeconfig: string | undefined): ClientConfig {
  const { files } = process.world;
  const isThere = (flag: string): boolean => flags.text(flag) === undefined || files.isFile(flags.text(flag)!);
  const missing = (...names: string[]): string | undefined => {
    const flag = names.find((name) => !isThere(name));
    return flag && noSuchFile(flags.text(flag)!);
  };
  const serving = missing('tls-cert-file', 'tls-private-key-file');
  if (serving) throw new StartUpError(serving);
  const config = readClientConfig(process, kubeconfig);
  const delegated = (what: string): string => `failed to get delegated ${what} kubeconfig: `;
  if (!isThere('authentication-kubeconfig'))
    throw new StartUpError(
      `${delegated('authentication').repeat(2)}stat ${flags.text('authentication-kubeconfig')}: ${MISSING}`,
    );
  if (!isThere('client-ca-file'))
    throw new StartUpError(`unable to load client CA provider: open ${flags.text('client-ca-file')}: ${MISSING}`);
  const proxies = missing('requestheader-client-ca-file');
  if (proxies) throw new StartUpError(`unable to create request header authentication config: ${proxies}`);
  if (!isThere('authorization-kubeconfig'))
    throw new StartUpError(`${delegated('authorization')}stat ${flags.text('authorization-kubeconfig')}: ${MISSING}`);
  const building = (reason: string): StartUpError =>
    new StartUpError(reason, 'controllermanager.go:278', 'Error building controllers');
  if (!isThere('service-account-private-key-file'))
    throw building(
      `error reading key for service account token controller: open ${flags.text('service-account-private-key-file')}: ${MISSING}`,
    );
  if (!isThere('root-ca-file'))
    throw building(
      `error parsing root-ca-file at ${flags.text('root-ca-file')}: open ${flags.text('root-ca-file')}: ${MISSING}`,
    );
  const signing = missing('cluster-signing-cert-file', 'cluster-signing-key-file');
  if (signing)
    throw building(
      `failed to init kubernetes.io/kubelet-serving certificate controller: error reading CA cert file "${flags.text('cluster-signing-cert-file')}": ${signing}`,
    );
  return config;
}
