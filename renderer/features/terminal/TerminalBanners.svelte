<script lang="ts">
  import type { ShellName } from '../../../app/contracts/ipc/terminals.ts';
  import { LOCAL } from '../../../app/contracts/lab/machine.ts';
  import { bridge } from '../../bridge/bridge.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import InlineBanner from '../../ui/InlineBanner.svelte';
  import type { TerminalConnection } from './connection.svelte.ts';
  import { machineName } from './machine-name.ts';
  import { otherClusterWarning } from './other-cluster-warning.ts';
  import { quote } from './quote.ts';
  import { useTerminals, type TerminalModel } from './terminals.svelte.ts';
  import { unguardedWarning } from './unguarded-warning.ts';

  let { model, connection }: { model: TerminalModel; connection: TerminalConnection } = $props();
  const terminals = useTerminals();

  const UNSET_KUBECONFIG: Partial<Record<ShellName, string>> = {
    fish: 'set -e KUBECONFIG',
    pwsh: '$env:KUBECONFIG = $null',
    powershell: '$env:KUBECONFIG = $null',
  };
  const STARTUP_LIMIT_MS = 8_000;
  const UNNOTICED_WAIT_MS = 500;
  const COPY_PREVIEW_LENGTH = 80;
  const readsStartupFiles = $derived(model.isOwnShell && !model.where.examConditions);
  const reportsPrompts = $derived((model.shell ?? 'sh') !== 'sh' && !model.status.isConstrained);
  /** A start-up file has started another program, and it is known what that means for kubectl. */
  const isExplained = $derived(model.status.hasGuardedPanes || model.status.unguarded !== undefined);
  const isStarting = $derived(readsStartupFiles && model.status.phase === 'starting' && reportsPrompts && !isExplained);
  const shortKubeconfig = $derived(model.status.kubeconfig?.replace(/^.+(.{24})$/, '…$1'));
  const isForOwnShell = $derived((model.pending?.machine ?? LOCAL) === LOCAL);
  const waitingReason = $derived.by(() => {
    const { pending, status } = model;
    if (!pending) return undefined;
    if (pending.waitsForEnter) return 'Press Enter to run this line. The next line is typed after it.';
    const machine = pending.machine ?? LOCAL;
    const typedLater = `Your text is typed at the next prompt on ${machineName(machine)}.`;
    if (status.login && status.login.node !== machine)
      return `This terminal is on ${status.login.node}. Leave it with exit. ${typedLater}`;
    const isBusy = status.login ? !status.login.isAtPrompt : status.phase === 'running';
    return isBusy
      ? `A command is running. Press Ctrl+C to stop it, or exit if it is a shell. ${typedLater}`
      : undefined;
  });
  let isStuck = $state(false);

  $effect(() => {
    isStuck = false;
    if (!isStarting) return;
    const timer = setTimeout(() => (isStuck = true), STARTUP_LIMIT_MS);
    return () => clearTimeout(timer);
  });

  const otherCluster = $derived(otherClusterWarning(model.status));
  const unguarded = $derived(model.status.unguarded && unguardedWarning(model.status.unguarded));
  /** The title bar goes on warning. */
  let dismissed = $state<string>();
  $effect(() => {
    if (!unguarded) dismissed = undefined;
  });

  let hasWaitedLong = $state(false);
  const isWaiting = $derived(connection.hasWaitingCommand);
  $effect(() => {
    hasWaitedLong = false;
    if (!isWaiting) return;
    const timer = setTimeout(() => (hasWaitedLong = true), UNNOTICED_WAIT_MS);
    return () => clearTimeout(timer);
  });

  function runNow(): void {
    connection.runWaitingCommand();
    terminals.focus(model);
  }

  function useLabCluster(): void {
    const { kubeconfig, otherContext } = model.status;
    const unset = UNSET_KUBECONFIG[model.shell ?? 'sh'] ?? 'unset KUBECONFIG';
    const text =
      kubeconfig || !otherContext ? unset : `kubectl config use-context ${quote(otherContext.lab, model.shell)}`;
    model.pending = { text, run: true };
    terminals.focus(model);
  }

  function answerCopy(isAllowed: boolean): void {
    const text = connection.copyRequest;
    connection.copyRequest = undefined;
    if (isAllowed && text) void notices.attempt(() => bridge.request('clipboard:write', { text }));
    terminals.focus(model);
  }

  async function skipStartupFiles(): Promise<void> {
    await bridge.request('settings:set', { skipStartupFiles: true });
    await bridge.request('terminal:close', { id: model.id });
    await restart();
  }

  async function restart(): Promise<void> {
    terminals.focus(model);
    await connection.join();
  }

  function typeInNewTerminal(): void {
    const other = terminals.add();
    if (other) other.pending = model.pending;
    model.pending = undefined;
  }

  function cancelTyping(): void {
    model.pending = undefined;
    terminals.focus(model);
  }

  function dismissUnguarded(): void {
    dismissed = unguarded;
    terminals.focus(model);
  }

  function dismissRemark(): void {
    connection.remark = undefined;
    terminals.focus(model);
  }
</script>

{#snippet whose()}{#if terminals.activeTab?.length !== 1}<strong>{model.title}:</strong>{/if}{/snippet}

{#if connection.remark}
  <InlineBanner>
    {@render whose()}
    {connection.remark}
    {#snippet actions()}<Button onclick={dismissRemark}>Got it</Button>{/snippet}
  </InlineBanner>
{/if}
{#if isStuck}
  <InlineBanner warning>
    {@render whose()}
    Your shell's start-up files have not finished, or they started another program. kubectl here may not use the lab cluster.
    {#snippet actions()}<Button onclick={() => notices.attempt(skipStartupFiles)}>Start without them</Button>{/snippet}
  </InlineBanner>
{/if}
{#if unguarded && unguarded !== dismissed}
  <InlineBanner warning>
    {@render whose()}
    {unguarded}
    {#snippet actions()}
      {#if model.status.phase === 'starting' && reportsPrompts}
        <Button onclick={() => notices.attempt(skipStartupFiles)}>Skip my start-up files</Button>
      {:else if reportsPrompts}<Button onclick={() => terminals.add()}>Use a new terminal</Button>{/if}
      <Button kind="quiet" onclick={dismissUnguarded}>Got it</Button>
    {/snippet}
  </InlineBanner>
{/if}
{#if (model.status.kubeconfig || model.status.otherContext) && model.isOwnShell}
  <InlineBanner warning>
    {@render whose()}
    This terminal uses the {model.status.kubeconfig ? 'kubeconfig' : 'context'}
    <code title={model.status.kubeconfig}>{shortKubeconfig ?? model.status.otherContext?.current}</code>. Commands may
    reach another cluster.
    {#snippet actions()}<Button disabled={model.status.phase !== 'prompt'} onclick={useLabCluster}>
        Use the lab cluster
      </Button>{/snippet}
  </InlineBanner>
{/if}
{#if otherCluster}
  <InlineBanner warning>{@render whose()} {otherCluster}</InlineBanner>
{/if}
{#if connection.copyRequest !== undefined}
  {const text = $derived(connection.copyRequest)}
  <InlineBanner>
    {@render whose()}
    A program wants to copy {text.length} characters to your clipboard:
    <code>
      {text.slice(0, COPY_PREVIEW_LENGTH).replaceAll(/[\r\n]/g, '⏎')}{text.length > COPY_PREVIEW_LENGTH ? '…' : ''}
    </code>
    {#snippet actions()}
      <Button onclick={() => answerCopy(false)}>Ignore</Button>
      <Button onclick={() => answerCopy(true)}>Allow copy</Button>
    {/snippet}
  </InlineBanner>
{/if}
{#if hasWaitedLong}
  <InlineBanner>
    {@render whose()}
    Your command runs when this step has prepared the cluster.
    {#snippet actions()}<Button kind="quiet" onclick={runNow}>Run it now</Button>{/snippet}
  </InlineBanner>
{/if}
{#if model.pending && waitingReason}
  <InlineBanner>
    {@render whose()}
    {waitingReason}
    {#snippet actions()}
      {#if isForOwnShell && !model.pending?.waitsForEnter}<Button onclick={typeInNewTerminal}>
          Use a new terminal
        </Button>{/if}
      <Button kind="quiet" onclick={cancelTyping}>Cancel</Button>
    {/snippet}
  </InlineBanner>
{/if}
{#if model.exitCode !== undefined}
  <InlineBanner>
    {@render whose()}
    {#if model.unreachedNode}There is no shell on {model.unreachedNode}, so nothing was typed.
    {:else}The shell ended{model.exitCode === 0 ? '' : ` (exit ${model.exitCode})`}.{/if}
    {#snippet actions()}<Button onclick={restart}>Open a new one</Button>{/snippet}
  </InlineBanner>
{/if}
{#if connection.problem}
  <InlineBanner warning>
    {@render whose()}
    {connection.problem}
    {#snippet actions()}<Button onclick={restart}>Try again</Button>{/snippet}
  </InlineBanner>
{/if}
