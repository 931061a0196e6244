<script lang="ts">
  import ArrowDown from '@lucide/svelte/icons/arrow-down';
  import { useLab } from './lab.svelte.ts';

  /** Points to the current step while it is below the visible text. After the last one, it points to the way on. */
  let { scroller }: { scroller: HTMLElement } = $props();
  const lab = useLab();
  const current = $derived(lab.currentStep);
  const index = $derived(lab.chapter.steps.findIndex(({ id }) => id === current));
  const isQuizOpen = $derived(lab.chapter.quiz.some(({ given }) => given === undefined));
  const target = $derived(current ? `#step-${current}` : isQuizOpen ? undefined : '[data-way-on]');
  let isBelow = $state(false);

  $effect(() => {
    isBelow = false;
    const card = target && scroller.querySelector(target);
    if (!card) return;
    const observer = new IntersectionObserver((entries) => (isBelow = !entries.at(-1)!.isIntersecting), {
      root: scroller,
      // All the text above counts as visible, so that a jump past the card is reported too.
      rootMargin: '1000000px 0px -48px 0px',
    });
    observer.observe(card);
    return () => observer.disconnect();
  });

  /** One screen at a time, because the text before the step teaches it. */
  function readOn(): void {
    const card = scroller.querySelector<HTMLElement>(`#step-${current}`)!;
    const top = Math.min(card.offsetTop - 16, scroller.scrollTop + scroller.clientHeight * 0.8);
    scroller.scrollTo({ top, behavior: matchMedia('(prefers-reduced-motion)').matches ? 'auto' : 'smooth' });
  }

  function skipSummary(): void {
    scroller.scrollTop = scroller.scrollHeight;
    scroller.querySelector<HTMLElement>('[data-way-on] button')?.focus();
  }
</script>

{#if isBelow && current}
  <button type="button" onclick={readOn}>Read on to step {index + 1}<ArrowDown size={14} /></button>
{:else if isBelow}
  <button type="button" onclick={skipSummary}>Skip the summary<ArrowDown size={14} /></button>
{/if}

<style>
  button {
    display: flex;
    flex: none;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    height: 32px;
    padding: 0 20px;
    border: 0;
    border-top: 1px solid var(--hairline);
    outline-offset: -2px;
    background: var(--raised);
    color: var(--accent);
    font-size: var(--size-2);
    font-weight: 500;
  }
</style>
