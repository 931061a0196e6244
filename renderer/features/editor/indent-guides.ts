import { Decoration, MatchDecorator, ViewPlugin, type ViewUpdate } from '@codemirror/view';

const indentation = new MatchDecorator({ regexp: /^ {2,}/g, decoration: Decoration.mark({ class: 'cm-indentation' }) });

/** Marks leading spaces, where the theme draws a line for each level. */
export const indentGuides = ViewPlugin.define(
  (view) => ({
    marks: indentation.createDeco(view),
    update(update: ViewUpdate) {
      this.marks = indentation.updateDeco(update, this.marks);
    },
  }),
  { decorations: ({ marks }) => marks },
);
