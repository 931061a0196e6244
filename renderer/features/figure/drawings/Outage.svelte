<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import X from '@lucide/svelte/icons/x';

  const { works }: { works: Readonly<Record<string, boolean>> } = $props();
  const GROUPS = [
    { title: 'Stops', isWorking: false, Icon: X },
    { title: 'Goes on', isWorking: true, Icon: Check },
  ];
</script>

<div class="outage">
  {#each GROUPS as { title, isWorking, Icon } (title)}
    {const names = $derived(Object.keys(works).filter((name) => works[name] === isWorking))}
    {#if names.length > 0}
      <div class={['group', { working: isWorking }]}>
        <b>{title}</b>
        <ul aria-label={title}>
          {#each names as name (name)}<li><Icon size={13} strokeWidth={3} color="var(--tone)" />{name}</li>{/each}
        </ul>
      </div>
    {/if}
  {/each}
</div>

<style>
  .outage {
    display: grid;
    align-content: start;
    gap: 6px;
  }
  .group {
    --tone: var(--bad);
    display: flex;
    flex-wrap: wrap;
    gap: 0 8px;
    padding: 6px 10px;
    border-radius: var(--radius-m);
    background: var(--bad-tint);
  }
  .working {
    --tone: var(--good);
    background: var(--good-tint);
  }
  b {
    width: 4.5em;
    color: var(--tone);
    font-weight: 640;
  }
  ul {
    display: flex;
    flex: 1 1 300px;
    flex-wrap: wrap;
    gap: 1px 14px;
  }
  li {
    display: flex;
    align-items: center;
    gap: 4px;
  }
</style>
