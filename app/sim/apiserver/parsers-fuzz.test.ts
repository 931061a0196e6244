import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { deepFreeze } from '../machinery/objects.ts';
import { applyJsonPatch, JsonPatchError, type JsonPatchOperation } from '../machinery/patch/json-patch.ts';
import { applyMergePatch } from '../machinery/patch/merge-patch.ts';
import { applyStrategicMergePatch } from '../machinery/patch/strategic-merge-patch.ts';
import { StatusError } from '../machinery/status.ts';
import { schemas } from '../resources/schemas/index.ts';
import { parseYamlBody, UnreadableBody } from './handlers/parse.ts';
import { decodeProtobuf } from './protobuf/decode.ts';
import { encodeProtobuf } from './protobuf/encode.ts';

const POD = deepFreeze({
  kind: 'Pod',
  apiVersion: 'v1',
  metadata: {
    name: 'web',
    finalizers: ['a'],
    creationTimestamp: '2026-01-01T00:00:00Z',
    managedFields: [{ fieldsV1: { 'f:spec': {} } }],
  },
  spec: { containers: [{ name: 'web', ports: [{ containerPort: 80 }], resources: { limits: { cpu: '1' } } }] },
});

const key = fc.constantFrom(
  'spec',
  'containers',
  'name',
  'ports',
  'finalizers',
  '0',
  '-',
  '__proto__',
  'constructor',
  '$patch',
  '$retainKeys',
  '$setElementOrder/containers',
  '$deleteFromPrimitiveList/finalizers',
);
const { value } = fc.letrec<{ value: unknown }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 4 },
    fc.constantFrom(null, 80, true, 'web', 'delete', 'replace'),
    fc.array(tie('value'), { maxLength: 3 }),
    fc.dictionary(key, tie('value'), { maxKeys: 3 }),
  ),
}));
const fields = fc.dictionary(key, value, { maxKeys: 3 });
const patch = fc.record({ spec: fields, metadata: fields }).map((sent): unknown => JSON.parse(JSON.stringify(sent)));

/** Every input gives a result or a deliberate refusal. */
async function fuzz<T>(inputs: fc.Arbitrary<T>, parse: (input: T) => unknown): Promise<void> {
  let accepted = 0;
  const property = fc.property(inputs, (input) => {
    try {
      parse(input);
      accepted++;
    } catch (error) {
      if (![StatusError, JsonPatchError, UnreadableBody].some((type) => error instanceof type)) throw error;
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 3_000 });
  expect(accepted).toBeGreaterThan(100);
  expect(Object.keys(Object.prototype)).toEqual([]);
}

it('JSON patches', async () => {
  const path = fc.array(key, { maxLength: 3 }).map((keys) => ['', ...keys].join('/'));
  const operation = fc.record({
    op: fc.constantFrom('add', 'remove', 'replace', 'move', 'copy', 'test'),
    path,
    from: path,
    value,
  });
  const operations = fc.array(fc.option(operation), { minLength: 1, maxLength: 3 });
  await fuzz(operations, (sent) => applyJsonPatch(POD, sent as JsonPatchOperation[]));
});

it('merge patches', () => fuzz(patch, (sent) => applyMergePatch(POD, sent)));

it('strategic merge patches', () =>
  fuzz(patch, (sent) => applyStrategicMergePatch(POD, sent, schemas, 'io.k8s.api.core.v1.Pod')));

it('protobuf', async () => {
  const whole = encodeProtobuf(POD);
  await fuzz(fc.array(fc.tuple(fc.nat(whole.length - 1), fc.nat(255)), { minLength: 1, maxLength: 4 }), (edits) => {
    const bytes = Buffer.from(whole);
    for (const [at, byte] of edits) bytes[at] = byte;
    return decodeProtobuf(bytes, schemas);
  });
});

it('YAML', async () => {
  const token = fc.constantFrom(
    'a',
    ': ',
    '\n',
    '  ',
    '- ',
    '&a ',
    '*a ',
    '<<',
    '[',
    ']',
    '{',
    '}',
    '---',
    '!!set ',
    '? ',
    '"',
  );
  await fuzz(fc.array(token), (tokens) => parseYamlBody(Buffer.from(tokens.join(''))));
});
