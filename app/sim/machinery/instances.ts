import { DisposableStore, type Event } from '../../base/lifecycle/index.ts';
import type { InstanceRole } from '../../contracts/ipc/map.ts';
import type { PartId } from '../../contracts/trace/index.ts';
import type { Component, Inspection } from './component.ts';

/** A component on one control plane node, such as `kube-scheduler/control-plane-2`. The only one keeps the bare name. */
export class Instance<T extends Component = Component> implements Component {
  readonly id: PartId;
  readonly component: T;
  readonly onDidChange: Event<boolean>;
  readonly #role: () => InstanceRole;

  constructor(component: T, node: string | undefined, role: (component: T) => InstanceRole) {
    this.id = node === undefined ? component.id : (`${component.id}/${node}` as PartId);
    this.component = component;
    this.onDidChange = component.onDidChange;
    this.#role = () => role(component);
  }

  get running(): boolean {
    return this.component.running;
  }

  get role(): InstanceRole | undefined {
    return this.running ? this.#role() : undefined;
  }

  start(): void {
    this.component.start();
  }

  stop(): void {
    this.component.stop();
  }

  forgetIdentity(): void {
    this.component.forgetIdentity?.();
  }

  skipLeaseWait(): void {
    this.component.skipLeaseWait?.();
  }

  inspect(): Inspection {
    const inspection = this.component.inspect();
    if (this.id === this.component.id) return inspection;
    // The component's own words assume that no other instance does its work.
    if (!this.running) return { ...inspection, now: 'stopped' };
    return this.role === 'not ready' ? { ...inspection, now: 'not ready: etcd does not answer' } : inspection;
  }

  dispose(): void {
    this.component.dispose();
  }
}

/** All instances of a component under its bare name. It runs while any of them does. */
export class InstanceGroup<T extends Component> implements Component {
  readonly id: PartId;
  readonly instances: readonly Instance<T>[];

  constructor(instances: readonly Instance<T>[]) {
    this.id = instances[0]!.component.id;
    this.instances = instances;
  }

  readonly onDidChange: Event<boolean> = (listener) => {
    const subscriptions = new DisposableStore();
    for (const instance of this.instances) subscriptions.add(instance.onDidChange(() => listener(this.running)));
    return subscriptions;
  };

  get running(): boolean {
    return this.instances.some(({ running }) => running);
  }

  /** The one that speaks for the group. */
  get active(): T {
    const { instances } = this;
    const leader = instances.find(({ role }) => role === 'leader');
    return (leader ?? instances.find(({ running }) => running) ?? instances[0]!).component;
  }

  start(): void {
    for (const instance of this.instances) instance.start();
  }

  stop(): void {
    for (const instance of this.instances) instance.stop();
  }

  inspect(): Inspection {
    return this.active.inspect();
  }

  dispose(): void {
    for (const instance of this.instances) instance.dispose();
  }
}
