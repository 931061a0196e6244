<script lang="ts">
  import Search from '@lucide/svelte/icons/search';
  import { Command, Dialog } from 'bits-ui';
  import { onMount, tick } from 'svelte';
  import { groupCommands, type Command as PaletteCommand } from '../../state/commands.svelte.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import Keys from '../../ui/Keys.svelte';
  import { matchesQuery } from '../../ui/search.ts';

  interface Props {
    placeholder: string;
    entries: readonly PaletteCommand[];
    /** Listed after `entries`. */
    loadFiles?: () => Promise<readonly PaletteCommand[]>;
    /** Further results for a query, listed last. */
    search?: (query: string) => Promise<readonly PaletteCommand[]>;
    onclose: () => void;
  }
  let { placeholder, entries, loadFiles, search, onclose }: Props = $props();
  const MAX_FILES_SHOWN = 50;
  let query = $state('');
  /** Orca takes the keys for itself if an entry, and not the field, is the first thing to have the focus. */
  let hasBegun = $state(false);
  let files = $state.raw<readonly PaletteCommand[]>();

  onMount(() => void notices.attempt(async () => (files = (await loadFiles?.()) ?? []), 'Files could not be listed'));

  let searched = $state.raw<{ query: string; hits: readonly PaletteCommand[] }>();
  $effect(() => {
    const asked = query;
    void search?.(asked).then((hits) => asked === query && (searched = { query, hits }));
  });

  const groups = $derived.by(() => {
    const found = entries.filter(
      ({ id, title, group, keywords }) => id !== 'palette' && matchesQuery(query, title, group, keywords),
    );
    found.push(...(files ?? []).filter(({ title }) => matchesQuery(query, title)).slice(0, MAX_FILES_SHOWN));
    const rank = ({ title }: { title: string }): number => (matchesQuery(query, title) ? 0 : 1);
    return groupCommands([
      ...found.toSorted((a, b) => rank(a) - rank(b)),
      ...(searched?.query === query ? searched.hits : []),
    ]);
  });

  async function choose(run: () => unknown): Promise<void> {
    onclose();
    // Closing returns the focus to where it was. The command may move it, so it runs afterwards.
    await tick();
    run();
  }
</script>

<Dialog.Root bind:open={() => true, () => onclose()}>
  <Dialog.Portal>
    <Dialog.Overlay class="ui-backdrop" />
    <Dialog.Content aria-label="Command palette" preventScroll={false}>
      {#snippet child({ props })}
        <div {...props} class="ui-dialog medium palette">
          <Command.Root label={placeholder} shouldFilter={false} vimBindings={false} loop>
            <div class="input">
              <Search size={16} />
              <Command.Input bind:value={query} {placeholder}>
                {#snippet child({ props })}<input
                    {...props}
                    {...hasBegun ? {} : { 'aria-activedescendant': undefined }}
                    aria-controls="palette-results"
                    bind:value={query}
                    onkeydown={() => (hasBegun = true)}
                  />{/snippet}
              </Command.Input>
            </div>
            <Command.List id="palette-results" aria-label="Results">
              <!-- Without it, the input does not tell a screen reader which entry is highlighted. -->
              <Command.Viewport>
                {#each groups as [group, members] (group)}
                  <Command.Group value={group}>
                    <Command.GroupHeading>{group}</Command.GroupHeading>
                    <Command.GroupItems>
                      {#each members as { id, title, shortcut, run } (id)}
                        <Command.Item class="ui-option" value={id} onSelect={() => choose(run)}>
                          {title}{#if shortcut}<Keys {shortcut} />{/if}
                        </Command.Item>
                      {/each}
                    </Command.GroupItems>
                  </Command.Group>
                {/each}
              </Command.Viewport>
            </Command.List>
            {#if files && groups.length === 0}
              <p role="status">{query ? `Nothing matches “${query}”.` : 'This workspace has no files yet.'}</p>
            {/if}
          </Command.Root>
        </div>
      {/snippet}
    </Dialog.Content>
  </Dialog.Portal>
</Dialog.Root>

<style>
  .palette {
    top: 12vh;
    translate: -50% 0;
  }
  .input {
    display: flex;
    align-items: center;
    gap: 10px;
    padding: 0 16px;
    border-bottom: 1px solid var(--hairline);
    color: var(--muted);
  }
  .input :global(input) {
    flex: 1;
    height: 48px;
    border: 0;
    outline: none;
    background: none;
    color: var(--ink);
  }
  .input :global(input::placeholder) {
    color: var(--muted);
  }
  .palette :global([data-command-list]) {
    max-height: min(420px, 64vh);
    padding: 0 8px 8px;
    overflow-y: auto;
  }
  .palette :global([data-command-group-heading]) {
    padding: 12px 8px 4px;
    color: var(--muted);
    font-size: var(--size-1);
    font-weight: 600;
  }
  .palette :global(.ui-option) {
    min-height: 34px;
  }
  .palette :global([data-selected]) {
    background: var(--accent-tint);
  }
  p {
    margin: 16px 16px 24px;
    color: var(--muted);
    text-align: center;
    overflow-wrap: anywhere;
  }
</style>
