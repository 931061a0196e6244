<script lang="ts">
  import type { ObjectRef } from '../../../app/contracts/explain/object-ref.ts';
  import { POD_PLACE } from '../../../app/contracts/explain/pod-settings.ts';
  import type { ClusterSnapshot } from '../../../app/contracts/ipc/index.ts';
  import { bridge } from '../../bridge/bridge.ts';
  import { live } from '../../state/live.svelte.ts';
  import Segments from '../../ui/Segments.svelte';
  import Select from '../../ui/Select.svelte';
  import { useSession } from '../../workspace/session.svelte.ts';
  import { REFRESH_MS } from './drawing-props.ts';
  import Drawing from './Drawing.svelte';
  import { drawnContainers, podSentence } from './pod-scene.ts';
  import PodContainers from './PodContainers.svelte';
  import PodSettings from './PodSettings.svelte';
  import { settingsScene } from './settings-scene.ts';

  const PARTS = [
    { value: 'containers', label: 'Containers' },
    { value: 'settings', label: 'Settings' },
  ];

  const { ref, cluster }: { ref: ObjectRef; cluster: ClusterSnapshot } = $props();
  const { stage } = $derived.by(useSession());
  const { name, namespace } = $derived(ref);
  const answer = live(() => bridge.request('inside:pod', { object: { kind: 'Pod', name, namespace } }), REFRESH_MS);
  const inside = $derived(answer.value);
  const pod = $derived(cluster.pods.find((one) => one.name === name && one.namespace === namespace));
  const isNodeReady = $derived(cluster.nodes.find((node) => node.name === pod?.node)?.ready ?? true);
  const containers = $derived(pod && inside ? drawnContainers(pod, inside) : []);

  const place = $derived(typeof stage.opened === 'string' ? POD_PLACE.exec(stage.opened) : undefined);
  let part = $derived(place?.[1] ?? 'containers');
  const focus = $derived(place?.[2]);
  let chosenName = $state('');
  let isUnfolded = $state(false);
  const chosen = $derived(containers.find((one) => one.name === chosenName) ?? containers.find(({ role }) => !role));
  const isSimulated = $derived(cluster.provider === 'sim');
  const scene = $derived(
    part === 'settings' && chosen ? settingsScene(chosen.settings, { isSimulated, isUnfolded, focus }) : undefined,
  );
</script>

{#if pod && inside}
  <Drawing sentence={scene?.sentence ?? podSentence(pod, inside, containers, isNodeReady)}>
    {#snippet choice()}
      {#if scene && chosen && containers.length > 1}
        <Select
          label="Shown container"
          options={containers.map((one) => ({ value: one.name, label: one.name }))}
          bind:value={() => chosen.name, (next) => (chosenName = next)}
        />
      {/if}
      <Segments label="Part of the Pod" options={PARTS} bind:value={part} />
    {/snippet}
    {#if scene && chosen}
      {const status = $derived(chosen.state === 'running' ? '' : chosen.status)}
      <PodSettings {scene} container={chosen.name} status={isSimulated ? status : 'values not read'} bind:isUnfolded />
    {:else}
      <PodContainers {pod} {inside} {containers} />
    {/if}
  </Drawing>
{:else}
  <Drawing sentence={pod ? (answer.error ?? 'Loading…') : 'This Pod no longer exists.'} />
{/if}
