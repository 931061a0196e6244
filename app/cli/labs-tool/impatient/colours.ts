// The objects that the window shows amber or red.
import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import type { Investigation } from '../../../explain/why/investigation.ts';
import type { Bench } from '../bench.ts';
import { catchUp } from '../sweep/speakers.ts';

export interface Coloured {
  readonly object: ObjectRef;
  /** The same in two plays of a chapter, although generated names differ. */
  readonly key: string;
  readonly summary: string;
}

/** An object that another one owns is known by its kind and its topmost owner. */
export function keyOf(ref: ObjectRef, context: Investigation): string {
  const object = context.objects.get(ref);
  const owner = object && context.owners(object).at(-1);
  const name = owner ? `${owner.kind}/${owner.metadata.name}` : ref.name;
  return `${ref.namespace ?? ''}/${ref.kind}/${name}`;
}

export async function colouredObjects(bench: Bench): Promise<Coloured[]> {
  await catchUp(bench);
  const { why } = bench.explanations;
  const flags = await why.flags();
  const context = await why.investigation();
  return flags.map(({ object, summary }) => ({ object, summary, key: keyOf(object, context) }));
}
