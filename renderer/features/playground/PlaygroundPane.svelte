<script lang="ts">
  import FolderOpen from '@lucide/svelte/icons/folder-open';
  import { onMount } from 'svelte';
  import type { ClusterSnapshot, OpenWorkspace, SampleApp, Suggestion } from '../../../app/contracts/ipc/index.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { count } from '../../ui/format.ts';
  import { ADDON_LABELS } from './addons.ts';
  import ClusterGuide from './ClusterGuide.svelte';
  import OwnAppSteps from './OwnAppSteps.svelte';
  import type { PlaygroundActions } from './playground-actions.ts';
  import SuggestedCommand from './SuggestedCommand.svelte';

  interface Props {
    workspace: OpenWorkspace;
    cluster: Pick<ClusterSnapshot, 'architecture' | 'isReadOnly'>;
    playgrounds: PlaygroundActions;
    ontype: (command: string) => void;
    onreset: () => void;
  }
  let { workspace, cluster, playgrounds, ontype, onreset }: Props = $props();

  const FIRST_STEPS: readonly Suggestion[] = [
    { title: 'List the nodes', command: 'kubectl get nodes' },
    { title: 'Run an app', command: 'kubectl create deployment web --image=nginx:1.27 --replicas=3' },
    { title: 'Put a Service in front of it', command: 'kubectl expose deployment web --port=80' },
  ];
  const VISITORS_STEP: Suggestion = { title: 'Send it visitors', command: 'lab traffic start service/web' };
  const FORWARD_STEP: Suggestion = {
    title: 'Reach it at localhost:8080',
    command: 'kubectl port-forward service/web 8080:80',
  };
  const READING_STEPS: readonly Suggestion[] = [
    { title: 'See what you may do here', command: 'kubectl auth can-i --list' },
    { title: 'Look for unhealthy objects', command: 'lab why' },
    { title: 'Print this guide', command: 'lab architecture' },
  ];
  const FOLDER_STEPS: readonly Suggestion[] = [
    { title: 'Check your manifests', command: 'kubectl apply -R -f . --dry-run=server' },
    { title: 'Apply them', command: 'kubectl apply -R -f .' },
    { title: 'Or apply a kustomization', command: 'kubectl apply -k .' },
  ];
  const SIMULATOR_STEPS: readonly Suggestion[] = [
    { title: 'Run all unknown images as stand-ins', command: 'lab image add --all' },
  ];

  const COMPONENT_STEPS: readonly Suggestion[] = [
    { title: 'Stop the scheduler, then delete a Pod', command: 'lab component stop kube-scheduler' },
    { title: 'Start it again', command: 'lab component start kube-scheduler' },
  ];

  let samples = $state.raw<readonly SampleApp[]>([]);
  const spec = $derived(workspace.playground);
  const sample = $derived(samples.find(({ id }) => id === spec?.sample));
  const isSimulated = $derived(workspace.clusterId === 'sim');
  const isKind = $derived(workspace.clusterId.startsWith('kind/'));
  const isContext = $derived(!isSimulated && !isKind);
  const suggestions = $derived(
    workspace.switches
      ? (sample?.suggestions ?? [])
      : [...ownSuggestions(), ...(isSimulated || isKind ? COMPONENT_STEPS : [])],
  );

  function ownSuggestions(): readonly Suggestion[] {
    if (cluster.isReadOnly) return READING_STEPS;
    if (spec?.folder) return [...FOLDER_STEPS, ...(isSimulated ? SIMULATOR_STEPS : [])];
    if (!sample && isSimulated)
      return [...FIRST_STEPS, VISITORS_STEP, { title: 'Cut the network, rewind time and more', command: 'lab help' }];
    if (!sample) return [...FIRST_STEPS, FORWARD_STEP, { title: 'See what else works here', command: 'lab help' }];
    return [...sample.suggestions, { title: 'Apply the manifest', command: `kubectl apply -f ${sample.id}.yaml` }];
  }

  onMount(() => void notices.attempt(async () => (samples = await playgrounds.samples())));
</script>

<article aria-label="Playground">
  {#if !workspace.title.startsWith('Playground')}<p class="eyebrow">Playground</p>{/if}
  <h1>{workspace.title}</h1>
  {#if isContext}
    <ClusterGuide architecture={cluster.architecture} {ontype} />
  {:else if workspace.switches}
    <p>
      This cluster starts with all eight components off. Switch them on in any order, and get the page to its visitors.
      Click one or more switches on the map, then press Enter.
    </p>
    <p>Guess first what each switch will change. Once the page is served, see how many you can switch off again.</p>
    <Button onclick={onreset}>Start again…</Button>
  {:else}
    <p>{sample?.description ?? 'A cluster for your own experiments.'} It is kept, with its files, when you leave.</p>
  {/if}

  {#if isKind}
    <h2>Run your own app</h2>
    {#if spec?.folder}
      <OwnAppSteps {ontype} />
    {:else}
      <p>Open the folder with your Dockerfile, and the steps appear here.</p>
      <Button onclick={() => playgrounds.openFolder(workspace.id)}>
        <FolderOpen size={14} />Open your app’s folder…
      </Button>
    {/if}
  {/if}

  <h2>Things to try</h2>
  {#each suggestions as { title, command } (command)}
    <SuggestedCommand {title} {command} {ontype} />
  {/each}

  <h2>Files</h2>
  {#if spec?.folder}
    <p><code>{spec.folder}</code></p>
    <p>Orrery never resets or deletes this folder.</p>
  {:else}
    <p>The terminal and the editor share a folder that belongs to this playground. You can use your own instead.</p>
  {/if}
  <div class="actions">
    <Button onclick={() => playgrounds.openFolder(workspace.id)}><FolderOpen size={14} />Open folder…</Button>
    {#if spec?.folder}<Button onclick={() => playgrounds.setFolder(workspace.id, undefined)}>Close folder</Button>{/if}
  </div>

  <h2>Cluster</h2>
  {#if !isSimulated}
    <p>You are using a real cluster, with its own nodes and add-ons. The playground’s simulated cluster is kept.</p>
    {#if isKind}
      <p>
        A new kind cluster has no load balancer, Ingress controller or metrics, so reach your app with
        <code>kubectl port-forward</code>. To use the cluster from another terminal, run
        <code>kind export kubeconfig --name {workspace.clusterId.slice('kind/'.length)}</code> there. That makes it your current
        context.
      </p>
    {/if}
  {:else if spec}
    {const controlPlanes = $derived(spec.controlPlanes ?? 1)}
    <p>
      {count(controlPlanes, 'control plane node')} and {count(spec.workers, 'worker node')}{spec.zones
        ? `, in ${count(Math.min(spec.zones, Math.max(spec.workers + 1, controlPlanes)), 'zone')}`
        : ''}. Add-ons: {spec.addons.map((addon) => ADDON_LABELS[addon].name).join(', ') || 'none'}.
    </p>
    {#if workspace.switches}
      <p>
        Take your time: here a silent node stays <code>Ready</code> for a year. A cluster normally marks it
        <code>NotReady</code> within a minute.
      </p>
    {:else}
      <p>To run your own app’s real program, click the cluster’s name in the title bar and use a kind cluster.</p>
    {/if}
  {/if}
  <div class="actions">
    <Button onclick={() => playgrounds.export(workspace)}>Export…</Button>
    {#if isSimulated}<Button onclick={onreset}>Reset…</Button>{/if}
  </div>
</article>

<style>
  article {
    flex: 1;
    /* Room for the button that folds this pane. */
    margin-bottom: 36px;
    padding: 20px var(--gutter);
    border-bottom: 1px solid var(--hairline);
    overflow-y: auto;
    overflow-wrap: anywhere;
  }
  h1 {
    margin: 0 0 8px;
    font-size: var(--size-5);
    font-weight: 650;
    letter-spacing: -0.02em;
    line-height: 1.25;
  }
  h2 {
    margin: 28px 0 8px;
    font-size: var(--size-3);
    font-weight: 600;
  }
  p {
    margin: 0 0 8px;
    text-wrap: pretty;
    color: var(--muted);
  }
  .eyebrow {
    margin-bottom: 4px;
    font-size: var(--size-2);
  }
  code {
    color: var(--ink);
    font-size: var(--size-2);
    font-variant-ligatures: none;
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
</style>
