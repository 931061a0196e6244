// Finds objects that the plain files of one folder define in two ways.
import { posix } from 'node:path';
import type { CheckContext } from '../checks/check.ts';
import { authored, storedForm } from './as-stored.ts';
import { differences } from './field-differences.ts';
import { liveObjects } from './live-objects.ts';
import { byObject, namespaceOf, type Definition } from './read-manifests.ts';

export interface Copies {
  readonly earlier: Definition;
  /** kubectl applies this one last. */
  readonly winner: Definition;
}

/** Unlike a file that is named, one in a folder is applied only with exactly such an extension. */
const APPLIED_WITH_FOLDER = /\.(ya?ml|json)$/;

/** One pair for each such object. A copy in another folder, such as a backup, need not be applied at all. */
export async function conflictingCopies(
  definitions: readonly Definition[],
  namespace: string,
  context: CheckContext,
): Promise<Copies[]> {
  const applied = definitions.filter(({ file }) => APPLIED_WITH_FOLDER.test(file));
  const conflicts: Copies[] = [];
  for (const copies of byObject(applied, namespace)) {
    const winner = copies.at(-1)!;
    const neighbours = copies.filter(({ file }) => posix.dirname(file) === posix.dirname(winner.file));
    for (const earlier of neighbours) {
      if (await areAlike(earlier, winner, namespace, context)) continue;
      conflicts.push({ earlier, winner });
      break;
    }
  }
  return conflicts;
}

/** Copies may differ in spelling, and one may spell out the defaults of the other. */
async function areAlike(
  one: Definition,
  other: Definition,
  namespace: string,
  context: CheckContext,
): Promise<boolean> {
  if (differences(authored(one.object), authored(other.object)).length === 0) return true;
  const [first, second] = await Promise.all(
    [one, other].map(async (definition) => {
      const { apiVersion, kind, metadata } = definition.object;
      const home = namespaceOf(definition.object, namespace);
      const all = await liveObjects({ apiVersion, kind, namespace: home }, context);
      const live = all?.find((object) => object.metadata.name === metadata.name);
      const trial = all && (await storedForm(definition, home, live, context));
      return trial && 'stored' in trial ? authored(trial.stored) : undefined;
    }),
  );
  return !!first && !!second && differences(first, second).length === 0;
}
