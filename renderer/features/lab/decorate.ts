// Makes a chapter's HTML interactive.
import type { TermUse } from '../../../app/shared/term-finder.ts';
import { LOCAL, type Machine } from '../../../app/contracts/lab/machine.ts';
import { machineName, typingTitle } from '../terminal/machine-name.ts';
import { PLACEHOLDER_TITLE, splitPlaceholders } from '../../../app/shared/placeholders.ts';
import { yamlPieces, type YamlPiece } from './yaml-pieces.ts';

const COMMAND = /^(kubectl|helm|lab) \S/;
const SHORT_WORD = 20;

function span(className: string, text: string): HTMLElement {
  return Object.assign(document.createElement('span'), { className, textContent: text });
}

/** A long word may have to break. A short one stays inline, so that it keeps its brackets and punctuation. */
function wordOf(text: string): HTMLElement {
  if (text.length <= SHORT_WORD) return span('short-word', text);
  const word = span('word', '');
  // A field's path breaks between its fields.
  for (const [index, field] of text.split(/(?<=[a-z\]]\.)(?=[a-z])/).entries())
    word.append(...(index > 0 ? [document.createElement('wbr')] : []), field);
  return word;
}

function pieceOf(text: string, place: number): string | HTMLElement {
  if (place % 2 === 0) return text;
  return Object.assign(document.createElement('var'), { textContent: text, title: PLACEHOLDER_TITLE });
}

/** Inline code breaks between words, never after a dash. A command acts as a button, and one for a node names it. */
export function markCode(root: HTMLElement, machineFor: (written?: Machine) => Machine, isTypable: boolean): void {
  for (const code of root.querySelectorAll<HTMLElement>(':not(pre) > code')) {
    const text = code.textContent ?? '';
    code.replaceChildren(...text.split(/( )/).map((word) => (word === ' ' ? word : wordOf(word))));
    const written = code.dataset['machine'];
    if (!(written || COMMAND.test(text)) || code.closest('a')) continue;
    const machine = machineFor(written);
    for (const word of code.children) word.replaceChildren(...splitPlaceholders(word.textContent ?? '').map(pieceOf));
    if (machine !== LOCAL) code.dataset['on'] = `on ${machineName(machine)}`;
    if (!isTypable) continue;
    code.dataset['command'] = text;
    Object.assign(code, { role: 'button', tabIndex: 0, title: typingTitle(machine) });
    keepPunctuation(code);
  }
}

/** A command is a box, after which a line may break and leave the full stop alone. */
function keepPunctuation(command: HTMLElement): void {
  const next = command.nextSibling;
  const mark = next instanceof Text && /^[.,:;?]/.exec(next.data)?.[0];
  if (!mark) return;
  next.deleteData(0, mark.length);
  const both = span('with-punctuation', mark);
  command.replaceWith(both);
  both.prepend(command);
}

/** Leaves an empty element in place of each command block, for its component. */
export function takeCommandBlocks(root: HTMLElement): { target: HTMLElement; command: string; machine: Machine }[] {
  return [...root.querySelectorAll<HTMLElement>('pre > code[data-machine]')].map((code) => {
    const target = document.createElement('div');
    code.parentElement!.replaceWith(target);
    return { target, command: (code.textContent ?? '').trimEnd(), machine: code.dataset['machine']! };
  });
}

function colouredPiece({ text, role }: YamlPiece): HTMLElement {
  const piece = document.createElement('span');
  if (role) piece.dataset['yaml'] = role;
  // A line must not break between a flag's dashes.
  piece.append(...text.split(/(?<=^| )(--?\w+)/).map((part, index) => (index % 2 ? span('flag', part) : part)));
  return piece;
}

function linesOf({ textContent, classList }: Element): YamlPiece[][] {
  if (classList.contains('language-yaml')) return yamlPieces(textContent);
  return textContent.split(/(?<=\n)/).map((text) => [{ text }]);
}

function lineOf(pieces: readonly YamlPiece[]): HTMLElement {
  const line = span('line', '');
  line.append(...pieces.map(colouredPiece));
  line.style.setProperty('--hang', `${line.textContent.search(/[^ ]|$/) + 2}ch`);
  return line;
}

export function addCopyButtons(root: HTMLElement): void {
  for (const listing of root.querySelectorAll('pre')) {
    const code = listing.firstElementChild;
    code?.replaceChildren(...linesOf(code).map(lineOf));
    const button = Object.assign(document.createElement('button'), { type: 'button', textContent: 'Copy' });
    button.dataset['listing'] = listing.textContent ?? '';
    const frame = Object.assign(document.createElement('div'), { className: 'listing' });
    listing.replaceWith(frame);
    frame.append(listing, button);
  }
}

/** Call it after {@link markCode}: commands keep their own action. */
export function markCopyable(root: HTMLElement): void {
  for (const code of root.querySelectorAll<HTMLElement>(':not(pre, a) > code:not([data-command])')) {
    code.dataset['copy'] = code.textContent ?? '';
    Object.assign(code, { role: 'button', tabIndex: 0, title: 'Copy' });
  }
}

/** Inline code that names one of these files acts as a button that opens it. */
export function markFiles(root: HTMLElement, files: readonly string[]): void {
  for (const code of root.querySelectorAll<HTMLElement>(':not(pre, a) > code')) {
    const name = code.textContent ?? '';
    if (!name || !files.includes(name)) continue;
    code.dataset['file'] = name;
    Object.assign(code, { role: 'button', tabIndex: 0, title: 'Open in the editor' });
  }
}

/** The terms that are marked already in the section in which the element begins. */
function termsMarkedBefore(root: HTMLElement): Set<string> {
  const earlier = [...(root.closest('article')?.querySelectorAll<HTMLElement>('h2, [data-term]') ?? [])].filter(
    (one) => root.compareDocumentPosition(one) === Node.DOCUMENT_POSITION_PRECEDING && !one.closest('details'),
  );
  const section = earlier.slice(earlier.findLastIndex(({ localName }) => localName === 'h2') + 1);
  return new Set(section.map(({ dataset }) => dataset['term'] ?? ''));
}

/** Marks the first use of each glossary term in a section. Only a term's first mark in the chapter is a tab stop. */
export function markTerms(root: HTMLElement, findTerms: (prose: string) => TermUse[]): void {
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const nodes: Text[] = [];
  while (walker.nextNode()) nodes.push(walker.currentNode as Text);
  const marked = termsMarkedBefore(root);
  for (const node of nodes) {
    if (node.parentElement?.closest('h2')) marked.clear();
    if (node.parentElement?.closest('code, a, h2, h3, .route')) continue;
    const pieces: (string | HTMLElement)[] = [];
    let end = 0;
    for (const { entry, index, text } of findTerms(node.data)) {
      if (marked.has(entry.term)) continue;
      marked.add(entry.term);
      const mark = span('term', text);
      if (!document.querySelector(`[data-term="${CSS.escape(entry.term)}"][tabindex]`)) mark.tabIndex = 0;
      Object.assign(mark.dataset, { term: entry.term, definition: entry.definition });
      pieces.push(node.data.slice(end, index), mark);
      end = index + text.length;
    }
    if (end > 0) node.replaceWith(...pieces, node.data.slice(end));
  }
}
