import './shell/report-uncaught.ts';
import './shell/style-nonce.ts';
import './shell/style-text.ts';
import './styles/tokens.css';
import './styles/base.css';
import './styles/overlays.css';
import { mount } from 'svelte';
import { bridge } from './bridge/bridge.ts';
import App from './shell/App.svelte';
import { createApp } from './shell/create-app.ts';
import { warmWindow } from './shell/warm-window.ts';
import { leaveKeysToInputMethod } from './ui/composition.ts';

if (window.orrery) {
  // A fresh window may find the page half alive after a reload: everything is read again.
  const app = createApp(bridge);
  void app.start().then(async () => {
    const run = app.info?.selfTest;
    if (!run) return;
    const { playSelfTest } = await import('./shell/self-test/stages.ts');
    await playSelfTest(app, run);
  });
  leaveKeysToInputMethod(window);
  mount(App, { target: document.body, props: { app } });
  warmWindow();
} else {
  document.body.textContent = 'This page belongs to the Orrery app and does nothing by itself.';
}
