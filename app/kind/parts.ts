import type { Clock } from '../base/clock/index.ts';
import { OrreryError } from '../base/errors/index.ts';
import { Emitter, type Disposable } from '../base/lifecycle/index.ts';
import type { ApiRefusal, ComponentsCapability, PartInspection } from '../cluster/cluster.ts';
import type { PartView } from '../contracts/ipc/map.ts';
import { HEALTH_PHRASES } from '../shared/component-health.ts';
import { logDefect, reasonOf } from '../shared/defect.ts';
import { ComponentLogs, SURVEY_LOGS } from './component-logs.ts';
import { groupsOf, instancesOf, LOAD_BALANCER } from './control-plane.ts';
import { execute } from './engine.ts';
import { roleIn, SURVEY_ROLES } from './instance-roles.ts';
import { controlPlanesOf, type KindClusterInfo, type KindNode, type KindProvider } from './provider.ts';
import {
  CONTROL_PLANE_PODS,
  MANIFESTS,
  startStaticPod,
  stopStaticPod,
  SURVEY_STATIC_PODS,
  SWITCHED_OFF_SECRETLY,
} from './static-pods.ts';

const LOOK_MS = 5_000;
const PROXY = 'kube-proxy';
const RUNTIME = 'container-runtime';
/** The systemd unit of each component that has one. */
const SYSTEMD_UNITS = new Map([
  [RUNTIME, 'containerd'],
  ['kubelet', 'kubelet'],
]);
/** Its process on a machine, as $p. */
function findProxy(): string {
  return `p=$(grep -lx ${PROXY} /proc/[0-9]*/comm 2>/dev/null | head -n 1 | cut -d/ -f3)`;
}
/**
 * Prints a line for each component: `on etcd alive`, `off kube-scheduler`, `missing etcd`, `on kubelet`. For a static Pod,
 * the first word says where its manifest is, and `alive` that its process runs.
 */
const SURVEY = `${SURVEY_STATIC_PODS}
active() { [ "$(systemctl is-active "$1" 2>/dev/null)" = active ]; }
if active multi-user.target; then inactive=off; else inactive=booting; fi
${[...SYSTEMD_UNITS].map(([id, unit]) => `if active ${unit}; then echo "on ${id}"; else echo "$inactive ${id}"; fi`).join('\n')}
${findProxy()}
[ -z "$p" ] || case "$(cut -d' ' -f3 "/proc/$p/stat")" in T) echo "off ${PROXY}";; *) echo "on ${PROXY}";; esac
[ -n "$p" ] || echo "ended ${PROXY}"${SURVEY_LOGS}`;
/** The exit code of a script that got SIGKILL, as all do when their node loses power. */
const KILLED = 137;
/** A static Pod may take half a minute to end. */
const LONGEST_SWITCH_MS = 60_000;
const SWITCH_LOOK_MS = 500;

/** A part whose switch is the machine's own: `node/kind-worker`. */
const MACHINE = 'node';
const CARRIES_REQUESTS = new RegExp(`^(etcd|kube-apiserver|${LOAD_BALANCER}|${MACHINE})\\b`);
/** An engine that does not answer for so long is told of: it hangs, or the machine slept. */
const LONGEST_LOOK_MS = 15_000;

interface Place {
  readonly node: string;
  readonly unit: string;
}

interface Survey extends KindClusterInfo {
  readonly parts: readonly PartView[];
  /** By id, for the components whose node answered. */
  readonly wanted: ReadonlyMap<string, boolean>;
}

export interface NodePartsOptions {
  readonly kind: KindProvider;
  readonly name: string;
  readonly clock: Clock;
  readonly onTrouble: (message: string) => void;
  /** After each look that found the cluster: how its machines are. */
  readonly onLook: (nodes: readonly KindNode[]) => void;
}

/**
 * The parts of a kind cluster and their switches: a static Pod's manifest is moved aside, a kubelet is stopped by systemd, a
 * machine is frozen as it stands (`docker pause`): nothing on it runs and nobody gets an answer, as when it hangs. So is
 * kube-proxy on one machine (SIGSTOP): the rules that it wrote hold, and no new ones come. All of it is undone by the opposite switch, also by another Orrery or by hand.
 */
export class NodeParts implements ComponentsCapability, Disposable {
  readonly #options: NodePartsOptions;
  readonly #onDidChange = new Emitter<readonly PartView[]>();
  readonly onDidChange = this.#onDidChange.event;
  readonly #places = new Map<string, Place>();
  /** By id, as last seen. */
  readonly #isWanted = new Map<string, boolean>();
  /** By node, as last seen. */
  readonly #logs = new Map<string, ComponentLogs>();
  /** The runs of the API servers, and since when all that they need has run. */
  #served = { runs: '', since: Infinity };
  #parts: readonly PartView[] = [];
  #timer: Disposable | undefined;
  #working: Promise<void> = Promise.resolve();
  #looksBegun = 0;
  #lookShown = 0;
  #isDisposed = false;

  constructor(options: NodePartsOptions) {
    this.#options = options;
  }

  list(): readonly PartView[] {
    return this.#parts;
  }

  switchedOff(): readonly string[] {
    return this.#parts.map(({ id }) => id).filter((id) => this.#isWanted.get(id) === false);
  }

  start(id: string): void {
    this.#switch(id, true);
  }

  stop(id: string, isSecret = false): void {
    this.#switch(id, false, isSecret ? SWITCHED_OFF_SECRETLY : undefined);
  }

  inspect(id: string): PartInspection | undefined {
    const part = this.#parts.find((one) => one.id === id);
    const place = this.#places.get(id);
    const by =
      { kubelet: 'systemctl', [RUNTIME]: 'systemctl', [MACHINE]: 'docker pause', [PROXY]: 'kill -STOP' }[
        place?.unit ?? ''
      ] ?? `${MANIFESTS}/${place?.unit}.yaml`;
    return (
      part && {
        now: part.now,
        facts: place
          ? [
              { name: id === LOAD_BALANCER ? 'Container' : 'Node', value: place.node },
              { name: 'Switch', value: by },
            ]
          : [],
      }
    );
  }

  refusal(id: string): ApiRefusal | undefined {
    const { node = '', unit = '' } = this.#places.get(id) ?? {};
    return this.#logs.get(node)?.refusal(unit, this.#served.since);
  }

  startError(id: string): string | undefined {
    const { node = '', unit = '' } = this.#places.get(id) ?? {};
    const isCrashing = this.#parts.some((part) => part.id === id && part.isCrashing);
    return isCrashing && ['etcd', 'kube-apiserver'].includes(unit) ? this.#logs.get(node)?.exitReason(unit) : undefined;
  }

  settled(): Promise<void> {
    return this.#working;
  }

  /** Looks again and again, for others switch too. */
  watch(): void {
    if (this.#isDisposed) return;
    this.#timer = this.#options.clock.schedule(LOOK_MS, () => void this.#look().finally(() => this.watch()));
  }

  async refresh(): Promise<void> {
    const look = ++this.#looksBegun;
    // A machine may go off between the list and the question, and so may the engine: another list says so in plain words.
    const { nodes, loadBalancer, parts, wanted } = await this.#survey().catch(() => this.#survey());
    // A slow look that began before a switch would undo what a later one has seen.
    if (this.#isDisposed || look < this.#lookShown) return;
    this.#lookShown = look;
    for (const [id, isWanted] of wanted) this.#isWanted.set(id, isWanted);
    for (const node of nodes) this.#isWanted.set(`${MACHINE}/${node.name}`, node.state === 'running');
    for (const node of nodes) this.#places.set(`${MACHINE}/${node.name}`, { node: node.name, unit: MACHINE });
    if (loadBalancer) {
      this.#isWanted.set(LOAD_BALANCER, loadBalancer.state === 'running');
      this.#places.set(LOAD_BALANCER, { node: loadBalancer.name, unit: MACHINE });
    }
    this.#noteService(parts);
    const refused = { isLockedOut: true, now: HEALTH_PHRASES.refused };
    this.#show(parts.map((part) => (part.running && this.refusal(part.id) ? { ...part, ...refused } : part)));
    this.#options.onLook(nodes);
  }

  /** While the API server or a node is away, components log errors for which they are not to blame. */
  #noteService(parts: readonly PartView[]): void {
    const logs = [...this.#logs.values()];
    const runs = logs.map((one) => one.apiServerRun).join();
    const isServed =
      logs.every((one) => !one.apiServerRun || one.isApiPortOpen) &&
      parts.every(({ id, running }) => running || !CARRIES_REQUESTS.test(id));
    const now = Math.max(...logs.map((one) => one.now));
    const since = runs === this.#served.runs ? Math.min(this.#served.since, now) : now;
    this.#served = { runs, since: isServed ? since : Infinity };
  }

  async #survey(): Promise<Survey> {
    const { kind, name } = this.#options;
    const cluster = await kind.get(name);
    const hasInstances = controlPlanesOf(cluster).length > 1;
    const wanted = new Map<string, boolean>();
    const byNode = await Promise.all(
      cluster.nodes.map(async (node) => [
        containerPart(`${MACHINE}/${node.name}`, node),
        ...(await this.#partsOn(node, hasInstances, wanted)),
      ]),
    );
    const parts = byNode.flat();
    if (cluster.loadBalancer) parts.unshift(containerPart(LOAD_BALANCER, cluster.loadBalancer));
    return { ...cluster, parts: [...groupsOf(parts), ...parts], wanted };
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#timer?.dispose();
    this.#onDidChange.dispose();
  }

  async #look(): Promise<void> {
    const { clock } = this.#options;
    const done = new AbortController();
    const tooLong = clock.sleep(LONGEST_LOOK_MS, done.signal).then(
      () => Promise.reject(new Error('Docker is not responding.')),
      () => {},
    );
    await Promise.race([this.refresh(), tooLong]).catch((error: Error) => this.#isDisposed || this.#lost(error));
    done.abort();
  }

  /** Without the engine or the cluster nothing of it runs. An engine that only takes its time says nothing of that. */
  #lost(error: Error): void {
    if (error instanceof OrreryError && (error.code === 'gone' || error.code === 'no-engine'))
      this.#show(this.#parts.map(({ id }) => ({ id, running: false, now: 'not found' })));
    this.#options.onTrouble(reasonOf(error));
  }

  #show(parts: readonly PartView[]): void {
    if (JSON.stringify(parts) === JSON.stringify(this.#parts)) return;
    this.#parts = parts;
    this.#onDidChange.fire(parts);
  }

  /** What runs on a machine is asked there; on one that is off or frozen nothing runs of what was seen before. */
  async #partsOn(
    { name: node, role, state }: KindNode,
    hasInstances: boolean,
    wanted: Map<string, boolean>,
  ): Promise<PartView[]> {
    const known = [...this.#places].flatMap(([id, place]) => (place.node === node && place.unit !== MACHINE ? id : []));
    if (state !== 'running')
      return known.map((id) => ({ id, running: false, isNodeOff: true, now: `${node} is ${NOW[state]}` }));
    const script = hasInstances && role === 'control-plane' ? SURVEY + SURVEY_ROLES : SURVEY;
    const { code, output } = await this.#run(script, node);
    // systemd ends before the script does, so its last lines may call a running unit off.
    if (code === KILLED) return this.#parts.filter(({ id }) => known.includes(id));
    const logs = new ComponentLogs(output);
    this.#logs.set(node, logs);
    return output.split('\n').flatMap((line): PartView[] => {
      const [, power, unit, alive] = /^(on|off|booting|missing|ended) (\S+)( alive)?$/.exec(line.trim()) ?? [];
      if (!unit) return [];
      const isLooping = logs.keepsRestarting(SYSTEMD_UNITS.get(unit) ?? unit);
      const isRestarted = logs.isRestarted(unit);
      // A cluster may have no kube-proxy at all.
      if (power === 'ended' && !isRestarted) return [];
      const isOnEveryNode = SYSTEMD_UNITS.has(unit) || unit === PROXY;
      if (role !== 'control-plane' && !isOnEveryNode) return [];
      const id = isOnEveryNode || hasInstances ? `${unit}/${node}` : unit;
      if (!this.#places.has(id)) this.#places.set(id, { node, unit });
      const isWanted = power !== 'off' && power !== 'missing';
      wanted.set(id, isWanted);
      const running = CONTROL_PLANE_PODS.includes(unit) ? alive !== undefined : power === 'on' && !isLooping;
      const own = roleIn(output, unit) ?? (!hasInstances && logs.awaitsLease(unit) ? 'standby' : undefined);
      if (running) return [{ id, running, now: isWanted ? (own ?? 'running') : 'stopping', ...(own && { role: own }) }];
      if (power === 'missing') return [{ id, running, now: `stopped: ${MANIFESTS}/${unit}.yaml is missing` }];
      if (isLooping || (isRestarted && isWanted))
        return [{ id, running, isCrashing: true, now: 'has exited, and will be started again' }];
      return [{ id, running, now: isWanted ? 'starting' : 'switched off' }];
    });
  }

  /** @throws if the node is paused meanwhile, which freezes the script too */
  async #run(script: string, node: string): ReturnType<typeof execute> {
    const { kind, clock } = this.#options;
    const container = kind.container(node);
    const done = new AbortController();
    const paused = async (): Promise<never> => {
      do await clock.sleep(LOOK_MS, done.signal);
      while (!(await container.inspect()).State.Paused);
      throw new Error(`${node} is ${NOW.paused}.`);
    };
    return Promise.race([execute(container, ['sh', '-c', script]), paused()]).finally(() => done.abort());
  }

  #switch(id: string, on: boolean, offFolder?: string): void {
    const instances = instancesOf(id, this.#parts);
    const powered = instances.filter(({ isNodeOff }) => !isNodeOff);
    const ids = [id, ...(powered.length > 0 ? powered : instances).map((one) => one.id)];
    const places = new Map([...this.#places].filter(([one]) => ids.includes(one)));
    if (places.size === 0)
      throw new OrreryError('unknown-part', `There is no component named ${id}.`, {
        remedy: `Components: ${this.#parts.map((one) => one.id).join(', ')}.`,
      });
    this.#working = this.#working.catch(logDefect).then(async () => {
      for (const [one, place] of places) {
        if (place.unit === MACHINE) await this.#options.kind.freeze(this.#options.name, place.node, !on);
        else await this.#switchUnit(one, place, on, offFolder);
      }
      await this.refresh();
      await this.#lookWhileAny((part) => places.has(part.id) && part.running !== on);
    });
    // Whoever waits is told; so is whoever looks at the cluster's status.
    this.#working.catch((error: Error) => this.#options.onTrouble(reasonOf(error)));
  }

  /** Resolves when systemd has started the kubelets of nodes that were just powered on. */
  booted(nodes: readonly string[]): Promise<void> {
    const kubelets = nodes.map((node) => `kubelet/${node}`);
    return this.#lookWhileAny(
      ({ id, running }) => kubelets.includes(id) && !running && this.#isWanted.get(id) === true,
    );
  }

  async #lookWhileAny(isPending: (part: PartView) => boolean): Promise<void> {
    const { clock } = this.#options;
    const end = clock.now() + LONGEST_SWITCH_MS;
    while (!this.#isDisposed && clock.now() < end && this.#parts.some(isPending)) {
      await clock.sleep(SWITCH_LOOK_MS);
      await this.refresh();
    }
  }

  async #switchUnit(id: string, { node, unit }: Place, on: boolean, offFolder?: string): Promise<void> {
    const machine = this.#parts.find((part) => part.id === `${MACHINE}/${node}`);
    if (machine && !machine.running)
      throw new OrreryError('node-away', `${id} cannot be switched: ${node} is ${machine.now}.`, {
        remedy: `Switch ${machine.id} on first.`,
      });
    const { code, output } = await execute(this.#options.kind.container(node), [
      'sh',
      '-c',
      switchCommand(unit, on, offFolder),
    ]);
    if (code !== 0) throw new Error(`${id} could not be switched ${on ? 'on' : 'off'}: ${output.trim()}`);
  }
}

const containerPart = (id: string, { state }: KindNode): PartView => ({
  id,
  running: state === 'running',
  now: NOW[state],
});

function switchCommand(unit: string, on: boolean, offFolder?: string): string {
  if (SYSTEMD_UNITS.has(unit)) return `systemctl ${on ? 'start' : 'stop'} ${SYSTEMD_UNITS.get(unit)}`;
  if (unit === PROXY) return `${findProxy()}; kill -${on ? 'CONT' : 'STOP'} "$p"`;
  return on ? startStaticPod(unit) : stopStaticPod(unit, offFolder);
}

const NOW: Readonly<Record<KindNode['state'], string>> = {
  running: 'running',
  paused: 'frozen',
  stopped: 'switched off',
};
