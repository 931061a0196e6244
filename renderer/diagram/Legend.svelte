<script lang="ts">
  import type { Health } from '../../app/contracts/explain/health.ts';
  import HealthIcon from './HealthIcon.svelte';

  /** Without `isObjects`, it covers both views. */
  let { isObjects, title = 'Legend' }: { isObjects?: boolean; title?: string } = $props();

  const STATES: readonly [Health, string][] = [
    ['ready', 'Ready'],
    ['waiting', 'Not ready yet'],
    ['warning', 'Has a warning'],
    ['failed', 'Failing'],
    ['done', 'Completed'],
    ['terminating', 'Terminating'],
    ['idle', 'Scaled to zero'],
  ];
  const OBJECT_LINES = [
    ['plain', 'Refers to or owns'],
    ['lists', 'Sends traffic to'],
    ['dashed', 'Gets no traffic'],
    ['broken', 'Broken or blocked'],
  ];
  const ARCHITECTURE_LINES = [
    ['plain', 'Connection'],
    ['dashed', 'One end is stopped'],
    ['message', 'Message'],
    ['lists', 'A Service lists this Pod'],
    ['traffic', 'Visitors’ requests'],
    ['broken', 'Failed, blocked or cut'],
  ];
</script>

<h2>{title}</h2>
<ul>
  {#each STATES as [health, text] (health)}<li><HealthIcon {health} />{text}</li>{/each}
</ul>
{#snippet lines(entries: string[][])}
  <ul>
    {#each entries as [line, text] (line)}<li><i class={line}></i>{text}</li>{/each}
  </ul>
{/snippet}
{#if isObjects === undefined}
  <h2>Lines on the map</h2>
  {@render lines(ARCHITECTURE_LINES)}
  <h2>Lines in the Objects view</h2>
  {@render lines(OBJECT_LINES)}
{:else}{@render lines(isObjects ? OBJECT_LINES : ARCHITECTURE_LINES)}{/if}
<p>
  A heptagon is a Pod, a cube a container and a sphere a component. A ring of bricks is a NetworkPolicy. Pods of one
  version of a workload share a colour. A card has a slot for each Pod that it wants; a dashed one is missing. When
  space is short, each Pod is a square. A dotted cube runs a stand-in, not the real image.
</p>
<p>
  Arrow keys move, Enter inspects, and A or a right click opens the actions on the map. Drag to pan. Zoom with + and −,
  or Ctrl and the wheel; 0 resets.
</p>

<style>
  h2 {
    margin: 10px 0 0;
    padding-top: 10px;
    border-top: 1px solid var(--hairline);
    font-size: inherit;
    font-weight: 600;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(140px, 1fr));
    gap: 2px 8px;
    margin: 8px 0;
    padding: 0;
  }
  li {
    display: grid;
    grid-template-columns: 22px 1fr;
    align-items: center;
  }
  i {
    width: 16px;
    border-top: 2px solid var(--muted);
  }
  .traffic {
    border-color: var(--part-runtime);
  }
  .lists {
    border-color: var(--part-apiserver);
  }
  .dashed {
    border-top-style: dashed;
  }
  .broken {
    border-top: 2px dashed var(--bad);
  }
  .message {
    width: 0;
    border: 5px solid var(--part-apiserver);
    border-radius: 50%;
  }
  p {
    margin: 6px 0 0;
    color: var(--muted);
  }
</style>
