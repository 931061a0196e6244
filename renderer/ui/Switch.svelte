<script lang="ts">
  /** A power switch: says what it switches, and its state in more than colour. */
  let { on, label, onchange }: { on: boolean; label: string; onchange: (on: boolean) => void } = $props();
</script>

<button
  type="button"
  role="switch"
  aria-checked={on}
  aria-label={label}
  title={label}
  class={{ on }}
  onclick={() => onchange(!on)}
>
  <span class="knob"></span>
  <span class="word">{on ? 'on' : 'off'}</span>
</button>

<style>
  button {
    position: relative;
    width: 46px;
    height: 20px;
    padding: 0;
    border: 1px solid var(--hairline);
    border-radius: 10px;
    background: var(--panel);
    color: var(--muted);
    font-size: 10px;
    line-height: 18px;
  }
  .knob {
    position: absolute;
    top: 3px;
    left: 3px;
    width: 12px;
    height: 12px;
    border-radius: 6px;
    background: var(--muted);
    transition: transform 140ms ease-out;
  }
  .word {
    display: block;
    padding-left: 18px;
    padding-right: 6px;
    text-align: center;
  }
  .on {
    border-color: var(--good);
    background: var(--good-tint);
    color: var(--good);
  }
  .on .knob {
    background: var(--good);
    transform: translateX(26px);
  }
  .on .word {
    padding-left: 6px;
    padding-right: 18px;
  }
  @media (prefers-reduced-motion: reduce) {
    .knob {
      transition: none;
    }
  }
  @media (forced-colors: active) {
    .knob {
      border: 6px solid;
    }
  }
</style>
