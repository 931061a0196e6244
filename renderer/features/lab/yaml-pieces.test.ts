import { expect, test } from 'vitest';
import { yamlPieces } from './yaml-pieces.ts';

test.each([
  ['image: nginx:1.27 # new', 'key(image)mark(:) nginx:1.27 mark(# new)'],
  [
    '- { "a": "b # c", n: 2 }',
    'mark(-) mark({) key("a")mark(:) string("b # c")mark(,) key(n)mark(:) literal(2) mark(})',
  ],
  ['run: |\n  echo a: b\n', 'key(run)mark(:) mark(|)\n  echo a: b\n'],
])('%j is coloured', (source, expected) => {
  const pieces = yamlPieces(source).flat();
  expect(pieces.map(({ text, role }) => (role ? `${role}(${text})` : text)).join('')).toBe(expected);
});

test.each(['a: {{ .Values.a | quote }}\n\nb: [1\nc: "open', '    deep: 1\r\n  ...\n---\n\tx'])(
  '%j keeps its lines',
  (source) => {
    const lines = yamlPieces(source).map((line) => line.map(({ text }) => text).join(''));
    expect(lines).toEqual(source.split(/(?<=\n)/));
  },
);
