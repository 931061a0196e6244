import type { CheckSpecs } from '../../contracts/lab/index.ts';
import type { TraceEvent } from '../../contracts/trace/index.ts';
import type { CheckType } from './check.ts';
import { compilePattern } from './pattern.ts';

type Pattern = CheckSpecs['trace'][number];

/** Messages between components, in this order, each an effect of the one before. */
export const trace: CheckType<'trace'> = {
  kind: 'trace',
  async run(patterns, { cluster, traceFrom }) {
    const log = cluster.capability('trace');
    const expected = `${patterns.length} related message(s) between components`;
    if (!log)
      return {
        passed: false,
        expected,
        observed: 'this cluster keeps no trace',
        seen: { symptom: 'This cluster keeps no trace to check this in.' },
      };
    const components = cluster.capability('components')?.list() ?? [];
    const stoppedNow = components.filter(({ running }) => !running).map(({ id }) => id);
    const matched = longestChain(log.since(traceFrom + 1), patterns, stoppedNow);
    return {
      passed: matched === patterns.length,
      expected,
      observed: matched === 0 ? 'none of these messages' : `the first ${matched} of ${patterns.length}`,
      seen: { fallback: 'Orrery has not seen this happen.' },
    };
  },
};

/**
 * How many patterns one causal chain matches. `reach` keeps, for each event, the most patterns matched along its causes:
 * one pass over the log, since causes come before effects.
 */
export function longestChain(
  events: readonly TraceEvent[],
  patterns: readonly Pattern[],
  stoppedNow: readonly string[],
): number {
  const stopped = stoppedBefore(events, stoppedNow);
  const reach = new Map<number, number>();
  let longest = 0;
  for (const event of events) {
    if (event.kind === 'power') stopped.set(event.from, event.label === 'stopped');
    let best = 0;
    for (const cause of event.cause) best = Math.max(best, reach.get(cause) ?? 0);
    const next = patterns[best];
    if (next && fits(event, next) && (!next.whileStopped || stopped.get(next.whileStopped))) best++;
    reach.set(event.seq, best);
    longest = Math.max(longest, best);
  }
  return longest;
}

/** Works back from the present, because a component may have stopped before the trace begins. */
function stoppedBefore(events: readonly TraceEvent[], stoppedNow: readonly string[]): Map<string, boolean> {
  const stopped = new Map(stoppedNow.map((id) => [id, true]));
  const switches = events.filter(({ kind }) => kind === 'power');
  for (const { from, label } of switches.reverse()) stopped.set(from, label === 'started');
  return stopped;
}

function fits(event: TraceEvent, { kind, from, to, label }: Pattern): boolean {
  return (
    (kind === undefined || event.kind === kind) &&
    matches(from, event.from) &&
    matches(to, event.to) &&
    matches(label, event.label)
  );
}

function matches(pattern: string | undefined, text: string): boolean {
  return pattern === undefined || compilePattern(pattern).matches(text);
}
