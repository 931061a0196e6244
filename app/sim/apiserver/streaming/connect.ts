import type { Pod } from '../../../contracts/k8s/index.ts';
import { newBadRequest, newForbidden, newPlainRefusal, newUnknownError } from '../../machinery/errors.ts';
import type { KubeletServer } from '../../machinery/nodes/kubelet-server.ts';
import { StatusError } from '../../machinery/status.ts';
import { isTrue } from '../filters/request-info.ts';
import type { Answer } from '../handlers/answer.ts';
import type { RouterOptions } from '../handlers/router-options.ts';
import type { RequestContext } from '../interfaces.ts';
import type { Registry } from '../registry/registry.ts';
import { callKubelet } from './call-kubelet.ts';
import { containerOf } from './log.ts';
import { servePortForward, type DialPort } from './port-forward.ts';
import { endingWhenSaved, readWhenSaved } from '../../machinery/saved-session.ts';
import { serveRemoteCommand } from './remote-command.ts';

/**
 * exec, attach and portforward of a Pod: checks all that can be checked, then answers with what to do once the protocol has been changed.
 *
 * models pkg/registry/core/pod/rest: ExecREST, AttachREST, PortForwardREST
 */
export async function connectPod(
  registry: Registry,
  context: RequestContext,
  options: RouterOptions,
  isUpgrade = true,
): Promise<Answer> {
  const { info, query } = context;
  mayCreate(context, options);
  const pod = registry.get(info.namespace, info.name).object as unknown as Pod;
  const target = { namespace: info.namespace, name: info.name };
  if (info.subresource === 'portforward') {
    const kubelet = await kubeletOf(pod, `/portForward/${info.namespace}/${info.name}`, context, options, isUpgrade);
    const ports = (query['ports'] ?? '').split(',').filter(Boolean).map(Number);
    const dial: DialPort = async (port) => {
      const connection = await kubelet.portForward(target, port);
      const saved = options.commands?.begin();
      if (!saved) return connection;
      return {
        input: readWhenSaved(connection.input, saved),
        output: connection.output,
        close: () => connection.close(),
      };
    };
    return {
      type: 'connect',
      code: 101,
      connect: async (upgrade) => servePortForward(upgrade, ports, dial, options.clock),
    };
  }
  const phase = pod.status?.phase;
  if (phase === 'Succeeded' || phase === 'Failed')
    throw newBadRequest(
      `cannot ${info.subresource === 'exec' ? 'exec into' : 'attach to'} a container in a completed pod; current phase is ${phase}`,
    );
  const container = containerOf(pod, query['container']);
  const path = `/${info.subresource}/${info.namespace}/${info.name}/${container}`;
  const kubelet = await kubeletOf(pod, path, context, options, isUpgrade);
  const command = JSON.parse(query['command'] ?? '[]') as string[];
  const tty = isTrue(query['tty']);
  const wanted = {
    stdin: isTrue(query['stdin']),
    stdout: isTrue(query['stdout']),
    stderr: isTrue(query['stderr']) && !tty,
    tty,
    command,
  };
  return {
    type: 'connect',
    code: 101,
    connect: async (upgrade) => {
      if (!wanted.stdin && !wanted.stdout && !wanted.stderr)
        throw newPlainRefusal(400, 'you must specify at least 1 of stdin, stdout, stderr');
      const asked = { ...wanted, cause: context.cause };
      // Orrery's own requests are not traced.
      const text = context.cause.length > 0 ? `${info.subresource} ${info.name}: ${command.join(' ')}` : undefined;
      const saved = options.commands?.begin(text?.replace(/: $/, ''));
      const session = await (
        info.subresource === 'exec' ? kubelet.exec(target, container, asked) : kubelet.attach(target, container, asked)
      ).catch((error: unknown) => {
        saved?.end();
        if (error instanceof StatusError && error.plainText === undefined) return error;
        throw error;
      });
      if (session instanceof StatusError || !saved) return serveRemoteCommand(upgrade, wanted, session);
      return serveRemoteCommand(upgrade, wanted, endingWhenSaved(session, saved));
    },
  };
}

async function kubeletOf(
  pod: Readonly<Pod>,
  path: string,
  context: RequestContext,
  options: RouterOptions,
  isUpgrade: boolean,
): Promise<KubeletServer> {
  if (!pod.spec?.nodeName) throw newBadRequest(`pod ${pod.metadata?.name} does not have a host assigned`);
  if (!isUpgrade) throw newBadRequest('Upgrade request required');
  const kubelet = await callKubelet(pod.spec.nodeName, path, context, options);
  const refusal = kubelet.refusal?.('/exec');
  if (refusal) throw newUnknownError(`unable to upgrade connection: ${refusal.body}`);
  return kubelet;
}

/** A WebSocket begins with GET; what it does needs the right to create. models features: AuthorizePodWebsocketUpgradeCreatePermission */
function mayCreate({ info, user }: RequestContext, { rbac }: RouterOptions): void {
  if (
    info.verb === 'create' ||
    user.groups.includes('system:masters') ||
    rbac.authorize({ ...info, verb: 'create', user }).allowed
  )
    return;
  throw newForbidden(
    { group: '', resource: 'pods' },
    info.name,
    `User ${JSON.stringify(user.name)} cannot create resource "pods/${info.subresource}" in API group "" in the namespace ${JSON.stringify(info.namespace)}`,
  );
}
