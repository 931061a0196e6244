<script lang="ts">
  import { onMount } from 'svelte';
  import { logDefect } from '../../../app/shared/defect.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { useEditor } from '../editor/editor.ts';
  import { hasFoundDifferences } from '../terminal/exit-status.ts';
  import { useLab } from './lab.svelte.ts';

  /** What keeps the current step from passing, whatever its checks are: paused time, a deleted file or a refused command. */
  let { step, tellsFailure }: { step: string; tellsFailure: boolean } = $props();
  const editor = useEditor();
  const lab = useLab();
  const { bridge } = lab.host;
  let isPaused = $state(false);
  let hasFailed = $state(false);
  let missing = $state.raw<readonly string[]>([]);

  // These fail while the cluster starts, and the next change or command asks again.

  async function findMissingFiles(): Promise<void> {
    const task = lab.chapter.blocks.find((block) => block.type === 'task' && block.step === step);
    const shipped = await bridge.request('lab:original-files');
    const html = task && 'html' in task ? task.html : '';
    missing = shipped.filter(({ path, isMissing }) => isMissing && html.includes(path)).map(({ path }) => path);
  }

  async function restore(path: string): Promise<void> {
    await editor.save(await editor.restoreOriginal(path));
    await findMissingFiles();
  }

  onMount(() => {
    bridge.request('time:state').then(({ paused }) => (isPaused = paused), logDefect);
    findMissingFiles().catch(logDefect);
    const stops = [
      bridge.on('time:changed', ({ paused }) => (isPaused = paused)),
      bridge.on('terminal:result', ({ result }) => {
        if (result.isRunning) return;
        const { commandLine, exitCode } = result;
        const isRefused = exitCode === 1 && /\b(kubectl|k|helm) /.test(commandLine);
        hasFailed = isRefused && !hasFoundDifferences(commandLine, exitCode);
        findMissingFiles().catch(logDefect);
      }),
    ];
    return () => stops.forEach((stop) => stop());
  });
</script>

{#if hasFailed && tellsFailure}<p role="status">Your last command failed. Its error is in the terminal.</p>{/if}
{#if isPaused}
  <p>
    Time is paused, so the cluster does not react.
    <Button onclick={() => notices.attempt(() => bridge.request('time:set', { paused: false }))}>Let time run</Button>
  </p>
{/if}
{#each missing as path (path)}
  <p>
    {path} is no longer in the folder.
    <Button onclick={() => notices.attempt(() => restore(path))}>Restore the original</Button>
  </p>
{/each}

<style>
  p {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 4px 8px;
    margin: 0 0 10px;
    padding: 6px 10px;
    border-radius: var(--radius-m);
    background: var(--warn-tint);
    font-size: var(--size-2);
  }
</style>
