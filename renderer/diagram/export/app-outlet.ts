import type { Bridge } from '../../bridge/bridge.ts';
import { notices, RECEIPT_MS } from '../../state/notices.svelte.ts';
import type { PictureOutlet } from './take-away.ts';

const bytesOf = async (blob: Blob) => new Uint8Array(await blob.arrayBuffer());

/** The system's clipboard and file dialog, with a notice of how it went. */
export function appOutlet(bridge: Bridge, noun: 'Picture' | 'Journey' = 'Picture'): PictureOutlet {
  const what = noun.toLowerCase();
  const confirm = (title: string, message: string): void =>
    notices.show({ id: 'exported', severity: 'info', title, message, timeoutMs: RECEIPT_MS });
  return {
    copy: (png) =>
      notices.attempt(async () => {
        await bridge.request('clipboard:write-picture', { png: await bytesOf(await png()) });
        confirm(`${noun} copied`, 'You can paste it into a document or a message.');
      }, `The ${what} could not be copied`),
    save: (name, extension, content) =>
      notices.attempt(async () => {
        const choice = { title: `Save the ${what}`, extension, suggestedName: `${name}.${extension}` };
        const file = await bridge.request('app:choose-path', { mode: 'save', ...choice });
        if (!file) return;
        await bridge.request('app:save-picture', { file, content: await bytesOf(await content()) });
        confirm(`${noun} saved`, `Saved as ${file}. It holds only what the diagram showed.`);
      }, `The ${what} could not be saved`),
    print: () => bridge.request('app:print'),
  };
}
