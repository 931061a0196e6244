/** One step in the life of a container. Kubernetes stores few of them, and none to the millisecond. */
export type ContainerStep =
  | { readonly type: 'started' | 'hook-started' | 'hook-ended' }
  | { readonly type: 'port-opened' | 'port-closed'; readonly port: number }
  /** The kubelet begins to stop it. `message` is that of the event Killing. */
  | { readonly type: 'stopping'; readonly message: string; readonly graceSeconds: number }
  | { readonly type: 'hook-failed'; readonly error: string }
  | { readonly type: 'signalled'; readonly signal: string }
  | { readonly type: 'exited'; readonly exitCode: number; readonly reason: string };

export type ContainerEvent = ContainerStep & { readonly at: number; readonly container: string };

/** A node's Service rules began or ceased to name an address. */
export interface RuleEvent {
  readonly at: number;
  readonly node: string;
  readonly isRouted: boolean;
}

/** What happened on the nodes of a copy, oldest first and on its clock. */
export interface NodeHistory {
  containerEvents(podUid: string): readonly ContainerEvent[];
  ruleEvents(address: string): readonly RuleEvent[];
}
