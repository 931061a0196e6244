import { expect, it } from 'vitest';
import { readYaml, readYamlDocuments } from './read-yaml.ts';

it.each([
  ['0400', 256],
  ['0o400', 256],
  ['-0x1F', -31],
  ['1_000', 1000],
  ['1e3', 1000],
  ['089', 89],
  ['yes', true],
  ['Off', false],
  ['"yes"', 'yes'],
  ['!!str 1', '1'],
  ['', null],
  ['12:30', '12:30'],
  ['2026-01-01', '2026-01-01'],
  ['1.2.3', '1.2.3'],
  ['|\r\n  x\r\n', 'x\n'],
  ['[b: 1]', [{ b: 1 }]],
])('reads %j', (text, expected) => expect(readYaml(`a: ${text}`).value).toEqual({ a: expected }));

it.each([
  'a: 1\n---\n',
  '---\n# comment\n---\na: 1',
  'a: 0\na: 1',
  '\uFEFFa: 1\r\n',
  '<<: [{a: 1}, {a: 2}]',
  Buffer.from('\uFEFFa: 1', 'utf16le'),
  Buffer.from('\uFEFFa: 1', 'utf16le').swap16(),
])('reads file form %#', (source) => expect(readYaml(source).value).toEqual({ a: 1 }));

it('reads an empty file as nothing', () => expect(readYaml('# empty\n').value).toBeUndefined());

it('expands an anchor that is used often', () => {
  expect(readYaml(`[&a {b: 1}${', *a'.repeat(500)}]`).value).toEqual(Array(501).fill({ b: 1 }));
});

it('refuses what would expand without bound', () => {
  const doubling = Array.from({ length: 60 }, (_, n) => `a${n + 1}: &a${n + 1} [*a${n}, *a${n}]`);
  expect(() => readYaml(['a0: &a0 x', ...doubling].join('\n'))).toThrow('excessive aliasing');
  expect(() => readYaml('&a [*a]')).toThrow('contains itself');
  expect(() => readYaml('['.repeat(9_000) + ']'.repeat(9_000))).toThrow('levels of nesting');
});

it('reads all documents however they are separated, and counts lines through the file', () => {
  const text = '---\r\na: yes\r\n--- # empty\r\n--- \r\nb: |\r\n  ---\r\n...\r\n--- { c: 1 }\r\n';
  expect(readYamlDocuments(text)).toEqual([{ a: true }, { b: '---\n' }, { c: 1 }]);
  expect(() => readYamlDocuments('a: 1\n---\nb: c: d\n')).toThrow('line 3');
});
