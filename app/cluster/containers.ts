import type { ListeningSocket } from './diagnostics.ts';

export interface RunningContainer {
  readonly node: string;
  /** As in the Pod's status: `containerd://…` */
  readonly id: string;
}

/** What a real node knows about a container, and the API does not. Each call throws if the node cannot tell. */
export interface ContainersCapability {
  /** The open TCP and UDP ports of the container's Pod. */
  sockets(container: RunningContainer): Promise<readonly ListeningSocket[]>;
  /** On the container's node, this name now stands for another image than the one that it runs. */
  hasTagMoved(container: RunningContainer, image: string): Promise<boolean>;
}
