<script lang="ts">
  import { bridge } from '../../bridge/bridge.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { useEditor } from '../editor/editor.ts';
  import { ownAppManifest } from './own-app-manifest.ts';
  import SuggestedCommand from './SuggestedCommand.svelte';

  let { ontype }: { ontype: (command: string) => void } = $props();

  const MANIFEST = 'deploy/app.yaml';
  const editor = useEditor();

  /** A file or a draft of that name is only opened. */
  async function writeManifest(): Promise<void> {
    const file = await (await editor.workspace()).open(MANIFEST);
    if (!file.exists && !file.isDirty) {
      const dockerfile = await bridge.request('terminal:files:read', { ...file.ref, path: 'Dockerfile' });
      file.text = ownAppManifest(dockerfile.text);
      await editor.save(file);
    }
    const portLine = file.text.split('\n').findIndex((line) => line.includes('containerPort:')) + 1;
    await editor.open(MANIFEST, portLine || undefined);
  }
</script>

<ol aria-label="Steps for your own app">
  <li>
    <p>Build your Dockerfile for the nodes.</p>
    <SuggestedCommand command="lab image build -t app:v1 ." {ontype} />
  </li>
  <li>
    <p>Start from a manifest, and check its port. Your app must listen there on 0.0.0.0, not on localhost.</p>
    <Button onclick={() => notices.attempt(writeManifest, 'The manifest was not written')}>Write {MANIFEST}</Button>
  </li>
  <li>
    <p>Apply it, and watch the Pods become ready.</p>
    <SuggestedCommand command="kubectl apply -f {MANIFEST}" {ontype} />
  </li>
  <li>
    <p>Test it through the Service. If that fails, ask why.</p>
    <SuggestedCommand command="lab http service/app" {ontype} />
    <SuggestedCommand command="lab why service/app" {ontype} />
  </li>
  <li>
    <p>Open it in your browser, at localhost:8080.</p>
    <SuggestedCommand command="kubectl port-forward service/app 8080:80" {ontype} />
  </li>
  <li>
    <p>Build each change under a new tag. Put that tag in the manifest, and apply it again.</p>
    <SuggestedCommand command="lab image build -t app:v2 ." {ontype} />
  </li>
</ol>

<style>
  ol {
    margin: 0;
    padding-left: 18px;
    color: var(--muted);
    font-size: var(--size-2);
  }
  li + li {
    margin-top: 10px;
  }
  p {
    margin: 0 0 4px;
  }
</style>
