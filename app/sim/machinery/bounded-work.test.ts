import { expect, it } from 'vitest';
import { compileCel } from './cel/index.ts';
import { matchesWhole } from '../../base/text/go-regexp.ts';
import { JsonPath } from './json-path.ts';
import { applyJsonPatch } from './patch/json-patch.ts';
import { parseQuantity } from './quantity.ts';

function evaluate(source: string): unknown {
  const { program, problem } = compileCel(source, new Map());
  if (!program) throw new Error(problem);
  return program.run({});
}

it.each([
  ['a doubling string', `['ab']${'.map(x, x + x)'.repeat(40)}`],
  ['a doubling list', `[[1]]${'.map(x, x + x)'.repeat(40)}`],
  ['a tree of shared parts', `[1]${'.map(x, dyn([x, x]))'.repeat(40)}.all(x, x == x)`],
  ['a squaring replace', `['aaaa']${".map(x, x.replace('a', x))".repeat(6)}`],
  ['nested loops', `${'[1,2,3,4,5,6,7,8,9].all(x, '.repeat(12)}true${')'.repeat(12)} || true`],
])('CEL cancels %s', (_, source) => expect(() => evaluate(source)).toThrow('cost limit exceeded'));

it.each([
  ["int('x')", 'int'],
  ["int('9999999999999999999')", 'int'],
  ["uint('-1')", 'uint'],
  ["double('x')", 'double'],
  ["duration('x' + '')", 'google.protobuf.Duration'],
  ["timestamp('x' + '')", 'google.protobuf.Timestamp'],
])('CEL reports a failed %s', (source, type) =>
  expect(() => evaluate(source)).toThrow(`type conversion error from 'string' to '${type}'`),
);

it('matches a pattern without backtracking', () =>
  expect(matchesWhole('([a-z]+ ?)*', `${'a'.repeat(200)}!`)).toBe(false));

it('parses and follows a JSONPath without backtracking', () => {
  const nested: unknown = JSON.parse(`${'{"a":'.repeat(100)}1${'}'.repeat(100)}`);
  expect(new JsonPath('..a'.repeat(50)).find(nested)).toHaveLength(51);
  expect(JsonPath.canParse(`['${'\\'.repeat(200)}`)).toBe(false);
});

it('refuses a JSON patch that keeps doubling the document', () => {
  const copies = Array.from({ length: 60 }, (_, index) => ({ op: 'copy', from: '/a', path: `/a/${index}` }));
  expect(() => applyJsonPatch({ a: { text: 'x'.repeat(100) } }, copies)).toThrow('accumulated size');
});

it('refuses a quantity with a huge exponent', () =>
  expect(() => parseQuantity('1e999999999')).toThrow('not simulated'));
