<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Reading } from '../../../app/contracts/lab/reading.ts';
  import { chapterLink } from '../../../app/shared/book/anchors.ts';
  import { goalAround, type OutlinePart } from '../../../app/shared/book/outline.ts';
  import type { Goal } from '../../../app/shared/goals/goal.ts';
  import { termFinder } from '../../../app/shared/term-finder.ts';
  import Fold from '../../ui/Fold.svelte';
  import Link from '../../ui/Link.svelte';
  import Prose from '../../ui/Prose.svelte';
  import { provideTextHost } from '../../ui/text-host.ts';
  import Command from '../lab/Command.svelte';
  import Definition from '../lab/Definition.svelte';
  import DocsLinks from '../lab/DocsLinks.svelte';
  import Html from '../lab/Html.svelte';
  import TextBlock from '../lab/TextBlock.svelte';
  import Exercise from './Exercise.svelte';
  import QuizQuestion from './QuizQuestion.svelte';

  /** A chapter as a page, in the app and on the website. Key it by the chapter. */
  interface Props {
    reading: Reading;
    outline: readonly OutlinePart[];
    /** The reader's choice, whether or not it has this chapter. */
    plan: Goal | undefined;
    unfoldsAll: boolean;
    /** How to do the chapter. */
    invitation?: Snippet;
  }
  const { reading, outline, plan, unfoldsAll, invitation }: Props = $props();
  // svelte-ignore state_referenced_locally
  provideTextHost({ findTerms: termFinder(reading.terms) });
  const part = $derived(outline.find(({ chapters }) => chapters.some(({ id }) => id === reading.id)));
  const neighbours = $derived.by(() => {
    const order = outline.flatMap(({ chapters }) => chapters);
    const index = order.findIndex(({ id }) => id === reading.id);
    return [
      { rel: 'prev', label: 'Previous', chapter: order[index - 1] },
      { rel: 'next', label: 'Next', chapter: order[index + 1] },
    ];
  });
  const planNote = $derived.by(() => {
    if (!plan) return undefined;
    if (!goalAround(reading.id, plan))
      return `This chapter is not in the plan “${plan.title}”, so Previous and Next follow the whole book.`;
    return neighbours[1]!.chapter ? undefined : `This is the last chapter of the plan “${plan.title}”.`;
  });
</script>

<article aria-label={reading.title}>
  <header>
    <p class="eyebrow">{part?.title} · {reading.difficulty} · {reading.minutes} minutes in the lab</p>
    <h1>{reading.title}</h1>
    {#if reading.objectives.length > 0}
      <p class="label">You will be able to</p>
      <ul>
        {#each reading.objectives as html, index (index)}<li><Html inline {html} /></li>{/each}
      </ul>
    {/if}
    {@render invitation?.()}
  </header>
  {#each reading.blocks as block, index (index)}
    {#if block.type === 'exercise'}<Exercise exercise={block} open={unfoldsAll} />
    {:else if block.type === 'question'}<QuizQuestion asked={block} />
    {:else if block.type === 'explanation'}
      {const hasFigure = $derived(block.blocks.some(({ type }) => type === 'figure'))}
      <div class="explanation">
        <Fold label="Explanation" note="What happens, and why{hasFigure ? ', with a figure' : ''}" open={unfoldsAll}>
          {#each block.blocks as inner, place (place)}<TextBlock block={inner} />{/each}
        </Fold>
      </div>
    {:else if block.type === 'file'}
      <div class="file">
        <Fold label={block.path} note="The file as the lab provides it">
          <Command command={block.text} machine={undefined} file={block.path} />
        </Fold>
      </div>
    {:else if block.type === 'predict'}
      <div class="predict" role="group" aria-label="Prediction">
        <p class="label">Predict</p>
        <Html html={block.html} />
        <Fold label="Result" open={unfoldsAll}><p class="result"><Prose text={block.answer} /></p></Fold>
      </div>
    {:else if block.type !== 'aside' || block.kind !== 'exam' || plan?.exam}<TextBlock {block} />{/if}
  {/each}
  <DocsLinks links={reading.links} />
</article>
<nav class="screen-only" aria-label="Previous and next chapter">
  {#each neighbours as { rel, label, chapter } (rel)}
    {#if chapter}<Link to={chapterLink(chapter.id)} {rel}><small>{label}</small> {chapter.title}</Link>{/if}
  {/each}
  {#if planNote}<p>{planNote}</p>{/if}
</nav>
<Definition />

<style>
  header {
    margin-bottom: 1.6em;
    padding-bottom: 1.2em;
    border-bottom: 1px solid var(--hairline);
  }
  .label {
    margin: 0 0 0.2em;
    color: var(--muted);
    font-size: var(--size-2);
    font-weight: 600;
  }
  ul {
    margin: 0;
    padding-left: 1.2em;
  }
  li::marker {
    color: var(--muted);
  }
  .file {
    margin: -0.4em 0 0.4em;
  }
  .explanation {
    margin: 1em 0;
  }
  .explanation:has(:global(figure)) {
    container-type: inline-size;
  }
  .explanation :global(summary + * > h3:first-child) {
    margin-top: 0.2em;
  }
  .predict {
    --paragraph-gap: 0.2em;
    margin: 1.4em 0;
    padding-left: var(--card-padding);
    border-left: 3px solid var(--edge);
    break-inside: avoid;
  }
  .result {
    margin: 0;
  }
  nav {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 12px;
    margin-top: 3em;
  }
  nav :global(a) {
    padding: 0.7em var(--card-padding);
    border: 1px solid var(--hairline);
    border-radius: var(--radius-l);
    font-weight: 560;
    line-height: 1.35;
    text-decoration: none;
  }
  nav :global(a:hover) {
    border-color: var(--accent);
  }
  nav :global([rel='next']) {
    grid-column: 2;
    text-align: right;
  }
  nav p {
    grid-column: 1 / -1;
    margin: 0;
    color: var(--muted);
    font-size: var(--size-2);
  }
  small {
    display: block;
    color: var(--muted);
    font-size: var(--size-1);
    font-weight: 400;
  }
</style>
