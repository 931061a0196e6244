import type { Cause } from '../../../contracts/trace/index.ts';
import { ControlLoop } from '../../client/control-loop.ts';
import { nodes } from '../../client/resource-types.ts';
import { isNotFound } from '../../machinery/status.ts';
import { instanceIdOf } from '../account.ts';
import type { CloudLoop, CloudLoopContext } from './loop.ts';

/** How often the account is asked about silent nodes. models cloud-node-lifecycle-controller: nodeMonitorPeriod */
const PERIOD_MS = 5_000;
const SHUTDOWN = { key: 'node.cloudprovider.kubernetes.io/shutdown', effect: 'NoSchedule' };

/**
 * A node whose instance is gone from the account goes too; one whose instance is stopped is tainted until it is Ready
 * again. Nobody asks about nodes that are Ready. models k8s.io/cloud-provider/controllers/nodelifecycle
 */
export const nodeLoop: CloudLoop = {
  name: 'cloud-node-lifecycle-controller',
  serviceAccount: 'node-controller',
  eventSource: 'cloud-node-lifecycle-controller',
  start(context) {
    /** The polling acts on a node's last change. */
    const causes = new Map<string, Cause>();
    const loop = new ControlLoop('cloud-node-lifecycle-controller', context.clock, {
      reconcile: (name, cause) => lookAt(name, context, causes.get(name) ?? cause, cause),
    });
    context.nodes.handle({
      onAdd: ({ metadata }, cause) => loop.queue.add(metadata.name, cause),
      onUpdate: ({ metadata }, _, cause) => void causes.set(metadata.name, cause),
      onDelete: ({ metadata }) => void causes.delete(metadata.name),
    });
    return loop;
  },
};

async function lookAt(
  name: string,
  { account, client, nodes: known, events }: CloudLoopContext,
  cause: Cause,
  poll: Cause,
): Promise<{ requeueAfterMs: number } | void> {
  const node = known.get(name);
  const id = instanceIdOf(node?.spec?.providerID);
  if (!node || id === undefined) return;
  const isReady = node.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True');
  const instance = account.instances.get(id);
  const isTainted = node.spec?.taints?.some(({ key }) => key === SHUTDOWN.key) ?? false;
  if (!isReady && !instance) {
    // The last change of a stopped machine's node came from the stop, which deletes nothing.
    const grounds = isTainted ? poll : cause;
    events.event(
      { kind: 'Node', apiVersion: 'v1', metadata: node.metadata },
      'Normal',
      'DeletingNode',
      `Deleting node ${name} because it does not exist in the cloud provider`,
      grounds,
    );
    await client.delete(nodes, undefined, name, undefined, grounds).catch((error: unknown) => {
      if (!isNotFound(error)) throw error;
    });
    return;
  }
  if (isTainted ? isReady : !isReady && instance?.state === 'stopped') {
    const others = (node.spec?.taints ?? []).filter(({ key }) => key !== SHUTDOWN.key);
    await client.patch(
      nodes,
      undefined,
      name,
      {
        metadata: { resourceVersion: node.metadata.resourceVersion },
        spec: { taints: [...others, ...(isTainted ? [] : [SHUTDOWN])] },
      },
      cause,
    );
  }
  return { requeueAfterMs: PERIOD_MS };
}
