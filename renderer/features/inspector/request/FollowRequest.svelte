<script lang="ts">
  import { reasonOf } from '../../../../app/shared/defect.ts';
  import { titleOfStage } from '../../../../app/shared/diagram/architecture.ts';
  import { shellWord } from '../../../../app/shared/kubectl.ts';
  import type { ObjectRef } from '../../../../app/contracts/explain/object-ref.ts';
  import type { RequestPath } from '../../../../app/contracts/explain/request-path.ts';
  import { bridge } from '../../../bridge/bridge.ts';
  import { useSession } from '../../../workspace/session.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import CauseChain from '../CauseChain.svelte';
  import { live } from '../../../state/live.svelte.ts';
  import TabBody from '../TabBody.svelte';
  import RequestHops from './RequestHops.svelte';

  let { object, suggestedUrl }: { object: ObjectRef; suggestedUrl: string } = $props();
  const { stage, cluster } = $derived.by(useSession());
  const sources = live(() => bridge.request('request:sources', { object }), 3_000);
  let typedUrl = $state<string>();
  let chosenSource = $state<string>();
  let path = $state.raw<RequestPath>();
  let error = $state<string>();
  let isSending = $state(false);
  const url = $derived(typedUrl ?? suggestedUrl);
  const from = $derived(sources.value?.find((source) => source === chosenSource) ?? sources.value?.[0]);

  const isDrawn = $derived(
    !stage.room.isFolded &&
      stage.tab === 'architecture' &&
      stage.overlays.includes('traffic') &&
      stage.request === path,
  );

  function draw(): void {
    stage.request = path;
    stage.showOverlay('traffic');
  }

  async function send(): Promise<void> {
    if (isSending) return;
    isSending = true;
    path = error = undefined;
    try {
      path = await bridge.request('request:follow', { url: url.trim(), from });
      if (!stage.room.search) draw();
    } catch (failure) {
      error = reasonOf(failure);
    } finally {
      isSending = false;
    }
  }

  $effect(() => {
    stage.request = path;
    return () => (stage.request = undefined);
  });
</script>

<TabBody command="lab http {shellWord(url)} {from ?? ''} --trace" {error}>
  {#snippet tools()}
    <input
      class="ui-input"
      aria-label="URL"
      spellcheck="false"
      bind:value={() => url, (text) => (typedUrl = text)}
      onkeydown={({ key }) => key === 'Enter' && void send()}
    />
    <select class="ui-input" aria-label="Send from" bind:value={() => from, (source) => (chosenSource = source)}>
      {#each sources.value ?? [] as source (source)}<option value={source}>from {source}</option>{/each}
    </select>
    <Button kind="primary" onclick={() => void send()}>Send</Button>
  {/snippet}
  <div aria-live="polite">
    {#if path}
      {const dropped = $derived(path.hops.find(({ isDropped }) => isDropped))}
      {#if dropped ?? path.response}
        <div class="outcome spread">
          <strong class={{ bad: dropped }}>
            {dropped
              ? `Dropped at step ${path.hops.length}, ${titleOfStage(dropped.stage, cluster.architecture)}`
              : `Answered with HTTP ${path.response?.code}`}
          </strong>
          {#if !isDrawn}<Button onclick={draw}>Show on the map</Button>{/if}
        </div>
      {/if}
      <RequestHops hops={path.hops} architecture={cluster.architecture} />
      {#if path.note}<p class="note">{path.note}</p>{/if}
      {#if path.causes.length > 0}<CauseChain
          causes={path.causes}
          lastLabel={path.lacksRootCause ? 'Not certain' : 'Root cause'}
        />{/if}
      {#if path.response}
        <details>
          <summary>Response body</summary>
          <p class="text note">{path.response.body}</p>
        </details>
      {/if}
    {:else if isSending}
      <p class="note">Waiting for a response…</p>
    {:else}
      <p class="note">
        Send an HTTP request and follow it through DNS, the Service, the node's Service rule and NetworkPolicies to a
        Pod.
      </p>
    {/if}
  </div>
</TabBody>

<style>
  input,
  select {
    flex: 1 0 100%;
    width: 0;
    height: 28px;
    padding: 0 6px;
    text-overflow: ellipsis;
  }
  select {
    flex: 1;
    padding-right: 20px;
  }
  .outcome {
    margin-bottom: 8px;
  }
  strong {
    font-weight: 600;
  }
  .bad {
    color: var(--bad);
  }
  summary {
    cursor: pointer;
  }
</style>
