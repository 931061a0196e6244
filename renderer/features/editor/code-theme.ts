import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const hairline = '1px solid var(--hairline)';
const tint = (colour: string, percent: number): string => `color-mix(in srgb, var(${colour}) ${percent}%, transparent)`;

/** Made of the window's tokens, so it follows light and dark. */
export const codeTheme = [
  syntaxHighlighting(
    HighlightStyle.define([
      { tag: tags.propertyName, color: 'var(--accent)' },
      { tag: tags.keyword, color: 'var(--part-scheduler)' },
      { tag: [tags.number, tags.bool], color: 'var(--part-program)' },
      { tag: tags.string, color: 'var(--good)' },
      { tag: [tags.comment, tags.punctuation, tags.meta], color: 'var(--muted)' },
      { tag: [tags.labelName, tags.typeName], color: 'var(--part-program)' },
    ]),
  ),
  EditorView.theme({
    '&.cm-editor': { height: '100%', outline: 'none' },
    '.cm-scroller': { fontFamily: 'var(--mono)', fontVariantLigatures: 'none', lineHeight: '1.5' },
    '.cm-cursor': { borderLeft: '2px solid var(--accent)' },
    '.cm-selectionBackground, &.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground': {
      background: tint('--accent', 25),
    },
    '.cm-indentation': {
      padding: '0.09em 0',
      background: 'linear-gradient(to right, var(--hairline) 1px, transparent 1px) 0 0 / 2ch',
    },
    '.cm-gutters': { border: 'none', background: 'var(--paper)', color: 'var(--muted)' },
    '.cm-lineNumbers .cm-gutterElement': { minWidth: '36px' },
    '.cm-activeLine': { background: 'none' },
    '&.cm-focused .cm-activeLine': { background: tint('--ink', 5) },
    '.cm-lint-marker': { width: '0.75em', height: '0.75em', marginTop: '0.22em' },
    '.cm-searchMatch': { background: tint('--warn', 25) },
    '.cm-searchMatch, .cm-searchMatch span': { color: 'var(--ink)' },
    '.cm-diagnostic': { maxWidth: '400px', margin: '0', padding: '6px 10px', border: 'none' },
    '.cm-diagnostic-error': { color: 'var(--bad)' },
    '.cm-diagnostic-warning': { color: 'var(--warn)' },
    '.cm-searchMatch-selected': { outline: '1px solid var(--warn)' },
    '.cm-tooltip': {
      boxShadow: 'var(--shadow)',
      border: '1px solid var(--edge)',
      borderRadius: 'var(--radius-s)',
      background: 'var(--raised)',
      font: 'var(--size-2) / 1.5 var(--sans)',
    },
    '.cm-tooltip-section:not(:first-child)': { borderTop: hairline },
    '.cm-tooltip.cm-tooltip-autocomplete > ul': {
      padding: '3px',
      maxWidth: 'min(400px, 44vw)',
      maxHeight: '15em',
      fontFamily: 'var(--mono)',
    },
    '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '4px 8px', borderRadius: '4px' },
    '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--accent-tint)', color: 'var(--ink)' },
    '.cm-completionMatchedText': { color: 'var(--accent)', fontWeight: '700', textDecoration: 'none' },
    '.cm-completionDetail': { marginLeft: '12px', color: 'var(--muted)', fontStyle: 'normal' },
    '.cm-field-docs, .cm-tooltip.cm-completionInfo': {
      maxWidth: '400px',
      maxHeight: '200px',
      padding: '8px 10px',
      overflow: 'auto',
      whiteSpace: 'pre-line',
    },
    '.cm-tooltip.cm-completionInfo': { width: '280px' },
    '.cm-field-docs code': { display: 'block', marginBottom: '4px', fontSize: 'inherit', fontWeight: '600' },
    '.cm-panels': { borderColor: 'var(--hairline)', background: 'var(--panel)', color: 'var(--ink)', zIndex: '1' },
  }),
];
