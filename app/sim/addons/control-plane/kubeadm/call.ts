import type { RuntimeError } from '../../../container-runtime/cri.ts';
import { posix } from 'node:path';
import type { ApiClient } from '../../../client/api-client.ts';
import type { Members } from '../../../etcd/members.ts';
import { ask } from '../../../linux/processes/ask.ts';
import { NotSimulatedError } from '../../../linux/processes/not-simulated.ts';
import type { Process } from '../../../linux/processes/process.ts';
import { isNotFound } from '../../../machinery/status.ts';
import type { Transport } from '../../../machinery/transport.ts';

export const ADMIN_CONF = '/etc/kubernetes/admin.conf';
export const KUBELET_CONF = '/etc/kubernetes/kubelet.conf';
export const CA_FILE = '/etc/kubernetes/pki/ca.crt';

/** What kubeadm needs of the node that it runs on. */
export interface KubeadmNode {
  readonly isWorker: boolean;
  /** With an administrator's rights. Each command first checks for the credential that the real one needs. */
  readonly transport: Transport;
  /** Each `host:port` at which this node finds an API server. */
  readonly endpoints: readonly string[];
  /** The address and names of the API servers' load balancer. Empty if there is none. */
  readonly loadBalancer: readonly string[];
  /** Some of etcd's members run on machines that are no control plane nodes. */
  readonly hasEtcdMachines: boolean;
  readonly etcdMembers: Members;
  addressOf(node: string): string | undefined;
  /** The text of each static Pod manifest that this node needs, by component. */
  manifests(): Readonly<Record<string, string>>;
  /** Of the installed kubeadm package. */
  release(): string;
  /** The kubeconfig, certificates and flags of a joined node, by path. */
  joinFiles(): Readonly<Record<string, string>>;
  isKubeletRunning(): boolean;
  /** Undefined: the runtime answers. */
  runtimeRefusal(): RuntimeError | undefined;
  stopKubelet(): void;
  restartKubelet(): void;
  pullImage(image: string): void;
  removePods(): Promise<void>;
}

/** One run of a kubeadm command. */
export interface Call {
  readonly process: Process;
  readonly node: KubeadmNode;
  readonly client: ApiClient;
  readonly args: readonly string[];
  readonly flags: ReadonlyMap<string, string>;
  readonly say: (...lines: string[]) => void;
}

/** A refusal that the real kubeadm makes too. */
export class KubeadmError extends Error {}

export const isOn = ({ flags }: Call, name: string): boolean => flags.get(name) === 'true';

export function ifNotFound(error: unknown): undefined {
  if (isNotFound(error)) return undefined;
  throw error;
}

/** The simulated machines have fixed names and addresses. @param possible values by flag, besides this node's own */
export function expectSimulatedValues(
  { flags, node, process }: Call,
  command: string,
  possible: Readonly<Record<string, readonly string[]>> = {},
): void {
  const { hostname } = process.world;
  const own = { 'apiserver-advertise-address': [node.addressOf(hostname)], 'node-name': [hostname] };
  for (const [flag, values] of Object.entries({ ...own, ...possible }))
    if (flags.has(flag) && !values.includes(flags.get(flag)!))
      throw new NotSimulatedError(
        'flag',
        `kubeadm ${command} --${flag}=${flags.get(flag)}`,
        `Nothing was changed. Use ${values[0]}.`,
      );
}

export function readFile({ process }: Call, path: string, purpose: string): string {
  const { files } = process.world;
  if (!files.isFile(path)) throw new KubeadmError(`${purpose}: open ${path}: no such file or directory`);
  return files.readText(path);
}

export function writeFile({ process }: Call, path: string, text: string): void {
  const { files } = process.world;
  files.makeDirectories(posix.dirname(path));
  files.write(path, text);
  files.changeMode(path, 0o600);
}

export function expectAdmin(call: Call): void {
  readFile(call, ADMIN_CONF, 'failed to load admin kubeconfig');
}

export async function confirm(call: Call, phase: string): Promise<void> {
  if (['yes', 'force', 'dry-run'].some((flag) => isOn(call, flag))) return;
  const answer = await ask(call.process, `[${phase}] Are you sure you want to proceed? [y/N]: `);
  if (answer !== 'y' && answer !== 'yes')
    throw new KubeadmError("won't proceed; the user didn't answer (Y|y) in order to continue");
}

/** @param failures message by the name of the check */
export function preflight({ flags, say }: Call, failures: ReadonlyMap<string, string>): void {
  const ignored = flags.get('ignore-preflight-errors')?.toLowerCase().split(',') ?? [];
  const errors: string[] = [];
  for (const [check, message] of failures) {
    if (ignored.includes('all') || ignored.includes(check.toLowerCase())) say(`\t[WARNING ${check}]: ${message}`);
    else errors.push(`\t[ERROR ${check}]: ${message}`);
  }
  if (errors.length === 0) return;
  say(
    '[preflight] Some fatal errors occurred:',
    ...errors,
    '[preflight] If you know what you are doing, you can make a check non-fatal with `--ignore-preflight-errors=...`',
  );
  throw new KubeadmError('error execution phase preflight: preflight checks failed');
}

/** Checks every second. False when the time is up. */
export async function waitFor({ process }: Call, seconds: number, isDone: () => Promise<boolean>): Promise<boolean> {
  for (let waited = 0; waited < seconds; waited++) {
    await process.sleep(1_000);
    // The API server is away while it restarts.
    if (await isDone().catch(() => false)) return true;
  }
  return false;
}
