<script lang="ts">
  import { useTerminals } from '../../features/terminal/terminals.svelte.ts';
  import { useSession } from '../../workspace/session.svelte.ts';

  /** Ends the band: why the map is folded, and the way to it. */
  const { stage } = $derived.by(useSession());
  const terminals = useTerminals();

  const NOTES = { free: 'The map might give it away.', scored: 'The map counts as a hint.' };
  const note = $derived(stage.room.search && NOTES[stage.room.search]);

  function unfold(): void {
    stage.showMap();
    terminals.focus();
  }
</script>

<div class={{ alone: stage.step.heldBack.includes('band') && note }}>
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
