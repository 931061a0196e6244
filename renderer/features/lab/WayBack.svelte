<script lang="ts">
  import { WORK_SHORTCUT } from '../../ui/focus.ts';
  import Keys from '../../ui/Keys.svelte';

  /** Names the key that leads to the current step, while the terminal has the focus. The terminal tells a screen reader. */
  let focused = $state.raw<Element | null>(null);
</script>

<svelte:document bind:activeElement={focused} />

{#if focused?.closest('.xterm')}<p aria-hidden="true">
    <Keys shortcut={WORK_SHORTCUT} /> <span>to this step and back</span>
  </p>{/if}

<style>
  /* On the card's edge, so that nothing moves when it comes and goes. */
  p {
    position: absolute;
    right: 14px;
    bottom: -10px;
    display: flex;
    align-items: center;
    gap: 5px;
    max-width: calc(100% - 20px);
    margin: 0;
    padding: 0 6px;
    border-radius: var(--radius-s);
    background: var(--raised);
    color: var(--muted);
    font-size: 12px;
    line-height: 18px;
    white-space: nowrap;
    pointer-events: none;
  }
  span {
    overflow: hidden;
    text-overflow: ellipsis;
  }
</style>
