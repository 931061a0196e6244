<script lang="ts">
  import { fileCommands, openFileCommand } from '../features/editor/file-commands.ts';
  import HelpDialog from '../features/help/HelpDialog.svelte';
  import ReportDialog from '../features/help/ReportDialog.svelte';
  import SelfTestDialog from '../features/help/SelfTestDialog.svelte';
  import Palette from '../features/palette/Palette.svelte';
  import NewPlayground from '../features/playground/NewPlayground.svelte';
  import RenamePlayground from '../features/playground/RenamePlayground.svelte';
  import { referenceCommands } from '../features/reference/reference-commands.ts';
  import SettingsDialog from '../features/settings/SettingsDialog.svelte';
  import TerminalSettings from '../features/terminal/TerminalSettings.svelte';
  import type { AppState } from '../state/app.svelte.ts';
  import { commands } from '../state/commands.svelte.ts';
  import { dialogs } from '../state/dialogs.svelte.ts';
  import ConfirmDialog from '../ui/ConfirmDialog.svelte';
  import { openCommands } from './shell-commands.ts';

  let { app }: { app: AppState } = $props();
  const { bridge, workspaces, playgrounds } = $derived(app);
  const hasFiles = $derived(commands.all.includes(openFileCommand));
  const onclose = dialogs.close;
  const loadFiles = () => fileCommands(app.editor);
</script>

{#each dialogs.current ? [dialogs.current] : [] as dialog (dialog)}
  {#if dialog.name === 'palette'}
    <Palette
      placeholder={hasFiles ? 'Search commands, chapters and files' : 'Search commands and chapters'}
      entries={[...commands.available, ...openCommands(app)]}
      loadFiles={hasFiles ? loadFiles : undefined}
      search={referenceCommands}
      {onclose}
    />
  {:else if dialog.name === 'open-file'}
    <Palette placeholder="Search files" entries={[]} {loadFiles} {onclose} />
  {:else if dialog.name === 'help'}<HelpDialog {bridge} info={app.info} tab={dialog.tab} {onclose} />
  {:else if dialog.name === 'self-test'}<SelfTestDialog {bridge} info={app.info} {onclose} />
  {:else if dialog.name === 'report'}
    <ReportDialog
      {bridge}
      source={{
        info: app.info,
        workspace: workspaces.current,
        session: app.session,
        shell: app.terminals.active?.shell,
        rep: app.today.rep,
        step: dialog.step,
      }}
      {onclose}
    />
  {:else if dialog.name === 'new-playground'}<NewPlayground {playgrounds} {onclose} />
  {:else if dialog.name === 'rename-playground'}
    <RenamePlayground
      title={dialog.playground.title}
      onrename={(name) => playgrounds.rename(dialog.playground.id, name)}
      {onclose}
    />
  {:else}
    <SettingsDialog {bridge} {workspaces} settings={app.settings} onchange={(change) => app.change(change)} {onclose}>
      {#snippet terminal()}<TerminalSettings {app} />{/snippet}
    </SettingsDialog>
  {/if}
{/each}
<ConfirmDialog />
