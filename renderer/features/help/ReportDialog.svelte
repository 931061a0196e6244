<script lang="ts">
  import { onMount } from 'svelte';
  import type { Bridge } from '../../bridge/bridge.ts';
  import CopyDialog from './CopyDialog.svelte';
  import { prepareReport, type ReportSource } from './report.ts';

  let { bridge, source, onclose }: { bridge: Bridge; source: ReportSource; onclose: () => void } = $props();
  let text = $state<string>();

  onMount(async () => (text = await prepareReport(bridge, source)));
</script>

<CopyDialog
  {bridge}
  title="Report a problem"
  description="Orrery sends nothing. It has left out your commands' output and what it recognizes as secret. Read the text, edit it, and copy it into an issue or a message."
  {text}
  {onclose}
/>
