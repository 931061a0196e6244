import type { Clock } from '../../../base/clock/index.ts';
import type { Store } from '../../etcd/store.ts';
import type { HandledRequest } from '../filters/handled-request.ts';
import type { CommandSaving } from '../../machinery/saved-session.ts';
import type { KubeletConnections } from '../../machinery/nodes/kubelet-server.ts';
import type { Connection } from '../../machinery/streams.ts';
import type { Transport } from '../../machinery/transport.ts';
import type { BuiltInSchemas } from '../../resources/schemas/index.ts';
import type { ServiceAccountTokens } from '../authentication/service-account-tokens.ts';
import type { RbacAuthorizer } from '../authorization/rbac.ts';
import type { Aggregator } from '../aggregator/aggregator.ts';
import type { Discovery } from '../discovery/discovery.ts';
import type { Authorizer } from '../interfaces.ts';
import type { RequestMetrics } from '../filters/request-metrics.ts';
import type { FlowControl } from '../flow-control/flow-control.ts';
import type { OpenApiV2 } from '../openapi/openapi-v2.ts';
import type { OpenApiV3 } from '../openapi/openapi-v3.ts';
import type { Encryption } from '../registry/encryption.ts';
import type { ServedResources } from '../registry/served-resources.ts';
import type { WatchCache } from '../watch-cache/watch-cache.ts';
import type { PartHealth } from './component-status.ts';
import type { CallTracer } from '../outbound/call-tracer.ts';
import type { ServerNetwork } from '../outbound/server-network.ts';

/** What the handlers reach of the server. */
export interface RouterOptions {
  readonly served: ServedResources;
  readonly aggregator: Aggregator;
  readonly cache: WatchCache;
  readonly store: Store;
  readonly schemas: BuiltInSchemas;
  readonly clock: Clock;
  readonly tokens: ServiceAccountTokens;
  readonly rbac: RbacAuthorizer;
  readonly authorizer: Authorizer;
  /** The server's own way to itself. */
  readonly loopback: Pick<Transport, 'send'>;
  readonly discovery: Discovery;
  readonly openapi: OpenApiV3;
  readonly openapiV2: OpenApiV2;
  readonly metrics: RequestMetrics;
  readonly flowControl: FlowControl;
  readonly encryption: Encryption;
  readonly calls: CallTracer;
  readonly kubelets: KubeletConnections;
  readonly commands: CommandSaving | undefined;
  readonly network: ServerNetwork | undefined;
  readonly nodeAddress: (node: string) => string | undefined;
  /** From the API server's own machine into the cluster's network. */
  readonly dial: (host: string, port: number) => Promise<Connection>;
  readonly isEtcdReady: () => boolean;
  /** When the server was started last. */
  readonly startedAt: () => number;
  /** Of its command line, by name. */
  readonly flags: () => ReadonlyMap<string, string>;
  readonly release: () => string;
  /** The parts that `kubectl get componentstatuses` asks. */
  readonly partHealth: () => readonly PartHealth[];
  /** Resolves when no election is under way: like any client of etcd, the API server waits for a leader that is to come. */
  readonly awaitEtcd: (request: HandledRequest) => Promise<void>;
}
