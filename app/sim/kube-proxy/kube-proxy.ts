import type { Clock } from '../../base/clock/index.ts';
import { DisposableStore, Emitter, toDisposable, type Disposable } from '../../base/lifecycle/index.ts';
import type { EndpointSlice, Node, Service, Stored } from '../../contracts/k8s/index.ts';
import type { Cause, PartId } from '../../contracts/trace/index.ts';
import { ApiClient } from '../client/api-client.ts';
import { Informer, type InformerHandler } from '../client/informer.ts';
import { endpointSlices, nodes, services } from '../client/resource-types.ts';
import type { Component, Inspection } from '../machinery/component.ts';
import { keyOf } from '../machinery/objects.ts';
import type { TransportFactory } from '../machinery/transport.ts';
import type { RuleTable } from '../network/service-rules.ts';
import { RuleTrace } from './rule-trace.ts';
import { healthCheckOf, rulesOf, type ServiceHealth } from './service-rules.ts';
import { SyncRunner } from './sync-runner.ts';
import { INITIAL_RELEASE } from '../../contracts/kubernetes.ts';
import { Log } from '../machinery/logging/log.ts';

export interface KubeProxyOptions {
  readonly node: string;
  readonly transport: TransportFactory;
  readonly clock: Clock;
  readonly rules: RuleTable;
  /** It is a program in a Pod, and runs while that does ({@link KubeProxy.host}). Absent: a program of the node itself. */
  readonly hosted?: boolean;
}

interface Run {
  readonly life: DisposableStore;
  readonly services: Informer<Service>;
  readonly slices: Informer<EndpointSlice>;
  /** This node alone: its zone matters. */
  readonly node: Informer<Node>;
  readonly trace: RuleTrace;
  readonly runner: SyncRunner;
}

/**
 * Turns Services and their EndpointSlices into the rules that packets of this node follow. Stopped, the rules stay.
 *
 * In a Pod it needs both: a process, and the switch on. With the switch off the process stands still (as after `kill -STOP`):
 * its Pod is Running, and no rule is written.
 */
export class KubeProxy implements Component {
  readonly id: PartId;
  readonly log = new Log();
  readonly #options: KubeProxyOptions;
  readonly #onDidChange = new Emitter<boolean>();
  readonly onDidChange = this.#onDidChange.event;
  readonly #onDidWrite = new Emitter<readonly ServiceHealth[]>();
  /** The rules are new, and with them what load balancers are to be told. */
  readonly onDidWrite = this.#onDidWrite.event;
  #run: Run | undefined;
  #isOn = false;
  #process: { readonly user: string } | undefined;
  /** Before its first Pod there is nothing that could have been stopped. */
  #hadProcess = false;
  #podName: string | undefined;

  constructor(options: KubeProxyOptions) {
    this.#options = options;
    this.id = `kube-proxy/${options.node}`;
  }

  get running(): boolean {
    return this.#run !== undefined || (this.#isOn && this.#options.hosted === true && !this.#hadProcess);
  }

  /** Unlike `running`, it is false before the first Pod. */
  get isWatching(): boolean {
    return this.#run !== undefined;
  }

  get isSwitchedOn(): boolean {
    return this.#isOn;
  }

  start(): void {
    if (this.#isOn) return;
    this.#isOn = true;
    if (!this.#options.hosted) this.#begin('system:kube-proxy');
    else if (this.#process) this.#begin(this.#process.user);
    this.#onDidChange.fire(this.running);
  }

  stop(): void {
    if (!this.#isOn) return;
    this.#isOn = false;
    this.#halt();
    this.#onDidChange.fire(false);
  }

  /** A process of it has started. Disposed when that ends. */
  host(user: string, podName: string): Disposable {
    // Replacing the Pod is the real repair for a hung process. The first Pod after a restore is no replacement.
    if (this.#hadProcess && podName !== this.#podName) this.#isOn = true;
    this.#podName = podName;
    const process = { user };
    this.#process = process;
    this.#hadProcess = true;
    this.#halt();
    if (this.#isOn) this.#begin(user);
    this.#onDidChange.fire(this.running);
    return toDisposable(() => {
      if (this.#process !== process) return;
      this.#process = undefined;
      this.#halt();
      this.#onDidChange.fire(false);
    });
  }

  /** Whether the rules are those of what the API holds. */
  get synced(): boolean {
    return this.#run !== undefined && this.#run.services.synced && this.#run.slices.synced;
  }

  /** Until its rules show the changes that it has received. 0 if they do, or if it cannot write any. */
  get rulesDueInMs(): number {
    return this.synced ? this.#run!.runner.dueInMs : 0;
  }

  #begin(name: string): void {
    const { transport, clock } = this.#options;
    const namespace = /^system:serviceaccount:([^:]+):/.exec(name)?.[1];
    const user = {
      name,
      groups: [
        ...(namespace ? ['system:serviceaccounts', `system:serviceaccounts:${namespace}`] : []),
        'system:authenticated',
      ],
    };
    const client = new ApiClient(
      transport({ part: this.id, user, userAgent: `kube-proxy/${INITIAL_RELEASE}` }),
      this.log,
    );
    const life = new DisposableStore();
    const run: Run = {
      life,
      trace: new RuleTrace(client.transport),
      runner: life.add(new SyncRunner(clock, () => this.#write(run))),
      node: life.add(
        new Informer<Node>(client, clock, nodes, { fieldSelector: `metadata.name=${this.#options.node}` }),
      ),
      services: life.add(new Informer<Service>(client, clock, services)),
      slices: life.add(
        new Informer<EndpointSlice>(client, clock, endpointSlices).index('service', (slice) => [serviceOf(slice)]),
      ),
    };
    this.#run = run;
    run.node.whenSynced(() => this.#logAddresses(run.node.list()[0]));
    run.services.whenSynced(() => this.#logSynced('service config'));
    run.slices.whenSynced(() => this.#logSynced('endpoint slice config'));
    const changed = (): void => run.runner.request();
    run.services.handle(this.#handler<Service>(run, keyOf));
    const ofSlices = this.#handler<EndpointSlice>(run, serviceOf);
    run.slices.handle({
      ...ofSlices,
      onUpdate: (slice, before, cause) =>
        run.runner.sliceUpdated(slice, before, () => ofSlices.onUpdate?.(slice, before, cause)),
    });
    run.node.handle({
      onAdd: changed,
      onUpdate: (node, before) =>
        node.metadata.labels?.['topology.kubernetes.io/zone'] ===
          before.metadata.labels?.['topology.kubernetes.io/zone'] || changed(),
    });
    run.node.start();
    run.services.start();
    run.slices.start();
  }

  #handler<T>(run: Run, serviceKey: (object: Stored<T>) => string): InformerHandler<T> {
    const changed = (object: Stored<T>, cause: Cause): void => {
      run.trace.changed(serviceKey(object), cause);
      run.runner.request();
    };
    return { onAdd: changed, onUpdate: (object, _, cause) => changed(object, cause), onDelete: changed };
  }

  #logAddresses(node: Node | undefined): void {
    const addresses = node?.status?.addresses
      ?.filter(({ type }) => type === 'InternalIP')
      .map(({ address }) => address);
    if (addresses) this.log.info('server.go:219', 'Successfully retrieved NodeIPs', { NodeIPs: addresses });
  }

  #logSynced(controller: string): void {
    this.log.info('shared_informer.go:356', 'Caches are synced', { controller });
  }

  #halt(): void {
    this.#run?.life.dispose();
    this.#run = undefined;
  }

  inspect(): Inspection {
    const { rules } = this.#options.rules;
    return {
      now: this.#run
        ? count(rules.length)
        : this.running
          ? 'waiting for its Pod'
          : `stopped: ${count(rules.length)} stay${rules.length === 1 ? 's' : ''} as before`,
      facts: [{ name: 'Rules', value: rules.length }],
    };
  }

  dispose(): void {
    this.stop();
    this.#onDidChange.dispose();
    this.#onDidWrite.dispose();
  }

  #write({ services: all, slices, node, trace, runner }: Run): boolean {
    if (!all.synced || !slices.synced || !node.synced) return false;
    const slicesOf = (service: Stored<Service>): Stored<EndpointSlice>[] =>
      slices.by('service', keyOf(service)).map((slice) => runner.asSeenByWrite(slice));
    const before = this.#options.rules.rules;
    const view = { node: this.#options.node, zone: node.list()[0]?.metadata.labels?.['topology.kubernetes.io/zone'] };
    this.#options.rules.replace(all.list().flatMap((service) => rulesOf(service, slicesOf(service), view)));
    trace.written(before, this.#options.rules.rules);
    this.log.v(2)?.info('proxier.go:1418', 'Reloading service iptables data', {
      ipFamily: 'IPv4',
      numServices: new Set(this.#options.rules.rules.map(({ service }) => service)).size,
    });
    this.#onDidWrite.fire(
      all
        .list()
        .flatMap((service) =>
          service.spec?.healthCheckNodePort ? [healthCheckOf(service, slicesOf(service), view)] : [],
        ),
    );
    return true;
  }
}

function serviceOf({ metadata }: Stored<EndpointSlice>): string {
  return `${metadata.namespace}/${metadata.labels?.['kubernetes.io/service-name']}`;
}

function count(rules: number): string {
  return `${rules} rule${rules === 1 ? '' : 's'}`;
}
