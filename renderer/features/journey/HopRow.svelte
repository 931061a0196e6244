<script lang="ts">
  import type { Hop } from '../../../app/contracts/explain/journey.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import Waterfall from './Waterfall.svelte';

  interface Props {
    hop: Hop;
    cursor: number | undefined;
    scale: (timeMs: number) => number;
    onselect: (number: number | undefined) => void;
  }
  const { hop, cursor, scale, onselect }: Props = $props();
  const { stage } = $derived.by(useSession());
  let row = $state<HTMLElement>();
  const isCurrent = $derived(hop.number === cursor);
  const part = $derived(hop.from === 'you' ? 'you' : hop.component.split('/')[0]);

  $effect(() => {
    if (isCurrent) row?.scrollIntoView({ block: 'nearest' });
  });
</script>

{#snippet links()}
  {#each hop.members as member (member)}
    {const [kind = '', namespace, name = ''] = $derived(member.split('/'))}
    <button
      type="button"
      class="link"
      onclick={() => stage.inspector.select({ kind, namespace: namespace || undefined, name })}
    >
      Inspect {kind}
      {name}
    </button>
  {/each}
{/snippet}

<li bind:this={row} class={{ current: isCurrent, later: hop.number > (cursor || Infinity) }} data-part={part}>
  <button
    type="button"
    class={['hop', { failed: hop.isProblem }]}
    aria-current={isCurrent ? 'step' : undefined}
    onclick={() => onselect(isCurrent ? undefined : hop.number)}
  >
    <span class="dot"></span>
    <span class="text">
      <span class={{ problem: hop.isProblem }}>{hop.summary}</span>
      {#each isCurrent ? hop.reasons : hop.reasons.slice(0, 1) as reason (reason)}<span class="reason">
          {reason}
        </span>{/each}
      <span class="figures">
        {#if hop.inferred}<span class="tag" title="The audit log does not record causes. This link was deduced.">
            inferred
          </span>{/if}
        {#if hop.isProblem && hop.times > Math.max(1, hop.count)}<span class="tag">{hop.times} times</span>{/if}
        <Waterfall startMs={hop.startMs} endMs={hop.endMs} {scale} />
      </span>
    </span>
  </button>
  {#if isCurrent}
    <div class="detail">
      {#if hop.note}<p>{hop.note}</p>{/if}
      <code>{hop.message}</code>
      {#if hop.count > 1}
        <details>
          <summary>
            {hop.count > hop.members.length ? `First ${hop.members.length} of` : 'All'}
            {hop.count} objects
          </summary>
          {@render links()}
        </details>
      {:else}{@render links()}{/if}
    </div>
  {/if}
</li>

<style>
  li {
    position: relative;
    border-radius: var(--radius-m);
    scroll-margin: 4px;
  }
  .current {
    background: var(--raised);
    box-shadow: inset 0 0 0 1px var(--hairline);
  }
  button {
    border: 0;
    background: none;
    color: inherit;
    font: inherit;
    text-align: left;
  }
  .hop {
    display: flex;
    gap: 14px;
    width: 100%;
    padding: 6px 8px 6px 13px;
    border-radius: inherit;
    outline-offset: -2px;
  }
  .hop:hover .dot {
    background: var(--hover);
  }
  .dot {
    flex: none;
    width: 10px;
    height: 10px;
    margin: 3px 4px 0;
    border: 1.5px solid var(--hue);
    border-radius: 50%;
    background: var(--paper);
  }
  .current .hop {
    --hue: var(--accent);
  }
  li .hop.failed {
    --hue: var(--bad);
  }
  .current .hop .dot {
    border-color: var(--hue);
    background: var(--hue);
  }
  .later {
    color: var(--muted);
  }
  .later .hop {
    --hue: var(--muted);
  }
  .text {
    display: flow-root;
    flex: 1;
    min-width: 0;
  }
  .problem {
    color: var(--bad);
  }
  .reason {
    display: block;
    color: var(--muted);
  }
  .figures {
    float: right;
    margin: 1px 0 0 8px;
    display: flex;
    gap: 4px;
  }
  .tag {
    padding: 0 4px;
    border: 1px dashed var(--edge);
    border-radius: 4px;
    color: var(--muted);
    font-size: var(--size-1);
  }
  .detail {
    display: grid;
    gap: 4px;
    margin: 2px 12px 0;
    padding: 6px 0 4px;
    border-top: 1px solid var(--hairline);
  }
  p {
    margin: 0;
  }
  code {
    color: var(--muted);
    font: var(--size-1) var(--mono);
  }
  .link {
    display: block;
  }
  .link,
  summary {
    min-height: 24px;
    padding: 0;
    color: var(--accent);
    cursor: pointer;
  }
  .link:hover {
    text-decoration: underline;
  }
</style>
