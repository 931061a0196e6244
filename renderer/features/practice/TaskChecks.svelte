<script lang="ts">
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import CircleX from '@lucide/svelte/icons/circle-x';
  import Shield from '@lucide/svelte/icons/shield';
  import ShieldAlert from '@lucide/svelte/icons/shield-alert';
  import type { TaskCheckView, TaskResult } from '../../../app/contracts/practice/index.ts';
  import { count } from '../../ui/format.ts';
  import CheckFeedback from '../lab/CheckFeedback.svelte';
  import Html from '../lab/Html.svelte';

  const LOOKS = {
    passed: { Icon: CircleCheck, word: 'Passed' },
    failed: { Icon: CircleX, word: 'Failed' },
    rule: { Icon: Shield, word: 'Rule' },
    broken: { Icon: ShieldAlert, word: 'Broken rule' },
  };

  let { result }: { result: TaskResult } = $props();
  const broken = $derived(result.checks.filter((check) => lookOf(check) === 'broken'));
  const isVoid = $derived(broken.some(({ deduction }) => !deduction));
  // Broken rules come first: they explain why a passed check earns nothing.
  const checks = $derived([...broken, ...result.checks.filter((check) => !broken.includes(check))]);

  function lookOf({ role, state }: TaskCheckView): keyof typeof LOOKS {
    if (role === 'constraint') return state === 'failing' ? 'broken' : 'rule';
    return state === 'passing' ? 'passed' : 'failed';
  }
</script>

<ul aria-label="Checks">
  {#each checks as check (check.id)}
    {const look = $derived(lookOf(check))}
    {const { Icon, word } = $derived(LOOKS[look])}
    <li class={look}>
      <Icon size={15} role="img" aria-label={word} />
      <div>
        <Html inline html={check.name} />
        {#if check.state === 'unknown'}<p>Not checked: {check.observed}.</p>
        {:else}
          <CheckFeedback finding={check.finding} details={check.details} tip={check.tip}>
            {#if check.state === 'failing' && check.observed}
              <dl>
                {#if check.expected}<dt>Expected</dt>
                  <dd>{check.expected}</dd>{/if}
                <dt>Found</dt>
                <dd>{check.observed}</dd>
              </dl>
            {/if}
          </CheckFeedback>
        {/if}
        {#if look === 'broken'}<p>
            {check.deduction ? `This costs ${count(check.deduction, 'point')}.` : 'A broken rule makes the score 0.'}
          </p>{/if}
      </div>
      {#if check.points > 0}<span class="points">
          {look === 'passed' && !isVoid ? check.points : 0} / {check.points}
        </span>{/if}
    </li>
  {/each}
</ul>
{#if result.leftBehind?.length}
  <div class="left-behind">
    <strong>Left behind, at no cost</strong>
    <ul aria-label="Left behind">
      {#each result.leftBehind as change (change)}<li>{change}</li>{/each}
    </ul>
  </div>
{/if}

<style>
  ul {
    display: grid;
    gap: 10px;
    margin: 0;
    padding: 0;
    font-size: var(--size-2);
    list-style: none;
  }
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    gap: 8px;
    line-height: 1.6;
    overflow-wrap: anywhere;
  }
  li > :global(svg) {
    margin-top: 2px;
    color: var(--tone, var(--muted));
  }
  .passed {
    --tone: var(--good);
  }
  .failed,
  .broken {
    --tone: var(--bad);
  }
  p {
    margin: 2px 0 0;
    color: var(--muted);
  }
  .broken {
    --finding: var(--bad);
  }
  .broken p {
    color: var(--bad);
  }
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 2px 8px;
    margin: 4px 0 0;
    padding: 6px 8px;
    border-radius: var(--radius-m);
    background: var(--panel);
    font-size: var(--size-1);
  }
  dt {
    color: var(--muted);
  }
  dd {
    margin: 0;
  }
  .left-behind {
    margin-top: 12px;
    padding-top: 10px;
    border-top: 1px solid var(--hairline);
    font-size: var(--size-2);
  }
  .left-behind strong {
    font-weight: 600;
  }
  .left-behind ul {
    gap: 2px;
    margin-top: 4px;
    color: var(--muted);
  }
  .points {
    color: var(--muted);
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
</style>
