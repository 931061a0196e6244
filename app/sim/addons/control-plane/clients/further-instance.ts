import type { Process } from '../../../linux/processes/process.ts';
import type { PartId } from '../../../../contracts/trace/index.ts';
import type { TransportFactory, UserInfo } from '../../../machinery/transport.ts';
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
 * that user's rights.
 * @param usual the user that the part takes itself for
 */
export function doorOf(
  process: Process,
  transport: TransportFactory,
  part: PartId,
  usual: string,
  user: UserInfo,
): TransportFactory {
  return (caller) =>
    transport({
      part,
      machine: process.world.network.node,
      userAgent: caller.userAgent,
      user: caller.user.name === usual ? user : caller.user,
    });
}
