<script lang="ts">
  import CircleAlert from '@lucide/svelte/icons/circle-alert';
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import Clock from '@lucide/svelte/icons/clock';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import type { ObjectRef } from '../../../app/contracts/explain/object-ref.ts';
  import { isWarning, toneOf } from '../../../app/shared/diagnosis-tone.ts';
  import { bridge } from '../../bridge/bridge.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import CauseChain from './CauseChain.svelte';
  import CommandLine from './CommandLine.svelte';
  import { placeCommands } from './place-commands.ts';
  import Sentence from './Sentence.svelte';
  import { objectKey } from '../../../app/shared/diagram/object-key.ts';
  import { live } from '../../state/live.svelte.ts';
  import { useSession } from '../../workspace/session.svelte.ts';

  const TONES = {
    good: { icon: CircleCheck, spoken: 'Healthy' },
    warning: { icon: TriangleAlert, spoken: 'Warning' },
    waiting: { icon: Clock, spoken: 'In progress' },
    bad: { icon: CircleAlert, spoken: 'Unhealthy' },
  };
  const LAST_LABELS = { healthy: '', broken: 'Root cause', waiting: 'In progress', unknown: 'Not certain' };

  let { object }: { object: ObjectRef } = $props();
  const { stage } = $derived.by(useSession());
  // Refreshing never accepts a hint: the next incident of a drill can start while this is open.
  const answer = live(() => bridge.request('why:ask', { object, acceptHint: false }));
  const diagnosis = $derived(answer.value?.diagnosis);
  const warnings = $derived(diagnosis?.notes.filter(isWarning) ?? []);
  const isOpen = $derived(stage.inspector.explained === objectKey(object));

  async function takeHint(): Promise<void> {
    await notices.attempt(() => bridge.request('why:ask', { object, acceptHint: true }));
    stage.inspector.explain(object);
  }
  function toggle(): void {
    stage.inspector.explained = isOpen ? undefined : objectKey(object);
  }
</script>

{#snippet toFind(commands: readonly string[])}
  {#if commands.length > 0}<h3>Find this yourself</h3>{/if}
  {#each placeCommands(commands) as { command, machine } (command)}<CommandLine {command} {machine} />{/each}
{/snippet}

<section aria-label="Why">
  {#if diagnosis}
    {const { verdict, headline, notes, causes, commands, changedBy } = $derived(diagnosis)}
    {const tone = $derived(toneOf(diagnosis))}
    {const { icon: Icon, spoken } = $derived(TONES[tone])}
    <div class="box {tone}">
      <div class="verdict">
        <Icon size={15} role="img" aria-label={spoken} aria-hidden="false" />
        <p>{headline}</p>
        {#if tone !== 'good'}<Button pressed={isOpen} onclick={toggle}>Why?</Button>{/if}
      </div>
      {#if tone === 'warning'}
        <ul aria-label="Warnings">
          {#each warnings as { summary, object: about }, index (index)}<li>
              <Sentence {summary} object={about} />
            </li>{/each}
        </ul>
      {/if}
    </div>
    {#if isOpen && tone === 'warning'}
      {const evidence = $derived(new Set(warnings.flatMap((one) => one.evidence ?? [])))}
      {#if evidence.size > 0}<h3>What the cluster reports</h3>{/if}
      {#each evidence as line (line)}<p class="text note">{line}</p>{/each}
      {@render toFind([...new Set(warnings.flatMap((one) => one.commands ?? []))])}
    {/if}
    {#if notes.length > warnings.length}
      <p class="note quiet">
        {notes
          .slice(warnings.length)
          .map(({ summary }) => summary)
          .join(' ')}
      </p>
    {/if}
    {#if isOpen && !diagnosis.healthy}
      <CauseChain causes={causes.slice(1)} lastLabel={LAST_LABELS[verdict]} />
      {#if causes[0]?.evidence}
        <h3>What the cluster reports</h3>
        {#each causes[0].evidence as line (line)}<p class="text note">{line}</p>{/each}
      {/if}
      {#if changedBy}<h3>Last related change</h3>
        <p class="text">{changedBy}</p>{/if}
      {@render toFind(commands)}
    {/if}
  {:else if answer.value?.mode === 'hint'}
    <div class="box verdict">
      <p>In an incident or a practice task, asking why counts as a hint.</p>
      <Button onclick={() => void takeHint()}>Use a hint</Button>
    </div>
  {:else}
    <div class="box verdict note">
      <p>{answer.error ?? (answer.value ? 'Explanations are turned off during an exam.' : 'Checking…')}</p>
    </div>
  {/if}
</section>

<style>
  section {
    margin-bottom: 12px;
  }
  .box {
    border-radius: var(--radius-m);
    background: var(--panel);
  }
  .verdict {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 40px;
    padding: 6px 6px 6px 10px;
  }
  li {
    padding: 0 10px 10px 33px;
    overflow-wrap: anywhere;
  }
  .quiet {
    margin-top: 6px;
    padding: 0 10px;
  }
  .verdict p {
    flex: 1;
  }
  .verdict > :global(svg) {
    flex: none;
    color: var(--tone, var(--muted));
  }
  .good {
    --tone: var(--good);
    background: var(--good-tint);
  }
  .bad {
    --tone: var(--bad);
    background: var(--bad-tint);
  }
  .warning {
    --tone: var(--warn);
    background: var(--warn-tint);
  }
</style>
