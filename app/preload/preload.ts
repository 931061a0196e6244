import { contextBridge, ipcRenderer } from 'electron';
import type { OrreryBridge } from '../contracts/ipc/index.ts';

const subscriptions = new Set<{ readonly channel: string; readonly listener: (value: never) => void }>();

// One listener serves all channels. With one each, Node.js would suspect a leak from the eleventh on.
ipcRenderer.on('push', (_event, pushed: string, value: unknown) => {
  for (const { channel, listener } of [...subscriptions]) if (channel === pushed) listener(value as never);
});

/** The window's only way out. Channels are checked in the main process: see `app/main/ipc`. */
const bridge: OrreryBridge = {
  request: (channel, ...payload) => ipcRenderer.invoke('request', channel, payload[0]) as never,
  on(channel, listener) {
    const subscription = { channel, listener };
    subscriptions.add(subscription);
    return () => void subscriptions.delete(subscription);
  },
};

contextBridge.exposeInMainWorld('orrery', bridge);
