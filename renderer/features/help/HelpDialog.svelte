<script lang="ts">
  import type { AppInfo } from '../../../app/contracts/ipc/index.ts';
  import type { Bridge } from '../../bridge/bridge.ts';
  import { commands } from '../../state/commands.svelte.ts';
  import type { HelpTab } from '../../state/dialogs.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import Logo from '../../ui/Logo.svelte';
  import Tabs from '../../ui/Tabs.svelte';
  import Glossary from '../lab/Glossary.svelte';
  import Legend from './Legend.svelte';
  import Shortcuts from './Shortcuts.svelte';

  interface Props {
    bridge: Bridge;
    info: AppInfo | undefined;
    tab: HelpTab;
    onclose: () => void;
  }
  let { bridge, info, tab, onclose }: Props = $props();

  const TABS = [
    { id: 'shortcuts', label: 'Shortcuts' },
    { id: 'legend', label: 'Legend' },
    { id: 'glossary', label: 'Glossary' },
    { id: 'about', label: 'About' },
  ] as const;
</script>

<Dialog size="large" title="Help" {onclose}>
  <Tabs label="Help" tabs={TABS} value={tab}>
    {#snippet children(shown)}
      {#if shown === 'shortcuts'}<Shortcuts />
      {:else if shown === 'legend'}<div class="page"><Legend /></div>
      {:else if shown === 'glossary'}<div class="page"><Glossary {bridge} /></div>
      {:else}
        <div class="about">
          <Logo size={56} />
          <h3>Orrery {info?.version}</h3>
          <p>A working model of Kubernetes. It runs on your computer, with no account and no telemetry.</p>
          <p>Simulates Kubernetes {info?.kubernetes} · Electron {info?.electron} · Apache License 2.0</p>
          <div class="actions">
            <Button onclick={() => commands.run('help.report')}>Report a problem</Button>
            <Button onclick={() => commands.run('help.self-test')}>Run the self-test</Button>
            <Button onclick={() => commands.run('help.diagnostics')}>Copy diagnostics</Button>
          </div>
        </div>
      {/if}
    {/snippet}
  </Tabs>
</Dialog>

<style>
  .page {
    padding: 16px 4px 0;
  }
  .about {
    display: grid;
    justify-items: center;
    gap: 12px;
    max-width: 480px;
    margin: auto;
    padding: 16px 0;
    text-align: center;
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 8px;
  }
  h3 {
    margin: 0;
    font-size: var(--size-5);
    font-weight: 650;
    letter-spacing: -0.02em;
  }
  p {
    margin: 0;
    color: var(--muted);
  }
</style>
