import type { Bridge } from '../../bridge/bridge.ts';
import { notices, RECEIPT_MS } from '../../state/notices.svelte.ts';

export function exportProgress(bridge: Bridge): Promise<void> {
  return notices.attempt(async () => {
    const file = await bridge.request('app:choose-path', {
      mode: 'save',
      title: 'Export progress',
      extension: 'json',
      suggestedName: 'orrery-progress.json',
    });
    if (!file) return;
    await bridge.request('progress:export', { file });
    notices.show({
      id: 'progress',
      severity: 'info',
      title: 'Progress exported',
      message: `Saved as ${file}.`,
      timeoutMs: RECEIPT_MS,
    });
  }, 'Progress could not be exported');
}

export function importProgress(bridge: Bridge, onimported: () => Promise<void>): Promise<void> {
  return notices.attempt(async () => {
    const file = await bridge.request('app:choose-path', { mode: 'open', title: 'Import progress', extension: 'json' });
    if (!file) return;
    await bridge.request('progress:import', { file });
    await onimported();
    notices.show({
      id: 'progress',
      severity: 'info',
      title: 'Progress imported',
      message: 'Every step that you had done on this computer is still done.',
      timeoutMs: RECEIPT_MS,
    });
  }, 'Progress could not be imported');
}
