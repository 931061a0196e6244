import { OrreryError } from '../../base/errors/index.ts';
import { heartbeatsOf } from '../../cluster/map/heartbeats.ts';
import type { DrawnRevision } from '../../contracts/ipc/past.ts';
import type { Lease } from '../../contracts/k8s/index.ts';
import { buildGraph } from '../../explain/graph/graph.ts';
import { FaultHistory } from '../../explain/replay/fault-history.ts';
import { momentsBeforeCommands } from '../../explain/replay/moments.ts';
import { ObjectHistory } from '../../explain/replay/object-history.ts';
import { diagnosePast } from '../../explain/replay/past-diagnosis.ts';
import { PastObjects } from '../../explain/replay/past-objects.ts';
import { presentRecords, storedRecords } from '../../explain/objects/records.ts';
import { storageChains } from '../../explain/storage/chains.ts';
import { savedChanges } from '../../explain/store/journey-store.ts';
import type { MapFeatureFactory } from './feature.ts';

const forgotten = (): OrreryError =>
  new OrreryError('unknown-moment', 'The history of the cluster no longer reaches back to this hop.');

/** The cluster as it was: for the replay of a journey, and for choosing a moment to go back to. */
export const replayFeature: MapFeatureFactory = ({ cluster, explanations, gate }) => {
  const snapshots = cluster.capability('snapshots');
  const history = new ObjectHistory();
  const recording = snapshots ? undefined : explanations.objects.onDidChange((changes) => history.record(changes));
  const machines = snapshots ? undefined : cluster.capability('machines');
  const faults = machines && new FaultHistory(machines);
  const recordingFaults = machines?.onDidChange(() => faults?.record(history.newest));

  function objectsAt(moment: DrawnRevision): PastObjects {
    const { revision, isListed } = moment;
    if (snapshots && !isListed && revision < snapshots.span.first.revision) throw forgotten();
    const objects = snapshots ? snapshots.look(moment) : history.at(revision, explanations.objects.all());
    if (!objects) throw forgotten();
    return new PastObjects(objects);
  }

  return {
    handlers: {
      'replay:cluster'(moment) {
        const objects = objectsAt(moment);
        const heartbeats = heartbeatsOf(objects.list<Lease>('Lease'));
        const now = snapshots?.momentOf(moment).at;
        return {
          ...objects.cluster(),
          timers: now === undefined ? undefined : { now, heartbeats, countdowns: [], probes: [], isInferred: false },
          stoppedIds: snapshots?.stoppedAt(moment),
          faults: snapshots?.faultsAt(moment) ?? faults?.at(moment.revision),
        };
      },
      'replay:graph'({ revision, isListed, ...scope }) {
        const objects = objectsAt({ revision, isListed });
        const { flags, blocked } = diagnosePast(objects, cluster.provider);
        const diagnosed = { flags: gate.verdict('diagnosis') === 'allow' ? flags : [], blocked };
        return buildGraph(objects, scope, diagnosed);
      },
      async 'records:view'({ revision, isListed, named, ...scope }) {
        if (revision === undefined) return presentRecords(explanations.objects, scope, named);
        return storedRecords(objectsAt({ revision, isListed }), scope, named);
      },
      async 'storage:view'({ revision, isListed, ...scope }) {
        if (revision !== undefined) return storageChains(objectsAt({ revision, isListed }), scope);
        await explanations.objects.sync();
        return storageChains(explanations.objects, scope);
      },
      'replay:moments'() {
        if (!snapshots) return [];
        const { search } = snapshots;
        const listed = search ? savedChanges(search) : explanations.journeys.changes();
        const changes = listed.map((change) => ({ ...change, revision: change.frames[0]!.revision }));
        return momentsBeforeCommands(snapshots.withOwnRevision(changes), (search ?? snapshots).span.first.revision);
      },
    },
    dispose() {
      recording?.dispose();
      recordingFaults?.dispose();
    },
  };
};
