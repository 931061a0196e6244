/**
 * Lists cut-off text, controls outside the window and covered controls. Content that scrolls into view, text that ends
 * in an ellipsis and whatever lies under a dialog or popover are fine.
 *
 * It runs in the page, so it can use nothing from outside its body.
 */
export function findLayoutProblems(ignore: string | undefined): string[] {
  const TOLERANCE = 2;
  const CONTROLS = 'button, a[href], input, select, textarea, summary, [role=button], [role=option], [role=menuitem]';
  const OVERLAYS = '[role=dialog], [role=menu], [role=listbox], [role=tooltip], [popover]';
  const SKIPPED = ['.visually-hidden, .xterm, .cm-announced, [inert]', ignore].filter(Boolean).join(', ');
  const AXES = [
    { start: 'left', end: 'right', overflow: 'overflowX', windowSize: innerWidth },
    { start: 'top', end: 'bottom', overflow: 'overflowY', windowSize: innerHeight },
  ] as const;

  const isShown = (element: Element): boolean =>
    !element.closest(SKIPPED) && element.checkVisibility({ visibilityProperty: true, opacityProperty: true });

  function nameOf(element: Element): string {
    const text = element.getAttribute('aria-label') ?? element.textContent ?? '';
    return `<${element.localName}> "${text.trim().replaceAll(/\s+/g, ' ').slice(0, 50)}"`;
  }

  /** The element and those of its ancestors that can clip it. */
  function containersOf(element: Element | null): Element[] {
    if (!element || element === document.body) return [];
    const { position } = getComputedStyle(element);
    if (position === 'fixed') return [element];
    const isAbsolute = position === 'absolute' && element instanceof HTMLElement;
    return [element, ...containersOf(isAbsolute ? element.offsetParent : element.parentElement)];
  }

  function placeOf(rectangle: DOMRect, element: Element): 'visible' | 'reachable' | 'cut off' | 'outside the window' {
    let isWhole = true;
    for (const { start, end, overflow, windowSize } of AXES) {
      let box = rectangle;
      for (const container of containersOf(element)) {
        const style = getComputedStyle(container);
        if (style[overflow] === 'visible') continue;
        const frame = container.getBoundingClientRect();
        if (box[start] >= frame[start] - TOLERANCE && box[end] <= frame[end] + TOLERANCE) continue;
        const scrolls = style[overflow] === 'auto' || style[overflow] === 'scroll';
        const hasEllipsis = start === 'left' ? style.textOverflow === 'ellipsis' : style.webkitLineClamp !== 'none';
        // A box of one pixel holds text for screen readers.
        if (frame.width <= 1 && frame.height <= 1) return 'reachable';
        if (!scrolls && !hasEllipsis) return 'cut off';
        isWhole = false;
        box = frame;
      }
      if (box[start] < -TOLERANCE || box[end] > windowSize + TOLERANCE) return 'outside the window';
    }
    return isWhole ? 'visible' : 'reachable';
  }

  function coverOf(control: Element, box: DOMRect): Element | undefined {
    if (getComputedStyle(control).pointerEvents === 'none') return undefined;
    const top = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
    if (!top || control.contains(top) || top.contains(control) || top.closest('label')?.contains(control))
      return undefined;
    const isUnderOverlay = top.closest(OVERLAYS)?.contains(control) === false;
    const isScrolledUnder = containersOf(top).some(
      (container) => getComputedStyle(container).position === 'sticky' && !container.contains(control),
    );
    return isUnderOverlay || isScrolledUnder ? undefined : (top.closest(CONTROLS) ?? top);
  }

  const problems = new Set<string>();
  const root = Array.from(document.querySelectorAll('[aria-modal=true]')).at(-1) ?? document.body;

  const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (texts.nextNode()) {
    const { parentElement, textContent } = texts.currentNode;
    if (!parentElement || !textContent?.trim() || !isShown(parentElement)) continue;
    range.selectNodeContents(texts.currentNode);
    const box = range.getBoundingClientRect();
    if (box.width === 0) continue;
    const place = placeOf(box, parentElement);
    if (place !== 'visible' && place !== 'reachable') problems.add(`${nameOf(parentElement)} is ${place}`);
  }

  for (const control of Array.from(root.querySelectorAll(CONTROLS)).filter(isShown)) {
    // The first line, because the middle of a link that wraps can be other text.
    const box = control.getClientRects()[0];
    if (!box || box.width <= 1) continue;
    const place = placeOf(box, control);
    const cover = place === 'visible' && coverOf(control, box);
    if (cover) problems.add(`${nameOf(control)} is covered by ${nameOf(cover)}`);
    if (place !== 'visible' && place !== 'reachable') problems.add(`${nameOf(control)} is ${place}`);
  }
  return [...problems];
}
