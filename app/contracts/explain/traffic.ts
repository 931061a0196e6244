import type { DiagnosisCause } from './diagnosis.ts';
import type { Health } from './health.ts';
import type { ObjectRef } from './object-ref.ts';
import type { RequestChartData } from './request-chart.ts';

/** Where visitors go, and where they start. */
export interface TrafficTarget {
  /** A URL, or a Service, Ingress or HTTPRoute as `KIND/NAME` or `KIND/NAMESPACE/NAME`. */
  readonly to: string;
  /** `internet`, a node or `NAMESPACE/POD`. Default: the internet for a public address, otherwise the worker nodes. */
  readonly from?: string | undefined;
  /** Requests in a second of cluster time. */
  readonly rate?: number | undefined;
}

export const VISITOR_RATE = { usual: 4, most: 100 } as const;

/** The NetworkPolicies that isolate a Pod in one direction. */
export interface Boundary {
  readonly policies: readonly ObjectRef[];
  /** What their rules allow: `app=client on port 80`. */
  readonly openings: readonly string[];
}

/** Something that a request passes on its way. */
export interface Station {
  /** `visitors`, `visitors/NODE`, `dns`, `balancer`, `rules/NODE` or `pod/NAMESPACE/NAME`. */
  readonly id: string;
  /** `proxy`: the Pod of an Ingress or Gateway controller. */
  readonly role: 'visitors' | 'dns' | 'balancer' | 'rules' | 'proxy' | 'pod';
  /** Undefined outside the cluster. Empty for a Pod that has no node yet. */
  readonly node?: string | undefined;
  readonly title: string;
  /** The name of a controller's Pod without its generated end. */
  readonly app?: string | undefined;
  /** The Gateway or Ingress that a controller's Pod serves. */
  readonly serves?: ObjectRef | undefined;
  readonly detail: string;
  readonly health: Health;
  /** What selecting it inspects: an object, or a component's id. */
  readonly subject?: ObjectRef | string | undefined;
  /** The key of a Pod's `AppVersion`. */
  readonly version?: string | undefined;
  /** Egress for visitors, ingress for the others. */
  readonly boundary?: Boundary | undefined;
  /** A Pod that the Service does not select. */
  readonly isLeftOut?: boolean;
}

/** A way that a request can take now. */
export interface TrafficLink {
  readonly from: string;
  readonly to: string;
  /** The direction in which NetworkPolicies deny it. */
  readonly blocked?: 'ingress' | 'egress' | undefined;
}

export interface TrafficMap {
  /** Undefined while the target has no address. */
  readonly url?: string | undefined;
  /** Why no request can be sent. */
  readonly obstacle?: string | undefined;
  /** All Pods that a NetworkPolicy isolates, by station id, with the directions in which a rule allows something. */
  readonly isolated?: Readonly<Record<string, readonly ('ingress' | 'egress')[]>>;
  /** How many nodes take part and are left out. */
  readonly hiddenNodes: number;
  readonly stations: readonly Station[];
  readonly links: readonly TrafficLink[];
  /** The Service has session affinity. */
  readonly keepsClients?: boolean;
  /** The Services whose endpoints answer. `note` is a share of the requests, or a fault. A broken route is listed too. */
  readonly services: readonly {
    readonly ref: ObjectRef;
    readonly note?: string | undefined;
    readonly isBroken?: boolean;
  }[];
}

/** Pods that were made from the same template. */
export interface AppVersion {
  readonly key: string;
  /** What tells it from the others: `nginx:1.27`, `web-canary`, `rev 2`. */
  readonly label: string;
}

export interface VisitFailure {
  /** The direction in which a NetworkPolicy dropped the request. */
  readonly blocked?: 'ingress' | 'egress' | undefined;
  /** Two or three words for the last station of the path: `refuses port 80`. */
  readonly label: string;
  /** Only the client saw it fail, so the path ends there and every way onward is in doubt. */
  readonly isUnlocated?: boolean;
  /** The path is that of the lookup, which never reached DNS. */
  readonly isOfLookup?: boolean;
  /** What was observed, as a sentence. */
  readonly summary: string;
}

/** One request that has ended. */
export interface Visit {
  /** The Pod that answered. The path may go on from there, to a database for example. */
  readonly pod?: string | undefined;
  readonly seq: number;
  /** Its place in the order of sending, where that can differ: a request that times out ends after later ones. */
  readonly turn?: number;
  /** Station ids, up to where it was answered or failed. */
  readonly path: readonly string[];
  /** Of the Pod that it was sent to. */
  readonly version?: string | undefined;
  readonly failure?: VisitFailure | undefined;
  /** It was sent before a machine got its power or its network back, so it says nothing about the present. */
  readonly isBeforeRepair?: boolean;
}

/** As `lab traffic status --json` prints it. */
export interface TrafficStatus {
  readonly sent: number;
  readonly failed: number;
  /** Successful requests, by the name of the Pod that answered. */
  readonly byPod: Readonly<Record<string, number>>;
  /** Present if a stand-in took part in a request. */
  readonly caveat?: string;
}

export interface TrafficView {
  /** Undefined: there is nothing to visit. */
  readonly target?: TrafficTarget | undefined;
  readonly choices: readonly { readonly to: string; readonly label: string }[];
  /** `paused`: on, while the clock stands still. `unavailable`: this cluster cannot send visitors. */
  readonly state: 'on' | 'off' | 'paused' | 'unavailable';
  readonly map?: TrafficMap | undefined;
  readonly versions: readonly AppVersion[];
  /** The latest, oldest first. */
  readonly visits: readonly Visit[];
  /** How many requests have waited unusually long, and have not timed out yet. */
  readonly hanging?: number | undefined;
  readonly status: TrafficStatus;
  /** The median of the latest requests that succeeded. */
  readonly responseMs?: number | undefined;
  /** Undefined until a visitor's request has ended. */
  readonly chart?: RequestChartData | undefined;
  /** The learner's latest request of their own. While there is one, the map is about it and there are no visits. */
  readonly request?: (Pick<Visit, 'path' | 'failure'> & { readonly summary: string }) | undefined;
  /** How the latest visits ended, while `request` keeps them off the map. */
  readonly undrawnVisits?: readonly Pick<Visit, 'failure'>[];
}

export interface TrafficRequests {
  /** With `preview`: the map of that target, without visits. */
  'traffic:view': [{ readonly preview?: TrafficTarget | undefined }, TrafficView];
  'traffic:set': [{ readonly target: TrafficTarget; readonly isOn: boolean }, void];
  /** Returns from the learner's request to the visitors. */
  'traffic:forget-request': [void, void];
  /** Why the latest failed request failed. No causes while Why would count as a hint and `acceptHint` is false. */
  'traffic:why': [
    { readonly acceptHint: boolean },
    { readonly causes?: readonly DiagnosisCause[]; readonly commands?: readonly string[] },
  ];
}

export const BALANCER_STATION = 'balancer';
export const DNS_STATION = 'dns';
