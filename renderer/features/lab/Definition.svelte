<!-- The one tooltip of all glossary terms. They are marks in generated HTML, so none of them can be a component. -->
<script lang="ts">
  const WIDTH = 288;
  const MARGIN = 8;
  const DELAY_MS = 250;
  const id = $props.id();
  let term = $state<HTMLElement>();
  let timer: ReturnType<typeof setTimeout> | undefined;

  function follow({ target, type }: Event): void {
    clearTimeout(timer);
    if (!(target instanceof Element) || target.closest('[role="tooltip"]')) return;
    const next = target.closest<HTMLElement>('[data-term]') ?? undefined;
    if (next !== term) timer = setTimeout(() => show(next), type === 'focusin' ? DELAY_MS / 2 : DELAY_MS);
  }

  /** The text may have scrolled during the delay. */
  function show(next: HTMLElement | undefined): void {
    const box = next?.getBoundingClientRect();
    term = box && box.bottom > 0 && box.top < innerHeight ? next : undefined;
  }

  function hide(): void {
    clearTimeout(timer);
    term = undefined;
  }

  /** The tooltip is placed once, so it would stay behind when its term moves. */
  function hideIfMoved({ target }: Event): void {
    if (term && target instanceof Node && target.contains(term)) term = undefined;
  }

  $effect(() => {
    const described = term;
    described?.setAttribute('aria-describedby', id);
    return () => described?.removeAttribute('aria-describedby');
  });
</script>

<svelte:document onpointerover={follow} onfocusin={follow} onkeydown={hide} onscrollcapture={hideIfMoved} />
<svelte:window onresize={hide} />

{#if term}
  {const box = $derived(term.getBoundingClientRect())}
  {const isAbove = $derived(box.top > innerHeight / 2)}
  <div
    {id}
    role="tooltip"
    class={{ above: isAbove }}
    style:width="{WIDTH}px"
    style:left="{Math.max(MARGIN, Math.min(box.left - 12, innerWidth - WIDTH - MARGIN))}px"
    style:top="{isAbove ? box.top - 6 : box.bottom + 6}px"
  >
    <strong>{term.dataset['term']}</strong>
    {term.dataset['definition']}
  </div>
{/if}

<style>
  div {
    position: fixed;
    z-index: 30;
    padding: 10px 12px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-m);
    background: var(--raised);
    box-shadow: var(--shadow);
    font-size: var(--size-2);
  }
  .above {
    translate: 0 -100%;
  }
  strong {
    display: block;
    margin-bottom: 2px;
    font-weight: 620;
  }
</style>
