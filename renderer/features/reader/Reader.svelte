<script lang="ts">
  import ArrowLeft from '@lucide/svelte/icons/arrow-left';
  import { getAbortSignal, onMount, tick } from 'svelte';
  import type { Passage, Reading } from '../../../app/contracts/lab/reading.ts';
  import type { ChapterSummary } from '../../../app/contracts/lab/view.ts';
  import type { RecordedRound } from '../../../app/contracts/practice/index.ts';
  import { chapterLink, linkedAnchor, linkedChapter, WHAT_IF_PAGE } from '../../../app/shared/book/anchors.ts';
  import { goalAround, outlineOf } from '../../../app/shared/book/outline.ts';
  import { reasonOf } from '../../../app/shared/defect.ts';
  import type { Bridge } from '../../bridge/bridge.ts';
  import { commands, FIND } from '../../state/commands.svelte.ts';
  import { goal } from '../../state/goal.svelte.ts';
  import { reader } from '../../state/reader.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Find from '../../ui/find/Find.svelte';
  import { showPassage } from '../../ui/find/passage.ts';
  import Loading from '../../ui/Loading.svelte';
  import { provideTextHost, useTextHost } from '../../ui/text-host.ts';
  import RecordedRounds from '../what-if/RecordedRounds.svelte';
  import BookFrame from './BookFrame.svelte';
  import ChapterPage from './ChapterPage.svelte';
  import { contentsOf } from './contents-parts.ts';
  import Contents from './Contents.svelte';
  import PlanChoice from './PlanChoice.svelte';
  import UnfoldAll from './UnfoldAll.svelte';

  /** The book in the app. */
  interface Props {
    bridge: Bridge;
    chapters: readonly ChapterSummary[];
    onopen: (id: string) => void;
  }
  const { bridge, chapters, onopen }: Props = $props();
  const outer = useTextHost();
  provideTextHost({ type: undefined, showPart: undefined, follow });
  const formerFocus = document.activeElement;
  let reading = $state.raw<Reading>();
  /** The page on What if, which is no chapter. */
  let rounds = $state.raw<readonly RecordedRound[]>();
  let problem = $state<string>();
  let scroller = $state<HTMLElement>();
  let height = $state(0);
  let width = $state(0);
  let page = $state<HTMLElement>();
  let find = $state<ReturnType<typeof Find>>();
  let order = $derived(goal.chosen);
  const plan = $derived(goalAround(reading?.id, order));
  const outline = $derived(outlineOf(chapters, plan));

  function follow(link: string): void {
    const chapter = linkedChapter(link);
    const anchor = linkedAnchor(link);
    if (chapter) reader.open(chapter, anchor ? { anchor } : {});
    else if (link === WHAT_IF_PAGE.link) reader.open(link);
    else if (link.startsWith('#')) showPassage(page!, { anchor: link.slice(1) });
    else outer.follow?.(link);
  }

  type Loaded = { reading?: Reading; rounds?: readonly RecordedRound[]; problem?: string };

  async function load(chapter: string): Promise<Loaded> {
    if (chapter === WHAT_IF_PAGE.link) return { rounds: await bridge.request('today:recordings') };
    return { reading: await bridge.request('lab:read', { chapter }) };
  }

  async function show(place: { chapter: string; passage: Passage }): Promise<void> {
    const signal = getAbortSignal();
    const loaded = await load(place.chapter).catch((error: Error): Loaded => ({ problem: reasonOf(error) }));
    if (signal.aborted) return;
    ({ reading, rounds, problem } = loaded);
    await tick();
    if (!scroller || !page) return;
    scroller.scrollTop = 0;
    page.focus({ preventScroll: true });
    showPassage(page, place.passage);
  }

  async function goBack(): Promise<void> {
    reader.close();
    await tick();
    if (formerFocus instanceof HTMLElement) formerFocus.focus({ preventScroll: true });
  }

  $effect(() => void (reader.place && show(reader.place)));
  onMount(() =>
    commands.register(
      { ...FIND, title: 'Find in this chapter', group: 'Chapter', run: () => find?.open() },
      { id: 'reader.close', title: 'Close the reader', group: 'Chapter', run: goBack },
    ),
  );
</script>

<section
  aria-label="Reader"
  bind:this={scroller}
  bind:clientHeight={height}
  bind:offsetWidth={width}
  style:--view-width="{width}px"
  style:--view-height="{height}px"
>
  <BookFrame bind:page>
    {#snippet bar()}
      <Button kind="quiet" onclick={goBack}><ArrowLeft size={16} />Back</Button>
      <span></span>
      {#if reading && page}
        {const { id } = $derived(reading)}
        {#key reading}<Find within={page} bind:this={find} />{/key}
        <UnfoldAll bind:isOn={reader.unfoldsAll} />
        <Button kind="primary" onclick={() => onopen(id)}>Do this chapter</Button>
      {/if}
    {/snippet}
    {#snippet contents()}
      <PlanChoice chosen={order} applies={plan !== undefined} onchoose={(chosen) => (order = chosen)} />
      <Contents
        parts={[...contentsOf(outline), { title: 'Practice', pages: [WHAT_IF_PAGE] }]}
        current={rounds ? WHAT_IF_PAGE.link : chapterLink(reading?.id ?? '')}
        sections={reading?.sections ?? rounds ?? []}
      />
    {/snippet}
    {#if reading}
      {#key reading}
        <ChapterPage {reading} {outline} unfoldsAll={reader.unfoldsAll} plan={order} />
      {/key}
    {:else if rounds}
      <article aria-label={WHAT_IF_PAGE.title}>
        <p class="eyebrow">Practice</p>
        <h1>{WHAT_IF_PAGE.title}</h1>
        <p>{WHAT_IF_PAGE.description}</p>
        <RecordedRounds {rounds} />
      </article>
    {:else if problem}<p role="alert">{problem}</p>
    {:else}<Loading />{/if}
  </BookFrame>
</section>

<style>
  section {
    position: absolute;
    inset: 0;
    overflow: hidden auto;
    background: var(--paper);
    scroll-padding-top: 64px;
  }
  span {
    flex: 1;
  }
</style>
