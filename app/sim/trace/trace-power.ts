import type { Disposable } from '../../base/lifecycle/index.ts';
import type { PartId } from '../../contracts/trace/index.ts';
import type { Component } from '../machinery/component.ts';
import type { TraceRecorder } from '../machinery/recorder.ts';

/**
 * Records a `power` event whenever a component, or one controller of a manager, stops or starts.
 * @param isUp false while the whole cluster starts or shuts down
 */
export function tracePower(
  component: Component & { readonly switchedOff?: readonly PartId[] },
  trace: TraceRecorder,
  isUp: () => boolean,
): Disposable {
  const listStopped = (): PartId[] => [...(component.running ? [] : [component.id]), ...(component.switchedOff ?? [])];
  const record = (id: PartId, running: boolean): void => {
    const label = running ? 'started' : 'stopped';
    const role = running ? undefined : component.role;
    trace.record({ kind: 'power', from: id, to: id, cause: [], label, detail: { running, ...(role && { role }) } });
  };
  let stopped = listStopped();
  return component.onDidChange(() => {
    const before = stopped;
    stopped = listStopped();
    if (!isUp()) return;
    for (const id of stopped) if (!before.includes(id)) record(id, false);
    for (const id of before) if (!stopped.includes(id)) record(id, true);
  });
}
