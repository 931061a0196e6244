<script lang="ts">
  import { untrack } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import { pointAlong } from '../../../app/shared/diagram/geometry.ts';
  import type { Trip } from '../../../app/shared/map/item.ts';
  import type { OwnerColors } from '../../../app/shared/diagram/workloads.ts';

  /** Each new request travels its path as a disc, in the colour of the version that answers it. */
  const { trips, colors }: { trips: readonly Trip[]; colors: OwnerColors } = $props();

  const TRAVEL_MS = 900;
  const KEYFRAMES = 40;
  let underWay = $state.raw<readonly Trip[]>([]);
  let lastSeq: number | undefined;

  $effect(() => {
    const fresh = trips.filter(({ seq, points }) => seq > (lastSeq ?? Infinity) && points.length > 1);
    lastSeq = trips.at(-1)?.seq;
    // A hidden window runs no animations, so nothing would remove the discs.
    if (fresh.length > 0 && !prefersReducedMotion.current && !document.hidden)
      underWay = [...untrack(() => underWay), ...fresh];
  });

  /** As a transform, so that the map is not painted again for it. */
  function travel(disc: HTMLElement, trip: Trip): () => void {
    const keyframes = Array.from({ length: KEYFRAMES + 1 }, (_, index) => {
      const { x, y } = pointAlong(trip.points, index / KEYFRAMES);
      return { transform: `translate(${x}px, ${y}px)` };
    });
    const animation = disc.animate(keyframes, { duration: TRAVEL_MS, fill: 'both' });
    animation.onfinish = () => (underWay = underWay.filter((other) => other !== trip));
    return () => (animation.onfinish = null);
  }
</script>

{#each underWay as trip (trip)}
  <i
    class={{ fails: trip.fails }}
    data-owner={colors.get(trip.version ?? '')}
    data-not-in-picture
    {@attach (disc) => travel(disc, trip)}
  ></i>
{/each}

<style>
  i {
    position: absolute;
    z-index: 1;
    top: -5px;
    left: -5px;
    width: 10px;
    height: 10px;
    border: 1.5px solid var(--paper);
    border-radius: 50%;
    background: var(--owner);
  }
  /* A ring, so that failure does not depend on colour. */
  .fails {
    border: 3px solid var(--bad);
    background: var(--paper);
  }
</style>
