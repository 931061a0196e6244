import type { Refusal } from './refusal.ts';

/** What let a request through authorization. */
export interface Permission {
  /** `RoleBinding billing`, or an authorizer that needs no binding: `the Node authorizer`. */
  readonly source: string;
  /** `Group billing` */
  readonly subject?: string | undefined;
  /** `Role secret-reader` */
  readonly role?: string | undefined;
  /** `get, list on secrets`. An audit log does not have it. */
  readonly rule?: string | undefined;
}

/** One request's way through the API server's gates, whether it was allowed or refused. */
export interface Passage {
  /** Of the request, in the trace. */
  readonly seq: number;
  /** `GET secrets` */
  readonly request: string;
  readonly sender: string;
  readonly user: string;
  /** It came from the user of the workspace's own kubeconfig. */
  readonly isAdmin: boolean;
  readonly code: number;
  /** Admission does not see reads. */
  readonly isRead: boolean;
  /** It asks what a user may do, as `kubectl auth can-i` does. That it passes is not the answer. */
  readonly isQuestion?: boolean;
  readonly permission?: Permission | undefined;
  /** Admission let it pass, but objected. Only the simulator reports this. */
  readonly warning?: string;
  readonly refusal?: Refusal | undefined;
}
