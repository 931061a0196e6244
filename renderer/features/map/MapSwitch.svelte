<script lang="ts">
  import Power from '@lucide/svelte/icons/power';
  import type { Switch } from '../../../app/shared/map/switches.ts';
  import { commandOf } from '../actions/actions.ts';
  import { useTypeAction } from '../actions/type-action.ts';

  /** Types a component's command, and leaves Enter to the learner. */
  const { at, label, action, isNext, isTabStop }: Switch & { isTabStop: boolean } = $props();
  const type = useTypeAction();
</script>

<button
  type="button"
  class={['map-switch', { next: isNext }]}
  style:left="{at.x}px"
  style:top="{at.y}px"
  tabindex={isTabStop ? 0 : -1}
  aria-label={label}
  title="{label}. Types: {commandOf(action)}"
  data-not-in-picture
  onclick={() => type(action)}
>
  <span><Power size={11} strokeWidth={2.6} /></span>
</button>

<style>
  /* The button is larger than it looks, so that it is easy to hit. */
  button {
    position: absolute;
    display: grid;
    place-items: center;
    width: 24px;
    height: 24px;
    padding: 0;
    border: 0;
    border-radius: 50%;
    background: none;
    translate: -50% -50%;
  }
  span {
    display: grid;
    place-items: center;
    width: 18px;
    height: 18px;
    border: 1px solid var(--muted);
    border-radius: 50%;
    background: var(--raised);
    color: var(--ink);
  }
  .next span,
  button:hover span {
    border-color: var(--accent);
    background: var(--accent);
    color: var(--paper);
  }
  @media (forced-colors: active) {
    .next span {
      border: 3px solid Highlight;
    }
  }
</style>
