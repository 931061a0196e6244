import type { Socket } from 'node:net';
import { DisposableStore, Emitter, type Disposable } from '../../base/lifecycle/index.ts';
import type { Clock, Ids, Random } from '../../base/clock/index.ts';
import type { PartId } from '../../contracts/trace/index.ts';
import { logDefect } from '../../shared/defect.ts';
import { NoSpaceError, UnavailableError, type Store } from '../etcd/store.ts';
import type { Component, Inspection } from '../machinery/component.ts';
import { newInternalError, newPathNotFound } from '../machinery/errors.ts';
import type { CommandSaving } from '../machinery/saved-session.ts';
import type { KubeletConnections } from '../machinery/nodes/kubelet-server.ts';
import type { Connection } from '../machinery/streams.ts';
import type { TraceRecorder } from '../machinery/recorder.ts';
import { StatusError } from '../machinery/status.ts';
import { ConnectionRefusedError, type Caller, type Transport, type UserInfo } from '../machinery/transport.ts';
import type { ResourceDefinition } from '../resources/definition.ts';
import type { BuiltInSchemas } from '../resources/schemas/index.ts';
import { KUBEADM_ACCESS_SETTINGS, type AccessSettings } from './access.ts';
import { AdmissionChain } from './admission/chain.ts';
import type { AdmissionSettings } from './admission/settings.ts';
import { AuditLog, type AuditBackend } from './audit/audit-log.ts';
import { ServiceAccountTokens } from './authentication/service-account-tokens.ts';
import { bootstrapTokenAuthenticator } from './authentication/bootstrap-tokens.ts';
import { x509Authenticator } from './authentication/x509.ts';
import { EscalationCheck } from './authorization/escalation.ts';
import { NodeAuthorizer } from './authorization/node.ts';
import { RbacAuthorizer } from './authorization/rbac.ts';
import { ALWAYS_ALLOW, ALWAYS_DENY, UnionAuthorizer } from './authorization/union.ts';
import { Aggregator } from './aggregator/aggregator.ts';
import type { ExtensionApi } from './aggregator/extension-api.ts';
import { CustomResources } from './apiextensions/custom-resources.ts';
import { convertOverWebhook } from './apiextensions/conversion-webhook.ts';
import { APISERVER } from './bootstrap.ts';
import { Discovery } from './discovery/discovery.ts';
import type { Handled, HandledRequest } from './filters/handled-request.ts';
import { RequestHandler } from './filters/handler.ts';
import { FLOW_SCHEMAS, FlowControl, PRIORITY_LEVELS } from './flow-control/flow-control.ts';
import { PageNotFound } from './handlers/page-not-found.ts';
import type { PartHealth } from './handlers/component-status.ts';
import { Router } from './handlers/router.ts';
import type { DirectServer, Entrance } from './http/entrance.ts';
import { ANONYMOUS, FrontDoor } from './http/front-door.ts';
import type { AdmissionPlugin, Authenticator, Authorizer, Credentials, StandInCheck } from './interfaces.ts';
import { RequestMetrics } from './filters/request-metrics.ts';
import { OpenApiV2 } from './openapi/openapi-v2.ts';
import { OpenApiV3 } from './openapi/openapi-v3.ts';
import type { ClusterCertificates, ServingCertificate } from './pki/pki.ts';
import { Encryption, type EncryptionRule } from './registry/encryption.ts';
import { LeaseManager } from './registry/lease-manager.ts';
import { ServedResources } from './registry/served-resources.ts';
import { DEFAULT_NODE_PORTS, ServiceAllocation, type PortRange } from './registry/service-allocation.ts';
import { InProcessTransport } from './transport/in-process.ts';
import { WatchCache } from './watch-cache/watch-cache.ts';
import type { HardwareRecords } from '../machinery/nodes/hardware-records.ts';
import { Notices } from './notices.ts';
import { CallTracer } from './outbound/call-tracer.ts';
import { OutboundGate } from './outbound/outbound-gate.ts';
import { StorageLimits } from './registry/storage-limits.ts';
import type { TlsLimits } from '../settings/tls-settings.ts';
import type { ServerNetwork } from './outbound/server-network.ts';
import type { Upstream } from './transport/route.ts';
import { INITIAL_RELEASE } from '../../contracts/kubernetes.ts';
import { Log } from '../machinery/logging/log.ts';

export interface ApiServerOptions {
  /** Its node, where there are several. */
  readonly instance?: string | undefined;
  /** Another server of the cluster, whose notices and outbound gate it shares. */
  readonly peer?: ApiServer | undefined;
  readonly store: Store;
  readonly clock: Clock;
  /** By how many milliseconds that clock is ahead of the one outside, by which people live. Absent: there is one clock. */
  readonly aheadMs?: () => number;
  readonly ids: Ids;
  readonly random: Random;
  readonly trace: TraceRecorder;
  readonly resources: readonly ResourceDefinition[];
  readonly schemas: BuiltInSchemas;
  readonly admission: readonly AdmissionPlugin[];
  readonly kubelets: KubeletConnections;
  /** Address of a node, for the words of a refused connection. */
  readonly nodeAddress: (node: string) => string | undefined;
  /** From this server's machine into the cluster's network; absent: there is none. */
  readonly dial?: (host: string, port: number) => Promise<Connection>;
  readonly network?: ServerNetwork;
  readonly standIn?: StandInCheck;
  readonly isEtcdReady: () => boolean;
  readonly awaitEtcd: (request: HandledRequest) => Promise<void>;
  /** Asked by `kubectl get componentstatuses`; absent: there are no parts. */
  readonly partHealth?: () => readonly PartHealth[];
  readonly tokenKey?: string;
  /** PEM */
  readonly clientCa?: string;
  /** Where an imported cluster keeps the addresses that the user allowed. */
  readonly records?: HardwareRecords;
  /** Resolves when all that was written is on a disk: nobody outside this process hears of a change before. */
  readonly whenSafe?: () => Promise<void>;
  readonly commands?: CommandSaving;
}

export interface ApiServerSettings {
  readonly enabledPlugins: readonly string[];
  readonly disabledPlugins: readonly string[];
  readonly admission?: AdmissionSettings;
  readonly access?: AccessSettings;
  readonly encryption?: readonly EncryptionRule[];
  readonly tls?: TlsLimits;
  readonly serving?: ServingCertificate | undefined;
  readonly audit: AuditBackend | undefined;
  /** The built-in kinds, as its feature gates have them. Absent: as before. */
  readonly resources?: readonly ResourceDefinition[];
  readonly nodePorts?: PortRange | undefined;
  /** The version that it reports. */
  readonly release?: string | undefined;
  /** All of them, as /flagz tells. */
  readonly flags: ReadonlyMap<string, string>;
}

const RBAC_KEYS = [
  '/registry/roles/',
  '/registry/clusterroles/',
  '/registry/rolebindings/',
  '/registry/clusterrolebindings/',
];
const FLOW_KEYS = [FLOW_SCHEMAS, PRIORITY_LEVELS].map((storage) => `/registry/${storage}/`);

/**
 * kube-apiserver: the one door. Callers in this process come through {@link transport}, all others through {@link listen};
 * both run the same chain (authentication → impersonation → authorization → admission → registry) and leave the same trace.
 *
 * Invariants
 * 1. Everything that is read or written goes through a {@link Registry}; nothing else touches `/registry/`.
 * 2. Stopped, it answers nobody: the socket is closed, in-process calls throw ConnectionRefusedError, watches have ended.
 * 3. A request changes at most one revision for each object that it writes.
 */
export class ApiServer implements Component {
  readonly id: PartId = 'kube-apiserver';
  readonly log = new Log();
  readonly cache: WatchCache;
  readonly tokens: ServiceAccountTokens;
  /** What an audit log would show. */
  readonly audit: AuditLog;
  readonly #onDidChange = new Emitter<boolean>();
  readonly onDidChange = this.#onDidChange.event;
  readonly #options: ApiServerOptions;
  readonly #handler: RequestHandler;
  readonly #disposables = new DisposableStore();
  readonly notices: Notices;
  readonly upstream: Upstream;
  readonly outbound: OutboundGate;
  /** Sees the authenticated requests of the HTTPS port first. */
  portFilter = (request: HandledRequest, handle: (request: HandledRequest) => Promise<Handled>): Promise<Handled> =>
    handle(request);
  readonly calls: CallTracer;
  readonly #frontDoor: FrontDoor;
  readonly #aggregator: Aggregator;
  readonly discovery: Discovery;
  readonly #resources: ServedResources;
  readonly encryption = new Encryption();
  readonly #authorizer: UnionAuthorizer;
  /** By the name of their mode. */
  readonly #authorizers: Readonly<Record<string, Authorizer>>;
  #access = KUBEADM_ACCESS_SETTINGS;
  readonly #admission: AdmissionChain;
  readonly #onDidChangeBuiltIn = new Emitter<void>();
  readonly onDidChangeBuiltIn = this.#onDidChangeBuiltIn.event;
  #builtIn: readonly ResourceDefinition[];
  #running = true;
  #startedAt: number;
  #nodePorts = DEFAULT_NODE_PORTS;
  #release = INITIAL_RELEASE;
  #settings: ApiServerSettings | undefined;
  #served = 0;
  #refused = 0;

  constructor(options: ApiServerOptions) {
    this.#options = options;
    this.#builtIn = options.resources;
    this.#startedAt = options.clock.now();
    const { store, clock, ids, schemas, resources } = options;
    this.cache = this.#disposables.add(
      new WatchCache(
        store,
        resources.filter(({ transient }) => !transient),
        clock,
      ),
    );
    this.upstream = {
      instance: options.instance,
      handle: (request) => this.#handle(request),
      authenticate: (credential, path) => {
        if (!this.#running) throw new ConnectionRefusedError();
        return this.#frontDoor.authenticateComponent(credential, path);
      },
      abortHandshake: (from) => {
        if (!this.#running) throw new ConnectionRefusedError();
        const message = `http: TLS handshake error from ${from}: remote error: tls: bad certificate`;
        this.log.write({ level: 'info', place: 'log.go:245', message }, message);
      },
    };
    this.notices = options.peer?.notices ?? this.#disposables.add(new Notices());
    this.outbound = options.peer?.outbound ?? new OutboundGate(options.records, this.notices);
    const rbac = new RbacAuthorizer(this.cache);
    const node = new NodeAuthorizer(this.cache);
    this.#authorizers = { Node: node, RBAC: rbac, AlwaysAllow: ALWAYS_ALLOW, AlwaysDeny: ALWAYS_DENY };
    this.#authorizer = new UnionAuthorizer([node, rbac]);
    this.#disposables.add(
      store.subscribe((batch) => {
        if (batch.changes.some(({ key }) => RBAC_KEYS.some((prefix) => key.startsWith(prefix)))) rbac.invalidate();
      }),
    );
    const flowControl = new FlowControl(this.cache, clock, ({ group, version, resource }) => {
      const registry = this.#resources.find(group, version, resource);
      const cache = registry && this.cache.of(registry.definition.storage);
      return cache && { count: cache.size, averageBytes: cache.averageBytes };
    });
    this.#disposables.add(
      store.subscribe((batch) => {
        if (batch.changes.some(({ key }) => FLOW_KEYS.some((prefix) => key.startsWith(prefix))))
          flowControl.invalidate();
      }),
    );
    this.tokens = new ServiceAccountTokens({
      clock,
      ids,
      reader: this.cache,
      noteUse: (namespace, secret, labels) => this.#label(namespace, secret, labels),
      ...(options.tokenKey ? { privateKey: options.tokenKey } : {}),
    });
    const authorizer = this.#authorizer;
    const escalation = new EscalationCheck(rbac, authorizer);
    const allocation = new ServiceAllocation(this.cache, options.random, () => this.#nodePorts, this.log);
    const loopback: Pick<Transport, 'send'> = { send: (request) => this.transport(APISERVER).send(request) };
    this.calls = new CallTracer(options.trace, options.network, options.instance);
    const calling = {
      calls: this.calls,
      reader: this.cache,
      outbound: this.outbound,
      network: options.network,
      standIn: options.standIn,
    };
    const services = {
      store,
      cache: this.cache,
      schemas,
      clock,
      ids,
      encryption: this.encryption,
      leases: new LeaseManager(store, clock),
      limits: this.#disposables.add(new StorageLimits(store, this.cache, this.notices)),
      admission: (this.#admission = new AdmissionChain(options.admission, {
        ...calling,
        log: this.log,
        clock,
        ids,
        schemas,
        authorizer,
        loopback,
        findKind: (apiVersion, kind): ResourceDefinition | undefined => this.#resources.findKind(apiVersion, kind),
      })),
      allocate: allocation.allocate.bind(allocation),
      guard: escalation.check.bind(escalation),
    };
    const served = (this.#resources = new ServedResources(resources, services));
    this.#disposables.add(
      new CustomResources(store, served, this.cache, (crd, object, apiVersion) =>
        convertOverWebhook(crd, object, apiVersion, ids, calling),
      ),
    );
    this.#aggregator = new Aggregator(schemas, calling);
    const openapi = new OpenApiV3(served, schemas);
    this.discovery = new Discovery(served, this.#aggregator, () => this.#frontDoor.address ?? '');
    const metrics = new RequestMetrics(() => options.clock.now());
    const router = new Router({
      served,
      encryption: this.encryption,
      aggregator: this.#aggregator,
      cache: this.cache,
      store,
      schemas,
      clock,
      tokens: this.tokens,
      rbac,
      authorizer,
      loopback,
      discovery: this.discovery,
      openapi,
      openapiV2: new OpenApiV2(openapi),
      metrics,
      flowControl,
      calls: this.calls,
      kubelets: options.kubelets,
      commands: options.commands,
      network: options.network,
      nodeAddress: options.nodeAddress,
      dial: options.dial ?? (() => Promise.reject(new Error('network is unreachable'))),
      startedAt: () => this.#startedAt,
      release: () => this.#release,
      flags: () => this.#settings?.flags ?? new Map(),
      isEtcdReady: options.isEtcdReady,
      awaitEtcd: options.awaitEtcd,
      partHealth: options.partHealth ?? (() => []),
    });
    this.audit = new AuditLog({ now: () => clock.now(), addressOf: options.nodeAddress });
    this.#handler = new RequestHandler({
      router,
      authorizer,
      trace: options.trace,
      schemas,
      metrics,
      audit: this.audit,
      instance: options.instance,
      flowControl,
    });
    this.#frontDoor = new FrontDoor({
      log: this.log,
      serving: () => this.#settings?.serving,
      handle: (request) => this.portFilter(request, (filtered) => this.#handle(filtered)),
      turnedAway: (request, error) => this.#handler.turnedAway(request, error),
      authenticators: this.#authenticators(),
      clientCa: options.clientCa,
      allowsAnonymous: (path) => {
        const { anonymous } = this.#access;
        return typeof anonymous === 'boolean' ? anonymous : anonymous.includes(path);
      },
      authorizer,
      schemas,
      now: () => clock.now(),
      aheadMs: options.aheadMs ?? (() => 0),
    });
  }

  get authorizer(): Authorizer {
    return this.#authorizer;
  }

  get running(): boolean {
    return this.#running;
  }

  /** The kinds that it brings itself. */
  get builtIn(): readonly ResourceDefinition[] {
    return this.#builtIn;
  }

  /** The address that clients outside this process reach; undefined while not listening. */
  get address(): string | undefined {
    return this.#frontDoor.address;
  }

  /** Serves a group and version by a part in this process, behind the APIService that names it. */
  extend(api: ExtensionApi): Disposable {
    return this.#aggregator.extend(api);
  }

  /** For a caller that needs no network to reach it, such as the server itself. */
  transport(caller: Caller): Transport {
    return new InProcessTransport(caller, () => this.upstream, this.#options.trace, this.#options.clock);
  }

  /** Who shows this, for a component in this process that has to prove it. Anonymous when it convinces nobody. */
  identify(credentials: Credentials): UserInfo {
    return (
      this.#authenticators()
        .map((authenticator) => authenticator.authenticate(credentials))
        .find((found) => typeof found === 'object') ?? ANONYMOUS
    );
  }

  /** Writes down when a lasting token was used. A note that is lost is written with the next use. */
  #label(namespace: string, secret: string, labels: Readonly<Record<string, string>>): void {
    void this.transport(APISERVER)
      .send({
        method: 'PATCH',
        path: `/api/v1/namespaces/${namespace}/secrets/${secret}`,
        contentType: 'application/strategic-merge-patch+json',
        body: { metadata: { labels } },
        cause: [],
      })
      .catch(() => {});
  }

  get admissionPlugins(): AdmissionChain['names'] {
    return this.#admission.names;
  }

  /** Undefined until its container has read them. */
  get settings(): ApiServerSettings | undefined {
    return this.#settings;
  }

  /** What its command line and the files that it names say. */
  configure(settings: ApiServerSettings): void {
    const {
      enabledPlugins,
      disabledPlugins,
      admission,
      access = KUBEADM_ACCESS_SETTINGS,
      encryption = [],
      tls,
      audit,
      nodePorts = DEFAULT_NODE_PORTS,
      release = INITIAL_RELEASE,
      resources = this.#builtIn,
    } = settings;
    this.#settings = settings;
    this.#nodePorts = nodePorts;
    this.#release = release;
    this.#access = access;
    this.#authorizer.use(access.authorizationModes.flatMap((mode) => this.#authorizers[mode] ?? []));
    this.#admission.choose(enabledPlugins, disabledPlugins, admission);
    this.encryption.use(encryption);
    this.#frontDoor.limitTls(tls);
    this.audit.useBackend(audit);
    if (
      resources.length === this.#builtIn.length &&
      resources.every((definition, index) => definition === this.#builtIn[index])
    )
      return;
    this.#builtIn = resources;
    this.#resources.setBuiltIn(resources);
    this.#onDidChangeBuiltIn.fire();
  }

  /** Answers by HTTPS who comes to this entrance. @throws EADDRINUSE if it was shut and its port is taken */
  async listen(entrance: Entrance, certificates: ClusterCertificates): Promise<void> {
    await this.#frontDoor.listen(entrance, certificates);
    if (!this.#running) this.#frontDoor.suspend();
  }

  /** Serves a connection that its load balancer passes on. It must be listening. */
  acceptSocket(socket: Socket): void {
    this.#frontDoor.acceptSocket(socket);
  }

  readonly serveDirectly: DirectServer = (request, response) => this.#frontDoor.serveDirectly(request, response);

  /** Gives the entrance away for the server that comes after this one; new callers wait there. */
  leaveEntrance(): Entrance | undefined {
    return this.#frontDoor.leave();
  }

  /** Serves a connection from inside the cluster's network, after its handshake. @param certificate the client's, in PEM */
  accept(connection: Connection, certificate?: string): void {
    this.#frontDoor.accept(connection, certificate);
  }

  /** Writes each object that no key reads again, with the key that writes. */
  rewriteUnreadable(): void {
    for (const definition of this.#builtIn) {
      const registry = this.#resources.find(definition.group, definition.version, definition.plural);
      if (!definition.transient) registry?.rewriteUnreadable();
    }
  }

  start(): void {
    if (this.#running) return;
    this.#running = true;
    this.#startedAt = this.#options.clock.now();
    this.cache.startHistory();
    this.#frontDoor.reopen();
    this.#onDidChange.fire(true);
  }

  stop(): void {
    if (!this.#running) return;
    this.#running = false;
    this.#frontDoor.suspend();
    this.cache.closeWatches();
    this.#onDidChange.fire(false);
  }

  get access(): AccessSettings {
    return this.#access;
  }

  inspect(): Inspection {
    return {
      now: this.#running ? 'serving requests' : 'stopped: connections are refused',
      facts: [
        { name: 'Address', value: this.address ?? 'none' },
        { name: 'Answered', value: this.#served },
        { name: 'Refused', value: this.#refused },
        { name: 'Audit events', value: this.audit.written },
        { name: 'Kinds', value: this.#builtIn.length },
      ],
    };
  }

  close(): void {
    this.stop();
    this.dispose();
  }

  dispose(): void {
    this.#disposables.dispose();
    this.#onDidChange.dispose();
    this.#onDidChangeBuiltIn.dispose();
  }

  #authenticators(): readonly Authenticator[] {
    const bootstrap = bootstrapTokenAuthenticator(this.cache, () => this.#options.clock.now());
    return [
      x509Authenticator,
      {
        authenticate: ({ authorization }) =>
          this.#access.staticTokens.get(/^bearer (.+)/i.exec(authorization ?? '')?.[1] ?? ''),
      },
      { authenticate: (shown) => (this.#access.bootstrapTokens ? bootstrap.authenticate(shown) : undefined) },
      this.tokens,
    ];
  }

  async #handle(request: HandledRequest): ReturnType<RequestHandler['handle']> {
    if (!this.#running) throw new ConnectionRefusedError();
    this.#served++;
    try {
      const handled = await this.#handler.handle(request);
      if (request.fromHost) this.outbound.noteWrite(request, this.#options.schemas);
      if (request.external && request.method !== 'GET' && request.method !== 'HEAD') await this.#options.whenSafe?.();
      return handled;
    } catch (error) {
      this.#refused++;
      // To a client in this process a page that is not there is a NotFound, as client-go makes it.
      throw error instanceof PageNotFound && !request.external ? newPathNotFound() : toStatusError(error);
    }
  }
}

/** Whatever went wrong, as the API server words it. */
function toStatusError(error: unknown): Error {
  if (error instanceof StatusError || error instanceof ConnectionRefusedError || error instanceof PageNotFound)
    return error;
  if (error instanceof UnavailableError || error instanceof NoSpaceError)
    return new StatusError({ message: error.message, code: 500 });
  logDefect(error);
  return newInternalError(error instanceof Error ? error.message : String(error));
}
