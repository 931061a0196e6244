import { isDeepStrictEqual } from 'node:util';
import type { Container, Pod, Probe } from '../../../contracts/k8s/index.ts';
import { TOLD_PREFIX } from '../../../shared/stand-in.ts';
import type { CheckedApp } from '../../images/stand-in/checks.ts';
import { probeCommand } from '../../kubelet/probes/probe.ts';
import { keepMemory, type KeptMemory } from '../../linux/processes/kept-memory.ts';
import type { Process } from '../../linux/processes/process.ts';
import { CONTROLS, parseOrder, type Control, type Orders, type ProbeKind } from './controls.ts';
import type { Imitation } from './imitation.ts';

/** Where a cluster of formats 1 to 5 has the orders. */
const EARLIER_ORDERS_FILE = '/tmp/.stand-in.json';
const BASE_MEMORY_MIB = 4;
const CPU_PERIOD_MS = 100;
/** Lets the response leave before an order that may end the process. */
const ACT_AFTER_MS = 50;
const FINISH_POLL_MS = 20;

/** The program of every stand-in: it does none of the real work, and misbehaves on request. */
export class DemoApp implements CheckedApp {
  readonly process: Process;
  readonly pod: Pod;
  readonly container: Container;
  readonly imitation: Imitation;
  /** By port. */
  readonly servers = new Map<number, { close(): void }>();
  /** False while it starts, and while it finishes its last requests. */
  isServing = false;
  localConnections = 0;
  #orders: Orders = {};
  readonly #memory: KeptMemory<Orders>;
  #isComputing = false;

  constructor(process: Process, pod: Pod, container: Container, imitation: Imitation) {
    this.imitation = imitation;
    this.process = process;
    this.pod = pod;
    this.container = container;
    this.#memory = keepMemory(process, 'stand-in', () => this.#orders);
    process.onSignal('SIGTERM', () => this.#terminate());
    if (process.world.isResumed) this.#restore();
  }

  /** Takes as long as the app needs to start. */
  async start(): Promise<void> {
    const { isResumed, machine } = this.process.world;
    const { startMs } = this.imitation.behavior;
    const { progress } = this.process;
    if (startMs > 0 && (!isResumed || progress.deadline)) {
      this.process.error(`[stand-in] Starting, which takes ${startMs / 1_000} s.\n`);
      await this.process.sleep(progress.restOf(startMs));
    }
    this.isServing = !machine.controls?.isBroken(this.pod.metadata?.annotations, this.container.name);
  }

  /** The orders in effect, each completing "Told to …". */
  get told(): string[] {
    const { failsUntil = {}, memoryMiB, cpuMillis, ignoresSigterm } = this.#orders;
    const secondsLeft = (until = 0): number => Math.ceil((until - this.process.world.clock.now()) / 1_000);
    const amounts: Readonly<Record<string, number | undefined>> = {
      'fail-readiness': secondsLeft(failsUntil.readiness),
      'fail-liveness': secondsLeft(failsUntil.liveness),
      memory: memoryMiB,
      cpu: cpuMillis,
      'ignore-sigterm': Number(ignoresSigterm ?? false),
    };
    return CONTROLS.flatMap((control) => {
      const amount = amounts[control.name] ?? 0;
      return amount > 0 ? control.describe(amount) : [];
    });
  }

  /** Why a control would have no effect on this container. */
  obstacleTo({ probe }: Control): string | undefined {
    return probe && !this.container[`${probe}Probe`] ? `This container has no ${probe} probe.` : undefined;
  }

  /** @param text such as `memory:200` */
  order(text: string): { readonly isAccepted: boolean; readonly message: string } {
    const order = parseOrder(text);
    if (typeof order === 'string') return { isAccepted: false, message: order };
    const { control, amount } = order;
    const obstacle = this.obstacleTo(control);
    if (obstacle) return { isAccepted: false, message: obstacle };
    const { process } = this;
    this.#orders = control.apply(this.#orders, amount, process.world.clock.now());
    this.#memory.saveState();
    process.error(`${TOLD_PREFIX}${control.describe(amount)}.\n`);
    void process.contain(process.sleep(ACT_AFTER_MS).then(() => this.#act()));
    const note = control.probe ? this.#noteOn(control.probe) : '';
    return { isAccepted: true, message: `Told to ${control.describe(amount)}.${note}` };
  }

  failsCommand(command: readonly string[]): boolean {
    const runsIt = ({ exec }: Probe = {}): boolean | undefined =>
      exec && isDeepStrictEqual(probeCommand(this.container, exec.command), command);
    const { startupProbe, readinessProbe, livenessProbe } = this.container;
    return this.isServing ? this.#fails(runsIt) : [startupProbe, readinessProbe, livenessProbe].some(runsIt);
  }

  failsPath(port: number, path: string): boolean {
    const bare = (text = '/'): string => text.split('?')[0]!.replace(/^\//, '');
    return this.#fails(
      ({ httpGet }) => httpGet && this.#isPort(httpGet.port, port) && bare(httpGet.path) === bare(path),
    );
  }

  failsGrpc(port: number, service: string): boolean {
    return this.#fails(({ grpc }) => grpc?.port === port && (grpc.service ?? '') === service);
  }

  /** A TCP probe fails only when nothing listens. */
  closesPort(port: number): boolean {
    return !this.isServing || this.#fails(({ tcpSocket }) => tcpSocket && this.#isPort(tcpSocket.port, port));
  }

  #fails(isAsked: (probe: Probe) => boolean | undefined): boolean {
    return Object.entries(this.#orders.failsUntil ?? {}).some(([kind, until]) => {
      const probe = this.container[`${kind as ProbeKind}Probe`];
      return until > this.process.world.clock.now() && probe && isAsked(probe);
    });
  }

  #isPort(named: number | string, port: number): boolean {
    return (this.container.ports?.find(({ name }) => name === named)?.containerPort ?? named) === port;
  }

  #noteOn(kind: ProbeKind): string {
    const { readinessProbe = {}, livenessProbe = {} } = this.container;
    const targetOf = ({ httpGet, tcpSocket, grpc, exec }: Probe): unknown[] => [httpGet, tcpSocket, grpc, exec];
    const isShared = isDeepStrictEqual(targetOf(readinessProbe), targetOf(livenessProbe));
    const runsCommand = this.container[`${kind}Probe`]?.exec !== undefined;
    return [
      isShared ? ' The readiness and liveness probes are the same, so both fail.' : '',
      runsCommand ? ' A command that only checks files keeps its own result: change the files instead.' : '',
    ].join('');
  }

  async #act(): Promise<void> {
    const { process } = this;
    const { exitCode, memoryMiB = 0 } = this.#orders;
    if (exitCode !== undefined) return process.end(exitCode);
    process.hold(Math.max(BASE_MEMORY_MIB, memoryMiB) * 2 ** 20);
    if (this.#isComputing) return;
    this.#isComputing = true;
    const { clock } = process.world;
    while (this.#orders.cpuMillis) {
      const periodEnd = clock.now() + CPU_PERIOD_MS;
      await process.compute((this.#orders.cpuMillis * CPU_PERIOD_MS) / 1_000);
      if (clock.now() < periodEnd) await process.sleep(periodEnd - clock.now());
    }
    this.#isComputing = false;
  }

  #terminate(): void {
    const { sigterm } = this.imitation.behavior;
    const ignoresSigterm = this.#orders.ignoresSigterm ?? sigterm === 'ignore';
    if (sigterm === 'finish' && !ignoresSigterm) return void this.process.contain(this.#finishRequests());
    this.process.error(`[stand-in] Received SIGTERM. ${ignoresSigterm ? 'Ignoring it, as told.' : 'Exiting.'}\n`);
    if (!ignoresSigterm) this.process.end(0);
  }

  async #finishRequests(): Promise<void> {
    this.process.error('[stand-in] Received SIGTERM. Finishing the open requests.\n');
    this.isServing = false;
    for (const server of this.servers.values()) server.close();
    do await this.process.sleep(FINISH_POLL_MS);
    while (this.imitation.openRequests > 0);
    this.process.end(0);
  }

  #restore(): void {
    const { files } = this.process.world;
    const readFile = (): Orders | undefined =>
      files.isFile(EARLIER_ORDERS_FILE) ? (JSON.parse(files.readText(EARLIER_ORDERS_FILE)) as Orders) : undefined;
    const orders = this.#memory.earlier?.state ?? readFile();
    if (!orders) return;
    this.#orders = orders;
    void this.process.contain(this.#act());
  }
}
