// The logs of the learner's apps, straight from the simulator. They cost no request, so the tones can rest on them.
import type { Cluster } from '../../cluster/cluster.ts';
import type { LoggedLine } from '../../cluster/diagnostics.ts';
import type { LogQuery } from '../../contracts/explain/object-details.ts';
import type { Pod } from '../../contracts/k8s/index.ts';
import { isSystemObject } from '../../shared/namespaces.ts';
import type { ObjectSource } from '../objects/object-source.ts';
import { LOG_LINES, timedTail, type LogTail } from './log-tail.ts';

/** By a log's last line, so that it is decoded again only when it has grown. */
const tails = new WeakMap<LoggedLine, LogTail>();
const decoder = new TextDecoder();

function tailOf(lines: readonly LoggedLine[]): LogTail {
  const last = lines.at(-1);
  const known = last && tails.get(last);
  if (known) return known;
  const entries = lines.slice(-LOG_LINES).map(({ at, bytes }) => ({ at, text: decoder.decode(bytes) }));
  const tail = timedTail(entries);
  if (last) tails.set(last, tail);
  return tail;
}

/** Its reader answers undefined where only a request can tell: on a real cluster, for a system Pod, or across a cut. */
export function simulatedLogs(
  cluster: Pick<Cluster, 'capability'>,
  objects: ObjectSource,
): (query: LogQuery) => LogTail | undefined {
  const diagnostics = cluster.capability('diagnostics');
  const cuts = cluster.capability('machines')?.cuts() ?? [];
  const cutNodes = new Set<string | undefined>(cuts.flatMap(({ nodes, from = [] }) => [...nodes, ...from]));
  return ({ pod: ref, container, previous }) => {
    const pod = objects.get<Pod>(ref);
    if (!pod || isSystemObject(ref) || cutNodes.has(pod.spec?.nodeName)) return undefined;
    const lines = diagnostics?.containerLog?.(pod, container, previous);
    return lines && tailOf(lines);
  };
}
