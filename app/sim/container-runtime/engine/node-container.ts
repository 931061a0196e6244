import { NAMESPACE_TYPES } from '../../../cluster/node-facts/files.ts';
import { isStaticPodUid } from '../../../contracts/inspection/node-facts.ts';
import type { ContainerProcess, NodeContainer } from '../../../contracts/inspection/node-facts.ts';
import { namespaceNumber } from '../../linux/filesystem/special.ts';
import type { PidNamespace } from '../../linux/processes/pid-namespace.ts';
import { cgroupPathOf } from './cgroup-path.ts';
import type { Container } from './container.ts';

export function nodeContainer(container: Container, nodePids: PidNamespace): NodeContainer {
  const { id, config, startedAt, finishedAt, exitCode, reason } = container.status();
  return {
    id,
    name: config.name,
    image: config.image,
    state: container.state,
    startedAt: startedAt || undefined,
    ...(container.state === 'exited' && { finishedAt, exitCode, reason }),
    process: firstProcess(container, nodePids),
  };
}

function firstProcess({ id, main, sandbox, cgroup }: Container, nodePids: PidNamespace): ContainerProcess | undefined {
  const init = nodePids.processes.get(1);
  if (!main || main.ended || !init) return undefined;
  return {
    pid: nodePids.pidOf(main),
    // Arguments may hold a Secret's value, except in a static Pod.
    command: isStaticPodUid(sandbox.podUid) ? main.argv : [main.name],
    namespaces: NAMESPACE_TYPES.map((type) => ({
      type,
      id: namespaceNumber(type, main.world.namespaces[type]!),
      nodeId: namespaceNumber(type, init.world.namespaces[type]!),
    })),
    cgroup: cgroupPathOf(sandbox, id),
    memoryBytes: cgroup.memoryUsed,
    memoryLimitBytes: cgroup.resources.memoryLimitBytes,
    cpuLimitMillis: cgroup.resources.cpuLimitMillis,
  };
}
