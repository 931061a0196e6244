import { logDefect } from '../../app/shared/defect.ts';

const MONO = '"JetBrains Mono Variable"';

/** Loads what the first workspace would wait for, while Home is shown. */
export function warmWindow(): void {
  requestIdleCallback(() => {
    // Without this font, chapter, map and terminal are each laid out twice. If it fails, they use the system's.
    document.fonts.load(`12px ${MONO}`).catch(logDefect);
    // The first read blocks until the whole storage has come from the disk.
    localStorage.key(0);
  });
}
