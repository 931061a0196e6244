import type { JourneySummary } from '../../contracts/explain/journey.ts';
import type { ChartMark, ChartRequest, RequestChartData } from '../../contracts/explain/request-chart.ts';
import type { TraceEvent } from '../../contracts/trace/index.ts';
import { isSystemNamespace } from '../../shared/namespaces.ts';

/** Two minutes at normal speed. Skipped time has few requests, so it stays on the chart with what came before it. */
const KEPT_REQUESTS = 480;
const KEPT_EVENTS = 60;
const MIN_SPAN_MS = 30_000;

/** The visitors' latest requests, and the cluster's events that can explain a change in them. */
export class RequestHistory {
  readonly #requests: ChartRequest[] = [];
  readonly #events: ChartMark[] = [];

  add(request: ChartRequest): void {
    this.#requests.push(request);
    if (this.#requests.length > KEPT_REQUESTS) this.#requests.shift();
  }

  note(event: TraceEvent): void {
    const label = eventLabel(event);
    if (label) this.#events.push({ at: event.at, kind: 'event', label });
    if (this.#events.length > KEPT_EVENTS) this.#events.shift();
  }

  /** @param completeUntil later requests are left out: until the slow ones time out, they would look like a recovery */
  chart(journeys: readonly JourneySummary[], completeUntil = Infinity): RequestChartData | undefined {
    // A request that times out ends after later ones.
    const requests = this.#requests.toSorted((a, b) => a.at - b.at);
    if (!requests[0]) return undefined;
    const from = requests[0].at;
    const to = Math.max(from + MIN_SPAN_MS, requests.at(-1)!.at);
    const commands = journeys
      .filter(({ effect }) => effect === 'changed')
      .map(({ at, command }): ChartMark => ({ at, kind: 'command', label: commandLabel(command) }));
    const marks = [...commands, ...this.#events].filter(({ at }) => at >= from && at <= to);
    const complete = requests.filter(({ at }) => at < completeUntil);
    return { from, to, requests: complete, marks: marks.sort((a, b) => a.at - b.at) };
  }
}

/** The first two plain words after the program. Flags and values can be secrets. */
function commandLabel(command: string): string {
  const words = /\b(?:kubectl|k|helm|lab)(?: -n \S+| --\S+=\S+)*((?: [a-z][\w-]*(?=\s|$)){1,2})/.exec(command)?.[1];
  return words?.trim() ?? 'command';
}

/** Only what the API shows. A component's power is left out, because that would give a chapter's fault away. */
export function eventLabel({ object, change }: TraceEvent): string | undefined {
  if (!object || !change || isSystemNamespace(object.namespace ?? '')) return undefined;
  if (object.kind === 'Node' && change.ready) return `${object.name} ${change.ready === 'True' ? 'Ready' : 'NotReady'}`;
  if (object.kind !== 'Pod') return undefined;
  const pod = change.workload ? `${change.workload.name} Pod` : object.name;
  if (change.action === 'terminating') return `${pod} terminating`;
  if (change.container?.restarted) return `${pod} restarted`;
  return change.ready === 'True' ? `${pod} ready` : undefined;
}
