import type { ComponentTimers } from '../../../contracts/explain/timers.ts';
import type { PartId } from '../../../contracts/trace/index.ts';
import { LoopSwitch, type LoopHost } from '../../client/loop-switch.ts';
import type { LoopReport } from '../../client/control-loop.ts';
import type { ControllerManager } from '../../controllers/controller-manager.ts';
import { InstanceGroup } from '../../machinery/instances.ts';

/** All controller managers. A controller's switch applies to each, so that it stays off when the Lease moves. */
export class ControllerManagers extends InstanceGroup<ControllerManager> implements LoopHost {
  get switchedOff(): readonly PartId[] {
    return this.active.switchedOff;
  }

  loop(name: string): LoopSwitch | undefined {
    return this.active.loop(name) && new LoopSwitch(name, this);
  }

  setLoop(name: string, on: boolean): void {
    for (const { component } of this.instances) component.setLoop(name, on);
  }

  isOn(name: string): boolean {
    return this.active.isOn(name);
  }

  leftOut(name: string): string | undefined {
    return this.active.leftOut(name);
  }

  report(name: string): LoopReport | undefined {
    return this.active.report(name);
  }

  timers(): ComponentTimers {
    return this.active.timers();
  }
}
