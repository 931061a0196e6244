<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import { Popover } from 'bits-ui';
  import { VISITOR_RATE, type TrafficTarget, type TrafficView } from '../../../app/contracts/explain/traffic.ts';
  import type { Bridge } from '../../bridge/bridge.ts';
  import { commands } from '../../state/commands.svelte.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Select from '../../ui/Select.svelte';
  import Switch from '../../ui/Switch.svelte';
  import { useSession } from '../../workspace/session.svelte.ts';

  const { bridge, view, isCompact }: { bridge: Bridge; view: TrafficView; isCompact: boolean } = $props();
  const { stage } = $derived.by(useSession());

  const RATES = [1, VISITOR_RATE.usual, 10, 40, VISITOR_RATE.most];

  let isOpen = $state(false);
  const isOn = $derived(view.state === 'on' || view.state === 'paused');
  const options = $derived(view.choices.map(({ to, label }) => ({ value: to, label })));
  const rate = $derived(view.target?.rate ?? VISITOR_RATE.usual);
  // A command can set any rate.
  const rates = $derived(RATES.includes(rate) ? RATES : [...RATES, rate].sort((a, b) => a - b));

  function set(target: TrafficTarget, on: boolean): void {
    void notices.attempt(() => bridge.request('traffic:set', { target, isOn: on }));
  }

  function rehearse(): void {
    isOpen = false;
    commands.run('traffic.rehearse');
  }

  function showVisitors(): void {
    stage.request = undefined;
    void notices.attempt(() => bridge.request('traffic:forget-request'));
  }
</script>

{#snippet targetChoice(target: TrafficTarget)}
  <Select label="Target" align="start" {options} value={target.to} onchange={(to) => set({ to, rate }, isOn)} />
{/snippet}

<div class="visitors">
  {#if stage.request ?? view.request}<Button onclick={showVisitors}>Show visitors</Button>
  {:else if view.target && view.state === 'unavailable'}{@render targetChoice(view.target)}
  {:else if view.target}
    {const target = $derived(view.target)}
    {const sender = $derived(target.from?.includes('/') ? `Pod ${target.from.split('/')[1]}` : 'Visitors')}
    {const name = $derived(`${sender} to ${options.find(({ value }) => value === target.to)?.label ?? target.to}`)}
    <Switch on={isOn} label="Visitors" onchange={(on) => set(target, on)} />
    <Popover.Root bind:open={isOpen}>
      <Popover.Trigger class="ui-trigger" aria-label="Options: {name}">
        <span class="name">{isCompact ? 'Visitors' : name}</span><ChevronDown size={13} />
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Content
          class="ui-popup"
          role="dialog"
          aria-label="Visitors"
          align="start"
          sideOffset={4}
          collisionPadding={8}
        >
          <div class="options">
            <span>Target</span>
            {@render targetChoice(target)}
            <span>Requests a second</span>
            <Select
              label="Requests a second"
              options={rates.map((one) => ({ value: String(one), label: `${one}/s` }))}
              value={String(rate)}
              onchange={(chosen) => set({ ...target, rate: Number(chosen) }, isOn)}
            />
            <span>Try failures on a copy</span>
            <Button onclick={rehearse}>Rehearse</Button>
          </div>
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  {/if}
</div>

<style>
  .visitors {
    display: flex;
    align-items: center;
    gap: 2px;
    min-width: 0;
    color: var(--muted);
    font-size: var(--size-2);
    white-space: nowrap;
  }
  .visitors :global(.ui-trigger) {
    min-width: 0;
    max-width: 240px;
    min-height: 24px;
  }
  .visitors :global([role='switch']) {
    flex: none;
  }
  .name {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .options {
    display: grid;
    grid-template-columns: auto minmax(120px, auto);
    align-items: center;
    gap: 8px 16px;
    padding: 8px;
    font-size: var(--size-2);
  }
</style>
