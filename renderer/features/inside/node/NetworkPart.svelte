<script lang="ts">
  import type { NetworkScene } from '../../../../app/shared/inside-node/network-scene.ts';
  import Emblem from './Emblem.svelte';
  import RuleLane from './RuleLane.svelte';
  import Said from './Said.svelte';

  const { scene }: { scene: NetworkScene } = $props();
  const { title, address, endpoints, moreEndpoints, proxy, watch, written, lanes } = $derived(scene);
  const isStopped = $derived(written.tone === 'differs');
  /** A ready Pod does not show that it watches or writes. */
  const isKnown = $derived(watch.text !== '' || written.text !== '');
</script>

<div class="network">
  <div class="top">
    <div class="service" role="group" aria-label={title}>
      <span class="nd-heading">The API server says</span>
      <div class="nd-card">
        <div class="nd-row"><b class="nd-line">{title}</b><Said words={address} atEnd /></div>
        {#each endpoints as endpoint, index (index)}
          <div class="nd-row"><span class="nd-mono">{endpoint.address}</span><Said words={endpoint.state} atEnd /></div>
        {:else}
          {#if address.tone === 'plain'}<div class="nd-quiet">no endpoints</div>{/if}
        {/each}
        {#if moreEndpoints > 0}<div class="nd-quiet">and {moreEndpoints} more</div>{/if}
      </div>
    </div>
    <div class="label"><b>{scene.proxyName ?? 'kube-proxy'}</b><Said words={proxy.state} /></div>
    <div class="proxy">
      <Emblem of="kube-proxy" size={34} isSolid={proxy.isRunning === true} />
      {#if isKnown}<i class={['writes', { stopped: isStopped }]}></i>{/if}
    </div>
    <div class="watches">
      <Said words={watch} />{#if isKnown}<i class={['nd-arrow', { 'nd-differs': isStopped }]}></i>{/if}
    </div>
    <div class="written"><Said words={written} /></div>
  </div>
  <div class="kernel" role="group" aria-label="In this node's kernel">
    <span class="nd-heading">In this node's kernel</span>
    {#each lanes as lane, index (index)}<RuleLane {lane} />{/each}
  </div>
</div>

<style>
  /* kube-proxy stands above the rule that it writes. */
  .network {
    --client: 58px;
    --dialled: 148px;
    --rule: 40px;
    --target: 172px;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    min-height: var(--fill);
  }
  .top {
    display: grid;
    grid-template:
      '. . . service' 30px 'name proxy watches service' 34px 'written proxy . service' minmax(44px, auto) /
      calc(var(--client) + var(--dialled)) var(--rule) minmax(12px, 1fr) minmax(0, 260px);
  }
  .service {
    grid-area: service;
    padding-block: 6px 10px;
  }
  .service .nd-card {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 2px;
    margin-top: 2px;
    padding: 6px 10px;
    border-color: var(--part-apiserver);
  }
  .service b {
    color: var(--part-apiserver);
  }
  .label,
  .written {
    display: grid;
    grid-area: name;
    align-self: center;
    padding-right: 4px;
    color: var(--part-proxy);
    text-align: right;
  }
  .written {
    grid-area: written;
  }
  .proxy {
    display: grid;
    grid-area: proxy;
    grid-template-rows: auto 1fr;
    justify-items: center;
  }
  .writes {
    position: relative;
    margin-bottom: 2px;
    border-left: 2px solid;
    color: var(--part-proxy);
  }
  .writes::after {
    content: '';
    position: absolute;
    bottom: -2px;
    left: -5px;
    border: 4px solid transparent;
    border-top: 7px solid;
    border-bottom: 0;
  }
  .stopped {
    border-left-style: dashed;
    color: var(--warn);
  }
  .watches {
    --wire: var(--part-proxy);
    grid-area: watches;
    color: var(--muted);
    text-align: center;
  }
  .kernel {
    position: relative;
    isolation: isolate;
    display: grid;
    grid-template-rows: max-content;
    gap: 2px;
    padding: 5px 0 8px;
  }
  .kernel::before {
    content: '';
    position: absolute;
    inset: 0 calc(var(--target) + 14px) 0 calc(var(--client) + 6px);
    z-index: -1;
    border: 1px solid var(--control-edge);
    border-radius: var(--radius-l);
    background: var(--raised);
  }
  .kernel > .nd-heading {
    margin-left: calc(var(--client) + 16px);
  }
  @container node (width < 500px) {
    .network {
      --client: 0px;
      --dialled: 16px;
      --target: 92px;
    }
    .top {
      grid-template: 'service service service' auto '. proxy name' 34px '. proxy written' 26px / 16px var(--rule) 1fr;
    }
    .label,
    .written {
      padding-left: 4px;
      text-align: left;
    }
    .watches {
      display: none;
    }
    .kernel::before {
      left: 0;
    }
  }
</style>
