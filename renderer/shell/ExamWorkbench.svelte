<script lang="ts">
  import EditorTab from '../features/editor/EditorTab.svelte';
  import type { OpenExamTask } from '../features/exam/exams.svelte.ts';
  import ExamTaskPane from '../features/exam/ExamTaskPane.svelte';
  import ExamTools from '../features/exam/ExamTools.svelte';
  import HeldBanner from '../features/workspace/HeldBanner.svelte';
  import type { AppState } from '../state/app.svelte.ts';
  import { useSession } from '../workspace/session.svelte.ts';
  import Panes from './Panes.svelte';
  import Waiting from './Waiting.svelte';
  import WorkspaceTerminals from './WorkspaceTerminals.svelte';

  /** The workbench during a mock exam: the task, the terminal and, on request, the editor. */
  let { app, open }: { app: AppState; open: OpenExamTask } = $props();
  const { stage } = $derived.by(useSession());
  const { workspaces, exams } = $derived(app);
  const id = $derived(workspaces.current?.id);
  const examConditions = $derived(workspaces.current?.examConditions ?? false);
  const links = $derived(app.chapters.find((chapter) => chapter.id === open.task.chapter)?.links);
  const hasEditor = $derived(workspaces.isLive && !examConditions && stage.tab === 'editor');
</script>

{#if workspaces.current?.containersHeld}<HeldBanner onrelease={() => workspaces.recover('retry')} />{/if}
<Panes layout={app.settings.layout} onlayout={(layout) => app.change({ layout })} hasStage={hasEditor}>
  {#snippet chapter()}
    {#key id}<ExamTaskPane {exams} {open} {examConditions} {links} />{/key}
  {/snippet}
  {#snippet diagram()}
    {#if hasEditor}<div class="editor"><EditorTab fontSize={app.settings.terminalFontSize} /></div>{/if}
  {/snippet}
  {#snippet terminal()}
    <WorkspaceTerminals {app} {workspaces} />
    {#if !workspaces.isLive}<Waiting text="Starting the cluster…" />{/if}
  {/snippet}
</Panes>
<ExamTools bridge={app.bridge} hosts={app.hosts} offersEditor={!examConditions} />

<style>
  .editor {
    display: flex;
    flex: 1;
    min-height: 0;
    container: diagram / inline-size;
  }
</style>
