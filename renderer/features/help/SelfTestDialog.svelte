<script lang="ts">
  import { onMount } from 'svelte';
  import type { AppInfo } from '../../../app/contracts/ipc/index.ts';
  import type { Bridge } from '../../bridge/bridge.ts';
  import CopyDialog from './CopyDialog.svelte';
  import { versionLine } from './report.ts';

  let { bridge, info, onclose }: { bridge: Bridge; info: AppInfo | undefined; onclose: () => void } = $props();
  let text = $state<string>();
  let description = $state(
    'A second window opens and works by itself. Do not type in it. Your own work is not touched.',
  );

  onMount(async () => {
    const { hasPassed, output } = await bridge
      .request('app:self-test')
      .catch(({ message }: Error) => ({ hasPassed: false, output: message }));
    description = hasPassed ? 'The self-test passed.' : 'The self-test failed. You can copy this into a bug report.';
    text = `${versionLine(info)}\n\n${output}`;
  });
</script>

<CopyDialog {bridge} title="Self-test" {description} {text} {onclose} />
