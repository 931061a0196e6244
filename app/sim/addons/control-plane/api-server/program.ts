import { AuditPolicyError } from '../../../apiserver/audit/policy.ts';
import type { ApiServer, ApiServerSettings } from '../../../apiserver/server.ts';
import type { EtcdClient } from '../../../etcd/etcd-client.ts';
import type { Component } from '../../../machinery/component.ts';
import { defaultCommand } from '../../../kubelet/static-pods/control-plane.ts';
import type { HostedProgram } from '../../../linux/processes/hosted.ts';
import { isSecondInstance } from '../../../linux/processes/instances.ts';
import { NotSimulatedError } from '../../../linux/processes/not-simulated.ts';
import type { Process } from '../../../linux/processes/process.ts';
import type { HardwareRecords } from '../../../machinery/nodes/hardware-records.ts';
import { acceptTls, type ServerIdentity } from '../../../network/tls.ts';
import { CommandFlags } from '../../../settings/command-flags.ts';
import { FlagError, StartUpError } from '../../../settings/errors.ts';
import { API_SERVER_FLAGS } from '../../../settings/flags/kube-apiserver.ts';
import { logOf } from '../../../linux/processes/process-log.ts';
import type { EtcdPlaces } from '../etcdctl/call.ts';
import { partProgram, passingOver, reportExpiries } from '../part.ts';
import { readEncryption } from './encryption-file.ts';
import { declareApiServerHealth } from '../health.ts';
import { settingsOf } from './settings.ts';
import { memberAt } from './member-at.ts';
import { awaitEtcd, missEtcd } from './start-up.ts';
import { connectLog, logServing, logVersion } from '../logging/start-and-exit.ts';
import { logEtcdFailures } from '../logging/etcd-connection.ts';

const SECURE_PORT = 6443;
/** models encryptionconfig/controller: EncryptionConfigFileChangePollDuration */
const RELOAD_MS = 60_000;
/** Present once an API server has encrypted: earlier versions accepted the flag, and stored everything as it was. */
const HAS_ENCRYPTED = '/sim/encryption';

export interface ApiServerPlaces {
  readonly apiServer: ApiServer;
  /** The same server, under its name among several. */
  readonly instance: Component;
  readonly etcd: EtcdClient;
  /** Names of the components that ended with their containers. */
  readonly ended: Set<string>;
  readonly certificate: string;
  readonly database: EtcdPlaces;
  readonly records: HardwareRecords;
}

/**
 * `kube-apiserver` in its container: it obeys the flags of its manifest, and listens on the node's address, so that Pods reach
 * it by the Service `kubernetes`. A command line or a file that is wrong keeps it from starting.
 */
export function apiServerProgram(places: ApiServerPlaces): HostedProgram {
  const { apiServer, instance, etcd, ended, database } = places;
  const part = partProgram(() => instance, ended);
  const stop = (): void => {
    if (apiServer.running) ended.add(instance.id);
    apiServer.stop();
  };
  const serve: HostedProgram = async (process, pod) => {
    const isSecond = isSecondInstance(process);
    const read = readSettings(process);
    if (!read && !isSecond) stop();
    if (!read) return 1;
    if (isSecond) throw new NotSimulatedError('tool', 'a second kube-apiserver', 'Change the manifest of the first.');
    const { flags, settings } = read;
    apiServer.configure(settings);
    logVersion(process, 'kube-apiserver');
    connectLog(apiServer.log, process, flags);
    logAdmissionPlugins(process, apiServer);
    const ending = missEtcd(process, pod, flags, database, stop);
    if (ending) return ending;
    etcd.useEndpoints(flags.list('etcd-servers')!.flatMap((url) => memberAt(url, pod.node, database)?.name ?? []));
    const wasServing = process.world.isResumed && apiServer.running;
    // Earlier versions switched a server off inside its container. Such a one does not look for etcd.
    const isSwitchedOff = !apiServer.running && !ended.has(instance.id);
    if (!etcd.hasQuorum && !wasServing && !isSwitchedOff) {
      stop();
      const exitCode = await awaitEtcd(process, flags, database, etcd);
      if (exitCode !== undefined) return exitCode;
    }
    reportIgnoredFlags(process, flags, { name: pod.node, address: database.addressOf(pod.node)! });
    startEncrypting(process, flags, places);
    const { certificate } = settings.serving ?? places;
    const server = listen(process, apiServer, { certificate, protocol: 'h2', ...settings.tls });
    logServing(process, [{ port: SECURE_PORT }]);
    const failures = logEtcdFailures(process, flags, database, etcd);
    // A real one would fail its probes without etcd, and be restarted.
    const watching = database.listeners.onDidChange(() => {
      const lost = apiServer.running && missEtcd(process, pod, flags, database, stop);
      if (lost) process.contain(lost.then((code) => process.end(code)));
    });
    try {
      return await part(process, pod);
    } finally {
      watching.dispose();
      failures.dispose();
      apiServer.audit.useBackend(undefined);
      server.close();
    }
  };
  return async (process, pod) => {
    const health = declareApiServerHealth(process, apiServer, etcd);
    try {
      return await serve(process, pod);
    } finally {
      health.dispose();
    }
  };
}

/** Undefined: something is wrong, and its log says what. models component-base/cli: Run */
function readSettings(process: Process): { flags: CommandFlags; settings: ApiServerSettings } | undefined {
  try {
    const flags = new CommandFlags(process.argv, API_SERVER_FLAGS);
    return { flags, settings: settingsOf(process, flags) };
  } catch (error) {
    if (error instanceof FlagError) process.error(`Error: ${error.message}\n`);
    else if (error instanceof AuditPolicyError || error instanceof StartUpError)
      logOf(process).error('run.go:72', 'command failed', { err: error });
    else throw error;
    return undefined;
  }
}

function listen(process: Process, apiServer: ApiServer, identity: ServerIdentity): { close(): void } {
  return process.world.network.listen({ port: SECURE_PORT, process: 'kube-apiserver' }, (connection) => {
    if (!apiServer.running) return connection.close();
    void acceptTls(connection, identity).then(
      (client) => (client ? apiServer.accept(connection, client.certificate) : connection.close()),
      () => connection.close(),
    );
  });
}

function logAdmissionPlugins(process: Process, { admissionPlugins }: ApiServer): void {
  for (const [kind, names] of Object.entries(admissionPlugins)) {
    const loaded = `Loaded ${names.length} ${kind} admission controller(s) successfully in the following order`;
    logOf(process).plain('info', 'plugins.go:157', `${loaded}: ${names.join(',')}.`);
  }
}

function reportIgnoredFlags(process: Process, flags: CommandFlags, machine: { name: string; address: string }): void {
  const ignored = flags.notSimulated(defaultCommand('kube-apiserver', machine));
  if (!flags.text('client-ca-file')) ignored.push('--client-ca-file left out');
  for (const setting of ignored) passingOver(process)(setting);
  const clientCertificates = ['etcd-certfile', 'kubelet-client-certificate', 'proxy-client-cert-file'];
  reportExpiries(
    process,
    clientCertificates.map((flag) => flags.text(flag)),
  );
}

function startEncrypting(process: Process, flags: CommandFlags, { apiServer, records }: ApiServerPlaces): void {
  const path = flags.text('encryption-provider-config');
  if (!path) return;
  if (!records.get(HAS_ENCRYPTED)) {
    if (process.world.isResumed && process.world.machine.earlierRelease) apiServer.rewriteUnreadable();
    records.put(HAS_ENCRYPTED, {});
  }
  if (flags.isOn('encryption-provider-config-automatic-reload')) process.contain(reloadKeys(process, path, apiServer));
}

async function reloadKeys(process: Process, path: string, { encryption }: ApiServer): Promise<void> {
  for (;;) {
    await process.sleep(RELOAD_MS);
    try {
      encryption.use(readEncryption(process, path));
    } catch (error) {
      if (!(error instanceof StartUpError)) throw error;
      const err = `error processing encryption config file ${path}: ${error.message}`;
      logOf(process).error('controller.go:182', 'Unhandled Error', { err });
    }
  }
}
