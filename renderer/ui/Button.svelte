<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    kind?: 'plain' | 'primary' | 'quiet' | 'danger';
    title?: string;
    pressed?: boolean;
    disabled?: boolean;
    onclick: (event: MouseEvent) => void;
    children: Snippet;
  }
  let { kind = 'plain', title, pressed, disabled = false, onclick, children }: Props = $props();
</script>

<button type="button" class={kind} {title} aria-label={title} aria-pressed={pressed} {disabled} {onclick}>
  {@render children()}
</button>

<style>
  button {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    min-height: 28px;
    max-width: 100%;
    padding: 0 10px;
    border: 1px solid var(--control-edge);
    border-radius: var(--radius-s);
    background: var(--raised);
    color: var(--ink);
    font-size: var(--size-2);
    font-weight: 500;
    white-space: nowrap;
  }
  button:hover:not(:disabled) {
    background: var(--hover);
  }
  button:disabled {
    opacity: 0.5;
    cursor: default;
  }
  .quiet {
    border-color: transparent;
    background: transparent;
    padding: 0 6px;
    color: var(--muted);
  }
  .danger {
    --accent: var(--bad);
  }
  .danger,
  .primary {
    border-color: var(--accent);
    background: var(--accent);
    color: var(--paper);
  }
  .danger:hover:not(:disabled),
  .primary:hover:not(:disabled) {
    background: color-mix(in srgb, var(--accent) 88%, var(--ink));
  }
  button[aria-pressed='true'] {
    background: var(--accent-tint);
    color: var(--accent);
  }
</style>
