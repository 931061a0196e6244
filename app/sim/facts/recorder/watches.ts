// What a watch reports about Pods on real kubelets.
import type { Json } from '../facts.ts';
import { POD_LIVES } from '../pod-lives.ts';
import { saveLines } from './files.ts';
import type { RecordingClient } from './recording-client.ts';

const GROUPS: Readonly<Record<string, string>> = { pod: '/api/v1', job: '/apis/batch/v1', deployment: '/apis/apps/v1' };
const METHODS: Readonly<Record<string, string>> = { create: 'POST', patch: 'PATCH', delete: 'DELETE' };

/** Runs a command of `playScenario` on the real cluster. */
async function play(client: RecordingClient, namespace: string, command: string): Promise<void> {
  const [words = '', json] = command.split(/(?=\{)(.*)/s);
  const [verb = '', what = '', name = ''] = words.split(' ');
  if (verb === 'advance') return client.pause(Number.parseFloat(what) * 1_000);
  const method = METHODS[verb];
  if (!method || !GROUPS[what]) throw new Error(`The recorder cannot play "${words}".`);
  const path = `${GROUPS[what]}/namespaces/${namespace}/${what}s`;
  const given: unknown = json && JSON.parse(json);
  await client.accepted(
    verb === 'create'
      ? { method, path, contentType: 'application/json', body: { metadata: { name }, spec: given } }
      : { method, path: `${path}/${name}`, contentType: 'application/strategic-merge-patch+json', body: given },
  );
}

async function recordLife(
  client: RecordingClient,
  namespace: string,
  name: string,
  commands: readonly string[],
): Promise<Json> {
  await client.createNamespace(namespace);
  const pods = `/api/v1/namespaces/${namespace}/pods`;
  const { resourceVersion } = (await client.get(pods))['metadata'] as Json;
  for (const command of commands) await play(client, namespace, command);
  // A watch from the earlier version repeats all that happened since.
  const path = `${pods}?watch=true&resourceVersion=${resourceVersion}&timeoutSeconds=2`;
  const { text } = await client.send({ method: 'GET', path });
  const events = text.split('\n').flatMap((line) => (line ? [JSON.parse(line) as Json] : []));
  if (events[0]?.['type'] !== 'ADDED') throw new Error(`The watch of "${name}" did not begin with a Pod: ${text}`);
  if (!events.some(({ object }) => object.status?.phase === 'Running'))
    throw new Error(
      `No Pod of "${name}" has run. The nodes must be able to pull the images in pod-lives.ts, or have them.`,
    );
  return { name: `${name}: pods`, path, events };
}

export async function recordWatches(client: RecordingClient): Promise<void> {
  const streams = [];
  for (const [index, [name, commands]] of POD_LIVES.entries())
    streams.push(await recordLife(client, `watch-${index + 1}`, name, commands));
  saveLines('watch.jsonl', streams);
}
