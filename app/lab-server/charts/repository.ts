// A Helm repository on the loopback address. Format: https://helm.sh/docs/topics/chart_repository/
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { gzipSync } from 'node:zlib';
import { stringify } from 'yaml';
import { tarArchive } from '../../base/files/tar.ts';
import type { ChartRepository } from '../../base/real-programs/protocol.ts';
import { CHARTS, type Chart } from './catalog.ts';

/** Helm remembers a repository's URL, so the same port is used whenever it is free. */
const USUAL_PORT = 8879;
const CREATED = '2026-01-01T00:00:00Z';

function metadataOf({ name, version, appVersion, description }: Chart): object {
  return { apiVersion: 'v2', name, version, appVersion, description };
}

function packaged(chart: Chart): Buffer {
  const files = Object.entries({ 'Chart.yaml': stringify(metadataOf(chart)), ...chart.files });
  const entries = files.map(([path, data]) => ({ name: `${chart.name}/${path}`, data }));
  return gzipSync(tarArchive(entries));
}

function repositoryFiles(): Map<string, Buffer> {
  const files = new Map<string, Buffer>();
  const entries: Record<string, object[]> = {};
  for (const chart of CHARTS) {
    const name = `${chart.name}-${chart.version}.tgz`;
    const archive = packaged(chart);
    const digest = createHash('sha256').update(archive).digest('hex');
    files.set(`/${name}`, archive);
    (entries[chart.name] ??= []).push({ ...metadataOf(chart), created: CREATED, digest, urls: [name] });
  }
  return files.set('/index.yaml', Buffer.from(stringify({ apiVersion: 'v1', entries, generated: CREATED })));
}

async function listen(server: Server, port: number): Promise<void> {
  await once(server.listen(port, '127.0.0.1'), 'listening');
}

/** Serves the charts until it is closed. It does not keep the process alive. */
export async function serveCharts(port = USUAL_PORT): Promise<ChartRepository & { server: Server }> {
  const files = repositoryFiles();
  const server = createServer(({ url = '' }, response) => {
    const file = files.get(url);
    response.writeHead(file ? 200 : 404, { connection: 'close' }).end(file);
  }).unref();
  await listen(server, port).catch(() => listen(server, 0));
  const index = files.get('/index.yaml')!.toString();
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, index, server };
}
