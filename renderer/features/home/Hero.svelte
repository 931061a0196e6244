<script lang="ts">
  import type { WorkspaceSummary } from '../../../app/contracts/ipc/workspaces.ts';
  import type { ChapterSummary } from '../../../app/contracts/lab/index.ts';
  import { FIRST_CHAPTER } from '../../../app/shared/goals/goals.ts';
  import { commands } from '../../state/commands.svelte.ts';
  import { goal } from '../../state/goal.svelte.ts';
  import { usePlan } from '../../state/plan.svelte.ts';
  import MainAction from '../../ui/MainAction.svelte';
  import Prose from '../../ui/Prose.svelte';
  import type { ExamsState } from '../exam/exams.svelte.ts';
  import type { TodayState } from '../today/today.svelte.ts';
  import Week from '../today/Week.svelte';
  import { isComplete, isStarted } from './course.ts';
  import { invitationsFor, type Invitation } from './invitations.ts';
  import Orbits from './Orbits.svelte';
  import PlanProgress from './PlanProgress.svelte';
  import ArchitectureLink from './ArchitectureLink.svelte';
  import TextButton from './TextButton.svelte';
  import TroubleshootingLink from './TroubleshootingLink.svelte';

  interface Props {
    chapters: readonly ChapterSummary[];
    /** The workspace that was opened last. */
    last: WorkspaceSummary | undefined;
    exams: ExamsState;
    today: TodayState;
    onopen: (id: string) => void;
    onchangegoal: () => void;
  }
  let { chapters, last, exams, today, onopen, onchangegoal }: Props = $props();
  const plan = usePlan();

  const { overview } = $derived(today);
  const hasRounds = $derived(chapters.some(isComplete) || (overview?.knownChapters.length ?? 0) > 0);
  const hasExamMisses = $derived(overview?.skills.some(({ basis }) => basis === 'missed-in-exam') ?? false);
  const isNew = $derived(!hasRounds && !chapters.some(isStarted));
  const isFirstStart = $derived(isNew && !goal.chosen && !last && exams.attempts.length === 0);
  const isPlacementNext = $derived(plan.next?.kind === 'placement');
  const offersPlacement = $derived(
    !isPlacementNext && (overview?.placement === 'begun' || (!hasRounds && overview?.placement !== 'finished')),
  );
  const hasMisses = $derived(hasExamMisses || (overview?.hasTwins ?? false));
  const [main, ...links] = $derived(invitationsFor({ plan, exams, today, last, onopen }, hasRounds || hasMisses));
  const WELCOME = {
    eyebrow: '',
    title: 'See how Kubernetes really works',
    text: 'Type real kubectl commands into a simulated cluster on your own computer, and watch every component respond.',
  };
  const invitation: Invitation = $derived.by(() => {
    if (isFirstStart) return { ...main, ...WELCOME, action: 'Start learning', note: `${main.title} · ${main.note}` };
    return isNew && !last && main.action === 'Continue' && !exams.running ? { ...main, action: 'Start' } : main;
  });
</script>

{#snippet week()}{#if overview && hasRounds}<div class="week"><Week week={overview.week} /></div>{/if}{/snippet}

<div class={['hero', { first: isFirstStart, planned: goal.chosen }]}>
  <div>
    {#if invitation.eyebrow}<p class="eyebrow">{invitation.eyebrow}</p>{/if}
    <h1>{invitation.title}</h1>
    <p class="text"><Prose text={invitation.text} /></p>
    <div class="action">
      <MainAction onclick={invitation.open}>{invitation.action}</MainAction>
      <span>{invitation.note}</span>
    </div>
    <div class="links">
      {#each links as { link, open } (link)}<TextButton onclick={open}>{link}</TextButton>{/each}
      {#if isPlacementNext && isNew}
        <TextButton onclick={() => onopen(FIRST_CHAPTER)}>I am new to Kubernetes</TextButton>
      {/if}
      {#if hasRounds}<TextButton onclick={() => today.openPage('skill-map')}>Your skills</TextButton>{/if}
      {#if offersPlacement}
        <TextButton onclick={() => today.startPlacement()}>
          {overview?.placement === 'begun' ? 'Continue the placement' : 'I know some Kubernetes'}
        </TextButton>
      {/if}
      {#if !exams.running}
        <TextButton onclick={() => commands.run('read')}>Read the book</TextButton>
        <ArchitectureLink />
        <TroubleshootingLink />
      {/if}
    </div>
    {#if !goal.chosen}{@render week()}{/if}
  </div>
  {#if goal.chosen}<div><PlanProgress onchange={onchangegoal} />{@render week()}</div>{:else}<Orbits />{/if}
</div>

<style>
  .hero {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 40%;
    align-items: center;
    gap: 48px;
    padding: 40px 0;
  }
  .first {
    grid-template-columns: minmax(0, 1fr) 50%;
    min-height: min(44vh, 480px);
    padding: 16px 0;
  }
  .planned {
    grid-template-columns: minmax(0, 1fr) minmax(240px, 29%);
    padding: 28px 0 24px;
  }
  .planned .text {
    max-width: 64ch;
    margin: 8px 0 16px;
  }
  .eyebrow {
    margin: 0 0 8px;
    color: var(--accent);
    font-size: var(--size-2);
    font-weight: 600;
  }
  h1 {
    margin: 0;
    font-size: clamp(24px, 2.6vw, 34px);
    font-weight: 650;
    letter-spacing: -0.03em;
    line-height: 1.12;
    overflow-wrap: anywhere;
    text-wrap: balance;
  }
  .first h1 {
    font-size: clamp(30px, 3.6vw, 48px);
  }
  .text {
    max-width: 48ch;
    margin: 14px 0 26px;
    color: var(--muted);
    font-size: var(--size-4);
    text-wrap: pretty;
  }
  .action {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 16px;
    color: var(--muted);
  }
  .links {
    display: flex;
    flex-wrap: wrap;
    gap: 0 24px;
  }
  .links:has(:global(button)),
  .week {
    margin-top: 14px;
  }
  @media (width < 760px) {
    .planned {
      grid-template-columns: minmax(0, 1fr);
      gap: 16px;
    }
  }
  @media (height < 600px) {
    .hero {
      padding: 20px 0;
    }
    .text {
      margin: 10px 0 18px;
    }
  }
</style>
