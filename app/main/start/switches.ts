import type { CommandLine } from 'electron';

/** Where Linux shows a GPU: of any maker, of NVIDIA's own driver, of Windows around it. */
const GPU_DEVICES = ['/dev/dri', '/dev/nvidia0', '/dev/dxg'];
/** Whoever passes one of these has chosen how to draw, perhaps with a software driver. */
const GPU_SWITCHES = ['ignore-gpu-blocklist', 'use-angle', 'use-gl'];

/**
 * Spares Chromium detours of its start. To be called before the app is ready.
 *
 * - Without a GPU it starts a process for one, which ends at once, then another; the page waits for that, up to a second.
 * - A renderer in reserve is for windows that go to other sites. Ours never do.
 */
export function saveStart(
  switches: Pick<CommandLine, 'appendSwitch' | 'hasSwitch'>,
  platform: string,
  exists: (file: string) => boolean,
): void {
  switches.appendSwitch('disable-features', 'SpareRendererForSitePerProcess');
  if (platform !== 'linux' || GPU_DEVICES.some(exists) || GPU_SWITCHES.some((name) => switches.hasSwitch(name))) return;
  for (const name of ['disable-gpu', 'disable-software-rasterizer']) switches.appendSwitch(name);
}
