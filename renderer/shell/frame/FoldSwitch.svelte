<script lang="ts">
  import PanelLeftClose from '@lucide/svelte/icons/panel-left-close';
  import PanelLeftOpen from '@lucide/svelte/icons/panel-left-open';
  import { commands } from '../../state/commands.svelte.ts';

  /** Folds a playground's introduction into a rail. The button stays where it is, and keeps the focus. */
  const { isFolded, ontoggle }: { isFolded: boolean; ontoggle: () => void } = $props();
  const title = $derived(isFolded ? 'Show the introduction' : 'Hide the introduction');

  $effect(() =>
    commands.register({ id: 'pane.fold', title: 'Hide or show the introduction', group: 'View', run: ontoggle }),
  );
</script>

<div class={{ rail: isFolded }}>
  {#if isFolded}<h1 class="visually-hidden">Playground</h1>{/if}
  <button type="button" {title} aria-label={title} onclick={ontoggle}>
    {#if isFolded}<PanelLeftOpen size={16} />{:else}<PanelLeftClose size={16} />{title}{/if}
  </button>
</div>

<style>
  div {
    position: absolute;
    z-index: 2;
    bottom: 0;
    left: 0;
    display: flex;
    align-items: end;
    padding: 4px;
  }
  .rail {
    top: 0;
    box-shadow: inset -1px 0 var(--hairline);
  }
  button {
    display: flex;
    gap: 6px;
    align-items: center;
    height: 28px;
    padding: 0 6px;
    border: 0;
    border-radius: var(--radius-s);
    background: none;
    color: var(--muted);
    font-size: var(--size-2);
  }
  button:hover {
    background: var(--hover);
  }
</style>
