<script lang="ts">
  let { isOn = $bindable() }: { isOn: boolean } = $props();
</script>

<label class="ui-trigger needs-script" title="Show every explanation and solution">
  <!-- After a reload, Firefox would restore the control behind the back of the page. -->
  <input type="checkbox" autocomplete="off" bind:checked={isOn} />Unfold all
</label>

<style>
  label {
    flex: none;
    cursor: pointer;
  }
  input {
    margin: 0;
    accent-color: var(--accent);
  }
</style>
