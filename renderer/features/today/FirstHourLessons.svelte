<script lang="ts">
  import Check from '@lucide/svelte/icons/check';

  const LESSONS = [
    'You ask for an app by storing objects, which the API server keeps in etcd.',
    'The controller manager turns them into Pods, and the scheduler gives each a node.',
    'That node’s kubelet has the runtime start the Pod. kube-proxy’s rules bring it visitors.',
    'The workers keep an app running. The control plane changes and repairs it.',
  ];
</script>

<ul aria-label="What you now know">
  {#each LESSONS as lesson (lesson)}<li><Check size={16} color="var(--good)" />{lesson}</li>{/each}
</ul>

<style>
  ul {
    display: grid;
    gap: 8px;
    margin: 16px 0 20px;
    padding: 0;
    list-style: none;
  }
  li {
    display: grid;
    grid-template-columns: 16px minmax(0, 1fr);
    gap: 10px;
  }
  li :global(svg) {
    margin-top: 0.2em;
  }
</style>
