import { OrreryError } from '../errors/index.ts';

const MIB = 1024 ** 2;

interface LimitDefinition {
  readonly default: number;
  readonly unit: 'count' | 'bytes';
  /** Follows the value in a message: "12000 Pods". */
  readonly what: string;
  /** The highest value that still works. */
  readonly max?: number;
}

/** What the simulator refuses in order to protect the machine it runs on. Keep docs/reference/limits.md in step. */
export const LIMITS = {
  pods: { default: 12_000, unit: 'count', what: 'Pods' },
  'failed-pods': { default: 500, unit: 'count', what: 'failed Pods for one owner' },
  objects: { default: 50_000, unit: 'count', what: 'objects' },
  events: { default: 50_000, unit: 'count', what: 'Events' },
  storage: { default: 256 * MIB, unit: 'bytes', what: 'of stored objects' },
  nesting: { default: 200, max: 500, unit: 'count', what: 'levels of nesting' },
  history: { default: 64 * MIB, unit: 'bytes', what: 'of history' },
  snapshots: { default: 1024 * MIB, unit: 'bytes', what: 'of snapshots' },
  'container-memory': { default: 64 * MIB, unit: 'bytes', what: 'of data in the memory of one container' },
  'container-processes': { default: 256, unit: 'count', what: 'processes in one container' },
  'container-files': { default: 128 * MIB, unit: 'bytes', what: 'of files in one container or volume' },
  'node-files': { default: 512 * MIB, unit: 'bytes', what: 'of files on one node' },
  trace: { default: 50_000, unit: 'count', what: 'trace events' },
} as const satisfies Record<string, LimitDefinition>;

export type LimitName = keyof typeof LIMITS;
export type LimitOverrides = Readonly<Partial<Record<LimitName, number>>>;

const MULTIPLIERS: Readonly<Record<string, number>> = { '': 1, Ki: 1024, Mi: MIB, Gi: 1024 * MIB };

// Limits protect the process, so all of its clusters use the same values.
let overrides: LimitOverrides | undefined;

function currentOverrides(): LimitOverrides {
  return (overrides ??= parseLimits(process.env['ORRERY_LIMITS'] ?? ''));
}

/** The value in force. Call it where it is used: a flag may change it after modules have loaded. */
export function limit(name: LimitName): number {
  return currentOverrides()[name] ?? LIMITS[name].default;
}

/** For `--limit` and for tests. Returns a function that restores the previous values. */
export function setLimits(values: LimitOverrides): () => void {
  const previous = currentOverrides();
  overrides = { ...previous, ...values };
  return () => {
    overrides = previous;
  };
}

/** Names the limit, says that it is the simulator's, and how to raise it. */
export function limitMessage(name: LimitName): string {
  const { what, max = Infinity }: LimitDefinition = LIMITS[name];
  const value = limit(name);
  const higher = formatLimit(name, Math.min(value * 2, max));
  const remedy = value < max ? `; to raise it, start Orrery with ORRERY_LIMITS=${name}=${higher}` : '';
  return `simulator limit reached: at most ${formatLimit(name, value)} ${what} (not a Kubernetes limit${remedy})`;
}

export function formatLimit(name: LimitName, value: number): string {
  if (LIMITS[name].unit === 'count') return String(value);
  const suffix = ['Gi', 'Mi', 'Ki'].find((candidate) => value % MULTIPLIERS[candidate]! === 0) ?? '';
  return `${value / MULTIPLIERS[suffix]!}${suffix}`;
}

/** Reads `pods=20000,storage=1Gi`. Throws an OrreryError that names the wrong entry. */
export function parseLimits(text: string): LimitOverrides {
  const entries = text.split(',').filter((entry) => entry.trim() !== '');
  return Object.fromEntries(entries.map(parseEntry));
}

function parseEntry(entry: string): [LimitName, number] {
  const [name = '', ...rest] = entry.split('=').map((part) => part.trim());
  if (!isLimitName(name)) {
    throw new OrreryError('bad-limit', `There is no limit named "${name}".`, {
      remedy: `ORRERY_LIMITS and --limit accept: ${Object.keys(LIMITS).join(', ')}.`,
    });
  }
  const { max = Number.MAX_SAFE_INTEGER }: LimitDefinition = LIMITS[name];
  const [, digits = '0', suffix = ''] = /^(\d+)(Ki|Mi|Gi)?$/.exec(rest.join('=')) ?? [];
  const value = Number(digits) * MULTIPLIERS[suffix]!;
  if (value >= 1 && value <= max) return [name, value];
  const expected = value > max ? `at most ${max}` : 'a positive whole number';
  throw new OrreryError('bad-limit', `The limit "${name}" must be ${expected}, not "${rest.join('=')}".`, {
    remedy: `Write it as ${name}=${formatLimit(name, LIMITS[name].default)} in ORRERY_LIMITS or --limit.`,
  });
}

function isLimitName(name: string): name is LimitName {
  return Object.hasOwn(LIMITS, name);
}
