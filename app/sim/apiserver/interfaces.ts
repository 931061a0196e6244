import type { GateGrant } from '../../contracts/trace/gates.ts';
import type { Clock, Ids } from '../../base/clock/index.ts';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { Cause } from '../../contracts/trace/index.ts';
import type { Schemas } from '../machinery/schema.ts';
import type { Transport, UserInfo } from '../machinery/transport.ts';
import type { ResourceDefinition } from '../resources/definition.ts';
import type { AdmissionSettings } from './admission/settings.ts';
import type { CallTracer } from './outbound/call-tracer.ts';
import type { OutboundGate } from './outbound/outbound-gate.ts';
import type { ServerNetwork } from './outbound/server-network.ts';
import type { Log } from '../machinery/logging/log.ts';

/**
 * If a stand-in image is behind the Service, reports that `what` is not simulated and returns the message.
 * `isExcused`: it cannot start because of another stand-in, so calls to it count as arrived.
 */
export type StandInCheck = (
  service: { readonly namespace?: string; readonly name?: string } | undefined,
  what: string,
  effect: string,
) => { readonly message: string; readonly isExcused: boolean } | undefined;

/** What a request asks for, read from its method, path and query. models apiserver/pkg/endpoints/request: RequestInfo */
export interface RequestInfo {
  readonly path: string;
  readonly isResource: boolean;
  /** get, list, watch, create, update, patch, delete, deletecollection; the lower-case HTTP verb for other paths. */
  readonly verb: string;
  readonly group: string;
  readonly version: string;
  readonly namespace: string;
  readonly resource: string;
  readonly subresource: string;
  readonly name: string;
  /** What follows the subresource: the rest of a proxied path. */
  readonly rest: string;
}

export interface Attributes extends RequestInfo {
  readonly user: UserInfo;
}

export interface Decision extends GateGrant {
  readonly allowed: boolean;
}

export interface Authorizer {
  authorize(attributes: Attributes): Decision;
}

export interface Credentials {
  /** Subject of a client certificate that our CA signed. */
  readonly certificate?: {
    readonly commonName: string;
    readonly organizations: readonly string[];
    /** SHA-256 of the certificate, in hexadecimal. */ readonly fingerprint?: string;
  };
  /** The Authorization header. */
  readonly authorization?: string;
}

export interface Authenticator {
  /** Undefined: these credentials say nothing to me. 'invalid': they do, and they are wrong. */
  authenticate(credentials: Credentials): UserInfo | 'invalid' | undefined;
}

export type Operation = 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT';

/** What an admission plug-in judges. `object` may be changed by `admit` only. */
export interface AdmissionAttributes extends Attributes {
  readonly operation: Operation;
  readonly definition: ResourceDefinition;
  readonly object: any;
  readonly previous: any;
  readonly dryRun: boolean;
  /** What led to the request. */
  readonly cause: Cause;
  /** Set by the first webhook that is asked to change the object. */
  reinvocation?: Reinvocation;
  warn(text: string): void;
  /** For the audit log; a detail is shown from level Request on. */
  annotate(key: string, value: string, isDetail?: boolean): void;
}

/** Whether plug-ins must look again, since a webhook changed what they had seen. models apiserver/pkg/admission/reinvocation.go */
export interface Reinvocation {
  isNeeded: boolean;
  /** This is the second round; there is no third. */
  isAgain: boolean;
  /** Webhooks that want to see what others make of the object after them, and those whose turn comes again. */
  readonly asked: Set<object>;
  readonly due: Set<object>;
  /** The object as the last webhook left it. */
  output: string;
}

/** Reads the watch cache directly, as the plug-ins' informers do. */
export interface ObjectReader {
  get<T = KubeObject>(storage: string, namespace: string | undefined, name: string): T | undefined;
  list<T = KubeObject>(storage: string, namespace?: string): readonly T[];
  /** By an index: those in all namespaces whose selectable field has the value. */
  withField<T = KubeObject>(storage: string, field: string, value: string): Iterable<T>;
}

export interface AdmissionContext {
  readonly calls?: CallTracer;
  readonly log?: Log;
  readonly settings?: AdmissionSettings | undefined;
  readonly outbound: OutboundGate;
  readonly network?: ServerNetwork | undefined;
  readonly standIn?: StandInCheck | undefined;
  readonly reader: ObjectReader;
  /** The server's own way to itself, for what plug-ins write (usage of quotas). */
  readonly loopback: Pick<Transport, 'send'>;
  readonly clock: Clock;
  readonly ids: Ids;
  readonly schemas: Schemas;
  readonly authorizer: Authorizer;
  /** The resource of a kind, built in or custom: what policies take parameters of. */
  findKind(apiVersion: string, kind: string): ResourceDefinition | undefined;
}

/** One plug-in: mutating ones have `admit`, validating ones `validate`; both throw StatusErrors. */
export interface AdmissionPlugin {
  readonly name: string;
  /** Off unless `--enable-admission-plugins` names it. */
  readonly isOptional?: boolean;
  handles(attributes: AdmissionAttributes): boolean;
  admit?(attributes: AdmissionAttributes, context: AdmissionContext): void | Promise<void>;
  validate?(attributes: AdmissionAttributes, context: AdmissionContext): void | Promise<void>;
}

/** What is noted about a request for the audit log. */
export interface AuditNotes {
  /** `authorization.k8s.io/decision` → `allow`; a detail is shown from level Request on. */
  annotate(key: string, value: string, isDetail?: boolean): void;
  /** The object that came in the body, with its defaults. */
  object(object: Readonly<Record<string, any>>): void;
  /** A patch is written down as it came. */
  patch(patch: unknown): void;
}

/** Who asks and what led to it. */
export interface RequestContext {
  /** Absent: the request is not audited. */
  readonly audit?: AuditNotes;
  readonly user: UserInfo;
  readonly userAgent: string;
  readonly cause: Cause;
  readonly dryRun: boolean;
  readonly info: RequestInfo;
  readonly query: Readonly<Record<string, string | undefined>>;
  /** How far the cluster's clock is ahead of the caller's. */
  readonly aheadMs?: number | undefined;
  warn(text: string, by?: 'admission'): void;
}
