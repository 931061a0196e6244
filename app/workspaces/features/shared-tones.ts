// The map, Objects, the chips and the title bar all ask for the tones, whose cost grows with the cluster.
import type { Tones } from '../../contracts/explain/diagnosis.ts';
import { objectKey } from '../../shared/diagram/object-key.ts';
import type { MapFeatureFactory } from './feature.ts';

type Context = Parameters<MapFeatureFactory>[0];

/** Views that ask at about the same time share one answer. */
const SHARED_MS = 250;
/** A cheaper answer is not worth the risk of being out of date. */
const COSTLY_MS = 100;
const RESTS_PER_COST = 8;

const NONE: Tones = { flags: [], problems: [], marks: [] };

interface Answer {
  readonly tones: Tones;
  /** Of the objects. Undefined: it is kept although they change. */
  readonly version: number | undefined;
  readonly until: number;
}

const coloursOf = ({ flags, problems }: Tones): string =>
  [problems.length, ...flags.map(({ object, tone }) => `${objectKey(object)} ${tone}`)].join();

function share({ explanations, gate, clock, push }: Context): () => Promise<Tones> {
  let latest: Answer | undefined;
  let underWay: Promise<Tones> | undefined;

  async function workOut(): Promise<Tones> {
    const { objects, why } = explanations;
    await objects.sync();
    const { version } = objects;
    const startedAt = clock.now();
    if (latest && startedAt < latest.until && (latest.version ?? version) === version) return latest.tones;
    const tones = await why.tones();
    const costMs = clock.now() - startedAt;
    // The views that did not ask must not lag behind the one that did.
    if (latest && coloursOf(latest.tones) !== coloursOf(tones)) push('why:tones-changed', undefined);
    latest =
      costMs < COSTLY_MS
        ? { tones, version, until: clock.now() + SHARED_MS }
        : { tones, version: undefined, until: clock.now() + costMs * RESTS_PER_COST };
    return tones;
  }

  return () => {
    // In a drill or an exam, finding the unhealthy object is the task.
    if (gate.verdict('diagnosis') !== 'allow') return Promise.resolve(NONE);
    return (underWay ??= workOut().finally(() => (underWay = undefined)));
  };
}

const byContext = new WeakMap<Context, () => Promise<Tones>>();

/** The one source of tones for all the features that were created together. */
export function sharedTones(context: Context): () => Promise<Tones> {
  if (!byContext.has(context)) byContext.set(context, share(context));
  return byContext.get(context)!;
}
