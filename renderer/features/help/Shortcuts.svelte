<script lang="ts">
  import { commands, groupCommands } from '../../state/commands.svelte.ts';
  import Keys from '../../ui/Keys.svelte';
  import { isMac, withAlternative } from '../../ui/shortcuts.ts';

  const clipboardModifier = isMac() ? 'Mod' : 'Mod+Shift';
  const groups = $derived(groupCommands(commands.all.filter(({ shortcut }) => shortcut)));
</script>

<div class="groups">
  {#each groups as [group, members] (group)}
    <div class="group">
      <h3>{group}</h3>
      <dl>
        {#each members as { id, title, shortcut = '' } (id)}<div>
            <dt>{title}</dt>
            <dd>
              {#each withAlternative(shortcut, isMac()) as keys (keys)}<Keys shortcut={keys} />{/each}
            </dd>
          </div>{/each}
      </dl>
    </div>
  {/each}
</div>
<p>
  These are the shortcuts of the screen behind this dialog. The command palette lists every command. In a terminal, copy
  and paste with <Keys shortcut="{clipboardModifier}+C" /> and <Keys shortcut="{clipboardModifier}+V" />; the keys that
  search the chapter, and open or save a file, go to the shell there.
</p>

<style>
  p {
    margin: auto 0 0;
    padding-top: 16px;
    color: var(--muted);
    font-size: var(--size-2);
  }
  .groups {
    flex: none;
    columns: 2 260px;
    gap: 40px;
  }
  .group {
    padding-top: 16px;
    break-inside: avoid;
  }
  h3 {
    margin: 0 0 4px;
    color: var(--muted);
    font-size: var(--size-2);
    font-weight: 600;
  }
  dl,
  dd {
    margin: 0;
  }
  dd {
    display: grid;
    place-content: start;
    justify-items: end;
    gap: 3px;
  }
  dl div {
    display: flex;
    justify-content: space-between;
    gap: 12px;
    padding: 4px 0;
  }
</style>
