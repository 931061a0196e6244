import type { Process } from '../../../linux/processes/process.ts';
import type { PartId } from '../../../../contracts/trace/index.ts';
import type { Election } from '../../../client/leader-election.ts';
import { StatusError } from '../../../machinery/status.ts';
import type { TransportFactory, TransportRequest, UserInfo } from '../../../machinery/transport.ts';
import { klog } from '../../klog.ts';
import { StartUpError } from '../../../settings/errors.ts';

/** What a process shows at the API server's door: a client certificate in PEM, or a token. */
export interface Shown {
  readonly certificate?: string | undefined;
  readonly token?: string | undefined;
}

export const NO_CONFIGURATION =
  'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable';
const TOKEN = '/var/run/secrets/kubernetes.io/serviceaccount/token';

/** What its kubeconfig holds; without one, its Pod's token. models client-go/tools/clientcmd: BuildConfigFromFlags @throws StartUpError */
export function shownBy({ world: { files } }: Process, kubeconfig: string | undefined): Shown {
  if (kubeconfig === undefined) {
    if (!files.isFile(TOKEN)) throw new StartUpError(NO_CONFIGURATION);
    return { token: files.readText(TOKEN) };
  }
  const text = files.readText(kubeconfig);
  const certificate = /^\s*client-certificate-data:\s*(\S+)/m.exec(text)?.[1];
  return {
    certificate: certificate && Buffer.from(certificate, 'base64').toString(),
    token: /^\s*token:\s*(\S+)/m.exec(text)?.[1],
  };
}

/**
 * The door of a scheduler or manager that somebody started beside the control plane's own. It is who it proved to be, with
 * that user's rights; what it is refused stands in its log.
 * @param usual the user that the part takes itself for
 */
export function doorOf(
  process: Process,
  transport: TransportFactory,
  part: PartId,
  usual: string,
  user: UserInfo,
  election: Election | undefined,
): TransportFactory {
  let hasLed = false;
  const noteLease = ({ method, path }: TransportRequest): void => {
    if (hasLed || !election || method === 'GET' || !path.includes(`/${election.namespace}/leases`)) return;
    hasLed = true;
    if (!process.ended)
      klog(process)('I', 'leaderelection.go:272', `"Successfully acquired lease" ${lockOf(election)}`);
  };
  return (caller) => {
    const door = transport({
      part,
      machine: process.world.network.node,
      userAgent: caller.userAgent,
      user: caller.user.name === usual ? user : caller.user,
    });
    return {
      watch: (request, signal) => door.watch(request, signal),
      send: <T>(request: TransportRequest) =>
        door.send<T>(request).then(
          (answer) => {
            noteLease(request);
            return answer;
          },
          (error: unknown) => {
            if (error instanceof StatusError && error.code === 403 && !process.ended)
              tellRefusal(process, request, error.message);
            throw error;
          },
        ),
    };
  };
}

export const lockOf = ({ namespace, lease }: Election): string => `lock="${namespace}/${lease}"`;

function tellRefusal(process: Process, { method, path }: TransportRequest, message: string): void {
  const [, namespace, lease] = /namespaces\/([^/]+)\/leases\/([^/]+)$/.exec(path) ?? [];
  const error = `err=${JSON.stringify(message)}`;
  if (method !== 'GET') klog(process)('E', 'runtime.go:221', `"Unhandled Error" ${error}`);
  else if (lease)
    klog(process)('E', 'leaderelection.go:441', `"Error retrieving lease lock" ${error} lock="${namespace}/${lease}"`);
  else klog(process)('E', 'reflector.go:205', `"Failed to watch" ${error} logger="UnhandledError"`);
}
