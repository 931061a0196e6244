<script lang="ts">
  import type { Architecture } from '../../../app/contracts/explain/architecture.ts';
  import { titleOfReading } from '../../../app/shared/diagram/architecture.ts';
  import GuideEntry from './GuideEntry.svelte';

  /** Where the eight components run in a context. */
  const { architecture, ontype }: { architecture: Architecture | undefined; ontype: (command: string) => void } =
    $props();

  const status = $derived.by(() => {
    if (!architecture) return 'Reading the cluster…';
    if (architecture.outage) return 'The cluster cannot be read now.';
    const failing = architecture.components.filter(({ state }) => state === 'failing');
    if (failing.length === 0) return 'Open a component to see the evidence.';
    return `Failing: ${failing.map(titleOfReading).join(', ')}`;
  });
</script>

<section aria-label="Guide to this cluster">
  <p>This is where the eight components run, as far as the API shows it.</p>
  <p role="status">{status}</p>
  {#each architecture?.components ?? [] as component (component.name)}
    <GuideEntry {component} {ontype} />
  {/each}
  {#if architecture?.hidden}<p class="hidden">{architecture.hidden}</p>{/if}
</section>

<style>
  p {
    margin: 0 0 8px;
    color: var(--muted);
    text-wrap: pretty;
  }
  .hidden {
    margin-top: 8px;
    font-size: var(--size-2);
  }
  /* One line, so that a change moves nothing below it. */
  [role='status'] {
    overflow: hidden;
    color: var(--ink);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
