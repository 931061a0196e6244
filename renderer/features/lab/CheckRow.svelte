<script lang="ts">
  import Circle from '@lucide/svelte/icons/circle';
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import LoaderCircle from '@lucide/svelte/icons/loader-circle';
  import Shield from '@lucide/svelte/icons/shield';
  import ShieldAlert from '@lucide/svelte/icons/shield-alert';
  import type { CheckView } from '../../../app/contracts/lab/index.ts';
  import Button from '../../ui/Button.svelte';
  import CheckFeedback from './CheckFeedback.svelte';
  import Html from './Html.svelte';
  import { useLab } from './lab.svelte.ts';
  import WhyLink from './WhyLink.svelte';

  const LOOKS = {
    open: { icon: Circle, word: 'To do' },
    checking: { icon: LoaderCircle, word: 'Being checked' },
    met: { icon: CircleCheck, word: 'Passed' },
    holds: { icon: Shield, word: 'True so far' },
    rule: { icon: Shield, word: 'Rule' },
    broken: { icon: ShieldAlert, word: 'Broken rule' },
  };

  interface Props {
    check: CheckView;
    /** The learner asked why it fails. Until then, the reason would give the puzzle away. */
    isExplained: boolean;
    step: string;
  }
  let { check, isExplained, step }: Props = $props();
  const lab = useLab();
  const isFailing = $derived(check.state === 'failing' && !check.progress);
  const look = $derived.by(() => {
    if (check.progress) return 'checking';
    if (check.role === 'constraint' || check.needsReset) return isFailing ? 'broken' : 'rule';
    if (check.state !== 'passing') return 'open';
    return check.isGiven ? 'holds' : 'met';
  });
  const { icon: Icon, word } = $derived(LOOKS[look]);
  const showsReason = $derived(isFailing && (isExplained || look === 'broken'));
</script>

{#snippet link()}{#if check.objects}<WhyLink objects={check.objects} />{/if}{/snippet}

<li class={look}>
  <Icon size={15} role="img" aria-label={word} />
  <div>
    <Html inline html={check.name} />
    {#if check.progress}<p>{check.progress}</p>
    {:else if showsReason}<CheckFeedback finding={check.finding} details={check.details} tip={check.tip} {link} />
    {:else if check.isFindingNew || check.state === 'passing'}<CheckFeedback
        finding={check.finding}
        details={check.details}
        {link}
      />{/if}
    {#if check.needsReset}<p><Button onclick={() => lab.host.onreset(step)}>Try this step again</Button></p>{/if}
  </div>
</li>

<style>
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 8px;
    line-height: 1.45;
  }
  li > :global(svg) {
    margin-top: calc(0.5lh - 7px);
    color: var(--muted);
  }
  .met > :global(svg) {
    color: var(--good);
  }
  p {
    margin: 2px 0 0;
    color: var(--muted);
  }
  .broken {
    --finding: var(--bad);
  }
  .broken > :global(svg) {
    color: var(--bad);
  }
  .checking > :global(svg) {
    color: var(--accent);
  }
  @media (prefers-reduced-motion: no-preference) {
    .checking > :global(svg) {
      animation: spin 1.2s steps(12) infinite;
    }
  }
  @keyframes spin {
    to {
      rotate: 1turn;
    }
  }
</style>
