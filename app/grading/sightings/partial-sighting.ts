// What was found in place of a partial object.
import type { KubeObject } from '../../contracts/k8s/index.ts';
import { contains, type PartialObject } from '../checks/contains.ts';
import type { Field } from '../findings/cel-scope.ts';
import { isMap } from '../findings/values.ts';
import { isAddedEntry } from './defaults.ts';
import { fieldSighting } from './field-sighting.ts';
import { missingSighting } from './object-sightings.ts';
import { mostTelling, type Sighting } from './sighting.ts';

/** The entry of a list that is meant: the one with the same name or type, or the only one. */
function counterpartOf(wanted: Readonly<Record<string, unknown>>, list: readonly unknown[]): unknown {
  const entries = list.filter((entry) => !isAddedEntry(entry));
  const key = ['name', 'type'].find((one) => one in wanted);
  const same = key && entries.find((entry) => isMap(entry) && entry[key] === wanted[key]);
  return same ?? (entries.length === 1 ? entries[0] : undefined);
}

function differences(field: Field, found: unknown, wanted: unknown): Sighting[] {
  if (contains(found, wanted)) return [];
  const below = (step: string): Field => ({ ...field, steps: [...field.steps, step] });
  if (isMap(wanted))
    return Object.keys(wanted).flatMap((key) =>
      differences(below(key), isMap(found) ? found[key] : undefined, wanted[key]),
    );
  if (!Array.isArray(wanted) || !Array.isArray(found)) return [fieldSighting(field, found)];
  const lacking: unknown = wanted.find((one) => !contains(found, [one]));
  if (!isMap(lacking)) return [fieldSighting(field, found)];
  const entry = counterpartOf(lacking, found);
  if (!isMap(entry)) return [fieldSighting(field, undefined)];
  return differences(below(`[${(entry['name'] as string | undefined) ?? found.indexOf(entry)}]`), entry, lacking);
}

function matches(field: Field, found: unknown, part: unknown): Sighting[] {
  const below = (step: string): Field => ({ ...field, steps: [...field.steps, step] });
  if (isMap(part) && isMap(found))
    return Object.keys(part).flatMap((key) => matches(below(key), found[key], part[key]));
  const [first] = Array.isArray(part) ? (part as unknown[]) : [];
  const entry: unknown = Array.isArray(found) && found.find((one) => contains(one, first));
  if (!isMap(entry)) return [fieldSighting(field, found)];
  return matches(
    below(`[${(entry['name'] as string | undefined) ?? (found as unknown[]).indexOf(entry)}]`),
    entry,
    first,
  );
}

/** The field in which an object has what no object may have. */
export function unwantedField(
  { kind, apiVersion: _version, ...fields }: PartialObject,
  object: KubeObject,
): string | undefined {
  return mostTelling(matches({ kind, object, steps: [] }, object, fields)).detail;
}

/** @param near the objects of that kind, with the wanted namespace and name */
export function partialSighting(wanted: PartialObject, [nearest]: readonly KubeObject[]): Sighting {
  const { kind, metadata } = wanted;
  // Without a name, the nearest object would be a guess.
  if (!nearest || !metadata?.name) return missingSighting({ kind, ...metadata });
  return mostTelling(differences({ kind, object: nearest, steps: [] }, nearest, wanted));
}
