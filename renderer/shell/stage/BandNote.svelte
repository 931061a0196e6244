<script lang="ts">
  import { useTerminals } from '../../features/terminal/terminals.svelte.ts';
  import { useSession } from '../../workspace/session.svelte.ts';

  /** Ends the band: why the map is folded, and the way to it. */
  const { stage } = $derived.by(useSession());
  const terminals = useTerminals();

  const note = $derived.by(() => {
    if (stage.isMapHeld) return stage.countHint ? 'The map counts as a hint.' : 'The map might give it away.';
    if (stage.awaitsChange) return 'Your next change opens the map.';
    return stage.confirmsAnswer ? 'See your answer on the map.' : '';
  });

  function unfold(): void {
    stage.showMap();
    terminals.focus();
  }
</script>

<div class:alone={stage.heldBack.includes('band') && stage.isMapHeld}>
  {#if note}<span class="view-caption">{note}</span>{/if}
  <button type="button" class="ui-trigger" onclick={unfold}>Show map</button>
</div>

<style>
  div {
    display: flex;
    flex: none;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    margin-right: 8px;
    color: var(--muted);
  }
  .alone {
    position: absolute;
    inset: 0;
    flex-direction: row;
    gap: 8px;
  }
  button {
    color: var(--accent);
  }
</style>
