<script lang="ts">
  import type { Snippet } from 'svelte';
  import Prose from './Prose.svelte';

  interface Props {
    title: string;
    description?: string;
    /** The description says what a click does, and looks like a link. */
    isInvitation?: boolean;
    /** The workspace that the row opens. */
    workspace?: string;
    onclick: () => void;
    icon: Snippet;
    /** Text at the end of the row. */
    detail?: Snippet;
    /** A control beside the row. */
    menu?: Snippet;
  }
  let { title, description, isInvitation = false, workspace, onclick, icon, detail, menu }: Props = $props();
</script>

<div class="row">
  <button type="button" data-workspace={workspace} {onclick}>
    <span class="icon">{@render icon()}</span>
    <span class="text">
      {title}
      {#if description}<small class={{ invitation: isInvitation }}><Prose text={description} /></small>{/if}
    </span>
    {#if detail}<small class="detail">{@render detail()}</small>{/if}
  </button>
  {@render menu?.()}
</div>

<style>
  .row {
    display: flex;
    align-items: center;
    padding-right: 4px;
    border-radius: var(--radius-m);
  }
  .row:hover {
    background: var(--panel);
  }
  button {
    display: flex;
    flex: 1;
    align-items: center;
    gap: 12px;
    min-width: 0;
    padding: 9px 8px 9px 10px;
    border: 0;
    border-radius: var(--radius-m);
    outline-offset: -2px;
    background: none;
    text-align: left;
  }
  .icon {
    display: grid;
    flex: none;
    place-items: center;
    width: 32px;
    color: var(--muted);
  }
  .text {
    flex: 1;
    font-weight: 550;
    overflow-wrap: anywhere;
  }
  small {
    display: block;
    color: var(--muted);
    font-size: var(--size-2);
    font-weight: 400;
  }
  .invitation {
    color: var(--accent);
    text-decoration: underline;
    text-underline-offset: 2px;
  }
  .detail {
    text-align: right;
    white-space: nowrap;
  }
</style>
