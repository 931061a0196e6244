<script lang="ts" generics="Value extends string">
  import Check from '@lucide/svelte/icons/check';
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import { Select } from 'bits-ui';

  interface Props {
    label: string;
    options: readonly { readonly value: Value; readonly label: string }[];
    value: Value;
    align?: 'start' | 'end';
    onchange?: (value: Value) => void;
  }
  let { label, options, value = $bindable(), align = 'end', onchange }: Props = $props();
  const shown = $derived(options.find((option) => option.value === value)?.label ?? value);

  function select(chosen: string): void {
    value = chosen as Value;
    onchange?.(value);
  }
</script>

<Select.Root type="single" bind:value={() => value, select}>
  <Select.Trigger class="ui-trigger outlined" aria-label="{label}: {shown}">
    <span>{shown}</span><ChevronDown size={13} />
  </Select.Trigger>
  <Select.Portal>
    <Select.Content class="ui-popup" aria-label={label} {align} sideOffset={4} collisionPadding={8}>
      {#each options as option (option.value)}
        <Select.Item class="ui-option" value={option.value} label={option.label}>
          {option.label}{#if option.value === value}<Check size={13} />{/if}
        </Select.Item>
      {/each}
    </Select.Content>
  </Select.Portal>
</Select.Root>

<style>
  span {
    overflow: hidden;
    text-overflow: ellipsis;
  }
</style>
