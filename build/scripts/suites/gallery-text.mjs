/// <reference lib="dom" />

/**
 * Measures the gallery's text as the browser has set it, and lists what is cut off or lies on other text.
 * It runs in the page, so it can use nothing from outside its body.
 * @returns {Promise<string[]>}
 */
export async function findTextProblems() {
  const TOLERANCE = 1.5;
  await document.fonts.ready;
  // The scenes are built again once the font has loaded.
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  /** @param {DOMRect} a @param {DOMRect} b */
  const overlap = (a, b) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > TOLERANCE &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 2 * TOLERANCE;

  return Array.from(document.querySelectorAll('figure')).flatMap((figure) => {
    const texts = Array.from(figure.querySelectorAll('.map-item > span'), (span) => {
      const range = document.createRange();
      range.selectNodeContents(span);
      return {
        words: span.textContent?.trim(),
        ink: range.getBoundingClientRect(),
        room: span.getBoundingClientRect(),
      };
    });
    const problems = [
      ...(texts.length === 0 ? ['nothing is written'] : []),
      ...Array.from(figure.querySelectorAll('[role=alert]'), ({ textContent }) => textContent),
      ...texts.filter(({ ink, room }) => ink.width > room.width + 0.1).map(({ words }) => `"${words}" is cut off`),
      ...texts.flatMap((one, index) =>
        texts
          .slice(index + 1)
          .filter(({ ink }) => overlap(one.ink, ink))
          .map(({ words }) => `"${one.words}" lies on "${words}"`),
      ),
    ];
    return problems.map((problem) => `${figure.querySelector('figcaption')?.textContent}: ${problem}`);
  });
}
