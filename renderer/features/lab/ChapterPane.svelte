<script lang="ts">
  import { onMount } from 'svelte';
  import type { ChapterSummary } from '../../../app/contracts/lab/index.ts';
  import { TRACKS } from '../../../app/contracts/lab/view.ts';
  import { SUMMARY_TITLE } from '../../../app/shared/book/anchors.ts';
  import { explanationAt } from '../../../app/shared/book/explanation.ts';
  import { logDefect } from '../../../app/shared/defect.ts';
  import { commands } from '../../state/commands.svelte.ts';
  import { goal } from '../../state/goal.svelte.ts';
  import { usePlan } from '../../state/plan.svelte.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import { FigureQueue } from '../figure/figure-queue.ts';
  import FigureBlock from '../figure/FigureBlock.svelte';
  import { followChapterVisitors } from '../traffic/chapter-visitors.svelte.ts';
  import Aside from './Aside.svelte';
  import ChapterEnd from './ChapterEnd.svelte';
  import Command from './Command.svelte';
  import Definition from './Definition.svelte';
  import Drill from './Drill.svelte';
  import { holdBackAnswers } from './hold-back.svelte.ts';
  import { rememberNodesAtStart } from './nodes-at-start.svelte.ts';
  import Html from './Html.svelte';
  import { LabState, provideLab, type LabHost } from './lab.svelte.ts';
  import LessonTools from './LessonTools.svelte';
  import Pointer from './Pointer.svelte';
  import { CANDIDATES } from './pointing.ts';
  import Predict from './Predict.svelte';
  import Quiz from './Quiz.svelte';
  import { holdPosition, readPosition, restorePosition } from './reading-position.ts';
  import SetupBanner from './SetupBanner.svelte';
  import Spoiler from './Spoiler.svelte';
  import StepBar from './StepBar.svelte';
  import StepPin from './StepPin.svelte';
  import Task from './Task.svelte';
  import { provideTextHost } from '../../ui/text-host.ts';
  import { showSection, wantedSection } from './wanted-section.svelte.ts';

  /** By then the prompt is there, and the learner is reading. */
  const FIGURES_AFTER_MS = 1_000;
  /** A long set-up, as on a real cluster, does not keep them from a screen reader. */
  const FIGURES_DURING_SETUP_AFTER_MS = 5_000;

  /** One instance shows one chapter: key it by the chapter's id. */
  interface Props extends LabHost {
    chapters: readonly ChapterSummary[];
    onhome: () => void;
    onsimulate: () => void;
  }
  const props: Props = $props();
  // svelte-ignore state_referenced_locally
  const lab = provideLab(new LabState(props));
  // The terms of a finished chapter are no longer new, and get no mark.
  // svelte-ignore state_referenced_locally
  const familiar = new Set(
    props.chapters.filter((one) => one.id !== props.chapter.id && one.stepsDone === one.stepsTotal).map(({ id }) => id),
  );
  provideTextHost({
    type: (command, machine) => props.ontype(command, machine),
    findTerms: (prose) => lab.findTerms(prose).filter(({ entry }) => !familiar.has(entry.chapter)),
  });
  const { chapter } = $derived(props);
  const plan = usePlan();
  const place = $derived(plan.placeOf(chapter.id) ?? TRACKS.find(({ id }) => id === chapter.track)?.title);
  // svelte-ignore state_referenced_locally
  followChapterVisitors(
    props.bridge,
    () => chapter,
    () => lab.approachedStep === undefined,
  );
  const { stage } = $derived.by(useSession());
  // As text, because every round of checks brings an equal list.
  const subject = $derived((stage.step.pointing ? CANDIDATES[stage.step.pointing.kind] : lab.subject).join(' '));
  $effect(() => void (stage.step.subject = subject === '' ? [] : subject.split(' ')));
  $effect(() => void (stage.step.replay = lab.readStep?.replay));
  holdBackAnswers(lab, () => stage);
  rememberNodesAtStart(lab, () => stage);
  const isFinished = $derived(chapter.steps.every(({ state }) => state !== 'open'));
  const isOpen = (step: string | undefined): boolean =>
    chapter.steps.some(({ id, state }) => id === step && state === 'open');
  // svelte-ignore non_reactive_update
  let scroller: HTMLElement;
  let isMounted = $state(false);
  const figures = new FigureQueue();
  const isSettingUp = $derived(chapter.setup.state === 'pending');
  $effect(() => figures.drawRestAfter(isSettingUp ? FIGURES_DURING_SETUP_AFTER_MS : FIGURES_AFTER_MS));

  onMount(() => {
    const { position } = chapter;
    isMounted = true;
    void lab.loadGlossary();
    const wanted = wantedSection.current?.chapter === chapter.id ? wantedSection.current : undefined;
    wantedSection.current = undefined;
    const scroll = (): void => (wanted ? showSection(scroller, wanted.heading) : restorePosition(scroller, position));
    void figures.drawNear(scroller, scroll);
    // Lines break differently once the fonts are there.
    void document.fonts.ready.then(() => scroller && figures.drawNear(scroller, scroll));
  });

  // A scroll can end after the chapter has closed, when `scroller` is already null.
  function keepPosition({ currentTarget: scrolled }: { currentTarget: HTMLElement }): void {
    if (scrolled.offsetHeight === 0) return;
    const position = readPosition(scrolled);
    props.bridge.request('lab:position', { chapter: chapter.id, position }).then(
      () => props.chapter && props.onchange({ ...props.chapter, position }),
      // The chapter was closed meanwhile; the position before this one stands.
      logDefect,
    );
  }

  function goTo(step: string | undefined): void {
    const card = scroller.querySelector<HTMLElement>(`#step-${step}`);
    if (!card) return;
    // scrollIntoView would also move the panes around this one.
    void figures.drawNear(scroller, () => {
      scroller.scrollTop = card.offsetTop - Math.max(16, (scroller.clientHeight - card.offsetHeight) / 2);
    });
    card.focus({ preventScroll: true });
  }

  $effect(() =>
    commands.register({
      id: 'chapter.current-step',
      title: 'Go to the current step',
      group: 'Chapter',
      run: () => goTo(lab.currentStep),
    }),
  );
</script>

<article aria-label="Chapter">
  <StepBar onselect={goTo}>
    {#if isMounted}<LessonTools chapter={chapter.id} {scroller} />{/if}
  </StepBar>
  <SetupBanner onsimulate={props.onsimulate} />
  <div
    class="scroller"
    bind:this={scroller}
    onscrollend={keepPosition}
    {@attach holdPosition}
    {@attach figures.followView}
  >
    <header class="block">
      <p class="facts">{place} · {chapter.minutes} minutes · {chapter.difficulty}</p>
      <h1>{chapter.title}</h1>
      {#if chapter.objectives.length > 0}
        <div class="objectives">
          <h2>You will be able to</h2>
          <ul>
            {#each chapter.objectives as html, index (index)}<li><Html inline {html} /></li>{/each}
          </ul>
        </div>
      {/if}
    </header>
    {#each chapter.blocks as block, index (index)}
      <div class="block">
        {#if 'spoils' in block && isOpen(block.spoils)}
          {const blocks = $derived(explanationAt(chapter.blocks, index))}
          {#if blocks?.length}<Spoiler {blocks} />{/if}
        {:else if block.type === 'html'}<Html html={block.html} />
        {:else if block.type === 'aside'}
          {#if block.kind !== 'exam' || goal.isExam}<Aside kind={block.kind} html={block.html} />{/if}
        {:else if block.type === 'figure'}
          {#if isFinished || !block.isInDebrief}<FigureBlock {block} queue={figures} />{/if}
        {:else if block.type === 'command'}<Command command={block.command} machine={block.machine} />
        {:else if block.type === 'task'}
          {const step = $derived(chapter.steps.find(({ id }) => id === block.step))}
          {#if step}<Task {step} html={block.html} />{/if}
        {:else if block.type === 'drill'}
          {const drill = $derived(chapter.drills.find(({ id }) => id === block.drill))}
          {#if drill}<Drill {drill} />{/if}
        {:else if block.type === 'predict'}<Predict {block} />
        {:else if block.type === 'diagram'}<Pointer {block} />
        {:else if block.type === 'quiz'}<Quiz />
        {:else if isFinished}
          <section class="debrief" aria-label="Summary">
            <h2>{SUMMARY_TITLE}</h2>
            <Html html={block.html} />
          </section>
        {/if}
      </div>
    {/each}
    <div class="block">
      <ChapterEnd chapters={props.chapters} onhome={props.onhome} onselect={goTo} />
    </div>
  </div>
  {#if isMounted}<StepPin {scroller} />{/if}
  <Definition />
</article>

<style>
  article {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .scroller {
    position: relative;
    flex: 1;
    min-height: 0;
    /* The scrollbar stands in the right gutter. */
    padding: 20px calc(var(--gutter) - 8px) 40px var(--gutter);
    scrollbar-gutter: stable;
    overflow: hidden auto;
    scroll-padding: 24px;
  }
  .facts {
    margin: 0;
    color: var(--muted);
    font-size: var(--size-2);
  }
  h1 {
    margin: 4px 0 16px;
    font-size: var(--size-5);
    font-weight: 680;
    letter-spacing: -0.015em;
    line-height: 1.2;
    text-wrap: balance;
  }
  .objectives {
    margin-bottom: 16px;
    padding-bottom: 16px;
    border-bottom: 1px solid var(--hairline);
  }
  /* On a small laptop, the first step needs their room. The chapter's end lists them again. */
  @media (height < 640px) {
    .objectives {
      display: none;
    }
  }
  .objectives h2 {
    margin: 0 0 4px;
    color: var(--muted);
    font-size: var(--size-2);
    font-weight: 600;
  }
  ul {
    margin: 0;
    padding-left: 18px;
  }
  li {
    margin-top: 2px;
  }
  li::marker {
    color: var(--muted);
  }
  .debrief h2 {
    margin: 28px 0 8px;
    font-size: var(--size-4);
    font-weight: 650;
  }
</style>
