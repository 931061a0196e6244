import type { GlossaryEntry } from '../contracts/lab/glossary.ts';

export interface TermUse {
  readonly entry: GlossaryEntry;
  readonly index: number;
  readonly text: string;
}

/** Finds terms in prose, longest first. Case matters ("Service" is not "service"), except for a sentence's capital. */
export function termFinder(glossary: readonly GlossaryEntry[]): (prose: string) => TermUse[] {
  const entries = new Map<string, GlossaryEntry>();
  for (const entry of glossary) {
    for (const word of [entry.term, ...entry.also]) {
      const plural = word.endsWith('s') ? `${word}es` : `${word.replace(/(?<![aeo])y$/, 'ie')}s`;
      for (const form of [word, plural]) {
        entries.set(form, entry);
        entries.set(form.charAt(0).toUpperCase() + form.slice(1), entry);
      }
    }
  }
  if (entries.size === 0) return () => [];
  const forms = [...entries.keys()].sort((a, b) => b.length - a.length);
  const escaped = forms.map((form) => form.replaceAll(/[^\w ]/g, '\\$&'));
  const pattern = new RegExp(`(?<![\\w-])(?:${escaped.join('|')})(?![\\w-])`, 'g');
  return (prose) =>
    [...prose.matchAll(pattern)].map(({ 0: text, index }) => ({ entry: entries.get(text)!, index, text }));
}
