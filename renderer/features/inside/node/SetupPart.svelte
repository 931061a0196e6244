<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { SetupRow } from '../../../../app/shared/inside-node/setup/row.ts';
  import type { DrawnGroup, SetupScene } from '../../../../app/shared/inside-node/setup/setup-scene.ts';
  import { counted, EVERYTHING, type Words } from '../../../../app/shared/inside-node/words.ts';
  import Emblem from './Emblem.svelte';
  import type { PartProps } from './part-props.ts';
  import Said from './Said.svelte';

  const { scene, onunfold }: PartProps<SetupScene> = $props();
  const { groups, folded, omitted, pointedAt } = $derived(scene);
</script>

{#snippet cell(words: Words, was: string | undefined, isNew = false)}
  <div class={['nd-row cell', { wraps: was }]} role="cell">
    <Said {words} />
    {#if was}<span class="nd-line nd-quiet" title={was}>before: {was}</span>{/if}
    {#if isNew}<b class="new">new</b>{/if}
  </div>
{/snippet}

{#snippet title({ id, head, isOpen }: DrawnGroup)}
  {const Chevron = $derived(isOpen ? ChevronDown : ChevronRight)}
  {const canUnfold = $derived(onunfold !== undefined && isOpen !== undefined)}
  <button class="nd-row" disabled={!canUnfold} aria-expanded={isOpen} onclick={() => onunfold?.(isOpen ? [] : [id])}>
    <Emblem of={id} size={20} isSolid={!head.isAbsent && head.effect.tone !== 'failed'} />
    <b>{head.name}</b>
    {#if canUnfold}<Chevron size={13} color="var(--muted)" aria-hidden="true" />{/if}
  </button>
{/snippet}

{#snippet line(row: SetupRow, group?: DrawnGroup)}
  {const { name, disk, effect, was, isNew, parent, error } = $derived(row)}
  {const isMarked = $derived(was !== undefined || isNew || (!group && pointedAt.includes(name)))}
  <div class={['columns line', effect.tone, { head: group, marked: isMarked }]} role="row">
    <div class={['label', { 'nd-line': !group, setting: parent }]} title={name} role="rowheader">
      {#if group}{@render title(group)}{:else}{name.replace(/^authentication\./, '')}{/if}
    </div>
    {@render cell(disk, was?.disk, isNew)}
    <i class={[`nd-${effect.tone}`, { 'nd-arrow': effect.text }]} aria-hidden="true"></i>
    {@render cell(effect, was?.effect)}
    {#if error}<div class="nd-mono error" title={error} role="cell">{error}</div>{/if}
  </div>
{/snippet}

{#if groups.length > 0}
  <div
    class={['setup', { fills: folded.length + omitted === 0 && groups.some(({ isOpen }) => isOpen !== undefined) }]}
    role="table"
    aria-label="Set-up"
  >
    <div class="columns nd-heading headings" role="row">
      <span class="label" role="columnheader"><span class="visually-hidden">Name</span></span>
      <span role="columnheader">On disk</span><i aria-hidden="true"></i><span role="columnheader">In effect</span>
    </div>
    {#each groups as group (group.id)}
      <div class={['nd-card group', { absent: group.head.isAbsent }]} role="rowgroup">
        {@render line(group.head, group)}
        {#each group.rows as row, index (index)}{@render line(row)}{/each}
      </div>
    {/each}
  </div>
{/if}
{#if folded.length > 0 || omitted > 0}
  <div class="nd-row folded">
    {#if folded.length > 0}<span class="nd-quiet">Fine:</span>{/if}
    {#each folded as { id, name } (id)}
      <button class="nd-row" disabled={!onunfold} onclick={() => onunfold?.([id])}>
        <Emblem of={id} size={16} /><b>{name}</b>
      </button>
    {/each}
    {#if omitted > 0}
      <button class="nd-link nd-end" disabled={!onunfold} onclick={() => onunfold?.([EVERYTHING])}>
        {counted(omitted, 'more row')}
      </button>
    {/if}
  </div>
{/if}

<style>
  .setup {
    display: grid;
    gap: 4px;
  }
  .fills {
    grid-template-rows: max-content;
    min-height: var(--fill);
  }
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 31fr) minmax(0, 37fr) 22px minmax(0, 32fr);
    align-items: center;
    column-gap: 6px;
    padding: 3px 6px;
  }
  .headings {
    padding: 0 7px;
  }
  .group {
    display: grid;
    overflow: hidden;
  }
  .absent {
    border: 1px dashed var(--muted);
    background: none;
  }
  .head {
    padding-block: 4px;
  }
  .line:not(.head) .label {
    padding-left: 26px;
  }
  .line .label.setting {
    margin-left: 27px;
    padding-left: 6px;
    border-left: 2px solid var(--edge);
    white-space: normal;
  }
  .wraps {
    flex-wrap: wrap;
  }
  i.nd-plain,
  i.nd-good {
    --wire: var(--edge);
  }
  .marked {
    background: var(--accent-tint);
  }
  .differs {
    background: var(--warn-tint);
  }
  .failed {
    background: var(--bad-tint);
  }
  .new {
    color: var(--accent);
  }
  .error {
    display: -webkit-box;
    grid-column: 1 / -1;
    margin: 4px 0 0 26px;
    overflow: hidden;
    overflow-wrap: anywhere;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
  .folded {
    flex-wrap: wrap;
    gap: 2px 12px;
    padding: 8px 7px 2px;
  }
  @container node (width < 500px) {
    .columns {
      grid-template-columns: minmax(0, 1fr) 18px minmax(0, 1fr);
    }
    .label {
      grid-column: 1 / -1;
    }
    .line:not(.head) .label {
      margin: 0;
      padding: 0;
      border: 0;
      font-weight: 600;
    }
    .line + .line {
      border-top: 1px solid var(--hairline);
    }
  }
</style>
