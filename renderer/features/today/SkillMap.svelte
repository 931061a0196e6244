<script lang="ts">
  import ArrowLeft from '@lucide/svelte/icons/arrow-left';
  import { onMount } from 'svelte';
  import { TRACKS, type ChapterSummary } from '../../../app/contracts/lab/view.ts';
  import type { SkillView } from '../../../app/contracts/practice/index.ts';
  import { commands } from '../../state/commands.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Prose from '../../ui/Prose.svelte';
  import ExamSwitch from '../practice/ExamSwitch.svelte';
  import { practice } from '../practice/practice.svelte.ts';
  import SkillCounts from './SkillCounts.svelte';
  import SkillDialog from './SkillDialog.svelte';
  import SkillLegend from './SkillLegend.svelte';
  import SkillMark from './SkillMark.svelte';
  import type { TodayState } from './today.svelte.ts';

  interface Props {
    today: TodayState;
    chapters: readonly ChapterSummary[];
    onopen: (id: string) => void;
  }
  let { today, chapters, onopen }: Props = $props();
  let chosen = $state.raw<SkillView>();
  const skills = $derived(practice.ofChosenExam(today.overview?.skills ?? []));
  const tracks = $derived(
    TRACKS.map(({ id, title }) => {
      const cards = chapters
        .filter(({ track }) => track === id)
        .map((chapter) => ({ chapter, taught: skills.filter((skill) => skill.chapter === chapter.id) }));
      return { title, cards: cards.filter(({ taught }) => taught.length > 0) };
    }).filter(({ cards }) => cards.length > 0),
  );

  onMount(() => void today.refresh());
</script>

<div class="scroller" tabindex="-1" {@attach (element) => element.focus()}>
  <div class="page">
    <div class="back">
      <Button kind="quiet" onclick={() => commands.run('home')}><ArrowLeft size={14} />Home</Button>
    </div>
    <h1>Map of skills</h1>
    <p class="text">Where you stand with each skill. It does not predict an exam score.</p>
    <SkillLegend />
    <div class="bar">
      <span role="status"><SkillCounts {skills} /></span>
      <Button kind="quiet" onclick={() => today.startPlacement()}>I know some Kubernetes</Button>
      <ExamSwitch offersAll />
    </div>
    {#each tracks as { title, cards } (title)}
      <section aria-label={title}>
        <h2>{title}</h2>
        <div class="cards">
          {#each cards as { chapter, taught } (chapter.id)}
            <div class="card">
              <h3>{chapter.title}</h3>
              {#each taught as skill (skill.id)}
                <button type="button" class={skill.state} onclick={() => (chosen = skill)}>
                  <SkillMark state={skill.state} />
                  <span><Prose text={skill.name} /><span class="visually-hidden">: {skill.state}</span></span>
                </button>
              {/each}
            </div>
          {/each}
        </div>
      </section>
    {:else}
      {#if today.overview}<p class="text">No skill belongs to this exam.</p>{/if}
    {/each}
  </div>
</div>
{#if chosen}
  {const { chapter } = $derived(chosen)}
  <SkillDialog
    {today}
    {onopen}
    skill={chosen}
    chapter={chapters.find(({ id }) => id === chapter)}
    onclose={() => (chosen = undefined)}
  />
{/if}

<style>
  .scroller {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow-y: scroll;
    outline: none;
    background: radial-gradient(40% 280px at 64% 0, var(--accent-tint), transparent) no-repeat local;
  }
  .page {
    max-width: 1240px;
    margin: 0 auto;
    padding: 16px 40px 32px;
  }
  .back {
    margin: 0 0 4px -7px;
  }
  h1 {
    margin: 0;
    font-size: var(--size-5);
    font-weight: 650;
    letter-spacing: -0.02em;
  }
  .text {
    margin: 0;
    color: var(--muted);
  }
  .bar {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 12px;
    margin-top: 8px;
  }
  .bar > span {
    margin-right: auto;
  }
  h2 {
    margin: 20px 0 8px;
    font-size: var(--size-4);
    font-weight: 600;
    letter-spacing: -0.015em;
  }
  .cards {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(260px, 1fr));
    gap: 8px;
  }
  .card {
    padding: 10px 6px 6px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-l);
    background: var(--raised);
  }
  h3 {
    margin: 0 8px 4px;
    font-size: var(--size-2);
    font-weight: 620;
  }
  .card button {
    position: relative;
    display: flex;
    gap: 8px;
    width: 100%;
    padding: 4px 8px;
    border: 0;
    border-radius: var(--radius-s);
    outline-offset: -2px;
    background: none;
    font-size: var(--size-2);
    text-align: left;
  }
  .card button > :global(:first-child) {
    margin-top: 3px;
  }
  .card button:hover {
    background: var(--panel);
  }
  .card .new {
    color: var(--muted);
  }
</style>
