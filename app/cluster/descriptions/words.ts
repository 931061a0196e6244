import type { ObjectDescription } from '../../contracts/explain/health.ts';

const MAX_ENTRIES = 3;

export { counted } from '../../shared/counted.ts';

/** The first few entries, and how many follow. */
export function firstFew(entries: readonly string[]): readonly string[] {
  if (entries.length <= MAX_ENTRIES + 1) return entries;
  return [...entries.slice(0, MAX_ENTRIES), `and ${entries.length - MAX_ENTRIES} more`];
}

export const listed = (entries: readonly string[]): string => firstFew(entries).join(', ');

/** `cpu 100m, memory 64Mi` */
export function amounts(quantities: Readonly<Record<string, string | number>> = {}): string {
  return listed(Object.entries(quantities).map(([resource, quantity]) => `${resource} ${quantity}`));
}

/** The rules whose conditions hold. A field that has its default is left out this way. */
export const present = (...rules: (string | false | undefined)[]): string[] => rules.flatMap((rule) => rule || []);

/** For an object that neither works nor fails. */
export const stateless = (...rules: string[]): ObjectDescription => ({ health: 'none', status: '', rules });
