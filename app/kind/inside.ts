import type Docker from 'dockerode';
import { OrreryError } from '../base/errors/index.ts';
import type { InsideCapability, KubeClient } from '../cluster/cluster.ts';
import { addressOf, serviceName } from '../cluster/service-names.ts';
import { logDefect } from '../shared/defect.ts';
import { execute } from './engine.ts';

const PATIENCE_MS = 5_000;
/** As runc and crun report it. */
const NO_SUCH_PROGRAM = /executable file .*not found/;
/** As BusyBox's wget and curl report it. */
const TIMED_OUT = /download timed out|curl: \(28\)/;
/** kubectl says this only of a command that it has started. */
const HAS_RUN = /command terminated with exit code/;
const EXEC_LIMIT_SECONDS = '20';
/** As kubeadm leaves it on a control plane. */
const ADMIN = '/etc/kubernetes/admin.conf';

export interface InsideOptions {
  readonly client: KubeClient;
  readonly controlPlanes: readonly string[];
  /** The one of them on which kubectl is run. */
  readonly controlPlane: () => string;
  readonly nodes: () => readonly string[];
  readonly container: (node: string) => Docker.Container;
}

/** For an address: without an API server the last one known holds, as it does in the rules of the machines. */
const LOOK_UP_MS = 3_000;

/** Checks tell a dropped request from a refused one by these words, which the simulator uses too. */
export function reasonIn(output: string, seconds: string): string {
  if (TIMED_OUT.test(output)) return `no answer within ${seconds} s`;
  return output.split('\n').find((line) => line.trim() && !line.startsWith('Defaulted container')) ?? 'no response';
}

/**
 * Requests from within a kind cluster by real means: `kubectl exec` into a Pod, whose own resolver and wget ask, or curl on a
 * machine, whose packet rules are followed. Without a start they come from the first worker that runs.
 */
export class KindRequests implements InsideCapability {
  readonly #options: InsideOptions;
  readonly #known = new Map<string, string>();

  constructor(options: InsideOptions) {
    this.#options = options;
  }

  async get(
    url: string,
    { node, pod, timeoutMs = PATIENCE_MS, headers = {} }: Parameters<InsideCapability['get']>[1] = {},
  ): Promise<{ code: number; body: string }> {
    const seconds = String(Math.max(1, Math.round(timeoutMs / 1000)));
    if (pod !== undefined) return this.#fromPod(url, pod, seconds);
    return this.#fromNode(url, node ?? (await this.#anyNode()), seconds, headers);
  }

  exec(target: { namespace: string; pod: string; container: string }, script: string): Promise<{ code: number }> {
    const { container, controlPlane } = this.#options;
    const kubectl = ['timeout', EXEC_LIMIT_SECONDS, 'kubectl', `--kubeconfig=${ADMIN}`];
    const where = ['-n', target.namespace, target.pod, '-c', target.container];
    return execute(container(controlPlane()), [...kubectl, 'exec', ...where, '--', 'sh', '-c', script]);
  }

  async #anyNode(): Promise<string> {
    const { container, nodes, controlPlanes, controlPlane } = this.#options;
    const workers = nodes().filter((node) => !controlPlanes.includes(node));
    for (const node of workers)
      if ((await container(node).inspect().catch(logDefect))?.State.Status === 'running') return node;
    return controlPlane();
  }

  async #fromPod(url: string, pod: string, seconds: string): Promise<{ code: number; body: string }> {
    const { container, controlPlane } = this.#options;
    const [namespace = 'default', name = ''] = pod.split('/');
    const kubectlExec = ['kubectl', `--kubeconfig=${ADMIN}`, 'exec', '-n', namespace, name, '--'];
    const inPod = (...command: string[]): ReturnType<typeof execute> =>
      execute(container(controlPlane()), [...kubectlExec, ...command]);
    let { code, output } = await inPod('wget', '-q', '-O-', '-T', seconds, url);
    if (code !== 0 && NO_SUCH_PROGRAM.test(output))
      ({ code, output } = await inPod('curl', '-fsS', '-m', seconds, url));
    if (code !== 0 && NO_SUCH_PROGRAM.test(output))
      throw new OrreryError('no-http-client', `Pod ${pod} has neither wget nor curl.`, {
        remedy: 'Send the request from another Pod, such as one that runs busybox.',
      });
    if (code === 0) return { code: 200, body: output };
    const refused = /(?:HTTP\/[\d.]+|returned error:) (\d{3})/.exec(output)?.[1];
    if (refused) return { code: Number(refused), body: '' };
    throw new OrreryError(
      HAS_RUN.test(output) ? 'no-answer' : 'not-sent',
      `${url} from ${pod}: ${reasonIn(output, seconds)}`,
    );
  }

  /** A machine does not ask the cluster's names: the Service's address is looked up for it. */
  async #fromNode(
    url: string,
    node: string,
    seconds: string,
    headers: Readonly<Record<string, string>>,
  ): Promise<{ code: number; body: string }> {
    const { container, nodes } = this.#options;
    if (!nodes().includes(node))
      throw new OrreryError('unknown-node', `There is no node called ${node}.`, {
        remedy: `Nodes are: ${nodes().join(', ')}.`,
      });
    const { code, output } = await execute(container(node), [
      'curl',
      '-s',
      '-S',
      '-m',
      seconds,
      ...Object.entries(headers).flatMap(([name, value]) => ['-H', `${name}: ${value}`]),
      '-w',
      '\n%{http_code}',
      await this.#addressed(url),
    ]).catch((cause: Error) => {
      throw new OrreryError('not-sent', `${url} from ${node}: ${cause.message}`, { cause });
    });
    const [, body = '', status = '0'] = /^([\s\S]*)\n(\d{3})\s*$/.exec(output) ?? [];
    if (code !== 0) throw new OrreryError('no-answer', `${url} from ${node}: ${reasonIn(output, seconds)}`);
    return { code: Number(status), body };
  }

  async #addressed(url: string): Promise<string> {
    const target = new URL(url);
    if (/^[\d.]+$/.test(target.hostname)) return url;
    const name = serviceName(target.hostname);
    const key = JSON.stringify(name);
    const address = await addressOf(name, this.#options.client, AbortSignal.timeout(LOOK_UP_MS)).catch(() =>
      this.#known.get(key),
    );
    if (!address)
      throw new OrreryError(
        'unknown-host',
        `There is no ${name.host === undefined ? '' : `Pod ${name.host} behind `}Service ${name.service} in ${name.namespace}.`,
      );
    this.#known.set(key, address);
    target.hostname = address;
    return target.href;
  }
}
