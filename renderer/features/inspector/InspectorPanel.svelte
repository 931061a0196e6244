<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import type { Snippet } from 'svelte';
  import type { ObjectDescription } from '../../../app/contracts/explain/health.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import ActionsButton from '../actions/ActionsButton.svelte';
  import { canLookInside } from '../inside/can-look-inside.ts';
  import { lookInside } from '../inside/look-inside.ts';
  import Button from '../../ui/Button.svelte';

  interface Props {
    /** The accessible name of what is inspected. */
    label: string;
    title: string;
    subtitle?: string;
    description?: ObjectDescription | undefined;
    /** The component whose colour the title takes. */
    hue?: string;

    children: Snippet;
  }
  let { label, title, subtitle, description, hue, children }: Props = $props();
  const { stage } = $derived.by(useSession());
  const described = $derived([description?.status, ...(description?.rules ?? [])].filter(Boolean).join(' · '));
  let panel = $state<HTMLElement>();

  function closeOnEscape({ key, defaultPrevented }: KeyboardEvent): void {
    if (key === 'Escape' && !defaultPrevented && panel?.contains(document.activeElement))
      stage.inspector.select(undefined);
  }
</script>

<svelte:window onkeydown={closeOnEscape} />

<aside bind:this={panel} aria-label="Inspector: {label}" data-part={hue}>
  <header>
    <div>
      <h2>{title}</h2>
      {#if subtitle}<p>{subtitle}</p>{/if}
    </div>

    {#if stage.inspector.selection && canLookInside(stage.inspector.selection)}
      <button class="ui-trigger" style:flex="none" onclick={() => lookInside(stage.inspector.selection!, stage)}>
        Look inside
      </button>
    {/if}
    {#if stage.inspector.selection}<ActionsButton target={stage.inspector.selection} />{/if}
    <Button kind="quiet" title="Close the inspector" onclick={() => stage.inspector.select(undefined)}>
      <X size={15} />
    </Button>
  </header>
  {#if described}<p class="description">{described}</p>{/if}
  {@render children()}
</aside>

<style>
  aside {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
    background: var(--paper);
    font-size: var(--size-2);
  }
  header {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 8px 8px 2px 16px;
  }
  div {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 8px;
    overflow-wrap: anywhere;
  }
  h2 {
    margin: 0;
    color: var(--hue, var(--ink));
    font-size: var(--size-3);
    font-weight: 650;
  }
  p {
    margin: 0;
    color: var(--muted);
  }
  .description {
    padding: 0 16px;
    font-size: var(--size-1);
    overflow-wrap: anywhere;
  }
  @container details (height < 340px) {
    /* The tabs need the room, and the object's card says the same. */
    .description {
      display: none;
    }
    header {
      padding-block: 0;
      line-height: 18px;
    }
    div {
      padding-block: 3px;
    }
  }
</style>
