import type { Event } from '../base/lifecycle/index.ts';
import type { Cluster } from './cluster.ts';
import type { NodeHistory } from './node-history.ts';

/**
 * A cluster in memory, for a rehearsal. Its clock is paused, it opens no port and it connects to nothing outside.
 * Its Services take their endpoints in turn, so as many requests as endpoints reach them all.
 */
export interface ClusterCopy extends AsyncDisposable {
  readonly cluster: Cluster;
  /** A port has closed, or a node has new Service rules. */
  readonly onDidChangePaths: Event<void>;
  /** Nobody is told, not even the cloud provider. */
  powerOff(node: string): void;
  readonly history: NodeHistory;
  /** The end of a container's log, without letting time pass. */
  logOf(podUid: string, container: string, previous: boolean): string;
  /** The addresses to which this one has opened a TCP connection. */
  serversOf(address: string): readonly string[];
  /** The webhooks and extension servers outside the cluster that it was kept from calling. */
  blockedCalls(): readonly string[];
}

/** Each call starts another copy of the same moment. */
export type OpenCopy = () => Promise<ClusterCopy>;

export interface CopiesCapability {
  /** @throws `containers-held` */
  capture(): OpenCopy;
}
