import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createTestApiServer, type TestApiServer } from '../apiserver/testing.ts';
import { StatusError } from '../machinery/status.ts';
import { ANSWERS_FOLDER, answersTo, type Recording } from './changed-fields.ts';
import { factsFolder, type Json } from './facts.ts';

// A new recording has answers of its own.
const folder = existsSync(`${factsFolder}answers`) ? pathToFileURL(`${factsFolder}answers/`) : ANSWERS_FOLDER;
const recordings = readdirSync(folder).flatMap(
  (file) => JSON.parse(readFileSync(new URL(file, folder), 'utf8')) as Recording[],
);
let api: TestApiServer;

beforeAll(async () => {
  api = await createTestApiServer();
  await api.admin.send({ method: 'POST', path: '/api/v1/namespaces', body: { metadata: { name: 'fuzz' } }, cause: [] });
  await api.admin.send({
    method: 'POST',
    path: '/api/v1/namespaces/fuzz/serviceaccounts',
    body: { metadata: { name: 'default' } },
    cause: [],
  });
});
afterAll(() => api.dispose());

async function answerTo(method: 'POST' | 'PUT', path: string, body: Json): Promise<string | readonly string[]> {
  try {
    return (await api.admin.send({ method, path, body, query: { dryRun: 'All', fieldValidation: 'Warn' }, cause: [] }))
      .warnings;
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    return error.message;
  }
}

/** What a real server said to one changed field after the other; nothing of it was kept. */
describe.each(recordings)('answers to $object.kind $object.metadata.name', ({ path, object, answers }) => {
  it('are those of a real server', async () => {
    const { name } = object['metadata'];
    const { body: made } = await api.admin.send<Json>({ method: 'POST', path, body: object, cause: [] });
    const given = await answersTo({ path, object, answers }, made, answerTo);
    await api.admin.send({ method: 'DELETE', path: `${path}/${name}`, query: { gracePeriodSeconds: '0' }, cause: [] });
    expect(given).toEqual(answers);
  });
});
