<script lang="ts">
  import type { ObjectRef } from '../../../app/contracts/explain/object-ref.ts';
  import { isAlarming, toneOf } from '../../../app/shared/diagnosis-tone.ts';
  import { live } from '../../state/live.svelte.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import { useLab } from './lab.svelte.ts';

  const POLL_MS = 2_000;

  /** Offers Why on the first of these objects that has a fault or a warning. */
  let { objects }: { objects: readonly ObjectRef[] } = $props();
  const { bridge } = useLab().host;
  const { stage } = $derived.by(useSession());
  // Every round of checks replaces the view, which must not start the polling again.
  const asked = $derived(JSON.stringify(objects));

  async function firstUnhealthy(candidates: readonly ObjectRef[]): Promise<ObjectRef | undefined> {
    for (const object of candidates) {
      // There is no diagnosis where asking would count as a hint, and none of an object that has just gone.
      const answer = await bridge.request('why:ask', { object, acceptHint: false }).catch(() => undefined);
      if (answer?.diagnosis && isAlarming(toneOf(answer.diagnosis))) return object;
    }
    return undefined;
  }
  const unhealthy = live(
    () => (stage.step.heldBack.length > 0 ? undefined : firstUnhealthy(JSON.parse(asked) as ObjectRef[])),
    POLL_MS,
  );
</script>

{#if unhealthy.value}
  {const object = $derived(unhealthy.value)}
  <button type="button" aria-label="Why? {object.kind} {object.name}" onclick={() => stage.inspector.explain(object)}>
    Why?
  </button>
{/if}

<style>
  button {
    padding: 0;
    border: none;
    background: none;
    color: var(--accent);
    font: inherit;
    text-decoration: underline;
    text-underline-offset: 2px;
    cursor: pointer;
  }
</style>
