import type { Cause, PartId } from '../../../contracts/trace/index.ts';
import type { UserInfo } from '../../machinery/transport.ts';
import type { Answer } from '../handlers/answer.ts';
import type { Body } from '../handlers/body.ts';
import type { RequestInfo } from '../interfaces.ts';

/** A request that is authenticated. */
export interface HandledRequest {
  /** Whether it asks to change protocols, as exec must. Absent for a call within the process. */
  readonly isUpgrade?: boolean;
  readonly method: string;
  readonly path: string;
  readonly query: Readonly<Record<string, string | undefined>>;
  /** What method, path and query say, when somebody has read them already. */
  readonly info?: RequestInfo;
  readonly body: Body;
  readonly contentType: string;
  readonly accept?: string;
  readonly user: UserInfo;
  /** Who really sent it, when `user` is somebody else. */
  readonly impersonator?: UserInfo;
  readonly userAgent: string;
  /** Orrery itself asks. No header can claim this. */
  readonly isOrrery?: boolean | undefined;
  /** The `Kubectl-Session` and `Kubectl-Command` headers. */
  readonly kubectl?: { readonly session?: string; readonly command?: string };
  readonly part: PartId;
  readonly loop?: string;
  /** The node of one among several schedulers or controller managers. */
  readonly instance?: string | undefined;
  readonly cause: Cause;
  /** From outside this process. */
  readonly external: boolean;
  /** Through the host's port, not from a simulated container. */
  readonly fromHost?: boolean;
  /** How far the cluster's clock is ahead of the caller's. */
  readonly aheadMs?: number | undefined;
}

export interface Handled {
  readonly answer: Answer;
  readonly warnings: readonly string[];
  /** How the request was sorted. */
  readonly headers: Readonly<Record<string, string>>;
  /** What led to the answer. */
  readonly cause: Cause;
}
