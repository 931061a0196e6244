import type { Destination, SnapshotsCapability } from '../../cluster/cluster.ts';
import { differences } from '../../cluster/past/differences.ts';
import { faultDifferences } from '../../cluster/past/fault-changes.ts';
import type { Handlers } from '../../contracts/ipc/host.ts';
import type { LookView, PastView } from '../../contracts/ipc/past.ts';

/** So many marks are drawn on the line of time. */
const MARKS = 500;

/** The line of time's questions about the past of the simulated cluster. */
export function pastHandlers(past: SnapshotsCapability, onRewound: () => void): Handlers {
  return {
    'past:view': (): PastView => {
      const { undo, search } = past;
      return {
        ...(search ?? past).span,
        ...(search ? { arrival: search.arrival } : {}),
        marks: past.withOwnRevision(past.marks().filter(({ isCommand }) => !isCommand)).slice(-MARKS),
        ...(undo ? { undo: { id: undo.id, at: undo.at, revision: undo.revision } } : {}),
      };
    },
    'past:look': ({ revision }): LookView => {
      const stateAt = (moment: Destination) => ({ objects: past.look(moment), faults: past.faultsAt(moment) });
      const chosen = { revision, isListed: true };
      const [now, then] = [stateAt({ revision: past.span.last.revision }), stateAt(chosen)];
      return {
        ...past.momentOf(chosen),
        differences: differences(then.objects, now.objects),
        faults: faultDifferences(then.faults, now.faults),
      };
    },
    async 'past:go'(destination) {
      const before = past.span.last.at;
      const moment = await past.goTo({ ...destination, isListed: true }, new AbortController().signal);
      if (moment.at < before) onRewound();
      return moment;
    },
  };
}
