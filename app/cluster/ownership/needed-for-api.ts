import type { Switches } from './capability.ts';

/** Those of `ids` that must be on for the API server to answer while the rest are off. Earlier ones are preferred. */
export function neededForApi(ids: readonly string[], switches: Pick<Switches, 'stopsApi'> | undefined): string[] {
  const spare: string[] = [];
  for (const id of ids.toReversed()) if (!switches?.stopsApi([...spare, id])) spare.push(id);
  return ids.filter((id) => !spare.includes(id));
}
