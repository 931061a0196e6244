import type { App } from 'electron';

const LOOK_EVERY_MS = 2_000;

/** Electron's event for this does not exist on Linux. On macOS it comes before the change, or not at all. */
export function watchScreenReader(
  app: Pick<App, 'isAccessibilitySupportEnabled'>,
  onChange: (isOn: boolean) => void,
): void {
  let wasOn = false;
  setInterval(() => {
    if (app.isAccessibilitySupportEnabled() !== wasOn) onChange((wasOn = !wasOn));
  }, LOOK_EVERY_MS).unref();
}
