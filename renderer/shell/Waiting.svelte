<script lang="ts">
  import Logo from '../ui/Logo.svelte';

  let { text }: { text: string } = $props();
</script>

<div role="status"><Logo size={32} />{text}</div>

<style>
  /* Most waits are over before this appears. */
  div {
    display: flex;
    align-items: center;
    gap: 12px;
    margin: auto;
    color: var(--muted);
    font-size: var(--size-2);
    animation: appear 300ms step-end;
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
</style>
