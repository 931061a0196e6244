<script lang="ts">
  import { tick, untrack } from 'svelte';
  import TeacherFolder from '../features/lab/TeacherFolder.svelte';
  import ExamHeader from '../features/exam/ExamHeader.svelte';
  import ExamPage from '../features/exam/ExamPage.svelte';
  import Home from '../features/home/Home.svelte';
  import { practice } from '../features/practice/practice.svelte.ts';
  import Practice from '../features/practice/Practice.svelte';
  import Reader from '../features/reader/Reader.svelte';
  import { architectureCommand, referenceCommand } from '../features/reference/reference-commands.ts';
  import { reference } from '../state/reference.svelte.ts';
  import ReferencePane from '../features/reference/ReferencePane.svelte';
  import RoundEnd from '../features/today/RoundEnd.svelte';
  import SituationList from '../features/today/SituationList.svelte';
  import SkillMap from '../features/today/SkillMap.svelte';
  import Recovery from '../features/workspace/Recovery.svelte';
  import Trouble from '../features/workspace/Trouble.svelte';
  import type { AppState } from '../state/app.svelte.ts';
  import { commands } from '../state/commands.svelte.ts';
  import { reader } from '../state/reader.svelte.ts';
  import { provideApp } from './create-app.ts';
  import Dialogs from './Dialogs.svelte';
  import ExamWorkbench from './ExamWorkbench.svelte';
  import { followOpening } from './follow-opening.svelte.ts';
  import { offeredPanes } from './frame/arrangement.ts';
  import Notices from './Notices.svelte';
  import { screenOf } from './screen.ts';
  import { shellCommands, workspaceCommands } from './shell-commands.ts';
  import TitleBar from './TitleBar.svelte';
  import Waiting from './Waiting.svelte';
  import Workbench from './Workbench.svelte';

  let { app }: { app: AppState } = $props();
  provideApp(untrack(() => app));
  followOpening(untrack(() => app));
  const { bridge, workspaces, playgrounds, exams, today } = $derived(app);
  const workspace = $derived(workspaces.current);
  const screen = $derived(screenOf(app));
  const hasMap = $derived(screen.name !== 'exam' && !today.hidesDiagram);
  const hasEditor = $derived(!workspace?.examConditions);
  const offered = $derived(offeredPanes({ hasMap, hasEditor }));
  const hasReference = $derived(app.ready && !exams.running);
  const isReading = $derived(reader.place !== undefined && hasReference && screen.name !== 'host-failed');

  $effect.pre(() => void (practice.chosenExam = app.settings.exam ?? 'all'));
  $effect(() => (hasReference ? commands.register(referenceCommand, architectureCommand) : undefined));
  $effect.pre(() => commands.register(...shellCommands(app)));
  $effect(() => commands.register(...workspaceCommands(app)));

  async function openAtFile(id: string, file?: string): Promise<void> {
    await workspaces.open(id);
    await tick();
    const hasArrived = !workspaces.atHome && app.terminals.where?.workspace === id;
    if (file && hasArrived) await app.attempt(async () => void (await app.editor.open(file)));
  }

  async function openClusterGuide(): Promise<void> {
    reference.isOpen = false;
    reader.close();
    await app.attempt(() => playgrounds.openForRealCluster());
    await tick();
    const hasArrived = !workspaces.atHome && workspace?.kind === 'playground';
    if (hasArrived && app.cluster.provider !== 'context') commands.run('choose-cluster');
  }

  function onkeydown(event: KeyboardEvent): void {
    const target = event.target as Element;
    const isInDialog = target.closest('[aria-modal="true"], [role="menu"]') !== null;
    commands.handleKey(event, isInDialog);
    app.terminals.typeAhead.noteKey(event);
    if (isInDialog) return;
    if (
      event.key === 'Escape' &&
      !target.closest('.xterm, .cm-editor, [role="dialog"], [aria-haspopup][aria-expanded="true"]')
    )
      app.session.stage.inspector.select(undefined);
  }

  const afterGivingUp = [
    {
      label: 'Start it again',
      effect: 'Your clusters, files and progress are saved.',
      run: () => bridge.request('hosts:restart', { name: 'cluster' }),
    },
    {
      label: 'Copy diagnostics',
      effect: 'Versions and the end of the log, for a bug report.',
      run: () => commands.run('help.diagnostics'),
    },
  ];
</script>

<svelte:window onkeydowncapture={onkeydown} onpointerdowncapture={() => app.terminals.typeAhead.noteClick()} />

<main
  style:--text-step="{app.settings.textStep ?? 0}px"
  data-live={workspaces.isLive && !workspaces.atHome ? workspace?.id : undefined}
>
  <TitleBar {app} screen={isReading ? 'reader' : screen.name} {offered} />
  {#if app.ready}<ExamHeader {exams} atHome={workspaces.atHome} />{/if}
  <div class="beside">
    <div class="body">
      <div class={['body', { covered: isReading }]} inert={isReading}>
        {#if screen.name === 'host-failed'}
          <Trouble title="The simulator keeps stopping" choices={afterGivingUp}>
            Its process ended several times in a row.
          </Trouble>
        {:else if screen.name === 'starting'}
          <Waiting text="Starting…" />
        {:else if screen.name === 'exam-page'}
          <ExamPage {exams} page={screen.page} onopen={(id) => workspaces.open(id)} />
        {:else if screen.name === 'skill-map'}
          <SkillMap {today} chapters={app.chapters} onopen={(id) => workspaces.open(id)} />
        {:else if screen.name === 'situations'}
          <SituationList {bridge} {today} chapters={app.chapters} />
        {:else if screen.name === 'round-end'}
          {#if today.overview}
            <RoundEnd
              {today}
              round={screen.round}
              overview={today.overview}
              chapters={app.chapters}
              onownorder={() => playgrounds.tryOwnOrder()}
            />
          {/if}
        {:else if screen.name === 'home'}
          <Home
            chapters={app.chapters}
            saved={workspaces.saved}
            onrest={(id) => workspaces.prepare(id)}
            {playgrounds}
            {exams}
            {today}
            onopen={openAtFile}
          >
            <TeacherFolder {bridge} onchange={() => app.refreshChapters()} />
          </Home>
        {:else if screen.name === 'recovery'}
          <Recovery workspace={screen.workspace} {workspaces} {playgrounds} />
        {:else if screen.name === 'exam'}
          <ExamWorkbench {app} {offered} open={screen.open} />
        {:else}
          <Workbench {app} {offered} />
        {/if}
      </div>
      {#if isReading}<Reader {bridge} chapters={app.chapters} onopen={(id) => workspaces.open(id)} />{/if}
    </div>
    {#if reference.isOpen && hasReference}
      <ReferencePane
        {bridge}
        hasWorkspace={screen.name === 'workbench' && workspaces.isLive && !isReading}
        onchapter={(id) => workspaces.open(id)}
        onguide={openClusterGuide}
      />
    {/if}
  </div>
  <Notices {bridge} />
</main>
<Dialogs {app} />
{#if app.ready}<Practice onopen={(id) => workspaces.open(id)} />{/if}

<style>
  main {
    display: flex;
    flex-direction: column;
    height: 100vh;
  }
  .beside {
    position: relative;
    display: flex;
    flex: 1;
    min-height: 0;
  }
  /* It keeps its size and its scroll positions under the reader. */
  .covered {
    visibility: hidden;
    isolation: isolate;
  }
  .body {
    position: relative;
    min-width: 0;
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
  }
</style>
