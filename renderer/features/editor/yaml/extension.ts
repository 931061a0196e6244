import { autocompletion, type CompletionContext } from '@codemirror/autocomplete';
import { linter, lintGutter } from '@codemirror/lint';
import { StateEffect, type Extension } from '@codemirror/state';
import { hoverTooltip, type Tooltip } from '@codemirror/view';
import { completionsAt } from './completion.ts';
import { keyName, positionAt } from '../../../../app/manifest/manifest.ts';
import { findProblemsAtCause } from '../../../../app/manifest/cause.ts';
import type { SchemaSource } from '../../../../app/manifest/schema.ts';

/** Checks the text again although it has not changed: the cluster may have a new CRD. */
export const recheck = StateEffect.define<null>();

/** Completion, documentation on hover and problems, from the cluster's schemas. */
export function manifestSupport(source: SchemaSource): Extension {
  async function complete(context: CompletionContext) {
    if (!context.explicit && !context.matchBefore(/[\w/]|: /)) return null;
    const { from, options } = await completionsAt(context.state.doc.toString(), context.pos, source);
    // Once a value is complete, Enter must start a new line.
    const typed = context.state.sliceDoc(from, context.pos);
    const isComplete = options.some(({ label, type }) => label === typed && type !== 'property');
    return isComplete && !context.explicit ? null : { from, options };
  }
  return [
    autocompletion({ override: [complete], icons: false, activateOnCompletion: ({ type }) => type === 'property' }),
    hoverTooltip((view, offset) => documentationAt(view.state.doc.toString(), offset, source), { hideOnChange: true }),
    linter((view) => findProblemsAtCause(view.state.doc.toString(), source), {
      delay: 500,
      needsRefresh: ({ transactions }) =>
        transactions.some(({ effects }) => effects.some((effect) => effect.is(recheck))),
    }),
    lintGutter(),
  ];
}

async function documentationAt(text: string, offset: number, source: SchemaSource): Promise<Tooltip | null> {
  const position = await positionAt(text, offset, source);
  if (!position?.isOnKey) return null;
  const name = keyName(position.key);
  const field = position.mapSchema?.field(name);
  if (!field) return null;
  const dom = document.createElement('div');
  const heading = document.createElement('code');
  dom.className = 'cm-field-docs';
  heading.textContent = `${name}: ${field.typeName}${position.mapSchema?.requires(name) ? ', required' : ''}`;
  dom.append(heading, field.spec.description ?? '');
  return { pos: position.key.range[0], end: position.key.range[1], create: () => ({ dom }) };
}
