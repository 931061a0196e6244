import type { Clock, Ids } from '../../base/clock/index.ts';
import type { DisposableStore } from '../../base/lifecycle/index.ts';
import type { ApiClient, ResourceType } from '../client/api-client.ts';
import type { ControlLoop } from '../client/control-loop.ts';
import { Informer } from '../client/informer.ts';
import type { ServerAddress } from '../machinery/network/kubernetes-service.ts';
import type { ResourceDefinition } from '../resources/definition.ts';
import type { EndpointLease } from './endpoint-leases.ts';

/** What a loop inside the API server works with. It talks to the server through the same door as everybody, as system:apiserver. */
export interface LoopContext {
  readonly clock: Clock;
  readonly client: ApiClient;
  /** Where the server is reached from Pods. */
  readonly address: ServerAddress;
  /** Only where there are several servers. */
  readonly endpointLease?: EndpointLease | undefined;
  readonly ids: Ids;
  /** Name of its machine. */
  readonly host: string;
  /** The kinds that the server brings itself. */
  readonly builtIn: () => readonly ResourceDefinition[];
  /** Ends with the API server. */
  readonly life: DisposableStore;
}

/** One loop that a real kube-apiserver runs in its own process. */
export interface ApiServerLoop {
  readonly name: string;
  /** It reports on its own server. The others would all write the same, so one server runs them. */
  readonly isPerServer?: boolean;
  start(context: LoopContext): ControlLoop;
}

export function startInformer<T>({ client, clock, life }: LoopContext, type: ResourceType<T>): Informer<T> {
  const informer = life.add(new Informer<T>(client, clock, type));
  informer.start();
  return informer;
}
