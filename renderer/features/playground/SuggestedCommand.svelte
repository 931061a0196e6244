<script lang="ts">
  interface Props {
    title?: string;
    command: string;
    ontype: (command: string) => void;
  }
  let { title, command, ontype }: Props = $props();
</script>

<button type="button" class="suggestion" title="Type this in the terminal" onclick={() => ontype(command)}>
  {title}
  <code>
    {#each command.split(/(?<= )/) as word, index (index)}<span>{word}</span>{/each}
  </code>
</button>

<style>
  .suggestion {
    display: grid;
    gap: 2px;
    width: 100%;
    margin-bottom: 6px;
    padding: 8px 12px;
    border: 0;
    border-radius: var(--radius-m);
    background: var(--panel);
    color: var(--muted);
    font-size: var(--size-2);
    text-align: left;
  }
  .suggestion:hover {
    background: var(--hover);
  }
  code {
    color: var(--ink);
    font-size: var(--size-2);
    font-variant-ligatures: none;
  }
  /* A line never breaks inside a flag. */
  code span {
    display: inline-block;
    white-space: pre-wrap;
  }
</style>
