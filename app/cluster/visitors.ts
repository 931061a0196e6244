import type { Disposable, Event } from '../base/lifecycle/index.ts';
import type { Pod, Stored } from '../contracts/k8s/index.ts';

export type ConnectionOutcome =
  | 'connected'
  /** The destination is there, and nothing listens on the port. */
  | 'refused'
  /** The Service's rule has no endpoint that this node may use. */
  | 'no-endpoints'
  /** No node or Pod has the address. */
  | 'no-host'
  | 'ingress-denied'
  | 'egress-denied'
  /** A node is off, or a link lost the packet. */
  | 'lost';

/** One try to open a TCP connection. */
export interface ConnectionAttempt {
  /** The address that the client dialled. */
  readonly dialled: string;
  /** The node whose Service rules had a rule for it. */
  readonly ruleNode?: string;
  /** The destination after those rules. */
  readonly address: string;
  readonly port: number;
  readonly outcome: ConnectionOutcome;
}

/** What became of one request's packets. */
export interface RequestRecord {
  /** The last question to a DNS server. */
  readonly lookup?: ConnectionAttempt | undefined;
  /** From the client to the last server. Empty if the name did not resolve. */
  readonly connections: readonly ConnectionAttempt[];
}

/** A connection on a request's way, and the Pod at its destination. */
export interface ObservedConnection extends ConnectionAttempt {
  readonly pod?: Stored<Pod>;
}

export type VisitorOrigin =
  | { readonly type: 'internet' }
  /** A client in the Pod network of this node. NetworkPolicies treat it as a stranger, unlike the node itself. */
  | { readonly type: 'node'; readonly node: string }
  /** `pod` is `NAMESPACE/NAME`. */
  | { readonly type: 'pod'; readonly pod: string };

export interface VisitorRequest {
  readonly url: string;
  /** Connect here instead of looking up the URL's host. */
  readonly address?: string | undefined;
  readonly origin: VisitorOrigin;
}

export interface VisitorResult {
  /** Undefined: there was no response. */
  readonly code?: number;
  /** From the client to the last server. Empty if the name did not resolve. */
  readonly connections: readonly ObservedConnection[];
  /** A visitor's is kept only if the name did not resolve, and only with its connection. */
  readonly lookup?: NameLookup | undefined;
}

/** A question to a DNS server. */
export interface NameLookup {
  readonly connection: ConnectionAttempt;
  /** `NOERROR`, `NXDOMAIN`. Undefined: there was no reply. */
  readonly code?: string | undefined;
  /** The address, or what another type of record says. */
  readonly answer?: string | undefined;
}

/** What `lab http`, or a program such as wget that the learner started in a Pod, has sent and received so far. */
export interface OwnRequest extends VisitorResult {
  /** Undefined: a machine sent it. */
  readonly client?: Stored<Pod> | undefined;
  /** The node that sent it, if neither a Pod nor a machine on the internet did. */
  readonly node?: string | undefined;
  /** The same in all reports of one run of a program. */
  readonly run?: symbol;
  readonly isLabHttp?: boolean;
  /** Of ping or traceroute. Its one connection stands for the latest packet to the host, and has port 0. */
  readonly isEcho?: boolean;
  /** A name or an address. */
  readonly host: string;
  /** Undefined until it dials. */
  readonly port?: number;
  /** From its request, if that is plain HTTP. */
  readonly http?: { readonly host: string; readonly path: string };
  /** The program has ended. */
  readonly isOver: boolean;
}

/** A connection or an HTTP request that has reached a server, whoever sent it. The kubelet's probes are no such requests. */
export interface Arrival {
  readonly dialled: string;
  readonly dialledPort: number;
  /** The server's address and port, after the Service rules. */
  readonly address: string;
  readonly port: number;
  /** Absent for the connection itself. A request is reported when it begins, and again with its status. */
  readonly http?: { readonly host: string; readonly path: string; readonly since: number; readonly code?: number };
}

/** A Pod, a node or `internet`, or a visitor in a node's Pod network. */
export type Sender = { readonly podIp: string } | { readonly machine: string } | { readonly visitorOn: string };

/** Requests whose path through the cluster's network is observed. They leave nothing in the trace. */
export interface VisitorsCapability {
  /** On the cluster's clock. A reset or rewind drops the timer. */
  schedule(delayMs: number, callback: () => void): Disposable;
  /** A failed request is a result. @throws an OrreryError if the origin does not run */
  send(request: VisitorRequest): Promise<VisitorResult>;
  /** Fires again as the request goes on. */
  readonly onOwnRequest: Event<OwnRequest>;
  readonly onArrival: Event<Arrival>;
  /** Whether a TCP connection would be accepted now, whichever endpoint it got. Nothing is sent. */
  wouldConnect(from: Sender, address: string, port: number): boolean;
}
