// Stands in for Electron's main process: it connects a page in a browser to the real hosts, which run on plain Node.js.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { root, tools } from '../paths.mjs';

/** @typedef {(channel: string, value: unknown) => void} Push */
/** @typedef {{ type: string, id: number, answer: unknown, channel: string, value: unknown }} FromHost */

const PARENT_PORT = `process.parentPort = {
  postMessage: (message) => process.send(message),
  on: (_, listener) => process.on('message', (data) => listener({ data })),
};`;
const PRELOAD = `{
  const listeners = new Set();
  window.pushFromHost = (channel, value) => [...listeners].forEach((take) => take(channel, value));
  window.orrery = {
    request: (channel, payload) => window.askHost(channel, payload),
    on(channel, listener) {
      const take = (pushed, value) => pushed === channel && listener(value);
      listeners.add(take);
      return () => listeners.delete(take);
    },
  };
}`;

/** @param {string} node @param {string} bundle @param {string} data @param {object} config @param {Push} push */
function startHost(node, bundle, data, config, push) {
  const program = JSON.stringify(pathToFileURL(path.join(root, 'out/hosts', bundle)));
  const child = spawn(node, ['-e', `${PARENT_PORT} import(${program});`], {
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    serialization: 'json',
    env: {
      ...process.env,
      HOME: data,
      SHELL: '/bin/bash',
      ORRERY_COMPILED: data,
      DOCKER_HOST: `unix://${data}/no-docker.sock`,
    },
  });
  const exited = once(child, 'exit');
  /** @param {object} message */
  const send = (message) => child.send(message, () => {});
  /** By request id. @type {((answer: unknown) => void)[]} */
  const waiting = [];
  child.on('message', (/** @type {FromHost} */ message) => {
    if (message.type === 'push') push(message.channel, message.value);
    if (message.type === 'answer') waiting[message.id]?.(message.answer);
  });
  send({ type: 'start', config });
  return {
    /** @param {string} channel @param {unknown} payload */
    request: (channel, payload) =>
      new Promise((resolve) => send({ type: 'request', id: waiting.push(resolve) - 1, channel, payload })),
    stop() {
      send({ type: 'stop' });
      return exited;
    },
  };
}

/** @param {import('@playwright/test').Page} page @param {string} node @param {string} data @returns {Promise<() => Promise<unknown>>} stops the hosts */
export async function connectHosts(page, node, data) {
  /** @type {Push} */
  function push(channel, value) {
    if (channel === 'terminal:command') void cluster.request('journey:mark', value);
    // The page may not be there yet, or no longer.
    page.evaluate((message) => Reflect.get(globalThis, 'pushFromHost')(...message), [channel, value]).catch(() => {});
  }
  const workspaces = path.join(data, 'workspaces');
  const lab = { labCommand: path.join(root, 'out/hosts/lab.mjs'), runtime: node };
  const folders = { data, workspaces, tools, labs: path.join(root, 'labs'), ...lab };
  const cluster = startHost(node, 'cluster-host.cjs', data, { folders, ...lab, workers: 2, launch: 'smoke' }, push);
  const terminal = startHost(node, 'pty-host.mjs', data, { folders, workspaces }, push);
  const settings = { theme: 'light', terminalFontSize: 12, layout: {} };
  /** @type {Record<string, unknown>} */
  const own = {
    'app:info': {
      version: '',
      platform: process.platform,
      system: '',
      electron: '',
      kubernetes: '',
      screenReader: false,
    },
    'app:notices': [],
    'app:take-open-request': undefined,
    'hosts:state': ['cluster', 'terminal'].map((name) => ({ name, state: 'running', restarts: 0 })),
    'settings:get': settings,
    'settings:set': settings,
    'workspace:warm-up': undefined,
  };
  await page.addInitScript(PRELOAD);
  await page.exposeFunction('askHost', (/** @type {string} */ channel, /** @type {unknown} */ payload) => {
    if (channel === 'settings:set') Object.assign(settings, payload);
    if (channel in own) return { ok: true, value: own[channel] };
    return (channel.startsWith('terminal:') ? terminal : cluster).request(channel, payload);
  });
  return () => Promise.all([cluster.stop(), terminal.stop()]);
}
