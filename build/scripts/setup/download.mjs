import { agentOptions } from './office-network.mjs';

const TIMEOUT_MS = 10 * 60_000;
const PROGRESS_INTERVAL_MS = 2_000;

/** @param {number} bytes */
const megabytes = (bytes) => (bytes / 1e6).toFixed(0);

/**
 * Downloads a file through the proxy that HTTPS_PROXY and NO_PROXY choose, with progress on standard error.
 * @param {string} url
 * @param {string} label
 * @returns {Promise<Buffer>}
 */
export async function download(url, label) {
  // Imported late: a fresh clone loads this file before it has packages.
  const { EnvHttpProxyAgent, fetch } = await import('undici');
  const dispatcher = new EnvHttpProxyAgent(agentOptions());
  try {
    const response = await fetch(url, { dispatcher, signal: AbortSignal.timeout(TIMEOUT_MS) });
    if (!response.ok || !response.body) throw new Error(`the download answered ${response.status}`);
    const size = Number(response.headers.get('content-length'));
    const chunks = [];
    let received = 0;
    let reportedAt = Date.now();
    for await (const chunk of response.body) {
      chunks.push(chunk);
      received += chunk.length;
      if (Date.now() - reportedAt < PROGRESS_INTERVAL_MS) continue;
      reportedAt = Date.now();
      process.stderr.write(`  ${label}: ${megabytes(received)}${size ? ` of ${megabytes(size)}` : ''} MB\n`);
    }
    return Buffer.concat(chunks);
  } finally {
    await dispatcher.destroy();
  }
}
