// A position is a block's index plus the fraction of it that is scrolled away, so it survives a change of width or zoom.

const blocksOf = (scroller: HTMLElement): HTMLElement[] => [
  ...scroller.querySelectorAll<HTMLElement>(':scope > .block'),
];

export function readPosition(scroller: HTMLElement): number {
  const blocks = blocksOf(scroller);
  const index = blocks.findLastIndex(
    ({ offsetTop, offsetHeight }) => offsetHeight > 0 && offsetTop <= scroller.scrollTop,
  );
  const block = blocks[index];
  return block ? index + Math.min(0.999, (scroller.scrollTop - block.offsetTop) / block.offsetHeight) : 0;
}

export function restorePosition(scroller: HTMLElement, position: number): void {
  const block = blocksOf(scroller)[Math.floor(position)];
  scroller.scrollTop = block && position > 0 ? block.offsetTop + (position % 1) * block.offsetHeight : 0;
}

/** Keeps the same text at the top when the width changes. The browser's scroll anchoring gives up on a zoom. */
export function holdPosition(scroller: HTMLElement): () => void {
  let width = scroller.offsetWidth;
  let position: number | undefined;
  let restoredTop: number | undefined;

  function remember(): void {
    if (width === 0 || scroller.offsetWidth !== width || scroller.scrollTop === restoredTop) return;
    position = readPosition(scroller);
    restoredTop = undefined;
  }

  const observer = new ResizeObserver(() => {
    if (scroller.offsetWidth === width) return;
    width = scroller.offsetWidth;
    if (position === undefined) return;
    restorePosition(scroller, position);
    restoredTop = scroller.scrollTop;
  });
  observer.observe(scroller);
  scroller.addEventListener('scroll', remember);
  return () => {
    observer.disconnect();
    scroller.removeEventListener('scroll', remember);
  };
}
