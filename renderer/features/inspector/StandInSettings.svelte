<script lang="ts">
  import { SIGTERM_REACTIONS, type RunningStandIn } from '../../../app/contracts/explain/stand-in.ts';
  import { describeBehavior, duration, parseNeeds } from '../../../app/shared/stand-in-behavior.ts';
  import { bridge } from '../../bridge/bridge.ts';
  import { live } from '../../state/live.svelte.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import Select from '../../ui/Select.svelte';

  /** `NAMESPACE/NAME` */
  const { pod }: { pod: string } = $props();
  const standIns = live(() => bridge.request('stand-ins:in-pod', { pod }));

  type Settings = RunningStandIn['settings'];
  const REACTIONS = { exit: 'exits at once', finish: 'finishes requests', ignore: 'keeps running' };
  const TIMES = [
    { key: 'startMs', label: 'Start-up time', choices: [0, 2_000, 5_000, 15_000, 60_000] },
    { key: 'cpuMs', label: 'CPU per request', choices: [1, 5, 20, 100] },
    { key: 'responseMs', label: 'Response time', choices: [0, 100, 500, 2_000] },
  ] as const;

  function set(image: string, change: Settings): void {
    void notices.attempt(() => bridge.request('stand-ins:configure', { image, change }));
  }

  function setNeeds(image: string, input: HTMLInputElement): void {
    const needs = parseNeeds(input.value.replaceAll(' ', '') || 'none');
    input.setCustomValidity(needs ? '' : 'Write auto, none, or Services such as db:5432,api');
    if (needs) set(image, { needs });
    else input.reportValidity();
  }

  const needsText = ({ needs }: Settings): string => (needs?.length === 0 ? 'none' : String(needs ?? ''));
</script>

{#each standIns.value ?? [] as { image, settings, behavior }, index (index)}
  <h3>Stand-in for {image}</h3>
  <p class="note">It {describeBehavior(behavior)}. A change applies to every Pod with this image.</p>
  <div class="settings">
    {#each TIMES as { key, label, choices } (key)}
      {const ms = $derived(settings[key])}
      <span>{label}</span>
      <Select
        {label}
        options={choices.map((choice) => ({ value: duration(choice), label: duration(choice) }))}
        value={ms === undefined ? 'not set' : duration(ms)}
        onchange={(chosen) => set(image, { [key]: choices.find((choice) => duration(choice) === chosen) })}
      />
    {/each}
    <span>On SIGTERM</span>
    <Select
      label="On SIGTERM"
      options={SIGTERM_REACTIONS.map((value) => ({ value, label: REACTIONS[value] }))}
      value={behavior.sigterm}
      onchange={(sigterm) => set(image, { sigterm })}
    />
    <span>Needs</span>
    <input
      aria-label="Needs"
      placeholder="auto, or db:5432"
      spellcheck="false"
      value={needsText(settings)}
      onchange={({ currentTarget }) => setNeeds(image, currentTarget)}
    />
  </div>
{/each}

<style>
  .settings {
    display: grid;
    grid-template-columns: 1fr 140px;
    align-items: center;
    gap: 4px 8px;
    margin-top: 8px;
  }
  .settings :global(.ui-trigger) {
    justify-content: space-between;
  }
  input {
    min-width: 0;
    padding: 4px 8px;
    border: 1px solid var(--control-edge);
    border-radius: var(--radius-s);
    background: var(--raised);
    color: inherit;
    font: inherit;
  }
</style>
