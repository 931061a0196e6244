<script lang="ts">
  import type { Exercise } from '../../../app/contracts/lab/reading.ts';
  import Fold from '../../ui/Fold.svelte';
  import Prose from '../../ui/Prose.svelte';
  import Html from '../lab/Html.svelte';
  import SolutionParts from '../lab/SolutionParts.svelte';

  const { exercise, open }: { exercise: Exercise; open: boolean } = $props();
  const { label, title, html, question, hints, solution, answer, why } = $derived(exercise);
</script>

<div class="exercise" role="group" aria-label={label}>
  <p class="title"><span>{label}</span> {title}</p>
  <Html {html} />
  {#if question}
    <p class="prompt"><Html inline html={question.prompt} /></p>
    {#if question.labels}
      <ol>
        {#each question.labels as html, index (index)}<li><Html inline {html} /></li>{/each}
      </ol>
    {/if}
    {#if question.options}
      <ul class="options">
        {#each question.options as text, index (index)}<li><Prose {text} /></li>{/each}
      </ul>
    {/if}
  {/if}
  <div class="help">
    {#if hints.length > 0}
      <!-- Beside an open solution, they would say everything twice. -->
      <div class="screen-only">
        <Fold label={hints.length > 1 ? 'Hints' : 'Hint'}>
          {#each hints as html, index (index)}<p><Html inline {html} /></p>{/each}
        </Fold>
      </div>
    {/if}
    <Fold label="Solution" {open}>
      <SolutionParts parts={solution} />
      {#if answer && answer.length > 1}
        <ol>
          {#each answer as text, index (index)}<li><Prose {text} /></li>{/each}
        </ol>
      {:else if answer?.[0]}<p><strong>Answer:</strong> <Prose text={answer[0]} /></p>
      {:else if question}<p class="note">The answer comes from your own cluster, in the lab.</p>{/if}
      <!-- An incident's cause may have several paragraphs and a picture, which cannot stand in a paragraph. -->
      {#if why}<div class="why"><Html inline html={why} /></div>{/if}
    </Fold>
  </div>
</div>

<style>
  .exercise {
    margin: 1.4em 0;
    padding: 0.9em var(--card-padding) 0;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-l);
    background: color-mix(in srgb, var(--panel) 55%, transparent);
  }
  p,
  .why,
  ol,
  ul {
    margin: 0 0 0.8em;
  }
  ol,
  ul {
    padding-left: 1.4em;
  }
  .options {
    list-style: circle;
  }
  .title {
    margin-bottom: 0.4em;
    font-weight: 640;
    break-after: avoid;
  }
  .title span {
    margin-right: 0.4em;
    color: var(--accent);
  }
  .prompt,
  strong {
    font-weight: 560;
  }
  .note {
    color: var(--muted);
    font-size: var(--size-2);
  }
  .help {
    margin-inline: calc(-1 * var(--card-padding));
    padding: 4px var(--card-padding);
    border-top: 1px solid var(--hairline);
  }
  .help :global(summary) {
    margin-block: -2px;
  }
  .help :global(details > summary + .command) {
    margin-top: 0.6em;
  }
</style>
