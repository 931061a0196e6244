import { clipText } from '../../../cluster/object-change.ts';
import { clientOf } from '../../../cluster/trace-client.ts';
import type { TraceEntry } from '../../../contracts/trace/index.ts';
import type { TraceRecorder } from '../../machinery/recorder.ts';
import { StatusError } from '../../machinery/status.ts';
import type { UserInfo } from '../../machinery/transport.ts';
import type { AuditLog } from '../audit/audit-log.ts';
import type { AuditedRequest } from '../audit/audited-request.ts';
import { forbidden } from '../authorization/union.ts';
import type { FlowControl, Seat } from '../flow-control/flow-control.ts';
import type { Answer } from '../handlers/answer.ts';
import { metadataOf } from '../handlers/body.ts';
import type { Schemas } from '../../machinery/schema.ts';
import type { Router } from '../handlers/router.ts';
import type { Attributes, Authorizer, Decision, RequestContext, RequestInfo } from '../interfaces.ts';
import { checkOptions } from './options.ts';
import type { Handled, HandledRequest } from './handled-request.ts';
import { requestInfo } from './request-info.ts';
import type { RequestMetrics } from './request-metrics.ts';

/** models pkg/controlplane/apiserver: BasicLongRunningRequestCheck */
const LONG_RUNNING = new Set(['attach', 'exec', 'proxy', 'log', 'portforward']);
const READS = new Set(['get', 'list', 'watch', 'head', 'options']);

interface Verdicts {
  readonly error?: unknown;
  readonly grant?: Decision | undefined;
  readonly admissionWarning?: string | undefined;
}

/** The chain behind authentication: trace → audit → priority and fairness → authorization → dry-run check → handler → trace. */
export class RequestHandler {
  readonly #router: Router;
  readonly #authorizer: Authorizer;
  readonly #trace: TraceRecorder;
  readonly #schemas: Schemas;
  readonly #metrics: RequestMetrics;

  readonly #audit: AuditLog;
  readonly #flowControl: FlowControl;
  readonly #instance: string | undefined;

  constructor(options: {
    router: Router;
    authorizer: Authorizer;
    trace: TraceRecorder;
    schemas: Schemas;
    metrics: RequestMetrics;
    audit: AuditLog;
    flowControl: FlowControl;
    instance: string | undefined;
  }) {
    this.#instance = options.instance;
    this.#audit = options.audit;
    this.#flowControl = options.flowControl;
    this.#metrics = options.metrics;
    this.#schemas = options.schemas;
    this.#router = options.router;
    this.#authorizer = options.authorizer;
    this.#trace = options.trace;
  }

  async handle(request: HandledRequest): Promise<Handled> {
    const info = request.info ?? requestInfo(request.method, request.path, request.query);
    const seq = this.#recordRequest(request, info);
    const cause = seq === undefined ? request.cause : [seq];
    const audited = this.#audit.begin(request, info);
    const warnings: string[] = [];
    const end = this.#metrics.begin(info, {
      isApply: request.contentType.startsWith('application/apply-patch'),
      dryRun: request.query['dryRun'],
    });
    let admissionWarning: string | undefined;
    let seat: Seat | undefined;
    let grant: Decision | undefined;
    try {
      // Parts in this process ask by the thousand in one turn, and are answered in it: nobody waits, and nobody is kept waiting.
      const entered = request.external ? this.#flowControl.enter(info, request.user, request.query) : undefined;
      seat = entered instanceof Promise ? await entered : entered;
      grant = this.#authorize(attributesOf(info, request.user), audited);
      const context: RequestContext = {
        user: request.user,
        userAgent: request.userAgent,
        cause,
        info,
        query: request.query,
        aheadMs: request.aheadMs,
        dryRun: info.isResource && checkOptions(info.verb, request.query),
        warn: (text, by) => {
          if (!warnings.includes(text)) warnings.push(text);
          if (by === 'admission') admissionWarning ??= text;
        },
        audit: audited,
      };
      const answer = this.#audited(await this.#router.route(request, context), audited);
      const code = 'code' in answer ? answer.code : 200;
      end(code);
      if (seq !== undefined) this.#recordResponse(request, info, seq, code, { grant, admissionWarning });
      return { answer, warnings, headers: seat?.headers ?? {}, cause };
    } catch (error) {
      const code = error instanceof StatusError ? error.code : 500;
      end(code);
      this.#audit.refused(audited, code, error);
      if (error instanceof StatusError) error.warnings = warnings;
      if (error instanceof StatusError && seat) error.headers = { ...error.headers, ...seat.headers };
      if (seq !== undefined) this.#recordResponse(request, info, seq, code, { error, grant });
      throw error;
    } finally {
      seat?.leave();
    }
  }

  /** Traces a request that never reaches `handle`, because its credentials or its impersonation were refused. */
  turnedAway(request: HandledRequest, error: StatusError): void {
    const info = request.info ?? requestInfo(request.method, request.path, request.query);
    const seq = this.#recordRequest(request, info, { turnedAway: true });
    if (seq !== undefined) this.#recordResponse(request, info, seq, error.code, { error });
  }

  #authorize(attributes: Attributes, audited: AuditedRequest | undefined): Decision {
    const decision = this.#authorizer.authorize(attributes);
    audited?.annotate('authorization.k8s.io/decision', decision.allowed ? 'allow' : 'forbid');
    audited?.annotate('authorization.k8s.io/reason', decision.reason);
    if (!decision.allowed) throw forbidden(attributes, decision.reason);
    return decision;
  }

  /** Says when an answer is complete: at once, or, of one that goes on, when it ends. */
  #audited(answer: Answer, audited: AuditedRequest | undefined): Answer {
    if (!audited) return answer;
    if (answer.type === 'watch') {
      this.#audit.started(audited, 200);
      let isOpen = true;
      return {
        ...answer,
        close: () => {
          if (isOpen) this.#audit.completed(audited, 200);
          isOpen = false;
          answer.close();
        },
      };
    }
    if (answer.type === 'connect') {
      this.#audit.started(audited, answer.code);
      return {
        ...answer,
        connect: (upgrade) => answer.connect(upgrade).finally(() => this.#audit.completed(audited, answer.code)),
      };
    }
    const code = 'code' in answer ? answer.code : 200;
    if (LONG_RUNNING.has(audited.info.subresource)) this.#audit.started(audited, code);
    this.#audit.completed(audited, code, answer);
    return answer;
  }

  /** Undefined: not worth a line (health checks, discovery, Orrery's own look-outs). */
  #recordRequest(request: HandledRequest, info: RequestInfo, marks?: object): number | undefined {
    if (request.isOrrery) return undefined;
    if (!info.isResource && !request.external) return undefined;
    const isLease = info.resource === 'leases';
    const what = info.isResource
      ? `${info.resource}${info.subresource && `/${info.subresource}`}${info.name && ` ${info.name}`}`
      : info.path;
    const { name: sent, generateName }: { name?: string; generateName?: string } =
      request.method === 'POST' && info.isResource ? metadataOf(request.body, this.#schemas) : {};
    const name = info.name || sent;
    const shown = name ?? (generateName ? `${generateName}…` : '');
    const detail: Record<string, unknown> = { user: request.user.name };
    if (marks) Object.assign(detail, marks);
    if (READS.has(info.verb)) detail['read'] = true;
    if (request.query['dryRun']) detail['dryRun'] = true;
    const labelSelector = request.part === 'you' && request.query['labelSelector'];
    if (labelSelector) detail['selection'] = { labelSelector, resource: info.resource, namespace: info.namespace };
    if (request.part === 'you' && detail['read'] && info.namespace) detail['namespace'] = info.namespace;
    if (isLease) detail['lease'] = true;
    if (!info.isResource) detail['discovery'] = true;
    return this.#trace.record({
      kind: 'request',
      from: request.part,
      to: 'kube-apiserver',
      cause: request.cause,
      label: `${info.verb === 'watch' ? 'WATCH' : request.method} ${what}${info.name === '' && shown ? ` ${shown}` : ''}`,
      loop: request.loop,
      instances: this.#instancesOf(request),
      object: info.isResource && name ? objectOf(info.resource, info.namespace, name) : undefined,
      detail,
      client: request.part === 'you' ? clientOf(request.userAgent, request.kubectl) : undefined,
    });
  }

  #instancesOf({ instance: client }: HandledRequest): TraceEntry['instances'] {
    return this.#instance ? { server: this.#instance, client } : undefined;
  }

  #recordResponse(
    request: HandledRequest,
    info: RequestInfo,
    seq: number,
    code: number,
    { error, grant, admissionWarning }: Verdicts,
  ): void {
    const isQuiet = !request.external && READS.has(info.verb) && code < 400;
    if (isQuiet || (info.resource === 'leases' && code < 400)) return;
    const detail: Record<string, unknown> = READS.has(info.verb) ? { read: true } : {};
    const stop = error instanceof StatusError ? error.stop : undefined;
    if (stop) detail['stop'] = stop;
    if (grant && request.external) detail['grant'] = grant;
    if (admissionWarning && request.external) detail['admissionWarning'] = clipText(admissionWarning);
    if (error instanceof Error && (stop || request.part === 'you' || request.part === 'program'))
      detail['message'] = clipText(error.message);
    this.#trace.record({
      kind: 'response',
      from: 'kube-apiserver',
      to: request.part,
      cause: [seq],
      code,
      label: `${code}`,
      loop: request.loop,
      instances: this.#instancesOf(request),
      detail,
    });
  }
}

function objectOf(resource: string, namespace: string, name: string): NonNullable<TraceEntry['object']> {
  return namespace ? { resource, namespace, name } : { resource, name };
}

/** Named one by one: this is made for each request, and a spread costs ten times as much. */
function attributesOf(
  { path, isResource, verb, group, version, namespace, resource, subresource, name, rest }: RequestInfo,
  user: UserInfo,
): Attributes {
  return { path, isResource, verb, group, version, namespace, resource, subresource, name, rest, user };
}
