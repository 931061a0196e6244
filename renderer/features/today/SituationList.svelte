<script lang="ts">
  import ArrowLeft from '@lucide/svelte/icons/arrow-left';
  import { onMount } from 'svelte';
  import type { ChapterSummary } from '../../../app/contracts/lab/view.ts';
  import type { ListedSituation } from '../../../app/contracts/practice/index.ts';
  import { WHAT_IF_PAGE } from '../../../app/shared/book/anchors.ts';
  import { PLANNED_ROUNDS } from '../../../app/shared/goals/what-if-rounds.ts';
  import type { Bridge } from '../../bridge/bridge.ts';
  import { commands } from '../../state/commands.svelte.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import { reader } from '../../state/reader.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import HomeRow from '../../ui/HomeRow.svelte';
  import HomeSection from '../../ui/HomeSection.svelte';
  import MainAction from '../../ui/MainAction.svelte';
  import { scoreWords } from './situation-words.ts';
  import SituationIcon from './SituationIcon.svelte';
  import type { TodayState } from './today.svelte.ts';

  /** All of What if, to choose from. */
  interface Props {
    bridge: Bridge;
    today: TodayState;
    chapters: readonly ChapterSummary[];
  }
  const { bridge, today, chapters }: Props = $props();
  let situations = $state.raw<readonly ListedSituation[]>([]);
  const rounds = $derived(
    PLANNED_ROUNDS.map(({ title, pairs }) => ({
      title,
      own: situations.filter(({ pair }) => pairs.includes(pair.id)),
    })).filter(({ own }) => own.length > 0),
  );
  const ready = $derived(situations.filter(({ result, unread }) => !result && unread.length === 0));
  const playedIn = (some: readonly ListedSituation[]): string =>
    `${some.filter(({ result }) => result).length} of ${some.length} played`;

  function descriptionOf({ result, unread, pair }: ListedSituation): string {
    if (result) return pair.name;
    const last = chapters.find(({ id }) => id === unread.at(-1));
    if (!last) return 'Ready for you';
    return `Needs “${last.title}”${unread.length > 1 ? ` and ${unread.length - 1} more` : ''}`;
  }

  async function load(): Promise<void> {
    situations = await bridge.request('today:situations');
  }

  onMount(() => void today.refresh());
  onMount(() => void notices.attempt(load, 'The situations could not be listed'));
</script>

<div class="scroller">
  <div class="page">
    <div class="back">
      <Button kind="quiet" onclick={() => commands.run('home')}><ArrowLeft size={14} />Home</Button>
    </div>
    <h1>What if</h1>
    <p class="text">Predict what a broken cluster does, then watch it. Play a round of three, or choose a situation.</p>
    <div class="actions">
      <MainAction onclick={() => today.start({ mode: 'what-if' })}>
        {today.overview?.openWhatIf ? 'Finish your round' : 'Play a round'}
      </MainAction>
      <Button kind="quiet" onclick={() => reader.open(WHAT_IF_PAGE.link)}>Read them in the book</Button>
      {#if situations.length > 0}
        <span>{playedIn(situations)}{ready.length > 0 ? ` · ${ready.length} ready for you` : ''}</span>
      {/if}
    </div>
    {#each rounds as { title, own } (title)}
      <HomeSection {title} detail={playedIn(own)}>
        <div class="pairs">
          {#each own as situation (situation.id)}
            {const { id, result, score, unread } = $derived(situation)}
            <div class={{ ahead: !result && unread.length > 0 }}>
              <HomeRow
                title={situation.title}
                description={descriptionOf(situation)}
                onclick={() => today.start({ mode: 'what-if', situation: id })}
              >
                {#snippet icon()}<SituationIcon {result} />{/snippet}
                {#snippet detail()}{result !== 'met' && score ? scoreWords(score) : ''}{/snippet}
              </HomeRow>
            </div>
          {/each}
        </div>
      </HomeSection>
    {/each}
  </div>
</div>

<style>
  .scroller {
    flex: 1;
    min-height: 0;
    overflow-y: scroll;
    background: radial-gradient(40% 280px at 64% 0, var(--accent-tint), transparent) no-repeat local;
  }
  .page {
    max-width: 1000px;
    margin: 0 auto;
    padding: 16px 40px 24px;
  }
  .back {
    margin: 0 0 8px -10px;
  }
  h1 {
    margin: 0;
    font-size: clamp(24px, 2.6vw, 34px);
    font-weight: 650;
    letter-spacing: -0.03em;
    line-height: 1.12;
  }
  .text {
    margin: 8px 0 16px;
    color: var(--muted);
    font-size: var(--size-4);
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 12px;
    margin-bottom: 28px;
  }
  .actions span {
    margin-left: auto;
    color: var(--muted);
  }
  /* Twins stand side by side. */
  .pairs {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
  .ahead {
    color: var(--muted);
  }
  @media (width < 760px) {
    .pairs {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
