// When a static Pod's container last failed, and when it runs next. Its node knows that without an API server.
import { ifReadable, type NodePods } from '../../../contracts/inspection/node-facts.ts';

export interface Runs {
  /** The start of its latest run that has ended, if that ended with an error. */
  readonly failedAt: number | undefined;
  readonly runningSince: number | undefined;
  /** The start of the run after that failure, which may have begun. */
  readonly retryAt: number | undefined;
}

/** Undefined: its containers cannot be read. @param name of a component, such as `etcd` */
export function runsOf(name: string, node: string, facts: NodePods | undefined): Runs | undefined {
  const pod = `kube-system/${name}-${node}`;
  const sandboxes = ifReadable(facts?.sandboxes)?.filter((one) => one.pod === pod);
  if (!sandboxes) return undefined;
  const containers = sandboxes.flatMap((one) => one.containers);
  const ended = containers.findLast(({ state }) => state === 'exited');
  const runningSince = containers.find(({ state }) => state === 'running')?.startedAt;
  const worker = ifReadable(facts?.workers)?.find((one) => one.pod === pod);
  return {
    failedAt: ended?.exitCode ? (ended.startedAt ?? ended.finishedAt) : undefined,
    runningSince,
    retryAt: runningSince ?? worker?.containers[0]?.nextStartAt,
  };
}
