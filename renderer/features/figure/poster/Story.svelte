<script lang="ts">
  import { chapterLink } from '../../../../app/shared/book/anchors.ts';
  import Link from '../../../ui/Link.svelte';
  import Outage from '../drawings/Outage.svelte';
  import Words from '../Words.svelte';
  import { ACTORS, ENDS } from './cast.ts';
  import { isFlow, type Subject } from './poster.ts';

  /** The words under the diagram: a flow's steps, or what happens without a part. */
  const { subject }: { subject: Subject } = $props();
</script>

{#if isFlow(subject)}
  <p class="lead"><b>{subject.label}.</b> {subject.say}</p>
  <ol>
    {#each subject.steps as { title, say, lines }, index (index)}
      <li data-part={ENDS[lines[0]!][0]}>
        <span class="number" aria-hidden="true">{index + 1}</span>
        <p><b>{title}</b> {say}</p>
      </li>
    {/each}
  </ol>
{:else}
  <div class="part" data-part={subject.id}>
    <div>
      <p class="lead"><b>{ACTORS[subject.id].name}.</b> {subject.does}</p>
      <p>
        {#if subject.heading}<strong>{subject.heading}:</strong>{/if}
        <Words text={subject.without} />
        {#if !subject.works}This was not tried on the simulator.{/if}
        <span data-not-in-picture><Link to={chapterLink(subject.chapter)}>Read its chapter</Link></span>
      </p>
    </div>
    {#if subject.works}<Outage works={subject.works} />{/if}
  </div>
{/if}

<style>
  p {
    margin: 0;
  }
  b,
  strong {
    font-weight: 650;
  }
  b {
    color: var(--hue, var(--ink));
  }
  .lead {
    margin-bottom: 8px;
    font-size: 14px;
  }
  ol,
  .part {
    display: grid;
    gap: 8px 20px;
  }
  li {
    display: flex;
    gap: 8px;
  }
  li b {
    display: block;
    font-size: 14px;
  }
  .number {
    flex: none;
    width: 20px;
    height: 20px;
    border-radius: 50%;
    background: var(--hue, var(--part-runtime));
    color: var(--paper);
    font-size: 12px;
    font-weight: 700;
    line-height: 20px;
    text-align: center;
  }
  .part :global(a) {
    color: var(--accent);
    white-space: nowrap;
  }
  @container sheet (width >= 960px) {
    ol {
      grid-auto-columns: 1fr;
      grid-auto-flow: column;
    }
    .part {
      grid-template-columns: 3fr 5fr;
    }
  }
</style>
