import { Emitter, type Disposable } from '../../base/lifecycle/index.ts';
import type { InstanceRole } from '../../contracts/ipc/map.ts';
import type { Component, Inspection } from '../machinery/component.ts';
import type { Members } from './members.ts';

/** One member as a part with a power switch of its own. */
export class MemberSwitch implements Component {
  readonly id: `etcd/${string}`;
  readonly name: string;
  readonly #members: Members;
  readonly #onDidChange = new Emitter<boolean>();
  readonly onDidChange = this.#onDidChange.event;
  readonly #subscription: Disposable;

  constructor(name: string, members: Members) {
    this.name = name;
    this.id = `etcd/${name}`;
    this.#members = members;
    let was = this.running;
    this.#subscription = members.onDidChange(() => {
      if (this.running !== was) this.#onDidChange.fire((was = this.running));
    });
  }

  get running(): boolean {
    return this.#members.list.some(({ name, running }) => name === this.name && running);
  }

  get role(): InstanceRole | undefined {
    if (!this.running) return undefined;
    if (this.#members.leader === this.name) return 'leader';
    return this.#members.hasLeader(this.name) ? 'follower' : 'alone';
  }

  start(): void {
    this.#members.setRunning(this.name, true);
  }

  stop(): void {
    this.#members.setRunning(this.name, false);
  }

  inspect(): Inspection {
    if (this.#members.isRemoved(this.name)) return { now: 'not a member', facts: [] };
    const { list, term, quorum, reaches } = this.#members;
    const leader = this.running && !this.#members.hasLeader(this.name) ? undefined : this.#members.leader;
    const { running, revision } = list.find(({ name }) => name === this.name)!;
    const up = list.filter((member) => member.running).length;
    const reached = list.filter((member) => member.running && reaches(this.name, member.name)).length;
    const present = reached < up ? `reaches ${reached} of ${list.length}` : `${up} of ${list.length} run`;
    const follows =
      leader === this.name
        ? 'leader'
        : leader === undefined
          ? `no leader: ${present}, ${quorum} are needed`
          : `follows ${leader}`;
    return {
      now: running ? follows : 'down',
      facts: [
        { name: 'Revision', value: revision },
        { name: 'Leader', value: leader ?? 'none' },
        { name: 'Term', value: term },
      ],
      detail: { members: list },
    };
  }

  dispose(): void {
    this.#subscription.dispose();
    this.#onDidChange.dispose();
  }
}
