import { expect, it } from 'vitest';
import type { ObjectSource } from '../../objects/object-source.ts';
import { References } from './references.ts';

const door = { kind: 'Secret', metadata: { name: 'door' } };
const env = [{ name: 'CODE', valueFrom: { secretKeyRef: { name: 'door', key: 'code' } } }];

it.each([
  { is: 'watched without its data', secret: door, keys: '1', mayList: true, missing: undefined },
  { is: 'forbidden', secret: undefined, keys: '', mayList: false, missing: undefined },
  { is: 'empty', secret: door, keys: '0', mayList: true, missing: 'key' },
  { is: 'absent', secret: undefined, keys: '', mayList: true, missing: 'object' },
])('claims only what it knows of a Secret that is $is', ({ secret, keys, mayList, missing }) => {
  const objects = { get: () => secret, cells: () => ({ Data: keys }), knows: () => mayList } as unknown as ObjectSource;
  const variables = new References(objects, 'default').variables({ name: 'app', env });
  expect(variables.map((variable) => variable.missing)).toEqual([missing]);
});
