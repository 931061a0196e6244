const MONO = '"JetBrains Mono Variable"';

/** Home shows no code. Without its font, the first chapter, map and terminal would each be laid out twice. */
export function warmFonts(): void {
  // Whoever needs a font that failed to load falls back to the system's.
  requestIdleCallback(() => void document.fonts.load(`12px ${MONO}`).catch(() => {}));
}
