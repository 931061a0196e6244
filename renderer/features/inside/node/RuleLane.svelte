<script lang="ts">
  import type { Lane } from '../../../../app/shared/inside-node/network-scene.ts';
  import Emblem from './Emblem.svelte';
  import Said from './Said.svelte';

  /** From a client, through a rule and a route, to the Pods. The latest request's way stands out. */
  const { lane }: { lane: Lane } = $props();
  const { client, dialled, hasRule, rule, branches, rest } = $derived(lane);
</script>

<div class="lane">
  <div class="emblem client">
    <Emblem of={client?.isPod === false ? 'machine' : 'pod'} size={26} isSolid={client !== undefined} />
    <span class="nd-line caption" title={client?.name}>{client?.name ?? 'a client'}</span>
  </div>
  <div class={['wire dialled', { taken: client }]}><span class="nd-mono">{dialled}</span><i class="nd-arrow"></i></div>
  <div class="emblem">
    <Emblem of="rule" size={40} isSolid={hasRule} /><span class="caption"><Said words={rule} /></span>
  </div>
  <i class={['stem', { taken: client && branches.length > 0, broken: branches.length === 0 }]}></i>
  <div>
    {#each branches as { address, share, route, target, outcome } (address)}
      {const isStale = $derived(target.tone === 'failed')}
      <div class="branch">
        <div class={['wire', { taken: outcome }]}>
          <span><span class="nd-mono">{address}</span> <span class="nd-quiet share">{share}</span></span>
          <i class={['nd-arrow', { 'nd-failed': isStale || outcome?.tone === 'failed' }]}></i>
          <span class="nd-line nd-quiet">{route}</span>
        </div>
        <div class="nd-row">
          <Emblem of="pod" size={24} isSolid={!isStale} />
          <span class="target">
            <Said words={target} />{#if outcome}<Said words={outcome} />{/if}
          </span>
        </div>
      </div>
    {/each}
    {#if rest}<div class="branch rest"><Said words={rest} /></div>{/if}
  </div>
</div>

<style>
  .lane {
    --wire: var(--edge);
    display: grid;
    grid-template-columns: var(--client) var(--dialled) var(--rule) 24px minmax(0, 1fr);
    align-items: center;
    min-height: 72px;
  }
  .emblem {
    position: relative;
    display: flex;
    justify-content: center;
  }
  .caption {
    position: absolute;
    top: 100%;
    white-space: nowrap;
  }
  .client .caption {
    max-width: 100%;
  }
  .wire {
    display: grid;
    grid-template: 19px 2px 19px / minmax(0, 1fr);
    align-content: center;
    align-items: center;
  }
  .wire > span {
    padding-left: 8px;
    white-space: nowrap;
  }
  .dialled {
    margin-left: -14px;
  }
  .dialled > span {
    padding-left: 28px;
  }
  .taken {
    --wire: var(--accent);
  }
  .taken .nd-mono {
    color: var(--accent);
    font-weight: 650;
  }
  .stem {
    border-top: 2px solid var(--wire);
  }
  .broken {
    border-top-style: dashed;
  }
  .branch {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr) var(--target);
    padding-block: 4px;
  }
  .branch::before {
    content: '';
    position: absolute;
    inset: 0 auto 0 0;
    border-left: 2px solid var(--wire);
  }
  .branch:first-child::before {
    top: 50%;
  }
  .branch:last-child::before {
    bottom: 50%;
  }
  .share {
    margin-left: 4px;
  }
  .rest {
    padding-left: 8px;
  }
  .target {
    display: grid;
    min-width: 0;
  }
  @container node (width < 500px) {
    .lane {
      grid-template-columns: var(--rule) 10px minmax(0, 1fr);
      padding: 0 0 8px var(--dialled);
    }
    .client,
    .dialled i {
      display: none;
    }
    .dialled {
      display: block;
      grid-column: 1 / -1;
      margin: 0;
    }
    .dialled > span {
      padding: 0;
    }
    .dialled::before {
      content: 'to ';
    }
  }
</style>
