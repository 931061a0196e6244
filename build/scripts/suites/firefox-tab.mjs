// Drives Firefox through WebDriver BiDi. Playwright needs commands that the ESR does not have.
import { spawn } from 'node:child_process';
import { EventEmitter, on, once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';

/** @import { WebSocket } from 'ws' */

/**
 * The part of Playwright's Page that tests for both browsers may use.
 * @typedef {{
 *   goto(url: string): Promise<unknown>,
 *   evaluate(expression: string): Promise<unknown>,
 *   waitForEvent(event: 'load'): Promise<unknown>,
 *   setViewportSize(size: { width: number, height: number }): Promise<unknown>,
 * }} Tab
 */

const TIMEOUT_MS = 120_000;
const PREFERENCES = [
  // The default, which gives each local file its own storage. Automation would switch it off.
  'user_pref("security.fileuri.strict_origin_policy", true);',
  'user_pref("network.dns.disabled", true);',
];

const inTime = () => ({ signal: AbortSignal.timeout(TIMEOUT_MS) });

/** @param {import('node:stream').Readable} input Firefox's standard error @returns {Promise<WebSocket>} */
async function connect(input) {
  for await (const [line] of on(createInterface({ input }), 'line', { ...inTime(), close: ['close'] })) {
    const address = /listening on (ws:\S+)/.exec(line)?.[1];
    if (!address) continue;
    // A fresh clone has no packages yet when this module is loaded.
    const ws = await import('ws');
    const socket = new ws.WebSocket(`${address}/session`);
    await once(socket, 'open', inTime());
    return socket;
  }
  throw new Error('Firefox ended before it was ready.');
}

/** @param {WebSocket} socket @param {string[]} errors @returns {Promise<Tab>} */
async function openTab(socket, errors) {
  const messages = new EventEmitter();
  socket.on('message', (data) => {
    const message = JSON.parse(String(data));
    messages.emit(String(message.id ?? message.method), message);
  });
  messages.on('log.entryAdded', ({ params }) => params.level === 'error' && errors.push(params.text));
  let lastId = 0;
  /** @param {string} method @param {object} params */
  async function send(method, params) {
    socket.send(JSON.stringify({ id: ++lastId, method, params }));
    const [{ result, message }] = await once(messages, String(lastId), inTime());
    if (!result || result.exceptionDetails) throw new Error(message ?? result.exceptionDetails.text);
    return result;
  }
  await send('session.new', { capabilities: {} });
  const { context } = await send('browsingContext.create', { type: 'tab' });
  await send('session.subscribe', { events: ['log.entryAdded', 'browsingContext.load'], contexts: [context] });
  return {
    goto: (url) => send('browsingContext.navigate', { context, url, wait: 'complete' }),
    evaluate: async (expression) =>
      (await send('script.evaluate', { expression, target: { context }, awaitPromise: true })).result.value,
    waitForEvent: (event) => once(messages, `browsingContext.${event}`, inTime()),
    setViewportSize: (viewport) => send('browsingContext.setViewport', { context, viewport }),
  };
}

/**
 * @param {string} executable
 * @param {(tab: Tab, errors: string[]) => Promise<void>} use `errors` fills with those that pages report
 */
export async function withFirefox(executable, use) {
  const profile = mkdtempSync(path.join(tmpdir(), 'orrery-firefox-'));
  writeFileSync(path.join(profile, 'user.js'), PREFERENCES.join('\n'));
  const args = ['--headless', '--new-instance', '--profile', profile, '--remote-debugging-port=0'];
  const firefox = spawn(executable, args, { stdio: ['ignore', 'ignore', 'pipe'] });
  const ended = once(firefox, 'exit');
  try {
    /** @type {string[]} */
    const errors = [];
    await use(await openTab(await connect(firefox.stderr), errors), errors);
  } finally {
    firefox.kill();
    await ended;
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  }
}
