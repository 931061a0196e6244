import { STORAGE_KEY } from './preferences.svelte.ts';

/** Firefox gives each local file its own storage, so a link that is followed takes the choices along. */
export function carryChoices({ target }: Event): void {
  const link = (target as Element).closest('a');
  if (link?.protocol !== 'file:' || !link.pathname.endsWith('.html') || link.pathname === location.pathname) return;
  try {
    const query = new URLSearchParams(link.search);
    query.set(STORAGE_KEY, localStorage.getItem(STORAGE_KEY) ?? '{}');
    link.search = query.toString();
  } catch {
    // Without storage, the next page could not keep them either.
  }
}

/** The next page stores them first of all. They leave its address, or a reload would undo a later choice. */
export const RECEIVE_CHOICES_SCRIPT = `try {
const address = new URL(location.href);
const choices = address.searchParams.get('${STORAGE_KEY}');
if (choices) {
localStorage.setItem('${STORAGE_KEY}', choices);
address.searchParams.delete('${STORAGE_KEY}');
history.replaceState(null, '', address);
}
} catch {}`;
