<script lang="ts">
  import History from '@lucide/svelte/icons/history';
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import StepForward from '@lucide/svelte/icons/step-forward';
  import type { AppState } from '../../state/app.svelte.ts';
  import { commands } from '../../state/commands.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import ClockFace from './ClockFace.svelte';
  import { speedsWith } from './speeds.ts';

  interface Props {
    app: Pick<AppState, 'time' | 'bridge' | 'setTime'>;
    looksBack: boolean;
    canLookBack: boolean;
  }
  const { app, looksBack, canLookBack }: Props = $props();
  const { time } = $derived(app);
</script>

<!-- What comes and goes stands first, so that the buttons stay under the pointer. -->
{#if time.paused || time.speed !== 1}<ClockFace {app} />{/if}
{#if time.paused && !looksBack}
  <Button kind="quiet" onclick={() => commands.run('time.step')}><StepForward size={14} /> Step</Button>
{/if}
<Button
  kind="quiet"
  title={time.paused ? 'Resume time' : 'Pause time'}
  pressed={time.paused}
  onclick={() => app.setTime({ paused: !time.paused })}
>
  {#if time.paused}<Play size={14} />{:else}<Pause size={14} />{/if}
</Button>
<select
  aria-label="Speed"
  title="Speed of the cluster's clock"
  value={String(time.speed)}
  onchange={(event) => app.setTime({ speed: Number(event.currentTarget.value) })}
>
  {#each speedsWith(time.speed) as speed (speed)}<option value={String(speed)}>{speed}×</option>{/each}
</select>
<Button
  kind="quiet"
  title="Go back in time"
  pressed={looksBack}
  disabled={!canLookBack}
  onclick={() => commands.run('time.back')}
>
  <History size={14} />
</Button>

<style>
  select {
    align-self: center;
    height: 24px;
    border: 1px solid transparent;
    border-radius: var(--radius-s);
    background-color: var(--paper);
    field-sizing: content;
    color: var(--muted);
    font: 500 var(--size-1) var(--mono);
  }
</style>
