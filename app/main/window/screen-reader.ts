import type { App } from 'electron';

const LOOK_EVERY_MS = 2_000;

/** Electron has an event for this only on macOS and Windows. On Linux, a screen reader is noticed after the window has opened. */
export function watchScreenReader(app: App, onChange: (isOn: boolean) => void): void {
  if (process.platform !== 'linux') return void app.on('accessibility-support-changed', (_, isOn) => onChange(isOn));
  let wasOn = false;
  setInterval(() => {
    if (app.isAccessibilitySupportEnabled() !== wasOn) onChange((wasOn = !wasOn));
  }, LOOK_EVERY_MS).unref();
}
