<script lang="ts">
  import LifeBuoy from '@lucide/svelte/icons/life-buoy';
  import { onMount, type Snippet } from 'svelte';
  import { INTERRUPTED_NOTICE, notices } from '../../state/notices.svelte.ts';

  /** A page that says what failed and offers the ways on. */
  interface Props {
    title: string;
    choices: readonly { readonly label: string; readonly effect: string; readonly run: () => unknown }[];
    children: Snippet;
  }
  let { title, choices, children }: Props = $props();

  onMount(() => notices.dismiss(INTERRUPTED_NOTICE));
</script>

<div class="page">
  <section aria-label={title}>
    <span class="icon"><LifeBuoy size={20} /></span>
    <h1 tabindex="-1" {@attach (heading) => heading.focus()}>{title}</h1>
    <p>{@render children()}</p>
    {#each choices as { label, effect, run } (label)}
      <button type="button" onclick={run}><strong>{label}</strong> <span>{effect}</span></button>
    {/each}
  </section>
</div>

<style>
  .page {
    display: flex;
    height: 100%;
    padding: 24px;
    overflow-y: auto;
  }
  section {
    display: grid;
    gap: 8px;
    width: min(540px, 100%);
    margin: auto;
  }
  .icon {
    display: grid;
    place-items: center;
    width: 40px;
    height: 40px;
    border-radius: var(--radius-l);
    background: var(--warn-tint);
    color: var(--warn);
  }
  h1 {
    margin: 4px 0 0;
    outline: none;
    font-size: var(--size-5);
    font-weight: 650;
    letter-spacing: -0.02em;
  }
  p {
    margin: 0 0 12px;
    color: var(--muted);
    overflow-wrap: anywhere;
  }
  button {
    display: grid;
    padding: 12px 16px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-m);
    background: var(--raised);
    text-align: left;
  }
  button:hover {
    border-color: var(--accent);
  }
  strong {
    font-weight: 600;
  }
  button span {
    color: var(--muted);
    font-size: var(--size-2);
  }
  @media (height < 600px) {
    section {
      width: min(640px, 100%);
    }
    .icon {
      display: none;
    }
    button {
      padding-block: 8px;
    }
  }
</style>
