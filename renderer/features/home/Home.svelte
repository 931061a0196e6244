<script lang="ts">
  import Search from '@lucide/svelte/icons/search';
  import { onMount, tick, type Snippet } from 'svelte';
  import type { ChallengeSummary } from '../../../app/contracts/ipc/challenges.ts';
  import type { WorkspaceSummary } from '../../../app/contracts/ipc/index.ts';
  import type { ChapterSummary } from '../../../app/contracts/lab/index.ts';
  import { bridge } from '../../bridge/bridge.ts';
  import { commands } from '../../state/commands.svelte.ts';
  import type { ExamsState } from '../exam/exams.svelte.ts';
  import ExamSection from '../exam/ExamSection.svelte';
  import type { PlaygroundActions } from '../playground/playground-actions.ts';
  import FoundTasks from '../practice/FoundTasks.svelte';
  import type { TodayState } from '../today/today.svelte.ts';
  import ChallengeSection from './ChallengeSection.svelte';
  import CourseSection from './CourseSection.svelte';
  import FoundReference from './FoundReference.svelte';
  import Hero from './Hero.svelte';
  import PlaygroundSection from './PlaygroundSection.svelte';
  import PracticeSection from './PracticeSection.svelte';
  import { whenRestingOnWorkspace } from './resting.ts';
  import RouteChoice from './RouteChoice.svelte';

  interface Props {
    chapters: readonly ChapterSummary[];
    /** Most recently opened first. */
    saved: readonly WorkspaceSummary[];
    playgrounds: PlaygroundActions;
    exams: ExamsState;
    today: TodayState;
    onopen: (id: string) => void;
    onrest?: (id: string) => void;
    /** Shown below the side column. */
    children?: Snippet;
  }
  let { chapters, saved, playgrounds, exams, today, onopen, onrest, children }: Props = $props();
  const last = $derived(saved.find(({ kind }) => kind !== 'rep'));
  let challenges = $state.raw<readonly ChallengeSummary[]>([]);
  let query = $state('');
  let search = $state<HTMLInputElement>();
  let results = $state<HTMLElement>();
  let practice = $state<HTMLElement>();
  let wantsExams = $state(false);
  const hasSkills = $derived(today.overview?.skills.some(({ state }) => state !== 'new'));
  const isNewcomer = $derived(!wantsExams && !last && !hasSkills && exams.attempts.length === 0);

  function openFirstResult(): void {
    if (!query.trim()) return;
    (results?.querySelector<HTMLElement>('[data-workspace]') ?? results?.querySelector('button'))?.click();
  }

  async function showPractice(): Promise<void> {
    wantsExams = true;
    await tick();
    practice?.scrollIntoView();
    practice?.querySelector('button')?.focus({ preventScroll: true });
  }

  onMount(() => whenRestingOnWorkspace((id) => onrest?.(id)));
  onMount(() => void today.refresh());
  // The title bar says so when the cluster host does not answer.
  const loadChallenges = async () => (challenges = await bridge.request('challenge:list').catch(() => []));
  $effect(() => void loadChallenges());
  $effect(() =>
    commands.register({
      id: 'home.search',
      title: 'Search the course',
      group: 'Go to',
      shortcut: 'Mod+F',
      run: () => search?.focus(),
    }),
  );
</script>

<!-- A new day may begin while the window is in the background. -->
<svelte:window onfocus={() => today.refresh()} />

<div class="home">
  <div class="band">
    <div class="page"><Hero {chapters} {challenges} {exams} {today} {last} {onopen} onpractice={showPractice} /></div>
  </div>
  <div class="page columns">
    <label class="search">
      <Search size={15} />
      <input
        bind:this={search}
        class="ui-input"
        type="search"
        aria-label="Search the course"
        placeholder="Search the course: Service, logs, ImagePullBackOff…"
        bind:value={query}
        oninput={() => search?.scrollIntoView()}
        onkeydown={({ key }) => key === 'Enter' && openFirstResult()}
      />
    </label>
    <div class="course" bind:this={results}>
      {#if !query.trim()}<RouteChoice {chapters} />{/if}
      <CourseSection {chapters} known={today.overview?.knownChapters ?? []} {query} {onopen} />
      <ChallengeSection {challenges} {query} {onopen} />
      <FoundReference {query} />
      <FoundTasks {query} {onopen} />
    </div>
    <div>
      <div class="practice" bind:this={practice}><PracticeSection {today} {isNewcomer} {onopen} /></div>
      <ExamSection {exams} />
      <PlaygroundSection {saved} {playgrounds} {query} {onopen} />
      {@render children?.()}
    </div>
  </div>
</div>

<style>
  .home {
    position: relative;
    height: 100%;
    overflow-y: scroll;
  }
  .band {
    background: radial-gradient(36% 100% at 64% 0, var(--accent-tint), transparent);
  }
  .page {
    max-width: 1160px;
    margin: 0 auto;
    padding: 0 40px;
  }
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(240px, 31%);
    gap: 24px 32px;
    padding-bottom: 32px;
  }
  .practice {
    scroll-margin-top: 16px;
  }
  .course {
    grid-column: 1;
  }
  .search {
    position: relative;
    display: flex;
    grid-column: 1 / -1;
    align-items: center;
  }
  .search :global(svg) {
    position: absolute;
    left: 14px;
    color: var(--muted);
  }
  input {
    flex: 1;
    height: 40px;
    scroll-margin-top: 16px;
    padding-left: 38px;
    border-color: var(--hairline);
    border-radius: var(--radius-m);
  }
  @media (width < 760px) {
    .columns {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
