<script lang="ts">
  import type { Snippet } from 'svelte';
  import Steady from '../Steady.svelte';
  import Words from '../Words.svelte';
  import { ACTORS, ADD_ONS } from './cast.ts';
  import Diagram from './Diagram.svelte';
  import { NARROW, WIDE } from './layouts.ts';
  import { isFlow, type Part, type Poster, type Subject } from './poster.ts';
  import Story from './Story.svelte';

  /** Both layouts are drawn and the width picks one, which needs no script. */
  interface Props {
    poster: Poster;
    subject: Subject;
    /** Without them, it is a picture. */
    controls?: Snippet;
    onchoose?: (part: Part) => void;
  }
  const { poster, subject, controls, onchoose }: Props = $props();
  const { parts, flows } = $derived(poster);
  const subjects = $derived([...flows, ...parts]);
  let storyHeight = $state(0);
</script>

<div class={['sheet', { picture: !controls }]}>
  <div class="head">
    <div>
      <div class="title">{poster.title}</div>
      {#if controls}<div class="try">{poster.try}</div>{/if}
    </div>
    {#if controls}{@render controls()}{:else}<span>
        The control plane decides what should run where. The nodes run it.
      </span>{/if}
  </div>
  <div class="middle">
    <div class="wide drawing"><Diagram layout={WIDE} {parts} {subject} {onchoose} /></div>
    <div class="narrow drawing"><Diagram layout={NARROW} {parts} {subject} {onchoose} /></div>
    <div
      class={['story', { peeks: controls && !isFlow(subject) }]}
      style:--height="{storyHeight}px"
      bind:clientHeight={storyHeight}
    >
      <Steady variants={subjects} shown={subjects.indexOf(subject)} isLive>
        {#snippet children(one)}<Story subject={one} />{/snippet}
      </Steady>
    </div>
  </div>
  <ul class="wide outages">
    {#each parts.filter(({ id }) => !ADD_ONS.includes(id)) as { id, heading, without } (id)}
      <li data-part={id}><b>{heading}</b> <Words text={without} /></li>
    {/each}
  </ul>
  <details class="narrow">
    <summary>What each one does</summary>
    <ul>
      {#each parts as { id, does } (id)}<li data-part={id}><b>{ACTORS[id].name}</b> {does}</li>{/each}
    </ul>
  </details>
  <p class="foot">An arrow starts at the one that calls. {poster.limit}</p>
</div>

<style>
  .sheet {
    container: sheet / inline-size;
    color: var(--ink);
    font-size: 13px;
    line-height: 1.4;
  }
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px 16px;
    margin-bottom: 10px;
  }
  .title {
    font-size: 17px;
    font-weight: 720;
    letter-spacing: -0.02em;
    line-height: 1.2;
  }
  .try {
    color: var(--accent);
    font-weight: 540;
  }
  .head > span {
    color: var(--muted);
    font-size: 15px;
  }
  .middle {
    display: grid;
    gap: 12px 24px;
  }
  .wide {
    display: none;
  }
  .narrow.drawing {
    width: 100%;
    max-width: 320px;
    margin-inline: auto;
  }
  b {
    display: block;
    color: var(--hue, var(--ink));
    font-weight: 650;
  }
  summary {
    padding-top: 8px;
    color: var(--accent);
    cursor: pointer;
  }
  details li {
    margin-top: 6px;
  }
  details:not([open]) ul {
    display: none;
  }
  .foot {
    margin: 10px 0 0;
    color: var(--muted);
    font-size: 12px;
  }
  /* The answer to a choice would be out of sight, under the tall diagram. */
  @container sheet (width < 580px) {
    .story {
      margin-inline: -8px;
      padding: 8px 8px 0;
      border-top: 1px solid var(--control-edge);
    }
    .peeks {
      position: sticky;
      bottom: calc(150px - var(--height));
      background: var(--map-ground);
    }
  }
  @container sheet (580px <= width < 960px) {
    .middle {
      grid-template-columns: minmax(310px, 1fr) 1fr;
    }
    .narrow.drawing {
      max-width: 400px;
    }
  }
  @container sheet (width >= 960px) {
    .narrow {
      display: none;
    }
    .wide {
      display: grid;
    }
    .title {
      font-size: 22px;
    }
    .picture .title {
      font-size: 34px;
    }
    .picture .head {
      align-items: baseline;
      margin-bottom: 16px;
    }
    .picture .middle {
      gap: 18px;
    }
    .sheet .outages {
      grid-template-columns: repeat(4, 1fr);
      gap: 8px 20px;
      margin-top: 10px;
      padding-top: 12px;
      border-top: 1px solid var(--control-edge);
    }
  }
</style>
