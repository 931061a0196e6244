<script lang="ts">
  import { onMount } from 'svelte';
  import {
    MAX_CONTROL_PLANES,
    MAX_WORKERS,
    MAX_ZONES,
    PLAYGROUND_ADDONS,
    type PlaygroundAddon,
    type SampleApp,
  } from '../../../app/contracts/ipc/workspaces.ts';
  import { reasonOf } from '../../../app/shared/defect.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { baseName } from '../editor/paths.ts';
  import { ADDON_LABELS } from './addons.ts';
  import type { PlaygroundActions } from './playground-actions.ts';

  let { playgrounds, onclose }: { playgrounds: PlaygroundActions; onclose: () => void } = $props();
  const MAX_NAME_LENGTH = 60;
  let form = $state<HTMLFormElement>();
  let samples = $state.raw<readonly SampleApp[]>([]);
  let name = $state('');
  let controlPlanes = $state(1);
  let workers = $state(2);
  let zones = $state<number | null>(null);
  let start = $state('empty');
  let addons = $state.raw<readonly PlaygroundAddon[]>(PLAYGROUND_ADDONS);
  let problem = $state<string>();
  let isCreating = false;

  const sample = $derived(samples.find(({ id }) => id === start));
  const defaultName = $derived(sample?.title ?? 'Playground');
  const starts = $derived([
    { id: 'empty', title: 'Empty cluster', description: 'Only the nodes and the add-ons that you choose.' },
    ...samples,
    {
      id: 'folder',
      title: 'Your own folder',
      description: 'Work on your manifests. Orrery never resets or deletes them.',
    },
  ]);

  onMount(() => void notices.attempt(async () => (samples = await playgrounds.samples())));

  function toggle(addon: PlaygroundAddon): void {
    addons = addons.includes(addon) ? addons.filter((other) => other !== addon) : [...addons, addon];
  }

  async function create(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (isCreating) return;
    isCreating = true;
    try {
      const folder = start === 'folder' ? await playgrounds.chooseFolder() : undefined;
      if (start === 'folder' && !folder) return;
      const folderName = folder && baseName(folder).trim().slice(0, MAX_NAME_LENGTH);
      await playgrounds.create({
        name: name.trim() || folderName || defaultName,
        workers,
        ...(controlPlanes > 1 && { controlPlanes }),
        ...(zones && { zones }),
        addons,
        sample: sample?.id,
        folder,
      });
      onclose();
    } catch (error) {
      problem = reasonOf(error);
    } finally {
      isCreating = false;
    }
  }
</script>

<Dialog title="New playground" {onclose}>
  <form bind:this={form} onsubmit={create}>
    <div class="fields">
      <label>
        <b>Name</b><input
          class="ui-input"
          bind:value={name}
          maxlength={MAX_NAME_LENGTH}
          placeholder={start === 'folder' ? 'The name of the folder' : defaultName}
        />
      </label>
      <label>
        <b>Control plane nodes</b><input
          class="ui-input"
          type="number"
          min="1"
          max={MAX_CONTROL_PLANES}
          required
          disabled={sample?.switches}
          bind:value={() => (sample?.switches ? 1 : controlPlanes), (value) => (controlPlanes = value)}
        />
      </label>
      <label>
        <b>Worker nodes</b><input
          class="ui-input"
          type="number"
          min="1"
          max={MAX_WORKERS}
          required
          bind:value={workers}
        />
      </label>
      <label>
        <b>Zones</b><input
          class="ui-input"
          type="number"
          min="1"
          max={MAX_ZONES}
          placeholder="Default"
          bind:value={zones}
        />
      </label>
    </div>
    <fieldset class="starts">
      <legend><b>Start from</b></legend>
      {#each starts as { id, title, description } (id)}
        <label>
          <input type="radio" name="start" value={id} bind:group={start} /><span>
            {title} <small>{description}</small>
          </span>
        </label>
      {/each}
    </fieldset>
    <fieldset class="addons">
      <legend><b>Add-ons</b></legend>
      {#each PLAYGROUND_ADDONS as addon (addon)}
        {const isNeeded = $derived(sample?.needs.includes(addon) ?? false)}
        <label>
          <input
            type="checkbox"
            checked={isNeeded || addons.includes(addon)}
            disabled={isNeeded}
            onchange={() => toggle(addon)}
          />
          <span>
            {ADDON_LABELS[addon].name} <small>{isNeeded ? 'The sample needs it' : ADDON_LABELS[addon].purpose}</small>
          </span>
        </label>
      {/each}
    </fieldset>
    {#if problem}<p role="alert" {@attach (alert) => alert.scrollIntoView({ block: 'nearest' })}>{problem}</p>{/if}
    <input type="submit" hidden />
  </form>
  {#snippet footer()}
    <Button onclick={onclose}>Cancel</Button>
    <Button kind="primary" onclick={() => form?.requestSubmit()}>
      {start === 'folder' ? 'Choose folder…' : 'Create playground'}
    </Button>
  {/snippet}
</Dialog>

<style>
  form {
    display: grid;
    gap: 20px;
  }
  b {
    display: block;
    margin-bottom: 6px;
    font-size: var(--size-2);
    font-weight: 600;
  }
  .fields {
    display: grid;
    grid-template-columns: repeat(3, 1fr);
    gap: 12px;
  }
  .fields label:first-child {
    grid-column: 1 / -1;
  }
  .fields input {
    width: 100%;
  }
  fieldset {
    display: grid;
    gap: 8px;
    margin: 0;
    padding: 0;
    border: 0;
  }
  legend {
    padding: 0;
  }
  fieldset label {
    display: flex;
    align-items: flex-start;
    gap: 8px;
    font-weight: 500;
    cursor: pointer;
  }
  fieldset input {
    flex: none;
    margin: 4px 0 0;
    accent-color: var(--accent);
  }
  small {
    display: block;
    color: var(--muted);
    font-size: var(--size-2);
    font-weight: 400;
  }
  .starts {
    grid-template-columns: 1fr 1fr;
  }
  .starts label {
    padding: 10px 12px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-m);
  }
  .starts label:has(:checked) {
    border-color: var(--accent);
    background: var(--accent-tint);
  }
  .addons {
    grid-template-columns: repeat(3, 1fr);
  }
  p {
    margin: 0;
    color: var(--bad);
    overflow-wrap: anywhere;
  }
</style>
