<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { ChallengeView, ReplayMoment } from '../../../app/contracts/ipc/challenges.ts';
  import { bridge } from '../../bridge/bridge.ts';
  import { commands } from '../../state/commands.svelte.ts';
  import { notices, RECEIPT_MS } from '../../state/notices.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { useSession } from '../../workspace/session.svelte.ts';
  import { useEditor } from '../editor/editor.ts';
  import Html from '../lab/Html.svelte';
  import { useTerminals } from '../terminal/terminals.svelte.ts';
  import StageList from './StageList.svelte';
  import StageOutcome from './StageOutcome.svelte';
  import UnmergedChanges from './UnmergedChanges.svelte';

  const COPY_NOTICE = 'challenge-copy';

  interface Props {
    challenge: ChallengeView;
    isLive: boolean;
    onopen: (id: string) => void;
  }
  let { challenge, isLive, onopen }: Props = $props();
  const { stage: views } = $derived.by(useSession());
  const editor = useEditor();
  const terminals = useTerminals();
  let scroller = $state<HTMLElement>();

  const { stage, stages, file } = $derived(challenge);
  const index = $derived(stages.findIndex(({ id }) => id === stage.id));
  const following = $derived(stages[index + 1]);
  const request = $derived({ id: challenge.id, stage: stage.id });
  const canCheck = $derived(isLive && !challenge.checking);
  const hasPassed = $derived(stage.outcome === 'passed');
  const comparison = $derived(following ? undefined : challenge.comparison);
  const attempt = (action: () => Promise<unknown>): Promise<void> => notices.attempt(action);

  async function run(): Promise<void> {
    if (!(await editor.saveAll())) return;
    views.playback.wantedMoment = 'live';
    if (challenge.program) await bridge.request('challenge:restart');
    else terminals.run(`lab run ${file}`);
  }

  const check = (): Promise<void> =>
    attempt(async () => {
      if (!(await editor.saveAll())) return;
      views.playback.wantedMoment = 'live';
      await bridge.request('challenge:check', request);
      if (!challenge.program) await run();
      views.show('architecture');
    });

  async function write(variant: 'starter' | 'solution', to = request, isFresh = false): Promise<void> {
    if (!(await editor.saveIfOpen(file))) return;
    const { line, copy } = await bridge.request('challenge:write', { ...to, variant, isFresh });
    const title = `Some of your lines in ${file} were replaced`;
    const message = `The file as it was is in ${copy}.`;
    if (copy) notices.show({ id: COPY_NOTICE, severity: 'info', title, message, timeoutMs: RECEIPT_MS });
    await editor.open(file, line);
    scroller?.querySelector('[data-section="unmerged"]')?.scrollIntoView({ block: 'nearest' });
  }

  async function select(id: string): Promise<void> {
    await bridge.request('challenge:select', { id: challenge.id, stage: id });
    if (scroller) scroller.scrollTop = 0;
  }

  async function goOn(id: string): Promise<void> {
    const followsStarters = stage.line !== undefined && (challenge.program ?? file) === file;
    await select(id);
    const { line } = (await bridge.request('challenge:view')).stage;
    if (followsStarters && line === undefined) await write('starter', { id: challenge.id, stage: id });
  }

  async function reveal(what: 'hint' | 'solution'): Promise<void> {
    await bridge.request(`challenge:${what}`, request);
    await tick();
    scroller?.querySelector(`[data-section="${what}"]`)?.scrollIntoView({ block: 'nearest' });
  }

  function replay(moment: ReplayMoment): void {
    views.show('architecture');
    views.playback.wantedMoment = { ...moment };
  }

  // The program is a component, and the overview draws none.
  $effect(() => untrack(() => void (views.wantsHops ??= true)));
  const moment = $derived(typeof stage.outcome === 'object' ? JSON.stringify(stage.outcome.moment) : undefined);
  $effect(() => {
    if (moment) untrack(() => replay(JSON.parse(moment) as ReplayMoment));
  });
  $effect(() => {
    if (hasPassed) scroller?.querySelector('[data-section="comparison"]')?.scrollIntoView();
  });
  $effect(() => () => notices.dismiss(COPY_NOTICE));
  $effect(() =>
    commands.register({
      id: 'challenge.check',
      title: 'Check this stage',
      group: 'Challenge',
      enabled: () => canCheck,
      run: check,
    }),
  );
</script>

<article aria-label="Challenge">
  <StageList {stages} current={stage.id} onselect={(id) => attempt(() => select(id))} />
  <div class="scroller" bind:this={scroller}>
    <p class="note">{challenge.title} · Stage {index + 1} of {stages.length}</p>
    <h1>{stages[index]?.title}</h1>
    <Html html={stage.text} />
    {#if index === 0}
      <p class="note">
        A check resets this cluster. For another language, start <code>lab run -- COMMAND</code> before you check.
      </p>
    {/if}
    {#if stages.slice(0, index).some(({ isDone }) => !isDone)}
      <p class="note">This stage’s starter contains solutions for the stages that you have not passed.</p>
    {/if}
    {#if stage.unmerged}
      <section aria-label="Changes to make" data-section="unmerged">
        <h2>Add this stage to your file</h2>
        <UnmergedChanges
          {file}
          hunks={stage.unmerged}
          onreplace={() => attempt(() => write('starter', request, true))}
        />
      </section>
    {/if}
    {#if stage.hints.length > 0}
      <section aria-label="Hints" data-section="hint">
        <h2>Hints <span class="note">{stage.hints.length} of {stage.hintsTotal}</span></h2>
        <ol>
          {#each stage.hints as html, position (position)}<li><Html inline {html} /></li>{/each}
        </ol>
      </section>
    {/if}
    {#if stage.solution}
      <section aria-label="Solution" data-section="solution">
        <h2>One solution</h2>
        <Html html={stage.solution} />
        <Button onclick={() => attempt(() => write('solution'))}>Put it into {file}</Button>
      </section>
    {/if}
    {#if comparison}
      <section aria-label="Comparison" data-section="comparison">
        <h2>Yours and the real one</h2>
        <Html html={comparison} />
      </section>
    {/if}
  </div>
  <StageOutcome {challenge} onreplay={replay} oncheck={check} />
  <footer>
    {#if challenge.checking}
      <Button title="Stop the check" onclick={() => attempt(() => bridge.request('challenge:stop'))}>Stop</Button>
    {:else if hasPassed && following}
      <Button kind="primary" onclick={() => attempt(() => goOn(following.id))}>Next stage</Button>
    {:else if hasPassed && challenge.next}
      {const { id } = $derived(challenge.next)}
      <Button kind="primary" onclick={() => onopen(id)}>Continue</Button>
    {:else}
      <Button kind="primary" disabled={!canCheck} onclick={check}>Check</Button>
    {/if}
    {#if stage.line === undefined}
      <Button disabled={!canCheck} onclick={() => attempt(() => write('starter'))}>Add the starter</Button>
    {:else}
      <Button disabled={!isLive} onclick={() => attempt(() => editor.open(file, stage.line))}>Open {file}</Button>
    {/if}
    <Button kind="quiet" disabled={!canCheck} onclick={() => attempt(run)}>Run</Button>
    <Button
      kind="quiet"
      disabled={stage.hints.length === stage.hintsTotal}
      onclick={() => attempt(() => reveal('hint'))}
    >
      Hint
    </Button>
    <Button kind="quiet" onclick={() => attempt(() => reveal('solution'))}>Solution</Button>
  </footer>
</article>

<style>
  article {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .scroller {
    flex: 1;
    min-height: 0;
    padding: 16px calc(var(--gutter) - 8px) 20px var(--gutter);
    overflow: hidden auto;
    scrollbar-gutter: stable;
  }
  .note {
    margin: 0;
    color: var(--muted);
    font-size: var(--size-2);
    font-weight: 400;
  }
  .note code {
    white-space: nowrap;
  }
  h1 {
    margin: 4px 0 16px;
    font-size: var(--size-5);
    font-weight: 680;
    letter-spacing: -0.015em;
    line-height: 1.2;
  }
  h2 {
    margin: 0 0 6px;
    font-size: var(--size-3);
    font-weight: 650;
  }
  section {
    margin-top: 20px;
    scroll-margin: 16px;
  }
  ol {
    margin: 0;
    padding-left: 22px;
    line-height: 1.65;
  }
  footer {
    display: flex;
    flex-wrap: wrap;
    gap: 8px 4px;
    padding: 10px var(--gutter);
    border-top: 1px solid var(--hairline);
  }
</style>
