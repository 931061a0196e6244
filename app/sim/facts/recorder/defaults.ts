// What the server makes of a minimal object of each kind. The inputs are those of the recording in the repository.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { RawAnswer } from '../client.ts';
import { CERTIFICATE_REQUEST } from '../errors-setup.ts';
import type { Json } from '../facts.ts';
import { masked, TABLE } from '../objects.ts';
import { probe, strategySamples } from '../strategies.ts';
import { CONFORMANCE, save, saveEntries } from './files.ts';
import type { RecordingClient } from './recording-client.ts';

interface Case {
  readonly file: string;
  readonly path: string;
  readonly input: Json;
}

const INPUTS = path.join(CONFORMANCE, 'recordings/kubernetes/defaults');
const QUERY = 'fieldManager=kubectl-create&fieldValidation=Strict';
const AS_BOB = { 'impersonate-user': 'bob', 'impersonate-group': 'system:authenticated' };
const DEFINITION = 'crd.json';
const BINDING = 'binding.json';

function readCase(file: string): Case {
  const recorded = JSON.parse(readFileSync(path.join(INPUTS, file), 'utf8')) as Case;
  if (recorded.input['kind'] === 'CertificateSigningRequest') recorded.input['spec'].request = CERTIFICATE_REQUEST;
  return { file, path: recorded.path, input: recorded.input };
}

const outcome = ({ code, json, headers }: RawAnswer): Json => ({ code, warning: headers['warning'], object: json });

function create(client: RecordingClient, { file, path, input }: Case, query: string): Promise<RawAnswer> {
  const headers = file.endsWith('-bob.json') ? AS_BOB : {};
  return client.send({
    method: 'POST',
    path: `${path}?${query}`,
    contentType: 'application/json',
    body: input,
    headers,
  });
}

/** Creates the object, and deletes it unless `isKept`. */
async function life(client: RecordingClient, one: Case, dryRun: Json, isKept = false): Promise<Json> {
  const created = outcome(await create(client, one, QUERY));
  const isSame = JSON.stringify(masked(created)) === JSON.stringify(masked(dryRun));
  const result = { created: isSame ? 'same as dryRun (apart from uid, resourceVersion, times)' : created };
  const { uid, name } = (created['object']?.metadata ?? {}) as Json;
  if (created['code'] !== 201 || !uid) return result;
  const at = `${one.path}/${name}`;
  const table = (await client.json(at, TABLE))['rows']?.[0].cells as unknown;
  if (isKept) return { ...result, table };
  const deleted = outcome(await client.send({ method: 'DELETE', path: at }));
  // A quota or a LimitRange must be gone before the next object comes.
  await client.remove(at);
  return { ...result, table, delete: deleted };
}

export async function recordDefaults(client: RecordingClient): Promise<void> {
  await client.createNamespace('demo');
  const record = async (one: Case, rest: (dryRun: Json) => Promise<Json>): Promise<void> => {
    const dryRun = outcome(await create(client, one, `dryRun=All&${QUERY}`));
    save(`defaults/${one.file}`, { input: one.input, path: one.path, dryRun, ...(await rest(dryRun)) });
  };
  const definition = readCase(DEFINITION);
  await record(definition, (dryRun) => life(client, definition, dryRun, true));
  await client.waitFor(readCase('cr.json').path, 200);

  const binding = readCase(BINDING);
  const pods = binding.path.replace(/bindings$/, 'pods');
  const { name } = binding.input['metadata'] as { name: string };
  const spec = { schedulerName: 'none', containers: [{ name: 'a', image: 'busybox:1.36' }] };
  await client.post(pods, { metadata: { name }, spec });
  await record(binding, () => Promise.resolve({ note: 'dry run on an existing pod' }));
  await client.remove(`${pods}/${name}`);

  const others = readdirSync(INPUTS).filter((file) => !file.startsWith('_') && file !== DEFINITION && file !== BINDING);
  for (const one of others.map(readCase)) await record(one, (dryRun) => life(client, one, dryRun));
}

export async function recordStrategies(client: RecordingClient): Promise<void> {
  await client.createNamespace('demo');
  const strategies: Json = {};
  for (const [index, [resource, { path, input }]] of [...strategySamples()].entries()) {
    // `created` is the refusal of a kind that does not take the probe's name.
    const { created: _, ...found } = await probe(client, path, input, `probe-${index}`);
    strategies[resource] = found;
  }
  saveEntries('defaults/_strategies.json', strategies);
}
