import type { SnapshotsCapability } from '../../cluster/cluster.ts';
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
      const undo = past.list().findLast(({ automatic }) => automatic);
      return {
        ...past.span,
        marks: past.withOwnRevision(past.marks().filter(({ isCommand }) => !isCommand)).slice(-MARKS),
        ...(undo ? { undo: { id: undo.id, at: undo.at, revision: undo.revision } } : {}),
      };
    },
    'past:look': ({ revision }): LookView => {
      const stateAt = (at: number) => ({
        objects: past.look({ revision: at }),
        faults: past.faultsAt({ revision: at }),
      });
      const [now, then] = [stateAt(past.span.last.revision), stateAt(revision)];
      return {
        ...past.momentOf({ revision }),
        differences: differences(then.objects, now.objects),
        faults: faultDifferences(then.faults, now.faults),
      };
    },
    async 'past:go'(destination) {
      const before = past.span.last.at;
      const moment = await past.goTo(destination, new AbortController().signal);
      if (moment.at < before) onRewound();
      return moment;
    },
  };
}
