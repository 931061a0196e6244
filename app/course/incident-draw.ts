// Chooses the incidents of one play.
import type { Random } from '../base/clock/index.ts';
import type { Call, Chapter, Drill } from '../contracts/lab/index.ts';

/** Ids of incidents, by the drill's id. */
export type Drawn = Readonly<Record<string, readonly string[]>>;

/**
 * @param before stays as far as the pool still has it, whatever the drill's rules say today
 * @param scored those that the learner solved without help in an earlier play, which are drawn last
 */
export function drawCalls(
  { drills }: Chapter,
  before: Drawn,
  random: Random,
  scored: Drawn = {},
): Record<string, string[]> {
  return Object.fromEntries(
    drills.map((drill) => {
      const drawn = keptOf(drill, before[drill.id] ?? []);
      // A rule that was always met by the last incident would be a clue.
      const placeOfRequired = drill.oneOf ? drill.take - 1 - random.int(Math.max(1, drill.take - 1)) : 0;
      while (drawn.length < drill.take) {
        const allowed = allowedNext(drill, drawn, placeOfRequired);
        const unsolved = preferring(allowed, ({ id }) => !scored[drill.id]?.includes(id));
        const candidates = ofRarestDomains(unsolved, drawn);
        drawn.push(candidates[random.int(candidates.length)]!);
      }
      return [drill.id, drawn.map(({ id }) => id)];
    }),
  );
}

function keptOf({ pool, take }: Drill, saved: readonly string[]): Call[] {
  const kept: Call[] = [];
  for (const id of saved.slice(0, take)) {
    const incident = pool.find((one) => one.id === id);
    if (!incident) break;
    kept.push(incident);
  }
  return kept;
}

function allowedNext({ pool, first, oneOf = [] }: Drill, drawn: readonly Call[], placeOfRequired: number): Call[] {
  const required = pool.filter(({ id }) => oneOf.includes(id));
  const left = withoutRepeats(pool, drawn, required);
  if (first && drawn.length === 0) return preferring(left, ({ id }) => first.includes(id));
  const isRequired = ({ id }: Call): boolean => oneOf.includes(id);
  return drawn.length >= placeOfRequired && !drawn.some(isRequired) ? preferring(left, isRequired) : left;
}

/** Also leaves out an incident after which each of the required ones would be a repeat. */
function withoutRepeats(pool: readonly Call[], drawn: readonly Call[], required: readonly Call[]): Call[] {
  const repeats = (one: Call, others: readonly Call[]): boolean =>
    others.some((other) => other !== one && one.about !== undefined && other.about === one.about);
  const leavesRequired = (one: Call): boolean =>
    required.length === 0 || required.some((other) => !repeats(other, [...drawn, one]));
  const left = pool.filter((one) => !drawn.includes(one));
  return preferring(left, (one) => !repeats(one, drawn) && leavesRequired(one));
}

/** All of them if none is preferred, as where a real cluster cannot play those. */
function preferring(incidents: Call[], isPreferred: (incident: Call) => boolean): Call[] {
  return incidents.some(isPreferred) ? incidents.filter(isPreferred) : incidents;
}

function ofRarestDomains(incidents: readonly Call[], drawn: readonly Call[]): Call[] {
  const timesMet = ({ domain }: Call): number => drawn.filter((one) => one.domain === domain).length;
  const least = Math.min(...incidents.map(timesMet));
  return incidents.filter((one) => timesMet(one) === least);
}
