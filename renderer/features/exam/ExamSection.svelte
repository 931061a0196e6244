<script lang="ts">
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import History from '@lucide/svelte/icons/history';
  import Hourglass from '@lucide/svelte/icons/hourglass';
  import Timer from '@lucide/svelte/icons/timer';
  import type { AttemptView } from '../../../app/contracts/ipc/exams.ts';
  import { EXAM_IDS, EXAMS } from '../../../app/contracts/practice/index.ts';
  import { count } from '../../ui/format.ts';
  import Menu from '../../ui/Menu.svelte';
  import HomeRow from '../../ui/HomeRow.svelte';
  import HomeSection from '../../ui/HomeSection.svelte';
  import type { ExamsState } from './exams.svelte.ts';
  import { examTitle, formatDate } from './words.ts';

  let { exams }: { exams: ExamsState } = $props();
  let limit = $state(3);

  function outcome({ state, score }: AttemptView): string {
    if (score) return score.hasPassed ? 'passed' : 'not passed';
    return state === 'running' ? 'in progress' : 'being graded';
  }
</script>

<HomeSection title="Mock exams" detail="Unofficial">
  {#each exams.running ? [] : EXAM_IDS as exam (exam)}
    <HomeRow title={examTitle(exam)} description={EXAMS[exam].title} onclick={() => exams.show({ exam })}>
      {#snippet icon()}<Timer size={20} color="var(--part-scheduler)" />{/snippet}
    </HomeRow>
  {/each}
  {#each exams.attempts.slice(0, limit) as attempt (attempt.id)}
    {const isRunning = $derived(attempt.state === 'running')}
    {const date = $derived(formatDate(attempt.startedAt))}
    <HomeRow
      title="{EXAMS[attempt.exam].name}, {outcome(attempt)}"
      description={date}
      onclick={() => (isRunning ? exams.resume() : exams.show({ attempt: attempt.id }))}
    >
      {#snippet icon()}
        {#if attempt.score}<strong class={{ passed: attempt.score.hasPassed }}>{attempt.score.percent}%</strong>
        {:else}<Hourglass size={18} color="var(--accent)" />{/if}
      {/snippet}
      {#snippet menu()}
        <Menu
          label="Actions for the attempt of {date}"
          items={[{ label: isRunning ? 'Abandon…' : 'Delete…', danger: true, run: () => exams.delete(attempt) }]}
        >
          <Ellipsis size={15} />
        </Menu>
      {/snippet}
    </HomeRow>
  {/each}
  {#if exams.attempts.length > limit}
    <HomeRow title="Show {count(exams.attempts.length - limit, 'older attempt')}" onclick={() => (limit = Infinity)}>
      {#snippet icon()}<History size={17} />{/snippet}
    </HomeRow>
  {/if}
</HomeSection>

<style>
  strong {
    color: var(--warn);
    font-size: var(--size-2);
  }
  .passed {
    color: var(--good);
  }
</style>
