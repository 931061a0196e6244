import { expect, it } from 'vitest';
import { splitPlaceholders } from './placeholders.ts';

it.each([
  ['--replicas=NUMBER', ['NUMBER']],
  ['VARIABLE=VALUE', ['VARIABLE', 'VALUE']],
  ['--serviceaccount=NAMESPACE:ACCOUNT', ['NAMESPACE', 'ACCOUNT']],
  ['CONTAINER=nginx:1.27', ['CONTAINER']],
  ['DB_HOST=db', []],
  ['PORT=80', []],
  ['$PATH', []],
  ['POD=$(kubectl', []],
  ['NAME:.metadata.name', []],
])('finds the placeholders of %s', (word, expected) => {
  expect(splitPlaceholders(word).filter((_, place) => place % 2 === 1)).toEqual(expected);
});
