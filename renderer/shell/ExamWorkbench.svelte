<script lang="ts">
  import { untrack } from 'svelte';
  import type { LeadPane } from '../../app/contracts/lab/view.ts';
  import EditorTab from '../features/editor/EditorTab.svelte';
  import type { OpenExamTask } from '../features/exam/exams.svelte.ts';
  import ExamTaskPane from '../features/exam/ExamTaskPane.svelte';
  import HeldBanner from '../features/workspace/HeldBanner.svelte';
  import type { AppState } from '../state/app.svelte.ts';
  import Panes from './Panes.svelte';
  import Announcer from './speech/Announcer.svelte';
  import { lessonOfExamTask } from './speech/exercise.ts';
  import Waiting from './Waiting.svelte';
  import WorkspaceTerminals from './WorkspaceTerminals.svelte';

  /** The workbench during a mock exam: the task, the terminal and, on request, the editor. */
  let { app, open, offered }: { app: AppState; offered: readonly LeadPane[]; open: OpenExamTask } = $props();
  const { workspaces, exams } = $derived(app);
  const id = $derived(workspaces.current?.id);
  const examConditions = $derived(workspaces.current?.examConditions ?? false);
  const links = $derived(app.chapters.find((chapter) => chapter.id === open.task.chapter)?.links);
  const title = $derived(`Task ${open.task.number} of ${open.attempt.tasks.length}: ${open.task.title}`);
</script>

{#if workspaces.current?.containersHeld}<HeldBanner onrelease={() => workspaces.recover('retry')} />{/if}
{#if app.screenReader}
  {#key id}
    {#await untrack(() => exams.detail(open.ref)) then { statement }}
      {#if statement}<Announcer {app} examTask={lessonOfExamTask(title, statement)} />{/if}
    {/await}
  {/key}
{/if}
<Panes layout={app.settings.layout} onlayout={(layout) => app.change({ layout })} {offered}>
  {#snippet chapter()}
    {#key id}<ExamTaskPane {exams} {open} {examConditions} {links} />{/key}
  {/snippet}
  {#snippet editor()}
    {#if workspaces.isLive}<EditorTab fontSize={app.settings.terminalFontSize} />{/if}
  {/snippet}
  {#snippet terminal()}
    <WorkspaceTerminals {app} {workspaces} />
    {#if !workspaces.isLive}<Waiting text="Starting the cluster…" />{/if}
  {/snippet}
</Panes>
