<script lang="ts">
  import type { ObjectRef } from '../../../app/contracts/explain/object-ref.ts';
  import { bridge } from '../../bridge/bridge.ts';
  import Tabs from '../../ui/Tabs.svelte';
  import FollowRequest from './request/FollowRequest.svelte';
  import type { InspectorTab } from '../../state/inspector.svelte.ts';
  import InspectorPanel from './InspectorPanel.svelte';
  import { live } from '../../state/live.svelte.ts';
  import EventsTab from './tabs/EventsTab.svelte';
  import HistoryTab from './tabs/HistoryTab.svelte';
  import LogsTab from './tabs/LogsTab.svelte';
  import RelatedTab from './tabs/RelatedTab.svelte';
  import SummaryTab from './tabs/SummaryTab.svelte';
  import YamlTab from './tabs/YamlTab.svelte';
  import { useSession } from '../../workspace/session.svelte.ts';

  const TABS: readonly { id: InspectorTab; label: string }[] = [
    { id: 'summary', label: 'Summary' },
    { id: 'yaml', label: 'YAML' },
    { id: 'events', label: 'Events' },
    { id: 'logs', label: 'Logs' },
    { id: 'related', label: 'Related' },
    { id: 'history', label: 'History' },
    { id: 'request', label: 'Request' },
  ];

  let { object }: { object: ObjectRef } = $props();
  const { stage } = $derived.by(useSession());
  const answer = live(() => bridge.request('object:summary', { object }));
  const summary = $derived(answer.value);
  const tabs = $derived(
    TABS.filter(({ id }) => (id !== 'logs' || summary?.containers.length) && (id !== 'request' || summary?.url)),
  );
  const tab = $derived(tabs.some(({ id }) => id === stage.inspector.tab) ? stage.inspector.tab : 'summary');
  const where = $derived(object.namespace ? ` in ${object.namespace}` : '');
</script>

<InspectorPanel
  label="{object.kind} {object.name}{where}"
  title={object.name}
  subtitle="{object.kind}{where}"
  description={summary?.description}
>
  {#if summary}
    {#if summary.isStale}<p class="stale">Requests to the API server fail. This is the last known state.</p>{/if}
    <div>
      <Tabs label="Details" {tabs} bind:value={() => tab, (id) => (stage.inspector.tab = id)}>
        {#snippet children(id)}
          {#if id === 'summary'}<SummaryTab {object} {summary} />
          {:else if id === 'yaml'}<YamlTab {object} />
          {:else if id === 'events'}<EventsTab {object} />
          {:else if id === 'logs'}<LogsTab containers={summary.containers} />
          {:else if id === 'related'}<RelatedTab {object} />
          {:else if id === 'history'}<HistoryTab {object} />
          {:else}<FollowRequest {object} suggestedUrl={summary.url ?? ''} />{/if}
        {/snippet}
      </Tabs>
    </div>
  {:else}
    <p role="status">{answer.error ?? 'Loading…'}</p>
  {/if}
</InspectorPanel>

<style>
  p {
    margin: 4px 16px;
    color: var(--muted);
    overflow-wrap: anywhere;
  }
  .stale {
    color: var(--warn);
  }
  div {
    --tabs-inset: 12px;
    display: flex;
    flex: 1;
    min-height: 0;
  }
  div :global([role='tablist'] > button[role='tab']) {
    flex: auto;
    max-width: 68px;
    padding: 0 4px;
  }
  div :global([role='tabpanel']) {
    scroll-padding: 78px 0 44px;
  }
  @container details (width < 380px) {
    div {
      --tabs-inset: 6px;
    }
    div :global([role='tablist'] > button[role='tab']) {
      padding: 0 1px;
      font-size: var(--size-1);
    }
  }
  @container details (height < 340px) {
    div :global([role='tablist'] > button[role='tab']) {
      height: 26px;
    }
    .stale {
      margin-block: 0;
      font-size: var(--size-1);
    }
  }
</style>
