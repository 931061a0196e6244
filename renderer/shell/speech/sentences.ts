import { withoutFolded } from '../../../app/shared/book/quoted-route.ts';
import { trusted } from '../../features/lab/trusted.ts';

/** Plain text in which each paragraph ends as a sentence, so that the voice pauses there. */
export function sentences(html: string | undefined): string {
  const template = document.createElement('template');
  template.innerHTML = trusted(withoutFolded(html ?? '').replaceAll(/<\/(p|li|pre|tr|summary)>/g, '¶$&'));
  return template.content.textContent
    .split('¶')
    .map((part) => part.replaceAll(/\s+/g, ' ').trim())
    .filter(Boolean)
    .map((part) => (/[.:?!]$/.test(part) ? part : `${part}.`))
    .join(' ');
}

/** For the short texts in which backticks mark code. */
export function sentenceOf(text: string): string {
  const plain = text.replaceAll('`', '').trim();
  return /[.:?!]$/.test(plain) ? plain : `${plain}.`;
}

export const joined = (parts: readonly (string | false | undefined)[]): string => parts.filter(Boolean).join(' ');
