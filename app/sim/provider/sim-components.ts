import { OrreryError } from '../../base/errors/index.ts';
import { Turns } from '../../base/lifecycle/index.ts';
import type { ComponentsCapability } from '../../cluster/cluster.ts';
import type { PartView } from '../../contracts/ipc/map.ts';
import { HEALTH_PHRASES } from '../../shared/component-health.ts';
import { endSearch } from '../durability/rewind.ts';
import { absenceOf } from '../node/absence.ts';
import type { Component, Inspection } from '../machinery/component.ts';
import type { SimCluster } from '../assembly/sim-cluster.ts';
import type { SimNode } from '../node/sim-node.ts';
import { protectionOf } from './protection.ts';
import { isCrashingOn } from './crashing.ts';
import { activityOf } from './node-facts/units.ts';
import { apiRefusal } from './api-refusal.ts';
import { staticPodError } from './static-pod-error.ts';

/** A container starts in a third of a second, and etcd elects its leader within two. What takes longer has a fault. */
const LONGEST_START_MS = 3_000;
const START_STEP_MS = 20;

const awaitsLease = ({ running, isLeading, instances }: Component): boolean =>
  running && (isLeading === false || (instances?.every((one) => !one.running || one.role === 'standby') ?? false));

/** @param advance lets the cluster's time pass at once */
export function simComponents(
  current: () => SimCluster,
  ifStarted: () => SimCluster | undefined,
  onDidChange: ComponentsCapability['onDidChange'],
  advance: (ms: number) => Promise<void>,
): ComponentsCapability {
  const component = (id: string): Component => {
    const found = current().component(id);
    if (found) return found;
    throw new OrreryError('unknown-part', `There is no component named ${id}.`, {
      remedy: `Components: ${current()
        .components.map((one) => one.id)
        .join(', ')}.`,
    });
  };
  const machineOf = (part: Component): SimNode | undefined => ifStarted()?.machines.nodeOf(part);
  const hostOf = (part: Component): SimNode | undefined =>
    machineOf(part) ?? ifStarted()?.nodes.find(({ config }) => config.role === 'control-plane');
  const isCrashing = (part: Component): true | undefined => {
    const machine = part.running ? undefined : hostOf(part);
    return (machine && isCrashingOn(machine, part.id, current())) || undefined;
  };
  const lacksCri = (part: Component): true | undefined => {
    const machine = !part.running && part.id.startsWith('container-runtime/') ? machineOf(part) : undefined;
    return (machine?.hasPower && activityOf(machine, 'containerd') === 'running') || undefined;
  };
  const isLockedOut = ({ id }: Component): true | undefined => ifStarted() && apiRefusal(current(), id) && true;
  // A part that is stopped says what goes on without it; without power nothing does.
  const inspect = (part: Component): Inspection =>
    !part.running && machineOf(part)?.hasPower === false
      ? { now: 'node is off', facts: [] }
      : {
          ...part.inspect(),
          ...(isCrashing(part) && { now: 'has exited, and will be started again' }),
          ...(isLockedOut(part) && { now: HEALTH_PHRASES.refused }),
          ...(lacksCri(part) && { now: HEALTH_PHRASES.silent }),
        };
  const absence = (part: Component): PartView['absence'] => {
    if (part.running) return undefined;
    const machine = hostOf(part);
    return machine && absenceOf(part.id, machine);
  };
  const protection = ({ id, running }: Component): PartView['protection'] =>
    running && ifStarted() ? protectionOf(id, current()) : undefined;
  /** A switch takes effect at once, also while the clock is paused: the time that its container needs is skipped. */
  const awaitContainers = async (): Promise<void> => {
    const switches = ifStarted()?.staticPodSwitches;
    const isStarting = (): boolean => switches === ifStarted()?.staticPodSwitches && switches?.isStarting === true;
    for (let waited = 0; waited < LONGEST_START_MS && isStarting(); waited += START_STEP_MS)
      await advance(START_STEP_MS);
    // Now there may be an API server to ask for the Leases.
    if (switches?.endWait()) switches.skipWaits();
  };
  const turns = new Turns();
  return {
    list: () =>
      ifStarted()?.components.map((one) => ({
        id: one.id,
        running: one.running,
        ...(!one.running && machineOf(one)?.hasPower === false ? { isNodeOff: true } : {}),
        // On demand: this list is made whenever any component changes, and inspecting a kubelet visits all its Pods.
        get absence() {
          return absence(one);
        },
        get isCrashing() {
          return isCrashing(one);
        },
        get lacksCri() {
          return lacksCri(one);
        },
        get isLockedOut() {
          return isLockedOut(one);
        },
        get role() {
          return one.role ?? (awaitsLease(one) ? 'standby' : undefined);
        },
        get now() {
          return inspect(one).now;
        },
        get protection() {
          return protection(one);
        },
      })) ?? [],
    onDidChange,
    start: (id) => {
      const part = component(id);
      machineOf(part)?.expectPower();
      if (!part.running) endSearch(current().timeline);
      const switches = current().staticPodSwitches;
      if (switches.controls(part)) {
        if (switches.canStart(part)) return switches.start(part);
        throw new OrreryError('no-container', `${id} cannot start because its container is not running.`, {
          remedy: 'Open `lab shell NODE`, check its manifest in /etc/kubernetes/manifests and run `crictl ps -a`.',
        });
      }
      // systemd reads the runtime's file first. A kubelet does that by itself.
      const unit = id.startsWith('container-runtime/') ? machineOf(part)?.unitOf(part) : undefined;
      if (unit) return machineOf(part)!.machine.services.start(unit);
      part.start();
    },
    stop: (id, isSecret) => {
      const part = component(id);
      if (part.running) endSearch(current().timeline);
      const node = machineOf(part);
      const unit = node?.unitOf(part);
      // Through systemd, which would otherwise go on restarting a unit that fails.
      if (node && unit) node.machine.services.stop(unit);
      else if (current().staticPodSwitches.controls(part)) current().staticPodSwitches.stop(part, isSecret);
      else part.stop();
    },
    refusal: (id) => apiRefusal(current(), id),
    startError: (id) => staticPodError(current(), id),
    // A command may turn several switches, which then start side by side.
    settled: () => Promise.resolve().then(() => turns.take(awaitContainers)),
    inspect: (id) => {
      const part = ifStarted()?.component(id);
      return part && inspect(part);
    },
  };
}
