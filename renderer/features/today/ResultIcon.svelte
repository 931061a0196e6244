<script lang="ts">
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import CircleDot from '@lucide/svelte/icons/circle-dot';
  import CircleMinus from '@lucide/svelte/icons/circle-minus';
  import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
  import type { RepOutcome } from '../../../app/contracts/practice/index.ts';
  import { RESULT_WORDS } from './words.ts';

  const ICONS = { pass: CircleCheck, helped: CircleDot, miss: RotateCcw, met: CircleMinus };
  const COLORS = { pass: 'var(--good)', helped: 'var(--good)', miss: 'var(--warn)', met: 'var(--muted)' };

  let { result, size = 18 }: { result: RepOutcome['result']; size?: number } = $props();
  const Icon = $derived(ICONS[result]);
</script>

<Icon {size} color={COLORS[result]} role="img" aria-label={RESULT_WORDS[result]} />
