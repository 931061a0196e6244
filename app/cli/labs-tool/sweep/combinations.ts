// Draws what the sweep plays. A seed and an index always give the same combination.
import { SeededRandom, type Random } from '../../../base/clock/index.ts';
import { ACTIONS, FAULT_KINDS, type Fault, type Line } from './faults.ts';

export interface Combination {
  readonly faults: readonly Fault[];
  readonly intended?: RegExp | undefined;
  readonly lines: readonly Line[];
  /** Which of the app's routes the visitors take, 0 to 1. */
  readonly route: number;
}

/** Keeps the combinations of neighbouring seeds apart. */
const SEED_STRIDE = 100_003;

const pick = <T>(items: readonly T[], random: Random): T => items[random.int(items.length)]!;

const goTogether = (one: Fault, other: Fault): boolean =>
  !(one.endsCommands && other.endsCommands) && !one.places.some((place) => other.places.includes(place));

export function drawCombination(seed: number, index: number): Combination {
  const random = new SeededRandom(seed * SEED_STRIDE + index);
  const draw = (): Fault => pick(pick(FAULT_KINDS, random), random);
  const faults = [draw()];
  const wanted = random.next() < 0.6 ? 2 : 1;
  while (faults.length < wanted) {
    const second = draw();
    if (goTogether(faults[0]!, second)) faults.push(second);
  }
  const action = pick(ACTIONS, random);
  // A script needs a node that can be reached, and kubectl its server and its object.
  const isScript = ({ lines }: Fault): boolean => typeof lines[0] !== 'string';
  const ordered = faults.toSorted((a, b) => Number(isScript(b)) - Number(isScript(a)));
  const first = ordered.filter(({ endsCommands }) => !endsCommands);
  const last = ordered.filter(({ endsCommands }) => endsCommands);
  const lines = [...first, action, ...last].flatMap((one) => one.lines);
  return { faults, intended: action.blames, lines, route: random.next() };
}

/** Each ordinary action on a cluster without a fault. */
export const HEALTHY_CHANGES: readonly Combination[] = ACTIONS.map(({ lines, blames }, index) => ({
  faults: [],
  intended: blames,
  lines,
  route: index / ACTIONS.length,
}));
