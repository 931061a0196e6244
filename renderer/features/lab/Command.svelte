<script lang="ts">
  import Copy from '@lucide/svelte/icons/copy';
  import Server from '@lucide/svelte/icons/server';
  import SquareTerminal from '@lucide/svelte/icons/square-terminal';
  import { LOCAL, type Machine } from '../../../app/contracts/lab/machine.ts';
  import Button from '../../ui/Button.svelte';
  import { machineName, typingTitle } from '../terminal/machine-name.ts';
  import { PLACEHOLDER_TITLE, splitPlaceholders } from '../../../app/shared/placeholders.ts';
  import { useTextHost } from '../../ui/text-host.ts';
  import { yamlPieces } from './yaml-pieces.ts';

  const RECEIPT_MS = 5_000;

  interface Props {
    command: string;
    /** Without one it is no command, but the text of a file or an answer. */
    machine: Machine | undefined;
    isTypable?: boolean;
    /** The name of the file that has this text. */
    file?: string | undefined;
  }
  let { command, machine: written, isTypable = true, file = '' }: Props = $props();
  const host = useTextHost();
  const machine = $derived(written && host.machineFor(written));
  const isForNode = $derived(machine !== undefined && machine !== LOCAL);
  const name = $derived(machineName(machine ?? LOCAL));
  const copyTitle = $derived(isForNode ? `Copy, to paste on ${name}` : 'Copy');
  // In any other terminal, kubectl would reach the learner's own cluster.
  const pastePlace = $derived(isForNode ? `on ${name}` : "in Orrery's terminal");
  const label = $derived(isForNode || host.type ? `On ${name}` : "In Orrery's terminal");
  let receipt = $state<'copied' | 'failed'>();
  const copied = $derived(receipt === 'copied');

  async function copy(): Promise<void> {
    receipt = await host.copy(command).then(
      () => 'copied' as const,
      () => 'failed' as const,
    );
    setTimeout(() => (receipt = undefined), RECEIPT_MS);
  }
</script>

<div class={['command', { 'for-node': isForNode }]} role="group" aria-label={machine ? command : undefined}>
  {#if machine}
    <div class={['machine', { needed: isForNode || copied || host.hasNodeTerminal() }]}>
      {#if isForNode}<Server size={12} />{/if}
      <span>
        {copied ? '' : label}<span aria-live="polite">{copied ? `Copied. Paste it only ${pastePlace}` : ''}</span>
      </span>
    </div>
  {/if}
  <div class="verbs">
    <Button kind="quiet" title={copied ? 'Copied' : copyTitle} onclick={copy}>
      {#if copied}✓{:else if receipt}Could not copy{:else}<Copy size={14} />{/if}
    </Button>
    {#if machine && isTypable && host.type}
      <Button kind="quiet" title={typingTitle(machine)} onclick={() => host.type?.(command, machine)}>
        <SquareTerminal size={15} />
      </Button>
    {/if}
  </div>
  {#if /\.ya?ml$/.test(file)}
    <pre><code
        >{#each yamlPieces(command.trimEnd()) as line, index (index)}<span class="line"
            >{#each line as { text, role }, at (at)}<span data-yaml={role}>{text}</span>{/each}</span
          >{/each}</code
      ></pre>
  {:else}
    <!-- A long line breaks between words, never after a dash, and goes on further in. -->
    <pre><code
        >{#each command.trimEnd().split('\n') as line, index (index)}<span class="line"
            >{#each line.split(' ') as word, at (at)}{at > 0 ? ' ' : ''}<span class="word"
                >{#each splitPlaceholders(word) as piece, place (place)}{#if machine && place % 2 === 1}<var
                      title={PLACEHOLDER_TITLE}>{piece}</var
                    >{:else}{piece}{/if}{/each}</span
              >{/each}</span
          >{/each}</code
      ></pre>
  {/if}
</div>

<style>
  .command {
    position: relative;
    display: flow-root;
    margin: 0 0 14px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-m);
    background: var(--raised);
  }
  .command:has(.machine) {
    margin-top: 1.2em;
  }
  .for-node {
    border-color: color-mix(in srgb, var(--part-kubelet) 55%, transparent);
    background: var(--node-paper);
  }
  /* It sits on the border, so that it takes no line of its own. */
  .machine {
    position: absolute;
    top: -0.72em;
    left: 8px;
    z-index: 2;
    display: none;
    align-items: center;
    gap: 4px;
    padding: 0 5px;
    border-radius: 4px;
    background: inherit;
    color: var(--muted);
    font-size: var(--size-1);
    line-height: 1.3;
  }
  /* The learner's computer is named only where there is another machine. */
  .needed,
  :global(article:has(.for-node, [data-on])) .machine {
    display: flex;
  }
  .for-node .machine {
    background: var(--part-kubelet);
    color: var(--paper);
    font-weight: 600;
  }
  pre {
    margin: 0;
    padding: 11px 12px 9px;
    font-size: var(--size-2);
    line-height: 1.55;
    font-variant-ligatures: none;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  code {
    font-size: inherit;
  }
  .line {
    display: block;
    padding-left: 2ch;
    text-indent: -2ch;
    position: relative;
  }
  /* A bracket beside every row but the first shows that they continue one line. */
  .line::before {
    content: '';
    position: absolute;
    inset: 1.55em auto 0.7em 0.4ch;
    width: 0.9ch;
    background:
      linear-gradient(var(--edge) 0 0) left / 1px 100% no-repeat,
      linear-gradient(var(--edge) 0 0) bottom / 100% 1px no-repeat;
  }
  var {
    text-decoration: underline dashed var(--muted) 1px;
    text-underline-offset: 3px;
  }
  .word {
    display: inline-block;
    max-width: 100%;
    text-indent: 0;
    word-break: break-all;
  }
  /* Only the first line makes room for them. */
  .verbs {
    position: relative;
    z-index: 1;
    float: right;
    display: flex;
    padding: 4px;
    opacity: 0.75;
  }
  .command:hover .verbs,
  .verbs:focus-within {
    opacity: 1;
  }
</style>
