<script lang="ts">
  import Meter from './Meter.svelte';

  interface Props {
    title: string;
    domains: readonly { title: string; percent: number; note?: string }[];
    passMark?: number;
  }
  let { title, domains, passMark }: Props = $props();

  function toneOf(percent: number): 'accent' | 'good' | 'warn' {
    if (passMark === undefined) return 'accent';
    return percent >= passMark ? 'good' : 'warn';
  }
</script>

<section aria-label={title}>
  <h2>{title}</h2>
  {#each domains as domain (domain.title)}
    <p><span>{domain.title} <small>{domain.note}</small></span><strong>{domain.percent}%</strong></p>
    <Meter percent={domain.percent} tone={toneOf(domain.percent)} mark={passMark} />
  {/each}
</section>

<style>
  section {
    padding: 16px 20px 22px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-l);
    background: var(--raised);
  }
  h2 {
    margin: 0;
    font-size: var(--size-3);
    font-weight: 600;
  }
  p {
    display: flex;
    align-items: end;
    justify-content: space-between;
    gap: 16px;
    margin: 12px 0 5px;
    font-size: var(--size-2);
  }
  small {
    color: var(--muted);
    font-size: var(--size-1);
    white-space: nowrap;
  }
  strong {
    font-variant-numeric: tabular-nums;
    font-weight: 600;
  }
</style>
