<script lang="ts" module>
  import type { EditorViewConfig } from '@codemirror/view';
  import type { OpenFile } from './open-file.svelte.ts';

  /** Undo history, cursor and scroll position of files that are not shown. */
  const parked = new WeakMap<OpenFile, Pick<EditorViewConfig, 'state' | 'scrollTo'>>();
</script>

<script lang="ts">
  import { forEachDiagnostic, nextDiagnostic } from '@codemirror/lint';
  import type { EditorState } from '@codemirror/state';
  import { EditorView } from '@codemirror/view';
  import { onMount, untrack } from 'svelte';
  import { STARTERS } from '../../../app/manifest/starters.ts';
  import { TODAY } from '../../../app/contracts/practice/index.ts';
  import { bridge } from '../../bridge/bridge.ts';
  import Button from '../../ui/Button.svelte';
  import ContextMenu from '../../ui/ContextMenu.svelte';
  import Menu from '../../ui/Menu.svelte';
  import { useSession } from '../../workspace/session.svelte.ts';
  import { codeMenu } from './code-menu.ts';
  import { createCodeState, isChecked, replaceText } from './code-state.ts';
  import type { EditorWorkspace } from './editor-workspace.svelte.ts';
  import { isJavaScript } from './paths.ts';
  import { NO_SCHEMAS } from './schema-cache.ts';
  import { recheck } from './yaml/extension.ts';

  /** Shows one file for its whole life: put it in a `{#key}`. */
  let { file, workspace, fontSize }: { file: OpenFile; workspace: EditorWorkspace; fontSize: number } = $props();
  /** Starters, completion and the schemas' corrections would be the answer to a rep. */
  const isRep = useSession()().id === TODAY;
  const STARTER_BUTTONS = 4;
  const starters = Object.entries(STARTERS).map(([label, manifest]) => ({ label, run: () => startFrom(manifest) }));
  let parent: HTMLDivElement;
  let view = $state.raw<EditorView>();
  let problems = $state.raw<readonly { line: number; message: string }[]>([]);
  let cursor = $state.raw({ line: 1, column: 1 });
  const shownProblem = $derived(problems.find(({ line }) => line === cursor.line) ?? problems[0]);
  const isEmptyManifest = $derived(/\.ya?ml$/i.test(file.ref.path) && file.text.trim() === '');

  function showStatus(state: EditorState): void {
    const found: { line: number; message: string }[] = [];
    forEachDiagnostic(state, ({ message }, from) => found.push({ message, line: state.doc.lineAt(from).number }));
    problems = found;
    const { head } = state.selection.main;
    const line = state.doc.lineAt(head);
    cursor = { line: line.number, column: head - line.from + 1 };
  }

  function startFrom(manifest: string): void {
    view?.dispatch(replaceText(file.text, manifest));
    view?.focus();
  }

  function goToProblem(): void {
    if (view) nextDiagnostic(view);
    view?.focus();
  }

  onMount(() => {
    const shown = file;
    workspace.schemas.clear();
    const created: EditorView = new EditorView({
      parent,
      ...(parked.get(shown) ?? {
        state: createCodeState(shown.ref.path, shown.text, isRep ? NO_SCHEMAS : workspace.schemas),
      }),
      dispatchTransactions(transactions) {
        created.update(transactions);
        showStatus(created.state);
        if (!transactions.some(({ docChanged }) => docChanged)) return;
        shown.text = created.state.doc.toString();
        workspace.storeDrafts();
      },
    });
    view = created;
    showStatus(created.state);
    // By the time of the clean-up the element is detached and has no scroll position.
    let scrollTo = parked.get(shown)?.scrollTo;
    created.scrollDOM.addEventListener('scroll', () => (scrollTo = created.scrollSnapshot()));
    const unsubscribe = bridge.on('terminal:command', ({ endedAt }) => {
      if (endedAt === undefined) return;
      workspace.schemas.clear();
      created.dispatch({ effects: recheck.of(null) });
    });
    return () => {
      unsubscribe();
      parked.set(shown, { state: created.state, scrollTo });
      created.destroy();
    };
  });
  $effect(() => {
    const shownText = view?.state.doc.toString() ?? file.text;
    if (shownText !== file.text) untrack(() => view?.dispatch(replaceText(shownText, file.text)));
  });
  // kubectl edit sends a rejected file back, and its mistake may be far below the fold.
  let revealedFor: string | undefined;
  $effect(() => {
    const line = problems[0]?.line;
    if (!view || !line || !file.rejection || file.isDirty || revealedFor === file.text) return;
    revealedFor = file.text;
    const anchor = view.state.doc.line(line).to;
    untrack(() =>
      view?.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) }),
    );
  });
  $effect(() => {
    if (!view || !workspace.wantsFocus) return;
    workspace.wantsFocus = false;
    const { doc } = view.state;
    const line = workspace.wantedLine && doc.line(Math.min(workspace.wantedLine, doc.lines));
    workspace.wantedLine = undefined;
    const effects = line ? EditorView.scrollIntoView(line.to, { y: 'center' }) : [];
    if (line) untrack(() => view?.dispatch({ selection: { anchor: line.to }, effects }));
    view.focus();
  });
</script>

<ContextMenu label="Text actions" items={() => (view ? codeMenu(view) : [])}>
  <div class="code" style:font-size="{fontSize}px" bind:this={parent}></div>
</ContextMenu>
{#if isEmptyManifest && !isRep}
  <div class="starters" role="group" aria-label="Starter manifests">
    Start from
    {#each starters.slice(0, STARTER_BUTTONS) as { label, run } (label)}<Button onclick={run}>{label}</Button>{/each}
    <Menu
      label="Other kinds"
      items={starters.slice(STARTER_BUTTONS).toSorted((a, b) => a.label.localeCompare(b.label, 'en'))}
    >
      Other kinds…
    </Menu>
  </div>
{/if}
<div class="status">
  <span class="message" aria-live="polite">
    {#if shownProblem}
      <button type="button" title={shownProblem.message} onclick={goToProblem}>
        {problems.length > 1 ? `${problems.length} problems. ` : ''}Line {shownProblem.line}: {shownProblem.message}
      </button>
    {:else if isJavaScript(file.ref.path)}
      No syntax errors found. <span class="extra">Esc, then Tab leaves the editor.</span>
    {:else if !isChecked(file.ref.path, file.text)}
      This file is not checked. <span class="extra">Esc, then Tab leaves the editor.</span>
    {:else if isRep}
      In a rep, only the YAML syntax is checked. <span class="extra">Esc, then Tab leaves the editor.</span>
    {:else if !workspace.hasSchemas}
      The cluster's schemas are not available. Only the YAML syntax is checked.
    {:else}
      Ctrl+Space suggests fields. <span class="extra">Esc, then Tab leaves the editor.</span>
    {/if}
  </span>
  <span>Ln {cursor.line}, Col {cursor.column}</span>
</div>

<style>
  .code {
    flex: 1;
    min-height: 0;
    isolation: isolate;
  }
  .starters {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px;
    padding: 6px 12px;
    color: var(--muted);
    font-size: var(--size-2);
  }
  .status {
    display: flex;
    gap: 16px;
    padding: 3px 12px;
    border-top: 1px solid var(--hairline);
    color: var(--muted);
    font-size: var(--size-1);
    white-space: nowrap;
  }
  .message {
    flex: 1;
    min-width: 0;
    white-space: normal;
  }
  button {
    display: -webkit-box;
    max-width: 100%;
    padding: 0;
    overflow: hidden;
    border: 0;
    background: none;
    color: var(--bad);
    text-align: left;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    outline-offset: -2px;
  }
  @container file (width < 440px) {
    .extra {
      display: none;
    }
  }
</style>
