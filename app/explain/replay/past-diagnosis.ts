import type { Cluster } from '../../cluster/cluster.ts';
import { blockedTraffic, type Diagnosed } from '../graph/diagnosed.ts';
import { ANALYZERS } from '../why/analyzers/index.ts';
import { problemFlag } from '../why/flags.ts';
import { Investigation } from '../why/investigation.ts';
import { listProblems } from '../why/problems.ts';
import type { PastObjects } from './past-objects.ts';

/** What was wrong at an earlier revision, judged by its objects alone: logs, sockets and switches tell of the present. */
export function diagnosePast(objects: PastObjects, provider: Cluster['provider']): Diagnosed {
  const context = new Investigation({
    cluster: { provider, capability: () => undefined },
    objects,
    analyzers: ANALYZERS,
    now: lastWrite(objects),
  });
  return { flags: listProblems(context).map(problemFlag), blocked: blockedTraffic(context) };
}

/** A revision of a real cluster has no time of its own. */
function lastWrite(objects: PastObjects): number {
  const times = objects
    .all()
    .flatMap(({ metadata }) => [metadata.creationTimestamp, ...(metadata.managedFields ?? []).map(({ time }) => time)]);
  return times.reduce((latest, time) => Math.max(latest, Date.parse(time ?? '') || 0), 0);
}
