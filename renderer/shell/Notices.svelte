<script lang="ts">
  import CircleAlert from '@lucide/svelte/icons/circle-alert';
  import Info from '@lucide/svelte/icons/info';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import X from '@lucide/svelte/icons/x';
  import type { NoticeAction } from '../../app/contracts/ipc/index.ts';
  import type { Bridge } from '../bridge/bridge.ts';
  import { notices, type LocalAction } from '../state/notices.svelte.ts';
  import Button from '../ui/Button.svelte';
  import Prose from '../ui/Prose.svelte';

  let { bridge }: { bridge: Bridge } = $props();
  const ICONS = { info: Info, warning: TriangleAlert, error: CircleAlert };
  let height = $state(0);

  // Dialogs stay clear of the notices.
  $effect(() => document.documentElement.style.setProperty('--notices-height', `${height}px`));

  function act(id: string, action: NoticeAction | LocalAction): void {
    notices.dismiss(id);
    // The main process validates the payload against its channel.
    const request = bridge.request.bind(bridge) as (channel: string, payload: unknown) => Promise<unknown>;
    void notices.attempt(() => ('run' in action ? action.run() : request(action.channel, action.payload)));
  }
</script>

<div class="notices" aria-live="polite" bind:offsetHeight={height}>
  {#each notices.shown as notice (notice.id)}
    {const Icon = $derived(ICONS[notice.severity])}
    <section class={[notice.severity, { 'above-backdrop': !notice.actions }]} aria-label={notice.title}>
      <Icon size={15} color="var(--tone)" />
      <p>
        <strong>{notice.title}</strong>
        <Prose text={`${notice.message}${notice.remedy ? ` ${notice.remedy}` : ''}`} />
      </p>
      {#each notice.actions ?? [] as action (action.label)}
        <Button onclick={() => act(notice.id, action)}>{action.label}</Button>
      {/each}
      <Button kind="quiet" title="Dismiss" onclick={() => notices.dismiss(notice.id)}><X size={14} /></Button>
    </section>
  {/each}
</div>

<style>
  /* Notices take their own room, so they never cover the prompt. */
  .notices {
    flex: none;
    max-height: 30vh;
    margin-top: auto;
    overflow-y: auto;
  }
  section {
    --tone: var(--accent);
    display: flex;
    gap: 8px;
    align-items: center;
    padding: 4px 8px 4px 20px;
    border-top: 1px solid var(--hairline);
    background: var(--accent-tint);
    font-size: var(--size-2);
  }
  /* It may report the result of a button in the open dialog. */
  .above-backdrop {
    position: relative;
    z-index: 41;
  }
  .warning {
    --tone: var(--warn);
    background: var(--warn-tint);
  }
  .error {
    --tone: var(--bad);
    background: var(--bad-tint);
  }
  strong {
    margin-right: 4px;
    font-weight: 600;
  }
  p {
    flex: 1;
    min-width: 0;
    margin: 0;
    overflow-wrap: anywhere;
  }
</style>
