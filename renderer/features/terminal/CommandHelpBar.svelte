<script lang="ts">
  import { onDestroy } from 'svelte';
  import type { StepView } from '../../../app/contracts/lab/view.ts';
  import { holdsClues } from '../../../app/shared/map/held-back/open-questions.ts';
  import { bridge } from '../../bridge/bridge.ts';
  import { inNextFrame } from '../../diagram/next-frame.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import { reference } from '../../state/reference.svelte.ts';
  import { CommandHelpState, type ShownHelp } from './command-help.svelte.ts';
  import type { TerminalEditor } from './terminal-editor.ts';
  import { useTerminals } from './terminals.svelte.ts';

  interface Props {
    editor: TerminalEditor;
    isOn: boolean;
    openSteps: readonly StepView[];
    /** The height that the terminal can give up without losing a row of the last command. */
    spareHeight: number;
  }
  let { editor, isOn, openSteps, spareHeight }: Props = $props();
  const terminals = useTerminals();

  const MARGINS = 8;
  let height = $state(0);

  /** A check's name is HTML, with the names of objects as code. */
  const OBJECT_NAME = /(?<=<code>)[a-z][a-z\d-]{0,62}(?=<\/code>)/g;

  const isHeldBack = $derived(openSteps.some(({ heldBack }) => heldBack?.length));
  const help = new CommandHelpState({
    bridge,
    statusOf: (id) => terminals.all.find((terminal) => terminal.id === id)?.status,
    isFailureExpected: () => openSteps.some((step) => step.expectsFailure || holdsClues(step)),
    aboutSteps: () => ({
      stepNames: openSteps.flatMap(({ checks }) => checks.flatMap(({ name }) => name.match(OBJECT_NAME) ?? [])),
      isCauseAsked: isHeldBack,
    }),
    unsavedFileOf: (commandLine, cwd) => editor.unsavedFileOf(commandLine, cwd),
  });
  onDestroy(() => help.dispose());
  const model = $derived(terminals.activeTab?.find(({ id }) => id === help.shown?.terminal));
  const shown = $derived(isOn && model ? help.shown : undefined);
  /** The advice whose cause the learner has asked for. */
  let revealed = $state.raw<ShownHelp>();
  /** While a step is open, finding the cause may be that step. */
  const isCauseShown = $derived(openSteps.length === 0 || revealed === shown);

  const waitsToBeAsked = $derived(isHeldBack && shown?.mayBeTheTask && revealed !== shown);

  function type(text: string): void {
    if (model) model.pending = { text, machine: shown?.node, run: false };
    terminals.focus(model);
  }

  async function saveAndType({ unsavedFile, fix = '' }: ShownHelp): Promise<void> {
    if (!(await editor.saveIfOpen(unsavedFile))) return;
    type(fix);
    help.dismiss();
  }

  function reveal(advice: ShownHelp): void {
    revealed = advice;
    terminals.focus(model);
  }

  function dismiss(): void {
    terminals.focus(model);
    help.dismiss();
  }
</script>

<div role="status" aria-label="Help with the last command">
  {#if shown}
    {const { explanation, cause, fix, location, topic, unsavedFile } = $derived(shown)}
    <div
      class={['help', { above: height + MARGINS > spareHeight }]}
      bind:offsetHeight={null, inNextFrame((pixels) => (height = pixels))}
    >
      <div class="advice">
        {#if waitsToBeAsked}
          <p>Orrery has advice on this output, but it may solve the step.</p>
          <button type="button" class="link" onclick={() => reveal(shown)}>Hint: show the advice</button>
        {:else}
          <p>{explanation} {isCauseShown ? cause : ''}</p>
          {#if unsavedFile}
            <button type="button" class="link" onclick={() => notices.attempt(() => saveAndType(shown))}>
              Save, and type the command again
            </button>
          {:else if fix}
            <button
              type="button"
              class="fix"
              title="Type it into the terminal, without Enter"
              onclick={() => type(fix)}
            >
              {fix}
            </button>
          {/if}
          {#if cause && !isCauseShown}
            <button type="button" class="link" onclick={() => reveal(shown)}>Hint: show the cause</button>
          {/if}
          {#if location}
            <button
              type="button"
              class="link"
              onclick={() => notices.attempt(() => editor.open(location.file, location.line))}
            >
              Open line {location.line}
            </button>
          {/if}
          {#if topic}<button type="button" class="link" onclick={() => reference.open(topic)}>
              About this error
            </button>{/if}
        {/if}
      </div>
      <button type="button" class="link dismiss" onclick={dismiss}>Dismiss</button>
    </div>
  {/if}
</div>

<style>
  .help {
    display: flex;
    align-items: start;
    gap: 12px;
    max-height: 96px;
    margin: 2px 8px 6px;
    padding: 5px 10px;
    overflow-y: auto;
    border-radius: var(--radius-m);
    background: var(--warn-tint);
    font-size: var(--size-2);
  }
  /* Below the terminal, it would push out the error that it explains. */
  .above {
    position: fixed;
    position-anchor: --terminals;
    inset: auto anchor(right) anchor(top) anchor(left);
    z-index: 10;
    margin-bottom: 3px;
    outline: 1px solid var(--warn);
  }
  .advice {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 12px;
    min-width: 0;
  }
  p {
    margin: 3px 0;
    font-weight: 500;
    overflow-wrap: anywhere;
  }
  button {
    min-height: 24px;
    color: var(--accent);
    font-size: inherit;
  }
  .fix {
    max-width: 100%;
    padding: 0 8px;
    overflow: hidden;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-s);
    background: var(--raised);
    font-family: var(--mono);
    font-variant-ligatures: none;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .fix:hover {
    border-color: var(--accent);
  }
  .link {
    padding: 0;
    border: 0;
    background: none;
  }
  .link:hover {
    text-decoration: underline;
  }
  .dismiss {
    color: var(--ink);
  }
</style>
