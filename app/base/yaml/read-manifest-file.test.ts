// Every verdict and value is that of the real kubectl.
import { expect, it } from 'vitest';
import { readManifestFile } from './read-manifest-file.ts';

it.each<[string, unknown]>([
  ['\n  b: [c, d,\n  e]\n  f: 1', { b: ['c', 'd', 'e'], f: 1 }],
  ['\n  b: [c\nd, e]', { b: ['c d', 'e'] }],
  ['\n  - b: {\n    c: [\n    1\n    ]\n  }\n    d: 1', [{ b: { c: [1] }, d: 1 }]],
  ['\n  b: [1,\n\t2]', { b: [1, 2] }],
  ['\n  b: "one\n  two"\n  c: \'three\n\nfour\'', { b: 'one two', c: 'three\nfour' }],
  ['[b]# comment', ['b']],
  ['"b"# comment', 'b'],
  ['|# comment\n  "b\\\' [\n  \tc\n', '"b\\\' [\n\tc\n'],
  ['"it\\\'s"', "it's"],
  ['[cat, -]', ['cat', '-']],
  ['1\t\n  \t\n', 1],
  ['/b?c', '/b?c'],
])('reads the value %j', (text, a) => expect(readManifestFile(`a: ${text}`)).toEqual([{ a }]));

it.each([
  '\uFEFFa: 1\r\n---\r\n\uFEFFb: 2\r\n',
  'a: 1\n---\n\uFEFF# comment\nb: 2',
  'a: 1\n---\n\uFEFF---\nb: 2',
  '--- # comment\na: 1\n---# comment\nb: 2\n---',
  'a: 1\n...\nskipped: [\n---\nb: 2',
  '{"a": 1}{\n\t"b": 2\n}\n',
  '{"a": 1}\n---\nb: 2',
  '{ a: 1 }\n---\n{ b: 2 }',
])('reads two documents from %j', (text) => expect(readManifestFile(text)).toEqual([{ a: 1 }, { b: 2 }]));

it('allows the escapes of JSON in JSON', () => expect(readManifestFile('{"a": "b\\/c"}')).toEqual([{ a: 'b/c' }]));

it.each([
  ['a: 1\n\t\nb: 2', 'line 2: YAML does not allow a tab'],
  ['a:\n\t# comment\n  b: 2', 'line 2: YAML does not allow a tab'],
  ['a:\n-\tb', 'line 2: YAML does not allow a tab'],
  ['a: 1\n--- { b: 2 }', 'line 2: only a comment may follow ---'],
  ['%YAML 1.1\n---\na: 1', 'line 1: kubectl does not read'],
  ['a: { path: /b?c }', 'needs quotes'],
  ['a: "b\\/c"', 'escape \\/'],
  ['a: &b.c 1', "anchor's name"],
  ['# \u001B\na: 1', 'control characters'],
  ['a: [b,\nc]\n---\nd: e: f', 'line 4: mapping values'],
  ['a:\n  b: [c\n  d: 1', 'line 3: Flow sequence'],
])('refuses %j', (text, message) => expect(() => readManifestFile(text)).toThrow(message));
